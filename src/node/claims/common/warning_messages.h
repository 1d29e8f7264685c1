/// A reporter warns the payers of a stay that an insurer without a claim on it has recorded a
/// death. Only the reporting node can link the policies of both.
///
/// A restore can remove the rows of either node, so each can ask the other about a claim.
#pragma once

#include <functional>

#include "contracts/claims/state.h"
#include "node/runtime/base/services.h"
#include "node/runtime/mesh/institution_messages.h"
#include "node/runtime/mesh/peers.h"
#include "node/runtime/tables/death_warning_tables.h"

namespace baolian::node {

struct DeathWarningRequest {
  Version<kDeathWarningRequest> version{};
  RequestId request{};
  Height height{};
  ClaimId claim{};
  EndedCovers ended{};

  FIELDS(DeathWarningRequest){
      FIELD(request, "names the reply"),
      FIELD(height, "at which the chain has the claim"),
      FIELD(claim, "whose person may have died before the discharge"),
      FIELD(ended, "what suggests it"),
  };
};

struct DeathWarningReply {
  Version<kDeathWarningReply> version{};
  RequestId request{};
  TimeMs at{};

  FIELDS(DeathWarningReply){FIELD(request, "of the request"), FIELD(at, "as in DeathWarning")};
};

/// From a claim's insurer to its reporter, or the other way.
struct WarningQuestion {
  Version<kWarningQuestion> version{};
  RequestId request{};
  Height height{};
  ClaimId claim{};

  FIELDS(WarningQuestion){FIELD(request, "names the answer"),
                          FIELD(height, "which the other node must have first"),
                          FIELD(claim, "of both institutions")};
};

struct WarningAnswer {
  Version<kWarningAnswer> version{};
  RequestId request{};
  bool is_known = false;
  EndedCovers ended{};
  TimeMs at{};
  bool is_lost = false;

  FIELDS(WarningAnswer){FIELD(request, "of the question"),
                        FIELD(is_known, "false: this node lacks the claim or the stay"),
                        FIELD(ended, "what the reporter must tell now, or what the insurer has"),
                        FIELD(at, "as in DeathWarning; only from the insurer"),
                        FIELD(is_lost, "the reporter should have the stay, but lacks it")};
};

/// Payouts for the stays of a suspended hospital go on, so it may warn too.
inline constexpr Call<DeathWarningRequest, DeathWarningReply> kDeathWarningCall{
    {.callers = any_institution, .timeout_ms = 5'000}};
inline constexpr Call<WarningQuestion, WarningAnswer> kWarningQuestionCall{
    {.callers = any_institution, .timeout_ms = 3'000, .needs_only_connection = true}};

/// In a reply, in place of the time: the claim has had that many changes.
inline constexpr TimeMs kWarningRefused{UINT64_MAX};

/// One institution can be both a hospital and an insurer.
struct WarningAnswers {
  std::function<WarningAnswer(const ClaimId&)> as_payer;
  std::function<WarningAnswer(const contracts::ClaimState&)> as_reporter;
};
/// Answers the other party of a claim. `services` outlives the calls.
void serve_warning_questions(const Services& services, WarningAnswers answers);

}  // namespace baolian::node
