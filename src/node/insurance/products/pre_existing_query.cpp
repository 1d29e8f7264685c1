#include "node/insurance/products/pre_existing_query.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "contracts/calendar.h"
#include "contracts/claims/claims.h"
#include "contracts/consent/consent.h"
#include "contracts/membership/membership.h"
#include "crypto/sealed_box.h"
#include "node/claims/common/term_facts.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/record_access.h"
#include "node/runtime/base/json_file.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/scheduling/backoff.h"
#include "node/runtime/scheduling/program_run.h"
#include "node/runtime/store/history_answers.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {
namespace {

/// The bureau keeps a late answer, so the insurer gets it with its next question.
constexpr std::uint64_t kHistoryProgramMs = 60'000;
constexpr auto kHistoryPause = std::chrono::seconds(20);
constexpr Backoff kHistoryRetries{.first_ms = 2'000, .max_ms = 3'600'000};
constexpr auto kHistoryMemory = std::chrono::hours(2);

bool acts_as(const ledger::StateReader& state, const InstitutionId& id,
             ledger::InstitutionKind kind) {
  const auto institution = contracts::find_institution(state, id);
  return institution && institution->is(kind) &&
         contracts::may_act(contracts::standing_of(state, id));
}

Result<contracts::ClaimState> open_claim_of(const ledger::StateReader& state,
                                            const InstitutionId& insurer, const ClaimId& id) {
  const auto claim = contracts::find_claim(state, id);
  if (!claim || claim->insurer() != insurer || !contracts::is_decidable(claim->phase)) {
    return fail(Errc::not_authorized, "that insurer has no such open claim");
  }
  const auto consent = contracts::find_consent(state, claim->consent);
  if (consent && consent->revoked_at == TimeMs{}) return *claim;
  return fail(Errc::not_authorized, "the person has revoked the consent");
}

}  // namespace

bool acts_as_insurer(const Services& services, const InstitutionId& id) {
  return acts_as(services.state(), id, ledger::InstitutionKind::insurer);
}

Result<std::optional<bool>> read_history(const std::string& output) {
  using nlohmann::json;
  const auto text = json_file_text(output);
  const json object = text ? json::parse(*text, nullptr, false) : json();
  if (!object.is_object() || !object.value("found", json()).is_boolean()) {
    return fail(Errc::bad_json, "its output is not one JSON object with 'found': true or false");
  }
  if (!object["found"].get<bool>()) return std::optional<bool>();
  if (!object.value("treated", json()).is_boolean()) {
    return fail(Errc::bad_json, "its 'treated' is not true or false");
  }
  return std::optional(object["treated"].get<bool>());
}

PreExistingQuery::PreExistingQuery(const Services& services, const PublicContents& contents,
                                   Report report)
    : services_(services), contents_(contents), report_(std::move(report)) {
  services.peers.serve(kPreExistingCall, std::bind_front(&PreExistingQuery::serve, this));
}

Result<HistoryAnswer> PreExistingQuery::ask(const ClaimId& claim, const std::string& number) {
  TRY(const auto known, services_.store.get(kHistoryAnswers, claim));
  if (known) return *known;
  std::string reasons;
  const ledger::Members members = services_.members();
  for (const ledger::Institution& one : members.institutions()) {
    if (!acts_as(services_.state(), one.id, ledger::InstitutionKind::medical_insurance)) continue;
    const auto answered = ask_one(one.id, claim, number);
    if (answered) {
      services_.store.put(kHistoryAnswers, claim, *answered);
      return answered;
    }
    reasons += (reasons.empty() ? "" : "; ") + one.name + ": " + answered.error().context;
  }
  return refusal_from_text(Errc::not_found,
                           reasons.empty() ? "the network has no bureau" : reasons);
}

Result<HistoryAnswer> PreExistingQuery::ask_one(const InstitutionId& bureau, const ClaimId& claim,
                                                const std::string& number) {
  const Error silent = fail(Errc::timed_out, "its node has not answered in time");
  PreExistingRequest request{{}, {}, services_.chain.certified_height(), claim, {}};
  TRY(request.sealed, seal_to_vault(services_, bureau, as_bytes(number)));
  if (!services_.readiness.since(bureau)) return fail(Errc::busy, "its node is not connected");
  std::unique_lock lock(mutex_);
  if (std::chrono::steady_clock::now() < silent_until_[bureau]) return silent;
  lock.unlock();
  const auto reply = services_.peers.call(kPreExistingCall, bureau, std::move(request));
  if (!reply) {
    lock.lock();
    silent_until_[bureau] = std::chrono::steady_clock::now() + kHistoryPause;
    return silent;
  }
  if (reply->sealed.empty()) return refusal_from_text(Errc::rejected, reply->reason);
  TRY(const crypto::Secret plain,
      crypto::open_sealed(services_.keys.vault_encryption(), reply->sealed));
  TRY(const HistoryAnswer out, decode<HistoryAnswer>(plain.view()));
  if (is_signed_by_bureau(services_, claim, out)) return out;
  return fail(Errc::bad_signature, "its signature is not valid");
}

Served<PreExistingReply> PreExistingQuery::serve(const InstitutionId& from,
                                                 const PreExistingRequest& request) {
  if (services_.chain.certified_height() < request.height) return request.height;
  const auto sealed = [&]() -> Result<Bytes> {
    TRY(const HistoryAnswer answered, answer(from, request));
    return seal_to_vault(services_, from, encode(answered));
  }();
  if (!sealed) return PreExistingReply{{}, {}, {}, reason_text(sealed.error())};
  return PreExistingReply{{}, {}, *sealed, ""};
}

Result<HistoryAnswer> PreExistingQuery::answer(const InstitutionId& insurer,
                                               const PreExistingRequest& request) {
  const ledger::StateReader& state = services_.state();
  if (services_.config.history_program.empty() ||
      !acts_as(state, services_.self, ledger::InstitutionKind::medical_insurance)) {
    return fail(Errc::not_found, "it has no history_program");
  }
  TRY(const contracts::ClaimState claim, open_claim_of(state, insurer, request.claim));
  TRY(const auto known, services_.store.get(kHistoryAnswers, request.claim));
  if (known) return *known;
  const auto policy = contracts::find_policy(state, claim.policy);
  const auto row = contracts::find_product(state, claim.product, claim.product_version);
  const auto gateway = member_of_key(state, services_.keys.member(key_name::kGateway).public_key());
  if (!policy || !row || !gateway) return fail(Errc::not_found, "its gateway is not on the chain");
  TRY(const contracts::Product product, contents_.product(row->content));
  if (product.policies.pre_existing.empty()) {
    return fail(Errc::not_authorized, "the product names no pre-existing diseases");
  }
  TRY(const crypto::Secret number,
      crypto::open_sealed(services_.keys.vault_encryption(), request.sealed));
  if (!is_utf8(as_text(number.view()))) return fail(Errc::bad_utf8, "the number is no text");
  TRY(const Person person,
      services_.pseudonyms.find_for(insurer, as_text(number.view()), {.audience = insurer}));
  if (!person.has(claim.subject)) {
    return fail(Errc::not_authorized, "the claim is not about this person");
  }
  contracts::TermFacts cover{.unbroken_from_day = policy->from_day};
  add_unbroken_cover(state, product, *policy, person, cover);
  TRY(begin_attempt(request.claim));
  const auto found = [&]() -> Result<bool> {
    TRY(services_.access.record_question(*gateway, "pre-existing diseases", request.claim.hex()));
    return look_up(person.number, cover.unbroken_from_day, product);
  }();
  end_attempt(request.claim, found);
  if (!found) return found.error();
  const bool is_treated = *found;
  const crypto::Signer& agent = services_.agent_key();
  const HistoryAnswer out{
      {},
      is_treated,
      agent.public_key(),
      agent.sign(history_message(services_.chain.chain_id(), request.claim, is_treated))};
  services_.store.put(kHistoryAnswers, request.claim, out);
  return out;
}

Result<void> PreExistingQuery::begin_attempt(const ClaimId& claim) {
  const auto now = std::chrono::steady_clock::now();
  const std::lock_guard lock(mutex_);
  std::erase_if(attempts_,
                [&](const auto& one) { return one.second.not_before + kHistoryMemory < now; });
  const auto [at, is_first] = attempts_.try_emplace(claim);
  if (!is_first && now < at->second.not_before) return at->second.error;
  at->second = {at->second.count + 1, now + std::chrono::milliseconds(kHistoryProgramMs),
                fail(Errc::busy, "its program is still running")};
  return ok();
}

void PreExistingQuery::end_attempt(const ClaimId& claim, const Result<bool>& outcome) {
  const std::lock_guard lock(mutex_);
  if (outcome) {
    attempts_.erase(claim);
    return;
  }
  Attempts& attempts = attempts_[claim];
  attempts.not_before = std::chrono::steady_clock::now() +
                        std::chrono::milliseconds(kHistoryRetries.pause_ms(attempts.count));
  attempts.error = outcome.error();
}

Result<bool> PreExistingQuery::look_up(const std::string& number, std::uint32_t before_day,
                                       const contracts::Product& product) {
  nlohmann::json input = {{"person", number}, {"before", contracts::civil_date_text(before_day)}};
  for (const contracts::CodeRange& one : product.policies.pre_existing) {
    input["diagnoses"].push_back(
        {{"system", one.system}, {"first", one.first}, {"last", one.last}});
  }
  const auto output = ask_program(services_.config.history_program, as_bytes(input.dump() + "\n"),
                                  kHistoryProgramMs, services_.reconciler.stopping());
  const auto found = output ? read_history(*output) : Result<std::optional<bool>>(output.error());
  if (!found) {
    if (!services_.reconciler.stopping()) {
      report_("history_program failed: " + found.error().context +
              ". Claims wait for its answer, and go to adjusters after 3 days");
    }
    return fail(Errc::io_failed, "its program has failed");
  }
  report_(std::nullopt);
  if (!found->has_value()) return fail(Errc::not_found, "it does not know the person");
  return **found;
}

}  // namespace baolian::node
