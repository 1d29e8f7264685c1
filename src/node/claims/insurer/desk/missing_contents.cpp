#include "node/claims/insurer/desk/missing_contents.h"

#include <algorithm>

#include "node/claims/common/term_facts.h"

namespace baolian::node {
namespace {

Result<void> check_contents_arrived(const CaseFile& file) {
  TRY(check_lists_arrived(file.product, file.settlement.terms));
  if (!file.missing_map) return ok();
  return fail(Errc::not_found, "a published code map has not arrived from its publisher");
}

}  // namespace

Result<void> await_contents(const CaseFile& file, TimeMs now) {
  const Result<void> arrived = check_contents_arrived(file);
  TimeMs since = file.claim.opened_at;
  // A decided claim can be old when its year changes, and has no deadline.
  if (file.missing_map && contracts::is_decided(file.claim.phase))
    since = std::max(since, file.missing_map->published_at);
  if (arrived || now >= since + kContentWaitMs) return ok();
  return fail(Errc::not_found, arrived.error().context + "; after three days an adjuster decides");
}

std::optional<BillDoubt> doubt_of_contents(const CaseFile& file) {
  const Result<void> arrived = check_contents_arrived(file);
  if (arrived) return std::nullopt;
  return BillDoubt{"content_missing",
                   "本节点尚未收到应适用的目录或编码对照表，所示金额按其为空计算。请向发布方核实",
                   arrived.error().context + ", so it counts as empty; ask the publisher"};
}

}  // namespace baolian::node
