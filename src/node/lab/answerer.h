/// A bureau's way from an approval to a public answer.
#pragma once

#include <functional>
#include <map>

#include "node/lab/control_totals.h"
#include "node/lab/doubts.h"
#include "node/lab/published.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

struct LabApproval {
  static constexpr std::uint32_t kAcceptedBytesMax = 256;
  Version<1> version{};
  std::string question{};
  std::string refused{};
  std::string accepted{};
  lab::ControlTotals totals{};
  std::string answer{};

  FIELDS(LabApproval){
      FIELD(question, at_most(lab::kLabFileBytesMax), "the text of its file"),
      FIELD(refused, at_most(lab::kPublicReasonBytesMax), "the reason, if the officer refuses"),
      FIELD(accepted, at_most(kAcceptedBytesMax),
            "the keys of the doubts that the officer accepts"),
      FIELD(totals, "from the bureau's accounts"),
      FIELD(answer, at_most(lab::kLabFileBytesMax),
            "the text of its file, once the noise is drawn"),
  };
};

namespace lab {

/// Only in memory, because an error can quote the year's file.
struct AnswerProgress {
  std::optional<unsigned> percent_read{};
  bool is_published = false;  ///< for a request that has read the chain just before
  std::string error{};        ///< the approval is dropped
  Doubts doubts{};            ///< about the file, if they were the error
};

/// The first of the question's ids that no other institution has taken. Validators take an id only
/// once, and others learn it only from a submitted answer.
CatalogId answer_id(const Services& services, const CatalogId& question);

/// Threads: safe for concurrent use.
class Answerer {
 public:
  Answerer(const Services& services, PublicContents& contents, const Published& published,
           std::function<bool()> has_caught_up)
      : services_(services),
        contents_(contents),
        published_(published),
        has_caught_up_(std::move(has_caught_up)) {}

  /// Returns: Errc::rejected if this node cannot answer with counts.
  Result<void> check_can_count(const CatalogId& id, const Question& question) const;
  /// Those that follow from earlier answers.
  Doubts privacy_doubts(const CatalogId& id, const Question& question) const;
  /// Durable, together with `changes`. Returns: Errc::rejected if the question is answered, or
  /// another decision is in work.
  Result<void> approve(const CatalogId& id, const LabApproval& approval, Changes changes);
  AnswerProgress progress(const CatalogId& id) const;
  void wake() const { task_.wake(); }

 private:
  Doubts with_keys(const CatalogId& id, Doubts doubts) const;
  std::optional<contracts::CatalogState> answer_on_chain(const CatalogId& id) const;
  Result<Next> work();
  Result<std::string> draw(const CatalogId& id, const LabApproval& approval);
  Result<Next> publish(const CatalogId& id, const std::string& text);
  Next finish(const CatalogId& id, const std::string& error = {});

  const Services& services_;
  PublicContents& contents_;
  const Published& published_;
  const std::function<bool()> has_caught_up_;
  mutable Mutex mutex_;  ///< also held while an approval is added or removed
  std::map<CatalogId, AnswerProgress> progress_ GUARDED_BY(mutex_);
  Task task_{services_.reconciler, {.name = "lab_answers"}, [this] { return work(); }};
};

std::vector<ApiRoute> lab_routes(const Published& published, Answerer& answerer);

}  // namespace lab
}  // namespace baolian::node
