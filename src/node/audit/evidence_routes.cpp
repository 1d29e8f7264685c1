#include <algorithm>
#include <chrono>

#include "contracts/facts.h"
#include "ledger/evidence/evidence.h"
#include "ledger/evidence/person_statement.h"
#include "node/audit/api/lists_api.h"
#include "node/audit/ask.h"
#include "node/audit/person/answer_signer.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/audit_log_page.h"
#include "replica/replica.h"

namespace baolian::node {

namespace {

constexpr auto kCertificateWait = std::chrono::seconds(20);

Result<ledger::LogId> log_named(const std::string& kind, const std::string& id) {
  const auto known = enum_from_name<ledger::LogKind>(kind);
  if (!known) return api::bad_body("'kind' is no kind of list; see docs/spec/formats.md");
  TRY(const Hash hash, api::id_from<Hash>(id, "'id'"));
  return ledger::LogId{*known, hash};
}

Result<ledger::LogId> query_log(const v1::ChainListInput& in) {
  if (!in.kind || !in.id) return api::bad_body("'kind' and 'id' name the list");
  return log_named(*in.kind, *in.id);
}

/// Refuses an unknown id, because an empty response to a mistyped id would look correct.
Result<void> check_known(const Services& services, const ledger::LogId& log) {
  using ledger::LogKind;
  const auto unknown = [](const char* what) { return fail(Errc::not_found, what); };
  const auto& state = services.state();
  switch (log.kind) {
    case LogKind::reads_of_record:
      if (state.read(contracts::keys::record(contracts::id_cast<RecordId>(log.id)))) return ok();
      return unknown("no record of this chain has that id");
    case LogKind::claim:
      if (state.read(contracts::keys::claim(contracts::id_cast<ClaimId>(log.id)))) return ok();
      return unknown("no claim of this chain has that id");
    case LogKind::alarms:
      if (log.id.is_zero()) return ok();
      return unknown("there is one list of alarms, and its id is 64 zeros");
    case LogKind::reads_of_subject:
    case LogKind::denials_of_subject:
    case LogKind::consents_of_subject:
      for (const LogKind kind :
           {LogKind::reads_of_subject, LogKind::denials_of_subject, LogKind::consents_of_subject}) {
        if (services.chain.log_frontier({kind, log.id}).count > 0) return ok();
      }
      return unknown("no list about a person has that id: `baolian audit person` takes a number");
    case LogKind::reads_by_institution:
    case LogKind::reads_at_institution:
    case LogKind::denials_by_institution:
    case LogKind::claims_of_insurer:
    case LogKind::reports_of_institution:
    case LogKind::payouts_of_insurer:
      break;
  }
  if (state.read(contracts::keys::institution(contracts::id_cast<InstitutionId>(log.id)))) {
    return ok();
  }
  return unknown("no institution of this chain has that id");
}

/// A window can be proved complete only up to the time of the newest block, without the entries of
/// that block. If the list has some there now, this waits for the next block, which follows soon
/// even on an idle chain.
Result<ledger::EvidenceDraft> draft_list(const ApiCall& call, const ledger::LogId& log, TimeMs from,
                                         TimeMs to, std::uint16_t version) {
  const ledger::Chain& chain = call.services.chain;
  const auto newest = [&chain] { return chain.header(chain.height())->timestamp; };
  const TimeMs now = newest();
  const bool has_entry_now = now < to && !chain.log_entries(log, now, to, 0, 1).empty();
  while (has_entry_now) {
    const Height height = chain.height();  // read once: the next block may be the last one
    if (chain.header(height)->timestamp > now) break;
    call.node.replica.request_closing_block();
    TRY(call.reach_certified(height.next(), kCertificateWait));
  }
  if (from > newest()) {
    return fail(
        Errc::not_found,
        "the chain has no block of this period yet, so nothing can be proved about it. Each "
        "recorded question, such as `baolian audit person`, makes a block");
  }
  return ledger::draft_log_evidence(chain, log, from, std::min(to, newest()),
                                    contracts::fact_reader(), version);
}

Result<std::string> finish_when_certified(const ApiCall& call, const ledger::EvidenceDraft& draft) {
  TRY(call.reach_certified(draft.at(), kCertificateWait));
  return ledger::finish_evidence(call.services.chain, draft);
}

Result<v1::LogPage> audit_log(const ApiCall& call, const v1::AuditLog::In& in) {
  TRY(const ledger::LogId log, query_log(in.list));
  TRY(call.node.admit_list(call, log));
  TRY(check_known(call.services, log));
  const auto [from, to] = audit::window_of(in.list.window);
  const auto limit = std::min<std::size_t>(in.limit.value_or(api::kPageMax), api::kPageMax);
  return log_page(call.services.chain,
                  {.log = log, .from = from, .to = to, .after = in.after, .limit = limit});
}

/// The first part of a signed answer (docs/spec/person-answer.md).
Result<std::string> answer_evidence(const ApiCall& call, const v1::AuditPersonEvidence::In& in) {
  constexpr std::uint16_t kVersion = 4;  // proves the signer's roles
  TRY(const Hash id, api::id_from<Hash>(in.id, "'id'"));
  TRY(const Signature signature, api::id_from<Signature>(in.statement, "'statement'"));
  TRY(const OperationOutcome recorded, record_signed_answer(call, id, signature));
  TRY(const ledger::EvidenceDraft draft,
      ledger::draft_operation_evidence(call.services.chain, recorded.height, recorded.leaf,
                                       contracts::fact_reader(), kVersion));
  return finish_when_certified(call, draft);
}

/// Evidence of a person's log that names the person. The statement comes from the response to a
/// recorded question (audit/person_questions.cpp). It is in the body because it is too private for
/// a URL.
Result<std::string> person_evidence(const ApiCall& call, const v1::AuditPersonEvidence::In& in) {
  if (in.kind == "answer") return answer_evidence(call, in);
  TRY(const ledger::LogId log, log_named(in.kind, in.id));
  const auto canonical = from_hex(in.statement);
  const auto statement = canonical ? decode<ledger::PersonStatement>(*canonical)
                                   : Result<ledger::PersonStatement>(canonical.error());
  if (!statement) return api::bad_body("'statement' is not one that a node answered");
  TRY(call.node.admit_list(call, log));
  const auto [from, to] = audit::window_of(in.window);
  constexpr std::uint16_t kVersion = 2;  // the first version with a field for the statement
  TRY(const std::uint64_t version,
      v1::number_or(in.version, "version", kVersion, kVersion, UINT16_MAX));
  TRY(ledger::EvidenceDraft draft,
      draft_list(call, log, from, to, static_cast<std::uint16_t>(version)));
  TRY(draft.add_person(*statement, call.services.chain, crypto::verifier()));
  return finish_when_certified(call, draft);
}

Result<std::string> audit_evidence(const ApiCall& call, const v1::AuditEvidence::In& in) {
  const auto version =
      static_cast<std::uint16_t>(std::min<std::uint64_t>(in.version.value_or(1), UINT16_MAX));
  if (in.height) {
    if (in.leaf > UINT32_MAX) return fail(Errc::not_found, "the block has no such operation");
    TRY(const ledger::EvidenceDraft draft,
        ledger::draft_operation_evidence(call.services.chain, Height{*in.height},
                                         static_cast<std::uint32_t>(in.leaf),
                                         contracts::fact_reader(), version));
    TRY(call.node.admit_operation(draft.facts()));
    return finish_when_certified(call, draft);
  }
  TRY(const ledger::LogId log, query_log(in.list));
  const auto [from, to] = audit::window_of(in.list.window);
  TRY(call.node.admit_list(call, log));
  TRY(const ledger::EvidenceDraft draft, draft_list(call, log, from, to, version));
  return finish_when_certified(call, draft);
}

}  // namespace

std::vector<ApiRoute> evidence_routes() {
  return {v1::route<v1::AuditLog>(audit_log), v1::route<v1::AuditEvidence>(audit_evidence),
          v1::route<v1::AuditPersonEvidence>(person_evidence)};
}

}  // namespace baolian::node
