/// Questions, answers and budgets as the chain has them. Publishers may have written anything.
#pragma once

#include <map>
#include <memory>

#include "core/mutex.h"
#include "node/insurance/products/public_files.h"
#include "node/lab/question.h"
#include "node/runtime/base/services.h"

namespace baolian::node::lab {

struct PublishedAnswer {
  PublishedFile file{};
  std::shared_ptr<const Answer> answer{};  ///< without counts
};

struct PublishedQuestion {
  PublishedFile file{};
  std::shared_ptr<const Question> choices{};
  std::optional<PublishedAnswer> answered{};
};

struct Spending {
  std::uint32_t budget_hundredths = 1'000;  ///< as the newest answer states it
  std::map<std::uint64_t, std::uint64_t> by_year{};
  std::map<std::uint64_t, std::uint64_t> small_cells_by_year{};
  std::uint64_t unknown_files = 0;

  /// In hundredths. An unknown file may be the dearest answer about this year.
  std::uint64_t of_year(std::uint64_t year) const;
  std::uint64_t on_small_cells(std::uint64_t year) const;
  std::uint64_t left(std::uint64_t year) const;
};

/// Threads: safe for concurrent use.
class Published {
 public:
  Published(const Services& services, const PublicContents& contents)
      : services_(services), contents_(contents) {}

  std::vector<InstitutionId> bureaus() const;
  /// The newest year that is over at this time.
  std::uint64_t last_year(TimeMs time) const;
  /// The valid ones, the newest first.
  std::vector<PublishedQuestion> questions() const;
  /// By the bureau's files up to `until`, without `except`. The own budget is that of the options.
  Spending spending(const InstitutionId& bureau, const CatalogId& except = {},
                    TimeMs until = TimeMs{UINT64_MAX}) const;
  Result<Counts> counts(const PublishedAnswer& answer) const;

 private:
  struct Parsed {
    std::shared_ptr<const Question> question{};
    std::shared_ptr<const Answer> answer{};
    Hash answers{};  ///< the content of the question that the answer repeats
  };
  Parsed parsed(const PublishedFile& file) const;
  std::vector<PublishedFile> first_versions(
      std::string_view type, const std::optional<InstitutionId>& publisher = {}) const;

  const Services& services_;
  const PublicContents& contents_;
  mutable Mutex mutex_;
  mutable std::map<Hash, Parsed> parsed_ GUARDED_BY(mutex_);
};

}  // namespace baolian::node::lab
