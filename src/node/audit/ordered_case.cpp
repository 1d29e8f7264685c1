#include "node/audit/ordered_case.h"

#include <algorithm>

#include "contracts/calendar.h"
#include "contracts/codes.h"
#include "contracts/operations.h"
#include "crypto/random.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/legal_orders.h"
#include "node/records/access/record_access.h"
#include "node/runtime/base/refusal.h"

namespace baolian::node {
namespace {

using contracts::RecordRef;
namespace keys = contracts::keys;

template <typename T>
Result<T> read_state(const Services& services, const Bytes& key, const char* what) {
  auto value = ledger::read_as<T>(services.state(), key);
  if (!value) return fail(Errc::not_found, std::string(what) + " is not on the chain");
  return *std::move(value);
}

contracts::RecordsRead reading_under(const Services& services, const contracts::Basis& order,
                                     const contracts::MemberState& member,
                                     const RecordRef& record) {
  contracts::RecordsRead content;
  content.record = record;
  content.purpose = contracts::Purpose::hlegal;
  content.basis = order;
  content.trigger = contracts::Trigger::audit;
  content.originator = {services.self, member.member.id, contracts::SignedBy::institution};
  content.vault = services.vault_member;
  const auto facts = record_facts(services.state(), record);
  const auto agent = member_of_key(services.state(), services.agent_key().public_key());
  if (facts && agent && facts->record.custodian == services.self) {
    // An order counts only for others' records. This one is a paper that was brought here.
    content.purpose = contracts::Purpose::hoperat;
    content.basis.kind = contracts::BasisKind::care;
    content.mode = contracts::ReadMode::automatic;
    content.originator.member = agent->member.id;
    content.asked_by = member.member.id;
  }
  return content;
}

/// Records the reading of each record, then opens it.
Result<std::vector<crypto::Secret>> read_under(const Services& services, const CaseFile& file,
                                               const contracts::MemberState& member,
                                               const std::vector<RecordRef>& records) {
  std::vector<crypto::Secret> out;
  for (const RecordRef& record : records) {
    TRY(const contracts::Basis order, order_of(services, file.id, file.claim, record));
    TRY(const RecordReading reading,
        services.access.read(reading_under(services, order, member, record),
                             crypto::random_id<RequestId>()));
    if (reading.denied) {
      return refuse(Errc::rejected, contracts::Code{reading.denied->code},
                    "the chain does not let this member read the bill; a "
                    "member of role lawful_access may");
    }
    TRY(crypto::Secret plain, services.access.open_read(record, reading.outcome));
    out.push_back(std::move(plain));
  }
  return out;
}

Result<void> add_content(const Services& services, const contracts::MemberState& member,
                         CaseFile& file) {
  std::vector<RecordRef> records = {file.claim.payload};
  std::vector<std::size_t> places;
  for (std::size_t i = 0; i < file.claim.supplements.size(); ++i) {
    const std::uint64_t size = services.records.size_of(file.claim.supplements[i]);
    if (size == 0 || size > kFactsBytesMax) continue;
    records.push_back(file.claim.supplements[i]);
    places.push_back(i);
  }
  TRY(const std::vector<crypto::Secret> plain, read_under(services, file, member, records));
  TRY(file.payload, contracts::decode_bill(plain.front().view()));
  file.supplements.resize(file.claim.supplements.size());
  file.facts_of_all.resize(file.claim.supplements.size());
  for (std::size_t i = 0; i < places.size(); ++i) {
    // Only supplements for programs decode to facts; papers for people do not.
    auto facts = decode<contracts::BillSupplement>(plain[i + 1].view());
    if (facts) file.add_supplement(services, places[i], *std::move(facts));
  }
  const bool is_whole = std::all_of(
      file.payload.items.begin(), file.payload.items.end(),
      [&](const contracts::Item& item) { return item.invoice < file.payload.invoices.size(); });
  if (!is_whole) {
    return fail(Errc::bad_argument, "an item of the bill names an invoice that it does not have");
  }
  return ok();
}

Result<void> compare_with_chain(const Services& services, CaseFile& file) {
  for (const InvoiceTag& tag : file.encounter.invoices) {
    const Bytes key = contracts::invoice_key(services.state(), tag, file.encounter.reporter);
    TRY(const auto invoice, read_state<contracts::InvoiceState>(services, key, "an invoice"));
    file.reported.push_back({tag, invoice.reported});
  }
  return compare_with_report(services, file);
}

}  // namespace

Result<CaseFile> open_ordered_case(const Services& services, const PublicContents& contents,
                                   const contracts::MemberState& member, const ClaimId& id) {
  CaseFile file;
  file.id = id;
  file.height = services.chain.height();
  TRY(file.claim, read_state<contracts::ClaimState>(services, keys::claim(id), "the claim"));
  TRY(order_of(services, id, file.claim, file.claim.payload));
  if (!services.records.contains(file.claim.payload)) {
    TRY(services.access.check_not_destroyed(file.claim.payload));
    TRY(services.access.check_original_exists(file.claim.payload.record));
    return fail(Errc::not_found,
                "the bill has not arrived here; ask its hospital, or request it again");
  }
  TRY(file.encounter, read_state<contracts::EncounterState>(
                          services, keys::encounter(file.claim.encounter), "the encounter"));
  TRY(const auto policy,
      read_state<contracts::PolicyState>(services, keys::policy(file.claim.policy), "the policy"));
  file.policy = {policy.from_day, policy.to_day,
                 contracts::civil_day(policy.enrolled_at, services.genesis.utc_offset_minutes)};
  TRY(const auto product,
      read_state<contracts::ProductState>(
          services, keys::product(file.claim.product, file.claim.product_version), "the product"));
  TRY(file.product, contents.product(product.content));
  TRY(add_content(services, member, file));
  TRY(compare_with_chain(services, file));
  return file;
}

Result<contracts::ClaimPayload> open_ordered_bill(const Services& services,
                                                  const contracts::MemberState& member,
                                                  const ClaimId& id, const RecordRef& bill) {
  if (!services.records.contains(bill)) {
    TRY(services.access.check_not_destroyed(bill));
    TRY(services.access.check_original_exists(bill.record));
    return fail(Errc::not_found, "it is not here; request it under an order");
  }
  CaseFile file;
  file.id = id;
  TRY(file.claim, read_state<contracts::ClaimState>(services, keys::claim(id), "the claim"));
  TRY(const std::vector<crypto::Secret> plain, read_under(services, file, member, {bill}));
  return contracts::decode_bill(plain.front().view());
}

Result<CaseFile> ordered_case_as_decided(const Services& services, const PublicContents& contents,
                                         const contracts::MemberState& member, CaseFile file,
                                         const DecisionFile& decided) {
  TRY(const bool is_other_bill, take_decided_facts(contents, decided, file));
  if (!is_other_bill) return file;
  if (!services.records.contains(file.claim.payload)) {
    TRY(services.access.check_not_destroyed(file.claim.payload));
    TRY(services.access.check_original_exists(file.claim.payload.record));
    return fail(Errc::not_found, "version " + std::to_string(file.claim.payload.version) +
                                     " of the bill has not arrived here; request the bill again");
  }
  TRY(add_content(services, member, file));
  return file;
}

}  // namespace baolian::node
