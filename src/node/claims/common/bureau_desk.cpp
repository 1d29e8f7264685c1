#include "node/claims/common/bureau_desk.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "contracts/claims/encounter_id.h"
#include "contracts/operations.h"
#include "core/normalized_text.h"
#include "node/runtime/base/json_file.h"
#include "node/runtime/scheduling/program_run.h"
#include "node/runtime/scheduling/reconciler.h"
#include "node/runtime/store/signed_settlements.h"
#include "replica/chain_clock.h"

namespace baolian::node {
namespace {

using contracts::PublicSettlement;

/// Longer than a hospital waits, so that it learns of a slow program and pauses its questions.
constexpr std::uint64_t kSettlementProgramMs = 5'000;

struct SettlementAmount {
  SettlementPart part;
  std::uint64_t PublicSettlement::*member;
};
constexpr auto kSettlementAmounts = std::to_array<SettlementAmount>({
    {SettlementPart::total, &PublicSettlement::total},
    {SettlementPart::basic_pool, &PublicSettlement::basic_pool},
    {SettlementPart::serious_illness, &PublicSettlement::serious_illness},
    {SettlementPart::aid, &PublicSettlement::aid},
    {SettlementPart::other_funds, &PublicSettlement::other_funds},
    {SettlementPart::class_c, &PublicSettlement::class_c},
});

std::optional<Commitment> settlement_in(const ledger::Operation& operation) {
  if (const auto report = contracts::content_of<contracts::ClaimsReport>(operation)) {
    return report->settlement;
  }
  const auto amendment = contracts::content_of<contracts::ClaimsAmend>(operation);
  return amendment ? amendment->settlement : std::nullopt;
}

/// Requires: settlement_in() has found one.
SignedSettlement stay_to_sign(const InstitutionId& hospital, const ledger::Operation& operation,
                              TimeMs until) {
  if (const auto report = contracts::content_of<contracts::ClaimsReport>(operation)) {
    return {{}, contracts::encounter_id(hospital, report->encounter), 1, until};
  }
  const auto amendment = contracts::content_of<contracts::ClaimsAmend>(operation);
  ASSERT(amendment.has_value());
  return {{}, amendment->encounter, amendment->payload.version, until};
}

/// Whether the stay has invoices, or can still get some with a signature of this bureau. The time
/// is that of the chain, so a node that is behind releases nothing early.
bool keeps_settlement(const Services& services, const SignedSettlement& known) {
  const auto last = services.chain.header(services.chain.height());
  const auto stay = contracts::find_encounter(services.state(), known.encounter);
  if (stay && !stay->invoices.empty()) return true;
  const bool is_used_up = stay && stay->payload.version >= known.bill_version;
  return !is_used_up && (!last || last->timestamp <= known.until);
}

}  // namespace

Result<std::optional<PublicSettlement>> read_settlement(const std::string& output) {
  using nlohmann::json;
  const auto text = json_file_text(output);
  const json object = text ? json::parse(*text, nullptr, false) : json();
  if (!object.is_object() || !object.value("found", json()).is_boolean()) {
    return fail(Errc::bad_json, "its output is not one JSON object with 'found': true or false");
  }
  if (!object["found"].get<bool>()) return std::optional<PublicSettlement>();
  if (!object.value("person", json()).is_string()) {
    return fail(Errc::bad_json, "its 'person' is no text");
  }
  PublicSettlement out;
  out.person = object["person"].get<std::string>();
  for (const SettlementAmount& one : kSettlementAmounts) {
    const std::string name = std::string(enum_name(one.part)) + "_fen";
    const json amount = object.value(name, json());
    if (!amount.is_number_unsigned()) {
      return fail(Errc::bad_json, "its '" + name + "' is no whole number from 0 on");
    }
    out.*one.member = amount.get<std::uint64_t>();
  }
  return std::optional(std::move(out));
}

std::vector<SettlementPart> settlement_differences(const PublicSettlement& bill,
                                                   const PublicSettlement& known) {
  if (vault::normalize_person_id(bill.person) != vault::normalize_person_id(known.person)) {
    return {SettlementPart::person};
  }
  std::vector<SettlementPart> out;
  for (const SettlementAmount& one : kSettlementAmounts) {
    if (bill.*one.member != known.*one.member) out.push_back(one.part);
  }
  return out;
}

Result<std::optional<PublicSettlement>> BureauDesk::look_up(const InstitutionId& hospital,
                                                            const std::string& number) const {
  const nlohmann::json input = {{"number", number},
                                {"hospital", hospital.hex()},
                                {"hospital_name", institution_name(services_.state(), hospital)}};
  TRY(const std::string output,
      ask_program(services_.config.settlement_program, as_bytes(input.dump() + "\n"),
                  kSettlementProgramMs, services_.reconciler.stopping()));
  return read_settlement(output);
}

/// Otherwise a hospital could report one real settlement under any number of stays.
Result<void> BureauDesk::bind_to_stay(const InstitutionId& hospital,
                                      const SettlementQuestion& question, TimeMs until) const {
  const PublicSettlement& settlement = question.settlement;
  const std::string name =
      vault::normalize_person_id(settlement.person) + ' ' + normalized(settlement.number);
  const Salt key = services_.keys.keyed_hash("settlement", as_bytes(name));
  SignedSettlement next = stay_to_sign(hospital, *question.operation, until);
  const std::lock_guard lock(mutex_);
  TRY(const auto known, services_.store.get(kSignedSettlements, key));
  if (known && known->encounter == next.encounter) {
    next.bill_version = std::max(next.bill_version, known->bill_version);
    next.until = std::max(next.until, known->until);
  } else if (known && keeps_settlement(services_, *known)) {
    return fail(Errc::already_exists,
                "it has confirmed this settlement for another stay, which is not reversed");
  }
  services_.store.put(kSignedSettlements, key, next);
  return ok();
}

Result<SettlementAnswer> BureauDesk::answer(const InstitutionId& hospital,
                                            const SettlementQuestion& question) const {
  const auto own = contracts::find_institution(services_.state(), services_.self);
  if (!own || !own->is(ledger::InstitutionKind::medical_insurance) ||
      services_.config.settlement_program.empty()) {
    return fail(Errc::not_found, "it confirms no settlements");
  }
  if (question.operation && settlement_in(*question.operation) !=
                                contracts::commit_settlement(question.salt, question.settlement)) {
    return fail(Errc::bad_commitment, "the operation is not about this settlement");
  }
  const auto known = look_up(hospital, question.settlement.number);
  if (!known) {
    if (!services_.reconciler.stopping()) {
      report_("settlement_program failed: " + known.error().context +
              ". Hospitals report their bills without this bureau's signature");
    }
    return fail(Errc::io_failed, "its program has failed");
  }
  report_(std::nullopt);
  if (!*known) return fail(Errc::not_found, "it knows no settlement with this number");
  SettlementAnswer out{{}, settlement_differences(question.settlement, **known), std::nullopt};
  if (out.differences.empty() && question.operation) {
    const TimeMs until = expiry_base(services_.chain, services_.clock()) + kSignatureMs;
    TRY(bind_to_stay(hospital, question, until));
    out.cosignature =
        ledger::cosign(*question.operation, ledger::Capacity::countersigner, hospital, Nonce{},
                       until, services_.chain.chain_id(), services_.agent_key());
  }
  return out;
}

}  // namespace baolian::node
