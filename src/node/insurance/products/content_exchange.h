/// Fetches public contents that the chain names and this node does not have, from the institutions
/// that published them. Sends own ones to nodes that ask.
///
/// Bounds:  kShareBytes on the disk for the contents of one institution, and as much for its
///          public files, so that these displace nothing that claims need.
/// Threads: only the event loop, except for on_request().
#pragma once

#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "contracts/events.h"
#include "node/claims/common/public_contents.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"

namespace baolian::node {

class ContentExchange {
 public:
  /// Gets a warning for the operator, or nothing once all contents are here.
  using Report = std::function<void(std::optional<std::string>)>;
  ContentExchange(const Services& services, PublicContents& contents, Report report);

  void on_product(const contracts::ProductRegistered& event);
  void on_catalog(const contracts::CatalogPublished& event);

 private:
  void on_request(const InstitutionId& from, const Hash& content);
  void on_reply(BytesView bytes);
  void want_all();
  Next ask(const Hash& content);
  Next report_missing();
  std::optional<std::string> missing_text(TimeMs now) const;
  void want(const Hash& content, const InstitutionId& publisher, bool is_file = false);
  /// Finds out whether reporters write format 4 (known_formats.h).
  void note_product(const Hash& content);
  bool is_only_file(const Hash& content) const;
  /// For a content that was here before: each node may have it.
  void want_again(const Hash& content);
  Result<void> store(BytesView bytes, std::uintmax_t& sum);

  static constexpr std::uintmax_t kShareBytes = 256 * 1024 * 1024;
  static constexpr std::uint64_t kAskAgainMinMs = 2'000;
  /// A lost or damaged content may be missing this long before the node reports it.
  static constexpr std::uint64_t kLostMs = 60'000;
  static constexpr std::uint64_t kAskAgainMaxMs = 120'000;
  /// One institution gets one content this often: a question is small, an answer has megabytes.
  static constexpr std::uint64_t kAnswerAgainMs = kAskAgainMinMs / 2;
  static constexpr std::uint64_t kReportEveryMs = 1'000;
  /// One institution can name any number of contents. They must not take up the event loop.
  static constexpr std::size_t kContentsPerMs = 10;
  struct Wanted {
    /// Each institution that named the content on the chain; they are asked in turn. One that only
    /// copied the hash does not have it.
    std::vector<InstitutionId> publishers;
    bool was_here = false;
    std::size_t asked = 0;
    TimeMs since;                ///< first asked
    std::uint64_t pause_ms = 0;  ///< doubles: a large content needs time on a slow line
  };
  const Services& services_;
  PublicContents& contents_;
  const Report report_;
  std::optional<std::string> reported_;
  std::map<Hash, Wanted> wanted_;
  std::set<Hash> unread_products_;
  /// For each content of the chain: whether it is named only as a public file.
  std::map<Hash, bool> is_only_file_;
  /// By publisher, and true for its public files.
  std::map<std::pair<InstitutionId, bool>, std::uintmax_t> stored_bytes_;
  std::mutex mutex_;  // guards answered_ms_
  std::map<std::pair<InstitutionId, Hash>, std::uint64_t> answered_ms_;
  Controller<Hash> fetches_;
  Task missing_;
};

}  // namespace baolian::node
