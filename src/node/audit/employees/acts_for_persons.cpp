// Which employees attested or revoked a consent, or withdrew a claim. The chain names the
// institution that attested. Only that institution's forms, codes and lists name the employee.
#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "contracts/consent/consent.h"
#include "contracts/facts.h"
#include "contracts/operations.h"
#include "core/clock.h"
#include "node/audit/audit_routes.h"
#include "node/audit/employees/employees.h"
#include "node/audit/operation_search.h"
#include "node/persons/attestation/attestation_client.h"
#include "node/persons/attestation/code_uses.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/store/consent_forms.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

using contracts::OperationKind;
using v1::Involvement;

/// Those that the operation gives or confirms.
std::vector<ConsentId> consents_given_in(const ledger::Operation& operation) {
  std::vector<ConsentId> out;
  if (const auto given = contracts::content_of<contracts::ConsentGive>(operation)) {
    out.push_back(given->terms.id);
  } else if (const auto confirmed = contracts::content_of<contracts::ConsentConfirm>(operation)) {
    for (const auto& one : confirmed->consents) out.push_back(one.id);
  } else if (const auto enrolled = contracts::content_of<contracts::PoliciesEnrol>(operation)) {
    for (const auto& line : enrolled->lines)
      out.push_back(contracts::enrolment_consent(contracts::policy_id(line)));
  }
  return out;
}

bool gives_consents(const ledger::OperationRow& row) {
  const auto kind = static_cast<OperationKind>(row.kind);
  return row.status == ledger::ReceiptStatus::applied &&
         (kind == OperationKind::consent_give || kind == OperationKind::consent_confirm ||
          kind == OperationKind::policies_enrol);
}

class ActReader {
 public:
  explicit ActReader(const ApiCall& call)
      : call_(call), services_(call.services), uses_(or_throw(CodeUses::load(services_.store))) {}

  /// Goes to an operation. Returns null if this node lacks its block.
  const ledger::Operation* open(const ledger::LogEntry& place) {
    if (!leaves_ || place.height != act_.height)
      leaves_ = services_.chain.shared_leaves(place.height);
    act_ = {.height = place.height, .leaf = place.operation};
    const auto header = services_.chain.header(place.height);
    if (!header || !leaves_ || place.operation >= leaves_->size()) return nullptr;
    const ledger::OperationLeaf& leaf = (*leaves_)[place.operation];
    operation_ = or_throw(decode<ledger::Operation>(leaf.operation));
    act_.time_ms = header->timestamp;
    act_.operation = contracts::kind_name(operation_.kind);
    if (const auto sender = member_of_key(services_.state(), leaf.sender))
      act_.institution_name = institution_name(services_.state(), sender->institution);
    add_signer(leaf.sender);
    for (const ledger::Cosignature& one : operation_.cosignatures) {
      act_.signed_by_person |= one.capacity == ledger::Capacity::person;
      add_signer(one.key);
    }
    return &operation_;
  }

  /// Requires: the open operation gives or confirms the consent.
  Result<v1::ActForPerson> of_consent(const contracts::ConsentState& consent) {
    const contracts::ConsentTerms& terms = consent.terms;
    v1::ActForPerson out = act_;
    out.about = contracts::id_cast<Hash>(terms.id);
    out.grantee_name = institution_name(services_.state(), terms.grantee);
    if (consent.submitted_by == services_.self) TRY(add_taker(out, terms.evidence));
    if (!gives_effect(consent)) return out;
    if (!consent.attested_by.is_zero())
      out.attested_by_name = institution_name(services_.state(), consent.attested_by);
    if (consent.revoked_at != TimeMs{}) out.revoked_ms = consent.revoked_at;
    if (consent.attested_by != services_.self || out.signed_by_person) return out;
    if (const auto issuer = uses_.issuer(terms.id)) {
      add(out, *issuer, Involvement::code);
    } else if (Attestor& attestor = call_.node.attestation.attestor();
               attestor.can_attest() && !lacks_issuer(consent)) {
      TRY(const auto noted, services_.store.get(kListsOfPseudonyms, terms.subject.value));
      const auto heads =
          noted ? noted->heads : attestor.lists().heads(terms.subject, terms.grantee);
      for (const AgreedListHead& head : heads) {
        if (head.scope.grantee == terms.grantee && head.taken_at <= consent.attested_at)
          add(out, head.officer, Involvement::list);
      }
    }
    return out;
  }

  bool lacks_issuer(const contracts::ConsentState& consent) const {
    return call_.node.attestation.attestor().can_attest() &&
           consent.attested_by == services_.self && uses_.may_have_confirmed(consent) &&
           !uses_.issuer(consent.terms.id);
  }

  bool gives_effect(const contracts::ConsentState& consent) const {
    return consent.attested_at == act_.time_ms;
  }

  /// `content`: of the open operation.
  Result<v1::ActForPerson> of_request(const auto& content, const Hash& about) {
    v1::ActForPerson out = act_;
    out.about = about;
    if (content.employee)
      add(out, content.employee->member, Involvement::named, content.employee->institution);
    TRY(add_taker(out, content.evidence));
    return out;
  }

 private:
  /// Programs are no employees.
  void add(v1::ActForPerson& act, const MemberId& id, Involvement by,
           const std::optional<InstitutionId>& employer = {}) const {
    const auto member = member_by_id(services_.state(), employer.value_or(services_.self), id);
    if (!member || member->member.kind == ledger::MemberKind::system ||
        std::ranges::count(act.employees, id, &v1::ActingEmployee::member) > 0)
      return;
    act.employees.push_back({id, by});
    if (member->institution == services_.self)
      act.employees.back().member_name = or_throw(services_.store.get(kMemberNames, id));
  }

  void add_signer(const PublicKey& key) {
    if (const auto signer = member_of_key(services_.state(), key))
      add(act_, signer->member.id, Involvement::signature, signer->institution);
  }

  /// The forms of an enrolment are stored together, so they are read once.
  Result<void> add_taker(v1::ActForPerson& act, const Commitment& form) {
    if (!takers_.contains(form)) {
      const auto kept = services_.forms.find_operation(form);
      if (!kept && kept.error().code == Errc::not_found) return ok();
      if (!kept) return kept.error();
      for (const KeptForm& one : kept->forms) takers_[commitment_of(one)] = kept->taken_by;
    }
    if (const auto taker = member_of_key(services_.state(), takers_[form]))
      add(act, taker->member.id, Involvement::form, taker->institution);
    return ok();
  }

  const ApiCall& call_;
  const Services& services_;
  CodeUses uses_;
  std::map<Commitment, PublicKey> takers_;
  ledger::SharedLeaves leaves_;
  ledger::Operation operation_;
  v1::ActForPerson act_;  ///< what all lines of the open operation share
};

Result<void> add_attested(const Services& services, ActReader& reader,
                          const ledger::LogEntry& place, v1::AttestedByEmployee::Out& out) {
  const ledger::Operation* operation = reader.open(place);
  if (operation == nullptr) return ok();
  for (const ConsentId& id : consents_given_in(*operation)) {
    const auto consent = contracts::find_consent(services.state(), id);
    if (!consent || !reader.gives_effect(*consent) ||
        (consent->submitted_by != services.self && consent->attested_by != services.self))
      continue;
    TRY(v1::ActForPerson act, reader.of_consent(*consent));
    const auto is_asked = [&](const auto& one) { return one.member == out.page.employee.member; };
    if (std::ranges::any_of(act.employees, is_asked)) {
      out.acts.push_back(std::move(act));
    } else if ((act.employees.empty() || reader.lacks_issuer(*consent)) && !act.signed_by_person) {
      ++out.page.unattributed;
    }
  }
  return ok();
}

Result<v1::AttestedByEmployee::Out> list_attested(const ApiCall& call,
                                                  const v1::EmployeeInput& in) {
  constexpr std::uint64_t kHeights = 32;
  const Services& services = call.services;
  const audit::Window window = audit::window_of(in);
  TRY(const v1::Employee who, audit::find_employee(services, in.employee, in.institution));
  if (!who.member) return fail(Errc::not_found, "no member has this name or id");
  if (who.institution != services.self) {
    return fail(Errc::not_authorized,
                "only the employer knows who attested a consent; ask " + who.institution_name);
  }
  v1::AttestedByEmployee::Out out;
  TRY(out.page, audit::begin_page(call, "audit attested", who, window));
  ActReader reader(call);
  const Stopwatch watch;
  const Height end = height_at(services.chain, window.to);
  Height at = std::max(height_at(services.chain, window.from), Height{in.after});
  while (at < end && !out.page.next) {
    const Height last{std::min(end.value, at.value + kHeights) - 1};
    auto places = find_operations(services.chain, at, last, gives_consents);
    std::ranges::sort(places, {},
                      [](const auto& one) { return std::pair(one.height, one.operation); });
    for (const auto& place : places) TRY(add_attested(services, reader, place, out));
    at = last.next();
    const bool is_full = out.acts.size() >= audit::kEmployeePageRows;
    if (at < end && (is_full || watch.ms() >= audit::kEmployeePageMs)) out.page.next = at.value;
  }
  return out;
}

/// The log with the operations on a consent or claim.
struct ActedOn {
  Hash id;
  ledger::LogId log;
  TimeMs since;
  std::optional<contracts::ConsentState> consent{};
};

Result<ActedOn> find_acted_on(const ApiCall& call, const std::string& text) {
  const Services& services = call.services;
  const auto claim_id = audit::find_claim_id(services.state(), text);
  const auto consent_id = audit::find_consent_id(services.state(), text);
  if (!consent_id && consent_id.error().code != Errc::not_found) return consent_id.error();
  if (!claim_id && claim_id.error().code != Errc::not_found) return claim_id.error();
  if (claim_id && consent_id) return api::bad_body("the id is not the only one: give more digits");
  if (claim_id) {
    const ledger::LogId log = audit::log_of(ledger::LogKind::claim, *claim_id);
    TRY(call.node.admit_list(call, log));
    const auto claim = contracts::find_claim(services.state(), *claim_id);
    return ActedOn{log.id, log, claim ? claim->filed_at : TimeMs{}};
  }
  const auto consent =
      contracts::find_consent(services.state(), consent_id ? *consent_id : ConsentId{});
  if (!consent_id || !consent) return fail(Errc::not_found, "no consent or claim has this id");
  const std::array parties = {consent->submitted_by, consent->attested_by, consent->terms.grantee};
  if (!is_authority(services) && std::ranges::count(parties, services.self) == 0) {
    return fail(Errc::not_authorized,
                "your institution takes no part in this consent; ask the bureau");
  }
  return ActedOn{
      contracts::id_cast<Hash>(*consent_id),
      {ledger::LogKind::consents_of_subject, contracts::subject_log_id(consent->terms.subject)},
      consent->given_at,
      consent};
}

Result<std::optional<v1::ActForPerson>> act_at(ActReader& reader, const ledger::LogEntry& place,
                                               const ActedOn& on) {
  std::optional<v1::ActForPerson> out;
  const ledger::Operation* operation = reader.open(place);
  if (operation == nullptr) return out;
  if (const auto revoked = contracts::content_of<contracts::ConsentRevoke>(*operation)) {
    // The log of a claim has the revocation that withdrew it.
    if (on.consent && revoked->consent != on.consent->terms.id) return out;
    TRY(out, reader.of_request(*revoked, on.id));
  } else if (const auto withdrawn = contracts::content_of<contracts::ClaimsWithdraw>(*operation)) {
    TRY(out, reader.of_request(*withdrawn, on.id));
  } else if (on.consent &&
             std::ranges::count(consents_given_in(*operation), on.consent->terms.id) > 0) {
    TRY(out, reader.of_consent(*on.consent));
  }
  return out;
}

Result<v1::WhoActed::Out> list_who_acted(const ApiCall& call, const v1::WhoActed::In& in) {
  const ledger::Chain& chain = call.services.chain;
  TRY(const ActedOn on, find_acted_on(call, in.id));
  ActReader reader(call);
  std::map<std::pair<Height, std::uint32_t>, ledger::LogEntry> places;
  for (const auto kind :
       {OperationKind::consent_give, OperationKind::policies_enrol, OperationKind::consent_confirm,
        OperationKind::consent_revoke, OperationKind::claims_withdraw}) {
    const auto note = [&](const ledger::LogEntry& entry, const ledger::Operation&) {
      places[{entry.height, entry.operation}] = entry;
      return false;
    };
    find_entry(chain, on.log, kind, note, on.since);
  }
  v1::WhoActed::Out out;
  for (const auto& [key, place] : places) {
    TRY(auto act, act_at(reader, place, on));
    if (!act) continue;
    TRY(const ledger::EvidenceDraft draft,
        ledger::draft_operation_evidence(chain, act->height, act->leaf, contracts::fact_reader(),
                                         ledger::kEvidenceVersionMax));
    if (call.node.admit_operation(draft.facts())) {
      out.acts.push_back(*std::move(act));
    } else if (out.left_out.empty()) {
      out.left_out.push_back(audit::left_out_row("acts_of_others"));
    }
  }
  audit::add_older_blocks(chain, on.since, out.left_out);
  return out;
}

}  // namespace

std::vector<ApiRoute> act_routes() {
  return {v1::route<v1::AttestedByEmployee>(list_attested),
          v1::route<v1::WhoActed>(list_who_acted)};
}

}  // namespace baolian::node
