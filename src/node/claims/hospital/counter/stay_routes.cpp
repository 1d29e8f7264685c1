// What a hospital's counter asks about stays: before the report, and what came of it.
#include <algorithm>
#include <array>

#include "claims/claim_rows.h"
#include "claims/self_pay.h"
#include "contracts/adjudication/rules.h"
#include "contracts/calendar.h"
#include "contracts/claims/encounter_id.h"
#include "core/decimal.h"
#include "crypto/hash.h"
#include "node/claims/common/claim_index.h"
#include "node/claims/common/reported_numbers.h"
#include "node/claims/common/search_ids.h"
#include "node/claims/common/tag_scope.h"
#include "node/claims/hospital/counter/bill_warnings.h"
#include "node/claims/hospital/counter/counter_routes.h"
#include "node/claims/hospital/counter/exported_stays.h"
#include "node/claims/hospital/counter/looks.h"
#include "node/claims/hospital/counter/stay_journal.h"
#include "node/claims/hospital/discharges/discharge_reporter.h"
#include "node/claims/hospital/discharges/discharges_api.h"
#include "node/claims/hospital/drafts/bill_file.h"
#include "node/persons/correspondence/letter_figures.h"
#include "node/persons/correspondence/patient_names.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/record_access.h"
#include "node/records/access/record_index.h"
#include "node/records/access/search_words.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

struct StayParts {
  const ReportedStays& reported;
  const UnfiledEncounters& unfiled;
  const ClaimFiler& filer;
  Counter& counter;
};

v1::Stay stay_row(const StayParts& parts, const Services& services, const EarlierReport& report) {
  std::vector<v1::StayClaim> claims;
  for (const auto& [id, claim] : report.claims) {
    claims.push_back({.claim = id,
                      .insurer_name = institution_name(services.state(), claim.insurer()),
                      .state = std::string(enum_name(claim.phase))});
  }
  std::vector<std::string> withdrawn_from;
  for (const auto& [id, claim] :
       baolian::claims::claims_of_stay(services.state(), report.encounter)) {
    if (claim.phase == contracts::ClaimPhase::withdrawn)
      withdrawn_from.push_back(institution_name(services.state(), claim.insurer()));
  }
  const bool is_erased = contracts::is_erased(services.state(), report.state.payload.record);
  const bool is_closed = is_erased || contracts::home_of_stay(services.state(), report.encounter);
  const auto waiting = is_closed ? std::nullopt : parts.unfiled.waiting(report.state.record_list);
  const auto left = waiting ? parts.filer.find(*waiting) : ClaimFiler::Fileable{};
  const char* waits_for = "nothing";
  if (waiting && claims.empty() && left.policies == 0 && left.own_policies.empty())
    waits_for = "policy";
  if (left.policies > 0 && left.filings.empty())
    waits_for = left.gone.empty() ? "consent" : "insurer";
  const auto task = contracts::home_of_stay(services.state(), report.encounter)
                        ? or_throw(find_export(services, report.encounter))
                        : std::nullopt;
  const StayOutcome outcome = outcome_of_stay(report.state.invoices.size(), claims.size(), left);
  return {.id = report.encounter,
          .number = stay_number(services, report.encounter, report.state.record_list),
          .reversed = outcome.is_reversed,
          .reported_ms = report.state.reported_at,
          .lapses_ms = report.state.lapses_at,
          .outcome = outcome.name,
          .waits_for = waits_for,
          .withdrawn_from = withdrawn_from,
          .claims = claims,
          .erased = is_erased,
          .sent_to = task ? std::optional(task->region_name) : std::nullopt};
}

constexpr std::size_t kStayDigitsOfCode = 12;

/// The beginning of the stay's id, and a keyed hash of the name and amounts that its sheet shows.
std::string sheet_code_of(const Services& services, const Split& split) {
  std::string facts = split.stay.hex();
  const auto add = [&](auto... numbers) { ((facts += ' ' + std::to_string(numbers)), ...); };
  add(split.bill_version, split.total, split.public_funds, split.patient_pays_fen, split.paid_fen,
      split.due_now_fen, split.complete, split.at_counter, split.receipt_missing,
      split.refund_unconfirmed);
  for (const SplitPayer& one : split.payers) add(one.pays_fen.value_or(0), one.by_bank_fen);
  if (split.wrong_person_paid_fen) add(*split.wrong_person_paid_fen);
  facts += '\n' + name_of_split(services, split);
  const Hash hash = crypto::digest(as_bytes(facts));
  const Salt check = services.keys.salt_of("sheet", RequestId::from_prefix(hash));
  return facts.substr(0, kStayDigitsOfCode) + '-' + check.hex().substr(0, 8);
}

/// Requires: the look is recorded before the row leaves the node.
void add_split(const Services& services, Split split, v1::Stay& row) {
  row.patient_name = name_of_split(services, split);
  row.sheet_code = sheet_code_of(services, split);
  if (const std::int64_t back = or_throw(paid_back(services, split.stay)); back > 0)
    row.paid_back_fen = back;
  row.split = std::move(split);
}

Result<v1::ListStays::Out> list_waiting_stays(const StayParts& parts, const ApiCall& call,
                                              const v1::ListStays::In& in) {
  const auto limit = std::min<std::size_t>(in.limit, api::kPageMax);
  TRY(const Commitment after,
      in.after ? api::id_from<Commitment>(*in.after, "'after'") : Commitment());
  TRY(const auto page, call.services.store.scan(kStays, after, limit));
  v1::ListStays::Out out;
  for (const auto& [list, stay] : page) {
    const auto report = parts.reported.report_of(stay.encounter);
    if (report && report->state.record_list == list &&
        !contracts::home_of_stay(call.services.state(), stay.encounter) &&
        !contracts::is_erased(call.services.state(), report->state.payload.record))
      out.stays.push_back(stay_row(parts, call.services, *report));
  }
  if (page.size() == limit) out.next = page.back().key.hex();
  return out;
}

Result<v1::ListStays::Out> list_open_stays(const StayParts& parts, const ApiCall& call,
                                           const v1::ListStays::In& in) {
  TRY(v1::ListStays::Out out, parts.counter.list_open(call, in));
  std::vector<EncounterId> shown;
  for (v1::Stay& row : out.stays) {
    Split split = *std::move(row.split);
    const auto report = parts.reported.report_of(split.stay);
    if (!report) return fail(Errc::internal, "a stay with a split is not on the chain");
    row = stay_row(parts, call.services, *report);
    shown.push_back(split.stay);
    add_split(call.services, std::move(split), row);
  }
  TRY(record_looks(parts.counter, call, shown));
  return out;
}

Result<v1::ListStays::Out> list_stays(const StayParts& parts, const ApiCall& call,
                                      const v1::ListStays::In& in) {
  if (in.state) {
    if (*in.state == "open") return list_open_stays(parts, call, in);
    if (*in.state != "waiting")
      return api::bad_body("'state' must be waiting or open, or left out");
    return list_waiting_stays(parts, call, in);
  }
  const Services& services = call.services;
  const ledger::LogId log{ledger::LogKind::reports_of_institution,
                          contracts::id_cast<Hash>(services.self)};
  const auto limit = std::min<std::size_t>(in.limit, api::kPageMax);
  const auto after = in.after ? parse_number(*in.after) : UINT64_MAX;
  if (!after) return api::bad_body("'after' must be a number");
  const std::uint64_t first = services.chain.first_log_index(log);
  const std::uint64_t end = std::clamp(*after, first, services.chain.log_frontier(log).count);
  std::uint64_t begin = end - std::min<std::uint64_t>(end - first, limit);
  const auto entries = services.chain.log_entries(log, {}, TimeMs{UINT64_MAX}, begin, end - begin);
  std::vector<v1::Stay> stays;
  for (auto one = entries.rbegin(); one != entries.rend(); ++one) {
    const auto leaves = services.chain.read_leaves(one->entry.height);
    if (!leaves && leaves.error().code != Errc::pruned) return leaves.error();
    if (!leaves) {
      begin = first;  // older blocks are in the archive too
      break;
    }
    TRY(const auto operation,
        decode<ledger::Operation>(leaves->at(one->entry.operation).operation));
    const auto sent = contracts::content_of<contracts::ClaimsReport>(operation);
    if (!sent) continue;
    const auto report =
        parts.reported.report_of(contracts::encounter_id(services.self, sent->encounter));
    if (report && report->state.payload.record == sent->payload.record)
      stays.push_back(stay_row(parts, services, *report));
  }
  return v1::ListStays::Out{std::move(stays),
                            begin > first ? std::optional(std::to_string(begin)) : std::nullopt};
}

/// The log has the question without the name, and an access to each bill that was found.
Result<v1::FindStays::Out> find_by_name(const StayParts& parts, const ApiCall& call,
                                        const std::string& typed) {
  const Services& services = call.services;
  const std::string name = fhir::shown_name(typed);
  if (name.empty()) return api::bad_body("'name' is empty");
  TRY(services.access.record_question(call.member, "stay list", "a name"));
  TRY(const auto found, stays_with_name(services, name));
  v1::FindStays::Out out;
  std::vector<EncounterId> shown;
  for (const EncounterId& id : found) {
    const auto report = parts.reported.report_of(id);
    if (!report) continue;
    const contracts::RecordRef bill{report->state.payload.record, report->state.payload.version};
    if (is_of_wrong_person(services, report->state) ||
        ClaimantIndex(services.store).is_of_other_person(id, bill.record))
      continue;
    shown.push_back(id);
    out.stays.push_back(stay_row(parts, services, *report));
    out.stays.back().patient_name = name_on_bill(services, bill);
  }
  TRY(record_looks(parts.counter, call, shown));
  std::ranges::sort(out.stays, std::greater(), &v1::Stay::reported_ms);
  return out;
}

Result<v1::FindStays::Out> find_by_sheet(const StayParts& parts, const ApiCall& call,
                                         const std::string& typed) {
  const Services& services = call.services;
  TRY(Roles{Role::data_officer}.require(call.member));
  const auto code = document_code(typed);
  if (!code) return api::bad_body("'code' must look like 5f0c19a2b7d4-83e1c06a");
  v1::FindStays::Out out{.code_holds = false};
  for (const Hash& id : ids_beginning_with(services, IdKind::encounter, code->id)) {
    const auto report = parts.reported.report_of(contracts::id_cast<EncounterId>(id));
    if (!report || report->state.reporter != services.self) continue;
    TRY(Split split, parts.counter.show(call, report->encounter));
    v1::Stay& row = out.stays.emplace_back(stay_row(parts, services, *report));
    add_split(services, std::move(split), row);
    if (row.sheet_code == code->id + '-' + code->check) out.code_holds = true;
  }
  return out;
}

Result<v1::FindStays::Out> find_stays(const StayParts& parts, const ApiCall& call,
                                      const v1::FindStays::In& in) {
  const Services& services = call.services;
  const std::array given{in.person.has_value(), in.number.has_value(), in.name.has_value(),
                         in.code.has_value()};
  if (std::ranges::count(given, true) != 1) {
    return api::bad_body("name either 'person' or the 'number' of a stay, or a 'name' or 'code'");
  }
  if (in.name) return find_by_name(parts, call, *in.name);
  if (in.code) return find_by_sheet(parts, call, *in.code);
  std::vector<EncounterId> found;
  if (in.person) {
    TRY(const std::string person, v1::number_of(services, *in.person));
    if (!services.pseudonyms.can_derive(kCare)) {
      return fail(Errc::not_authorized, "this node has no key for the pseudonyms of patients");
    }
    TRY(const Person patient,
        services.pseudonyms.find(person, {kCare, 0, services.pseudonyms.today()}));
    TRY(services.access.record_question(call.member, "stay list", person));
    TRY(call.node.index.wait_for_records());
    TRY(const auto visits, records_of_visits(services, patient));
    for (const RecordId& record : visits.records) {
      const auto stay = stay_of_bill(services, record);
      if (stay && !ClaimantIndex(services.store).is_of_other_person(*stay, record))
        found.push_back(*stay);
    }
  } else if (services.pseudonyms.can_tag()) {
    const std::string& number = *in.number;
    TagScope tags(services);
    tags.add_stay(services.self, number);
    TRY(tags.ask());
    const auto tag = reported_stay(services, number);
    if (tag) found.push_back(contracts::encounter_id(services.self, *tag));
    TRY(const std::vector<Hash> further, stays_with_number(services, number));
    for (const Hash& one : further) {
      const auto id = contracts::id_cast<EncounterId>(one);
      const auto stay = contracts::find_encounter(services.state(), id);
      if (stay && stay->reporter == services.self && !std::ranges::count(found, id))
        found.push_back(id);
    }
    // Once the right person has a stay, the number means that one.
    const auto is_wrong = [&](const EncounterId& id) {
      const auto stay = contracts::find_encounter(services.state(), id);
      return stay && is_of_wrong_person(services, *stay);
    };
    if (!in.all && !std::ranges::all_of(found, is_wrong)) std::erase_if(found, is_wrong);
  }
  std::vector<v1::Stay> stays;
  for (const EncounterId& id : found) {
    if (const auto report = parts.reported.report_of(id))
      stays.push_back(stay_row(parts, services, *report));
  }
  std::ranges::sort(stays, std::greater(), &v1::Stay::reported_ms);
  return v1::FindStays::Out{std::move(stays)};
}

/// The id can also be that of the stay's bill or of one of its claims.
Result<EarlierReport> stay_in_path(const StayParts& parts, const ApiCall& call, EncounterId id) {
  TRY(call.node.index.wait_for_records());
  const auto claim = contracts::find_claim(call.services.state(), contracts::id_cast<ClaimId>(id));
  id = stay_of_bill(call.services, claim ? claim->payload.record : contracts::id_cast<RecordId>(id))
           .value_or(id);
  const auto report = parts.reported.report_of(id);
  if (report && report->state.reporter == call.services.self) return *report;
  return fail(Errc::not_found, "this hospital has no such stay, or a correction has replaced it");
}

Result<v1::Stay> show_stay(const StayParts& parts, const ApiCall& call,
                           const v1::ShowStay::In& in) {
  TRY(const EarlierReport report, stay_in_path(parts, call, in.stay));
  v1::Stay out = stay_row(parts, call.services, report);
  if (in.amounts && call.member.has(Role::data_officer)) {
    // Read first, so that the tag is never newer than the amounts. An empty tag allows no write.
    const auto tag = receipt_tag(call.services, report.encounter);
    out.receipt_tag = tag ? *tag : "";
    TRY(Split split, parts.counter.show(call, report.encounter));
    out.number = split.number;
    out.reversed = split.reversed;
    add_split(call.services, std::move(split), out);
  }
  return out;
}

v1::BillSummary bill_summary(const contracts::ClaimPayload& bill) {
  using contracts::Invoice;
  // aid_fen includes other funds on all chains.
  const std::vector<Invoice> invoices = without_format_3(bill).invoices;
  const auto sum = [&](std::optional<std::uint64_t> Invoice::*part) {
    std::uint64_t out = 0;
    for (const Invoice& invoice : invoices)
      out += std::min((invoice.*part).value_or(0), UINT64_MAX - out);
    return out;
  };
  std::vector<v1::UnclassifiedItem> unclassified;
  for (std::size_t i = 0; i < bill.items.size(); ++i) {
    const contracts::Item& item = bill.items[i];
    if (item.catalogue_class != contracts::CatalogueClass::unknown) continue;
    unclassified.push_back({.item = i, .name = item.name, .amount_fen = item.amount.value_or(0)});
  }
  return {.number = bill.encounter_number,
          .person = vault::normalize_person_id(bill.person.value),
          .admitted = contracts::civil_date_text(bill.admitted_day),
          .discharged = contracts::civil_date_text(bill.discharged_day),
          .kind = bill.kind(),
          .interim = bill.details.is_interim,
          .reversed = bill.invoices.empty(),
          .total_fen = sum(&Invoice::total),
          .basic_pool_fen = sum(&Invoice::basic_pool),
          .serious_illness_fen = sum(&Invoice::serious_illness),
          .aid_fen = sum(&Invoice::aid),
          .has_payment_split = std::ranges::all_of(bill.invoices, contracts::has_payment_split),
          .items = bill.items.size(),
          .items_without_class = unclassified,
          .problems = claims::problem_texts(bill)};
}

Result<v1::ShowPayers::Out> show_payers(const StayParts& parts, const ApiCall& call,
                                        const v1::ShowPayers::In& in) {
  const Services& services = call.services;
  TRY(const EarlierReport asked, stay_in_path(parts, call, in.stay));
  TRY(call.node.monitor.expect_blocks());
  TRY(const RecordReading read, read_own_bill(call, asked.encounter, asked.state));
  parts.counter.note_look(call, asked.state.payload.commitment, true);
  TRY(const crypto::Secret plain,
      services.access.open_read({asked.state.payload.record, asked.state.payload.version},
                                read.outcome));
  TRY(const contracts::ClaimPayload bill, contracts::decode_bill(plain.view()));
  v1::ShowPayers::Out out{.stay = stay_row(parts, services, asked)};
  for (std::size_t i = 0; i < asked.claims.size(); ++i) {
    const auto& [id, claim] = asked.claims[i];
    const auto payable =
        payable_up_to(services, id, static_cast<std::uint16_t>(claim.next_decision - 1));
    if (payable) out.stay.claims[i].payable_fen = *payable;
  }
  if (out.stay.sent_to && call.member.has(Role::data_officer)) {
    TRY(out.stay.split, parts.counter.show(call, asked.encounter));
  }
  out.bill = bill_summary(bill);
  out.bill.patient_name =
      name_on_bill(services, {asked.state.payload.record, asked.state.payload.version});
  out.currency = services.genesis.currency;
  out.corrected_too_late = is_corrected_too_late(services.state(), asked.encounter);
  out.access_height = read.outcome.height;
  return out;
}

Result<v1::CheckDischarges::Out> check_discharges(const ApiCall& call,
                                                  const v1::CheckDischarges::In& in) {
  TRY(const BillFile sent, bill_file_of(call, FileUse::check));
  TagScope tags(call.services);
  TRY(const fhir::DischargeFile file,
      call.node.discharges.check(sent.request, tags, in.draft ? kDraftDaysAhead : 0));
  v1::CheckDischarges::Out out{.rest = {unread_stays(file.skipped), file.passed_over}};
  TRY(const std::vector<ExaminedBill> examined,
      call.node.discharges.examine(file.discharges, sent.request));
  for (std::size_t i = 0; i < examined.size(); ++i) {
    const fhir::Discharge& one = file.discharges[i];
    const std::optional<EarlierReport>& earlier = examined[i].place.earlier;
    v1::CheckDischarges::Bill& bill = out.bills.emplace_back();
    bill.summary = bill_summary(one.payload);
    bill.summary.patient_name = one.patient_name;
    bill.bill_version = earlier ? earlier->state.payload.version : 0;
    bill.faults = examined[i].faults;
    bill.warnings = bill_warnings(call.services, one.payload);
    bill.report = !earlier                                                 ? "new"
                  : is_repetition(*earlier, one.payload)                   ? "repeated"
                  : earlier->has_decision || !earlier->takes_corrections() ? "too_late"
                                                                           : "correction";
  }
  return out;
}

}  // namespace

std::vector<ApiRoute> stay_routes(const ReportedStays& reported, const UnfiledEncounters& unfiled,
                                  const ClaimFiler& filer, Counter& counter) {
  const StayParts parts{reported, unfiled, filer, counter};
  return {
      v1::route<v1::CheckDischarges>(check_discharges),
      v1::route<v1::ListStays>(std::bind_front(list_stays, parts)),
      v1::route<v1::FindStays>(std::bind_front(find_stays, parts)),
      v1::route<v1::ShowStay>(std::bind_front(show_stay, parts)),
      v1::route<v1::ShowPayers>(std::bind_front(show_payers, parts)),
  };
}

}  // namespace baolian::node
