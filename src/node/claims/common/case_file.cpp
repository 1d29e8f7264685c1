#include "node/claims/common/case_file.h"

#include <algorithm>
#include <array>
#include <set>

#include "claims/diagnosis_choice.h"
#include "claims/owed_letter.h"
#include "contracts/adjudication/explain.h"
#include "contracts/adjudication/explain_words.h"
#include "contracts/adjudication/rules.h"
#include "contracts/calendar.h"
#include "contracts/membership/membership.h"
#include "core/normalized_text.h"
#include "node/claims/common/term_facts.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/claim_records.h"
#include "node/records/access/record_access.h"
#include "node/records/access/search_words.h"
#include "node/runtime/store/commitment_openings.h"

namespace baolian::node {
namespace {

using contracts::ClaimPayload;
using contracts::RecordRef;

template <typename T>
Result<T> require(std::optional<T> value, const char* what) {
  if (!value) return fail(Errc::not_found, std::string(what) + " is not on the chain");
  return std::move(*value);
}

/// A supplement in another format is a document for persons. It adds no facts for the engine.
contracts::BillSupplement read_supplement(const crypto::Secret& plain) {
  auto supplement = decode<contracts::BillSupplement>(plain.view());
  return supplement ? std::move(*supplement) : contracts::BillSupplement{};
}

Result<void> check_against_chain(const Services& services, CaseFile& file) {
  const std::string& number = file.payload.person.value;
  if (file.claim.subject.audience == services.self) {
    // A hospital could name very many strangers, so each counts against its share of the questions.
    const PersonScope own{.audience = services.self};
    const Person known = services.pseudonyms.known(number, own);
    if (!known.is_complete && !known.has(file.claim.subject)) {
      TRY(services.pseudonyms.find_for(file.claim.reporter, number, own));
    }
  }
  return compare_with_report(services, file);
}

/// Checks that every item refers to an existing invoice, so that the engine can index them. All
/// other defects of a bill are found by rule 0 and the engine.
Result<void> check_items(const ClaimPayload& payload) {
  const auto has_invoice = [&](const auto& item) { return item.invoice < payload.invoices.size(); };
  if (std::ranges::all_of(payload.items, has_invoice)) return ok();
  return fail(Errc::bad_argument,
              "an item of the bill names an invoice that it does not have; speak to the reporter");
}

/// Opens the bill and its supplements. A supplement that the chain refuses to this insurer is left
/// empty, and a person decides without it. After the first decision a missing supplement counts as
/// refused, because the outbox may have dropped the refusal. The program waits only for facts that
/// count, and a person for nothing: any institution could bring a paper and not send it.
///
/// A person who reviews a bill sees the facts of supplements in it, but no paper. So the program
/// opens the supplements: an access in the person's name would say that the paper was read.
Result<void> add_bill(const Services& services, const contracts::MemberState* person, Height look,
                      CaseFile& file) {
  const std::vector<RecordRef>& brought = file.claim.supplements;
  std::vector<RecordRef> records;
  std::vector<std::size_t> places;
  for (std::size_t i = 0; i < brought.size(); ++i) {
    const bool is_needed = person == nullptr && file.claim.phase == contracts::ClaimPhase::opened &&
                           states_facts(services, file.claim, brought[i]) &&
                           !is_claim_record_refused(services, file.id, brought[i]);
    if (!is_needed && !services.records.contains(brought[i])) continue;
    if (services.records.size_of(brought[i]) > kFactsBytesMax) continue;
    records.push_back(brought[i]);
    places.push_back(i);
  }
  auto facts = services.access.open_claim(file.id, records, /*person=*/nullptr);
  // The chain may refuse the program. Then only the person may look.
  if (!facts && person != nullptr)
    facts = services.access.open_claim(file.id, records, person, look);
  if (!facts) return facts.error();
  std::vector<RecordRef> shown = {file.claim.payload};
  file.supplements.resize(brought.size());
  file.facts_of_all.resize(brought.size());
  for (std::size_t i = 0; i < places.size(); ++i) {
    file.add_supplement(services, places[i], read_supplement((*facts)[i]));
    const bool is_shown = person != nullptr && !is_paper(file.supplements[places[i]]);
    if (is_shown) shown.push_back(records[i]);
  }
  TRY(const std::vector<crypto::Secret> plain,
      services.access.open_claim(file.id, shown, person, look));
  TRY(file.payload, contracts::decode_bill(plain.front().view()));
  return check_items(file.payload);
}

/// For a decision about money, if no letter has gone out since the grant was computed.
std::optional<std::pair<std::string, std::string>> owed_explanations(
    const Services& services, const CaseFile& file, std::uint16_t number,
    const contracts::Decision& now) {
  using contracts::Language;
  while (number-- > 1) {
    const auto state = contracts::find_decision(services.state(), file.id, number);
    if (!state) continue;
    const auto kept = services.openings.find(state->decision);
    if (!kept || !kept->file.settlement || !kept->file.settlement->facts.grant) break;
    const auto owed = decode<contracts::Decision>(kept->file.decision);
    if (!owed) break;
    if (owed->cause() == contracts::CauseKind::money) {
      if (kept->file.settlement->facts.grant->owes_letter) continue;
      break;
    }
    const auto zh =
        claims::with_money_of(file.product, *owed, kept->explanation_zh, now, Language::zh);
    const auto en =
        claims::with_money_of(file.product, *owed, kept->explanation_en, now, Language::en);
    if (!zh || !en) break;
    return std::pair(*zh, *en);
  }
  return std::nullopt;
}

/// A map that never comes is given up when its publisher replaces it, or may not act any more.
bool is_awaited(const Services& services, const contracts::CatalogState& map) {
  const ledger::StateReader& state = services.state();
  if (!contracts::may_act(contracts::standing_of(state, map.publisher))) return false;
  bool out = false;
  ledger::for_each_row(state, to_bytes("catalog/"), [&](const ledger::KeyValue& row) {
    const auto one = decode<contracts::CatalogState>(row.value);
    if (!one || one->content != map.content) return;
    const BytesView id = BytesView(row.key).last(CatalogId::kSize + sizeof(std::uint32_t));
    const auto versions = catalog_versions(state, CatalogId::from(id.first(CatalogId::kSize)));
    out = out || (!versions.empty() && versions.back().content == map.content);
  });
  return out;
}

}  // namespace

bool is_paper(const contracts::BillSupplement& supplement) {
  return supplement.items.empty() && supplement.item_classes.empty();
}

contracts::DecisionInput CaseFile::input(std::vector<contracts::InvoiceBalance> standings,
                                         contracts::Accumulators accumulators,
                                         std::optional<contracts::Ruling> ruling,
                                         std::optional<std::uint16_t> of_engine) const {
  const std::uint16_t used = of_engine.value_or(contracts::engine_for(product, payload));
  contracts::SettlementFacts facts = settlement;
  if (ruling && ruling->is_pre_existing) facts.terms.is_pre_existing = ruling->is_pre_existing;
  return {product,
          policy,
          std::move(accumulators),
          payload,
          used < 3 ? facts_of_all : supplements,
          std::move(standings),
          map ? &*map : nullptr,
          std::move(ruling),
          used,
          std::move(facts)};
}

bool states_facts(const Services& services, const contracts::ClaimState& claim,
                  const RecordRef& record) {
  const auto facts = record_facts(services.state(), record);
  if (!facts) return false;
  const InstitutionId& by = facts->record.custodian;
  if (by == claim.reporter || by == claim.insurer()) return true;
  const auto institution = contracts::find_institution(services.state(), by);
  return institution && institution->is(ledger::InstitutionKind::medical_insurance);
}

void CaseFile::add_supplement(const Services& services, std::size_t place,
                              contracts::BillSupplement facts) {
  if (states_facts(services, claim, claim.supplements[place])) supplements[place] = facts;
  facts_of_all[place] = std::move(facts);
}

std::pair<std::string, std::string> explanations(const Services& services, const CaseFile& file,
                                                 std::uint16_t number,
                                                 const contracts::Decision& decision,
                                                 const std::optional<contracts::Ruling>& ruling) {
  using contracts::Language;
  if (const auto& grant = file.settlement.grant;
      grant && decision.cause() == contracts::CauseKind::money) {
    if (grant->owes_letter) {
      if (auto owed = owed_explanations(services, file, number, decision)) return *std::move(owed);
    }
    return {contracts::explain_money(file.product, *grant, decision, Language::zh),
            contracts::explain_money(file.product, *grant, decision, Language::en)};
  }
  if (!file.has_bill) {
    return {"本次理赔的计算依据有变化，将由理赔人员重新核定。\n",
            "What this claim's payout rests on has changed. An adjuster decides it again.\n"};
  }
  std::uint64_t paid_before = 0;  // as far as this node has the openings
  for (std::uint16_t earlier = 1; earlier < number; ++earlier) {
    const auto state = contracts::find_decision(services.state(), file.id, earlier);
    if (state && !state->settled)
      paid_before += services.openings.payout(state->decision).value_or(0);
  }
  const auto named = claims::with_named_diagnoses(file.input({}, {}, ruling));
  const auto explain = [&](contracts::Language language) {
    const std::string reason =
        contracts::said_by_person(file.product, file.payload, named, language);
    return contracts::explain(file.product, file.payload, decision, language, reason, paid_before);
  };
  return {explain(contracts::Language::zh), explain(contracts::Language::en)};
}

Result<void> compare_with_report(const Services& services, CaseFile& file) {
  contracts::ReportOnChain report;
  report.subject_commitment = file.encounter.subject_commitment;
  report.record_list = file.encounter.record_list;
  report.first_month = file.encounter.first_month;
  report.last_month = file.encounter.last_month;
  report.care_subject = file.encounter.care_subject;
  report.insured = file.claim.subject;
  TRY(const bool is_insured, services.pseudonyms.is_of(file.payload.person.value, report.insured));
  if (is_insured) report.insured_derived = report.insured;
  report.invoices = file.reported;
  report.kind = file.encounter.kind;
  report.settlement = file.encounter.settlement.confirmed;
  file.differences = contracts::compare_report(report, file.payload);
  return ok();
}

std::vector<contracts::CatalogState> published_maps(const Services& services) {
  std::vector<contracts::CatalogState> out;
  ledger::for_each_row(services.state(), to_bytes("catalog/"), [&](const ledger::KeyValue& row) {
    const auto state = decode<contracts::CatalogState>(row.value);
    if (state && state->kind == contracts::CatalogKind::code_map) out.push_back(*state);
  });
  std::set<InstitutionId> bureaus;
  for (const ledger::Institution& one : services.members().institutions()) {
    const bool is_bureau =
        std::ranges::count(one.kinds, ledger::InstitutionKind::medical_insurance) > 0;
    if (is_bureau) bureaus.insert(one.id);
  }
  std::stable_sort(out.begin(), out.end(), [&](const auto& a, const auto& b) {
    const bool a_is_bureaus = bureaus.contains(a.publisher);
    const bool b_is_bureaus = bureaus.contains(b.publisher);
    return a_is_bureaus != b_is_bureaus ? a_is_bureaus : a.published_at > b.published_at;
  });
  return out;
}

void choose_map(const Services& services, const PublicContents& contents, CaseFile& file) {
  // A map for a further coding must not displace the one for the bill's main system.
  std::array<std::set<std::string>, 2> first_and_further;
  for (const auto& one : file.payload.diagnoses) {
    first_and_further[0].insert(normalized(one.system));
  }
  for (const auto& one : file.payload.additions.diagnosis_codes) {
    first_and_further[1].insert(normalized(one.system));
  }
  const auto maps = published_maps(services);
  for (const std::set<std::string>& systems : first_and_further) {
    if (systems.empty()) continue;
    for (const auto& one : maps) {
      const auto system = contents.source_system(one.content);
      if (system && !systems.contains(normalized(*system))) continue;
      auto map = system ? contents.code_map(one.content, file.payload) : system.error();
      if (!map && !is_awaited(services, one)) continue;
      if (!map) {
        file.missing_map = one;
        return;
      }
      file.map_hash = one.content;
      file.map = *std::move(map);
      return;
    }
  }
}

Result<CaseFile> case_without_bill(const Services& services, const PublicContents& contents,
                                   const ClaimId& id) {
  const ledger::StateReader& state = services.state();
  CaseFile file;
  file.id = id;
  file.has_bill = false;
  file.height = services.chain.height();
  TRY(file.claim, require(contracts::find_claim(state, id), "the claim"));
  const contracts::ClaimState& claim = file.claim;
  TRY(file.encounter, require(contracts::find_encounter(state, claim.encounter), "the encounter"));
  TRY(const auto policy, require(contracts::find_policy(state, claim.policy), "the policy"));
  file.enrolled_at = policy.enrolled_at;
  file.policy = {policy.from_day, policy.last_covered_day(),
                 contracts::civil_day(policy.enrolled_at, services.genesis.utc_offset_minutes)};
  TRY(const auto product,
      require(contracts::find_product(state, claim.product, claim.product_version), "the product"));
  if (product.content.is_zero()) {
    return fail(Errc::not_authorized, "the product has no content: its claims are not decided");
  }
  TRY(file.product, contents.product(product.content));
  file.settlement.is_confirmed = file.encounter.settlement.confirmed.has_value();
  for (const InvoiceTag& tag : file.encounter.invoices) {
    TRY(const auto invoice,
        require(contracts::find_invoice(state, tag, claim.reporter), "an invoice"));
    file.reported.push_back({tag, invoice.reported});
  }
  return file;
}

Result<CaseFile> open_case(const Services& services, const PublicContents& contents,
                           const ClaimId& id, const contracts::MemberState* person, Height look) {
  TRY(CaseFile file, case_without_bill(services, contents, id));
  file.has_bill = true;
  TRY(add_bill(services, person, look, file));
  TRY(check_against_chain(services, file));
  // An insurer learns the number only from the bill, which no index may open unrecorded.
  index_stay_number(services, file.payload.encounter_number, file.claim.encounter);
  return file;
}

contracts::ClaimPayload supplemented_bill(const CaseFile& file) {
  contracts::ClaimPayload out = file.payload;
  if (file.supplements.empty()) return out;
  const std::vector<std::uint32_t> unusable =
      contracts::assemble(file.input({}, {}, std::nullopt)).unusable;
  for (std::uint32_t i = 0; i < file.supplements.size(); ++i) {
    if (std::ranges::contains(unusable, i)) continue;
    const contracts::BillSupplement& supplement = file.supplements[i];
    for (const contracts::ItemClass& set : supplement.item_classes) {
      if (set.item < out.items.size()) out.items[set.item].catalogue_class = set.catalogue_class;
    }
    out.items.insert(out.items.end(), supplement.items.begin(), supplement.items.end());
  }
  return out;
}

Result<bool> take_decided_facts(const PublicContents& contents, const DecisionFile& decided,
                                CaseFile& file) {
  file.settlement = decided.settlement ? decided.settlement->facts : contracts::SettlementFacts{};
  if (decided.settlement) file.policy = decided.settlement->policy;
  TRY(load_lists(contents, file.settlement.terms));
  for (contracts::EarlierPayer& payer : file.settlement.earlier) {
    if (payer.content.is_zero()) continue;
    TRY(payer.product, contents.product(payer.content));
    TRY(load_lists(contents, payer.terms));
  }
  TRY(const auto content, decode<contracts::ClaimsDecide>(decided.content));
  if (!decided.settlement || (content.payload_version == file.claim.payload.version &&
                              decided.settlement->supplements == file.claim.supplements)) {
    return false;
  }
  if (content.payload_version != file.claim.payload.version) file.differences.clear();
  file.claim.payload.version = content.payload_version;
  file.claim.supplements = decided.settlement->supplements;
  file.supplements.clear();
  file.facts_of_all.clear();
  return true;
}

Result<CaseFile> case_as_decided(const Services& services, const PublicContents& contents,
                                 CaseFile file, const DecisionFile& decided,
                                 const contracts::MemberState* person) {
  TRY(const bool is_other_bill, take_decided_facts(contents, decided, file));
  if (!is_other_bill) return file;
  TRY(add_bill(services, person, {}, file));
  if (!file.map_hash.is_zero()) {
    TRY(file.map, contents.code_map(file.map_hash, file.payload));
  }
  return file;
}

}  // namespace baolian::node
