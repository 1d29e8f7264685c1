#include "node/claims/hospital/inbox/inbox_entries.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "contracts/claims/encounter_id.h"
#include "crypto/hash.h"
#include "formats/fhir/comparable_bill.h"
#include "formats/fhir/money.h"
#include "node/claims/hospital/discharges/bill_format.h"
#include "node/claims/hospital/discharges/bill_versions.h"
#include "node/claims/hospital/duplicates/source_checks.h"
#include "node/claims/hospital/inbox/earlier_versions.h"
#include "node/persons/correspondence/patient_names.h"
#include "node/runtime/store/restores.h"

namespace baolian::node {
namespace {

/// The bill without its facts; without the patient's cash; and without the personal account too.
std::vector<Hash> bills_with_less_stated(contracts::ClaimPayload bill) {
  std::vector<Hash> out;
  if (bill.context && !bill.context->facts.empty() && !bill.invoices.empty())
    out.push_back(crypto::digest(as_bytes(fhir::comparable_bill(without_facts(bill)))));
  for (const auto part : {&contracts::Invoice::cash, &contracts::Invoice::account}) {
    bool was_stated = false;
    for (contracts::Invoice& one : bill.invoices) {
      was_stated = std::exchange(one.*part, std::nullopt).has_value() || was_stated;
      const bool has_part =
          one.basic_pool || one.serious_illness || one.aid || one.other_funds || one.account;
      if (!has_part && one.rest == 0U) one.rest.reset();
    }
    if (was_stated) out.push_back(crypto::digest(as_bytes(fhir::comparable_bill(bill))));
  }
  return out;
}

BillStatement statement_of(const Services& services, const fhir::Discharge& discharge,
                           const InboxMessage& message) {
  const contracts::ClaimPayload& bill = discharge.payload;
  BillStatement out{.calls = discharge.calls,
                    .is_interim = bill.details.is_interim,
                    .discharged = bill.discharged,
                    .completes = bills_with_less_stated(bill),
                    .sender = clock_of_sender(services, message.options.sender),
                    .first_seen = message.arrived};
  if (!bill.invoices.empty()) out.bill = hashes_of(bill).bill;
  for (std::size_t i = 0; i < bill.invoices.size(); ++i) {
    const contracts::Invoice& one = bill.invoices[i];
    out.invoices.push_back({bare_number(one.number),
                            crypto::digest(as_bytes(invoice_charges_text(bill, i))), one.number,
                            one.total.value_or(0)});
  }
  std::set<std::string> cancelled;
  for (const std::string& number : discharge.void_invoices) cancelled.insert(bare_number(number));
  out.cancelled = {cancelled.begin(), cancelled.end()};
  for (const auto& [number, total] : cancelled_totals(discharge))
    out.cancelled_issues.push_back({.number = bare_number(number), .total = total});
  // A clerk reverses the version that she names, and no other issue of its invoices.
  if (message.options.route == BillRoute::reverse) {
    for (const std::string& number : out.cancelled) out.cancelled_issues.push_back({number});
  }
  out.updated = update_time(services, discharge.source_bundle, message.arrived);
  out.updated_by = std::min(out.updated, message.arrived);
  out.version = crypto::digest(as_bytes(fmt::format(
      "{}\n{}\n\n{}", out.bill.hex(), fmt::join(out.cancelled, "\n"), fmt::join(out.calls, "\n"))));
  return out;
}

/// What a clerk may need to tell two bills apart.
std::vector<TaskFact> details_of(const contracts::ClaimPayload& bill) {
  const claims::BillVersion amounts = amounts_of(bill);
  const auto funds =
      std::min<std::uint64_t>(amounts.total - std::min(amounts.total, amounts.open), INT64_MAX);
  std::vector<TaskFact> out = {{"public_funds", "", static_cast<std::int64_t>(funds)}};
  for (const contracts::Diagnosis& one : bill.diagnoses) out.push_back({"diagnosis", one.code});
  for (const contracts::FactValue& one :
       bill.context ? bill.context->facts : contracts::FactValues())
    out.push_back({"bill_fact", fmt::format("{}={}", enum_name(one.fact), value_text(one))});
  std::map<std::string, std::int64_t> sums;
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    const contracts::Item& item = bill.items[i];
    const auto amount = static_cast<std::int64_t>(item.amount.value_or(0));
    const bool is_credit = bill.additions.is_credit(i);
    sums[fmt::format("{} ({})", item.name.empty() ? item.code : item.name,
                     enum_name(item.catalogue_class))] += is_credit ? -amount : amount;
  }
  for (const auto& [name, sum] : sums) out.push_back({"item", name, sum});
  return out;
}

InboxEntry new_entry(const Services& services, const fhir::Discharge& discharge, const Hash& id,
                     const InboxMessage& message) {
  InboxEntry out{.message = id,
                 .arrived = message.arrived,
                 .says = statement_of(services, discharge, message),
                 .outline = other_version_of(services, discharge.payload),
                 .details = details_of(discharge.payload)};
  if (message.options.route != BillRoute::draft) return out;
  out.kind = message.options.is_estimate ? EntryKind::estimate : EntryKind::draft;
  out.patient_name = discharge.patient_name;
  return out;
}

/// The versions that a message means by the number of the reported one. A bill that is sent again
/// while the node recovers means the lost one.
Result<std::vector<Hash>> named_versions(const Services& services, const StayInbox& inbox,
                                         const InboxEntry& entry, const InboxMessage& message) {
  TRY(const auto restore, open_restore(services.store));
  const bool is_resent = restore && !restore->is_after(message.arrived);
  std::set<Hash> out;
  // To go back contradicts also the versions that wait, so a clerk is asked about all of them.
  const auto is_own = [&](const InboxEntry& one) {
    return one.takes_part() && one.says.version == entry.says.version;
  };
  if (message.options.bill_version && entry.says.bill != inbox.reported &&
      std::ranges::any_of(inbox.entries, is_own)) {
    out = inbox.order().newest;
    if (out.contains(entry.says.version)) out.clear();
  }
  for (const InboxEntry& one : inbox.entries) {
    const bool is_lost = one.kind == EntryKind::lost && !one.says.is_cancellation();
    if (one.says.bill == inbox.reported && entry.says.bill != inbox.reported &&
        (message.options.bill_version || (is_lost && is_resent))) {
      out.insert(one.says.version);
    }
  }
  return std::vector<Hash>(out.begin(), out.end());
}

/// The name is no part of a bill, so a draft that only corrects it would count as reported.
void note_name(const Services& services, const ReportedStays::Place& place,
               const RepeatedName& file, InboxEntry& entry, StayInbox& inbox) {
  if (entry.kind == EntryKind::draft && entry.says.bill == inbox.reported && place.earlier) {
    const auto& reported = place.earlier->state.payload;
    entry.corrects_name = corrects_name(services, {reported.record, reported.version}, file);
  }
  for (InboxEntry& one : inbox.entries) {
    if (entry.kind == EntryKind::bill && one.patient_name == file.name) one.corrects_name = false;
  }
}

/// Any later message ends an estimate. Of equal drafts, the newest has the right name.
void add_entry(StayInbox& inbox, InboxEntry entry) {
  const VersionOrder before = inbox.order();
  std::vector<std::size_t> drafts;
  for (std::size_t i = 0; i < inbox.entries.size(); ++i) {
    InboxEntry& one = inbox.entries[i];
    if (inbox.state_of(one, before) != InboxState::draft) continue;
    drafts.push_back(i);
    const bool is_equal = entry.kind == EntryKind::draft && one.says.version == entry.says.version;
    if (is_equal) entry.says.named = entry.says.named.empty() ? one.says.named : entry.says.named;
    if (is_equal && one.says.is_accepted) entry.says.is_accepted = true;
    one.is_discarded =
        is_equal || (one.kind == EntryKind::estimate && one.outline.person == entry.outline.person);
  }
  inbox.entries.push_back(std::move(entry));
  const VersionOrder after = inbox.order();
  inbox.entries.back().replaces_draft = std::ranges::any_of(drafts, [&](std::size_t i) {
    return inbox.state_of(inbox.entries[i], after) == InboxState::outdated;
  });
}

}  // namespace

Result<void> check_bill_version(std::uint64_t named, std::uint32_t present) {
  if (named == present) return ok();
  return fail(Errc::request_conflict,
              fmt::format("nothing was done. The stay's bill has version {0}, not {1}. Check it "
                          "with 'baolian counter show', and repeat with --bill-version {0} "
                          "(bill_version in a request)",
                          present, named));
}

Result<EnteredBill> enter_bill(const Services& services, const ReportedStays::Place& place,
                               const fhir::Discharge& discharge, const Hash& id,
                               const InboxMessage& message) {
  EnteredBill out{.stay = contracts::encounter_id(services.self, place.tag), .message = id};
  TRY(out.inbox, stay_inbox(services, out.stay));
  StayInbox& inbox = out.inbox;
  inbox.number = discharge.payload.encounter_number;
  TRY(enter_reported_version(services, place.earlier, inbox));
  InboxEntry entry = new_entry(services, discharge, id, message);
  match_earlier_versions(services, out.stay, discharge, entry.says, inbox);
  out.version = entry.says.version;
  // A visit without cover has left this version without its bill.
  std::erase_if(inbox.entries, [&](const InboxEntry& one) {
    return one.says.version == out.version && one.says.is_cancellation() &&
           !one.says.invoices.empty() && one.kind == EntryKind::bill;
  });
  note_name(services, place,
            {discharge.patient_name, message.arrived, message.options.bill_version.has_value()},
            entry, inbox);
  const auto first = std::ranges::find_if(inbox.entries, [&](const InboxEntry& one) {
    return one.message == id && one.says.version == out.version;
  });
  if (first != inbox.entries.end()) {
    // The sender of a bill must learn again why it is not reported.
    if (!first->is_draft()) first->is_discarded = false;
    first->details = std::move(entry.details);
    return out;
  }
  const bool had_stay = std::ranges::any_of(
      message.stays, [](const MessageStay& one) { return !one.stay.is_zero(); });
  if (const auto named = message.options.bill_version;
      named && !had_stay && entry.says.bill != inbox.reported) {
    TRY(check_bill_version(*named, place.earlier ? place.earlier->state.payload.version : 0));
  }
  TRY(entry.says.named, named_versions(services, inbox, entry, message));
  add_entry(inbox, std::move(entry));
  return out;
}

void enter_reversal(EnteredBill& entered) {
  StayInbox& inbox = entered.inbox;
  InboxEntry reversal{.arrived = entered.entry().arrived, .kind = EntryKind::earlier};
  reversal.says.version = crypto::digest(entered.version.view());
  for (const InboxEntry& one : inbox.entries) {
    if (one.says.bill != inbox.reported) continue;
    reversal.outline = one.outline;
    for (const StatedInvoice& invoice : one.says.invoices)
      reversal.says.cancelled.push_back(invoice.number);
  }
  std::erase_if(inbox.entries,
                [&](const InboxEntry& one) { return one.says.version == entered.version; });
  inbox.entries.push_back(reversal);
  inbox.accept(reversal.says.version);
  inbox.reported = {};
}

std::optional<BillFault> order_fault(const Services& services, const EnteredBill& entered) {
  const VersionOrder order = entered.inbox.order();
  if (!order.newest.contains(entered.version)) {
    const auto total_of = [&](const Hash& version) {
      const auto found = std::ranges::find_if(entered.inbox.entries, [&](const InboxEntry& one) {
        return one.says.version == version && !one.says.invoices.empty();
      });
      const std::uint64_t total = found == entered.inbox.entries.end() ? 0 : found->total();
      return fhir::format_money(total, services.genesis.minor_digits, "");
    };
    const std::string own = total_of(entered.version), newest = total_of(*order.newest.begin());
    const auto is_newest_draft = [&](const InboxEntry& one) {
      return one.takes_part() && entered.inbox.state_of(one, order) == InboxState::draft;
    };
    if (std::ranges::any_of(entered.inbox.entries, is_newest_draft)) {
      return BillFault{"earlier_version",
                       "a newer draft of " + newest + " waits; settle or discard it",
                       "另有更新的待结算账单（费用总额 " + newest + "），请先结算或作废"};
    }
    return BillFault{"earlier_version",
                     "this is an earlier version of the bill, with a total of " + own +
                         "; the newest has " + newest +
                         ". To go back to this one, send it with --bill-version",
                     "这是该账单的旧版本（费用总额 " + own + "），此后已被更正或冲红（最新版本 " +
                         newest + "）"};
  }
  if (order.is_known) return std::nullopt;
  return BillFault{"order_unknown",
                   "this stay has another bill or a cancellation, and nothing shows which is the "
                   "newest. Compare them with the billing system",
                   "本次就诊另有账单或冲红记录，无法判断哪份最新；请与收费系统核对"};
}

}  // namespace baolian::node
