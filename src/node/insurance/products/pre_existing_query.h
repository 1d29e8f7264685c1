/// Whether a disease was pre-existing: an insurer's question, and the answer of a bureau, which
/// `history_program` finds in its settlements (docs/spec/adapters.md).
///
/// The question names only claim and person. The bureau takes diseases and day from the chain, so
/// it learns no diagnosis, and an insurer cannot search a history with many questions.
///
/// Threads: safe for concurrent use.
#pragma once

#include <chrono>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>

#include "node/claims/common/public_contents.h"
#include "node/runtime/base/decision_file.h"
#include "node/runtime/base/services.h"
#include "node/runtime/mesh/peers.h"
#include "replica/message_kind.h"

namespace baolian::node {

struct PreExistingRequest {
  Version<kPreExistingRequest> version;
  RequestId request;
  Height height;
  ClaimId claim;
  Bytes sealed;

  FIELDS(PreExistingRequest){
      FIELD(request, "names the reply"),
      FIELD(height, "that the bureau must have"),
      FIELD(claim, "an open claim of the asking insurer"),
      FIELD(sealed, at_most(1024), "the person's number, for the bureau's vault"),
  };
};

struct PreExistingReply {
  Version<kPreExistingReply> version;
  RequestId request;
  Bytes sealed;
  std::string reason;

  FIELDS(PreExistingReply){
      FIELD(request, "of the request"),
      FIELD(sealed, at_most(1024), "HistoryAnswer for the insurer's vault; empty = refused"),
      FIELD(reason, at_most(512), "of a refusal; no personal data"),
  };
};

bool acts_as_insurer(const Services& services, const InstitutionId& id);
inline constexpr Call<PreExistingRequest, PreExistingReply> kPreExistingCall{
    {.callers = acts_as_insurer, .timeout_ms = 5'000, .concurrency = 4}};

/// Whether the program found a treatment; nullopt if it does not know the person. Returns:
/// Errc::bad_json, without any of the output, which may name a person.
Result<std::optional<bool>> read_history(const std::string& output);

class PreExistingQuery {
 public:
  /// Tells the operator why the program's last run failed; nullopt: it did not.
  using Report = std::function<void(std::optional<std::string>)>;

  /// `services` and `contents` outlive this object.
  PreExistingQuery(const Services& services, const PublicContents& contents, Report report);

  /// Asks the bureaus, one after the other, until one knows the person. The answer is durable when
  /// this returns, and is not asked for again. Returns: Errc::not_found with each bureau's reason.
  Result<HistoryAnswer> ask(const ClaimId& claim, const std::string& number);

 private:
  Result<HistoryAnswer> ask_one(const InstitutionId& bureau, const ClaimId& claim,
                                const std::string& number);
  Served<PreExistingReply> serve(const InstitutionId& from, const PreExistingRequest& request);
  Result<HistoryAnswer> answer(const InstitutionId& insurer, const PreExistingRequest& request);
  /// Returns: the last error about this claim, while its pause lasts.
  Result<void> begin_attempt(const ClaimId& claim);
  void end_attempt(const ClaimId& claim, const Result<bool>& outcome);
  Result<bool> look_up(const std::string& number, std::uint32_t before_day,
                       const contracts::Product& product);

  const Services& services_;
  const PublicContents& contents_;
  const Report report_;
  std::mutex mutex_;  // guards the two maps
  struct Attempts {
    std::uint32_t count = 0;
    std::chrono::steady_clock::time_point not_before;
    Error error;
  };
  /// Of questions without an answer. Each attempt costs an operation, a row and a program's run.
  std::map<ClaimId, Attempts> attempts_;
  /// A bureau that let a question time out is not asked for a while, or each claim would wait.
  std::map<InstitutionId, std::chrono::steady_clock::time_point> silent_until_;
};

}  // namespace baolian::node
