#include "node/consortium/administration/objections.h"

#include <algorithm>

#include "contracts/membership/membership.h"
#include "formats/fhir/dates.h"
#include "ledger/json.h"
#include "node/consortium/governance/proposal_check.h"
#include "node/runtime/api/answer_members.h"

namespace baolian::node {
namespace {

using nlohmann::json;

/// The chain makes each successor a validator, also if another one has taken the place.
Result<void> check_one_successor(const contracts::GovernanceChanges& changes,
                                 const GovernanceView& view) {
  for (const auto& one : changes.nodes_added) {
    if (!one.replaces) continue;
    for (const json& row : view.answer.value("nodes", json::array())) {
      const std::string validator = row.value("replaces", "");
      if (exact_text_at(row, "node") != one.replaces->hex() || validator.empty()) continue;
      return fail(Errc::bad_argument,
                  fmt::format("node {0} does not vote yet, so validator {1} would stay. The "
                              "proposal needs --replace {1} --remove-node {0}",
                              one.replaces->hex().substr(2, 12), validator.substr(2, 12)));
    }
    for (const PublicKey& successor : view.successors(*one.replaces)) {
      // A late vote finds the proposal's own node here; the chain then says that it is closed.
      if (successor == one.node.consensus_key) continue;
      if (std::ranges::contains(changes.nodes_removed, successor)) continue;
      return fail(
          Errc::bad_argument,
          fmt::format("node {0} takes this validator's place already, and both new nodes "
                      "would vote. If its key is lost, the proposal needs --remove-node {0}",
                      successor.hex().substr(2, 12)));
    }
  }
  return ok();
}

/// Adds the changes by which an institution can lose its vote.
void add_losses(contracts::GovernanceChanges& all, const contracts::GovernanceChanges& other) {
  for (const auto& one : other.standings) {
    if (!contracts::may_act(one.standing)) all.standings.push_back(one);
  }
  for (const auto& one : other.nodes_changed) {
    if (!one.votes) all.nodes_changed.push_back(one);
  }
  for (const PublicKey& one : other.nodes_removed) all.nodes_removed.push_back(one);
}

/// Proposals may do harm together. Any two that pass have the vote of one honest institution, so it
/// suffices that each institution compares those that it votes for.
Result<void> check_with_own_votes(const InstitutionId& voter,
                                  const contracts::GovernanceChanges& changes,
                                  const GovernanceView& view) {
  const std::string own = view.institution_name(voter);
  crypto::EpochRecord epoch = view.epoch();
  contracts::GovernanceChanges all = changes;
  for (const json& row : view.answer.value("proposals", json::array())) {
    const std::string outcome = exact_text_at(row, "outcome");
    const bool has_own_vote = std::ranges::any_of(row.at("approvals"), [&](const json& name) {
      return input::printable(name.get<std::string>()) == own;
    });
    if (outcome != "approved" && !(outcome == "open" && has_own_vote)) continue;
    TRY(const contracts::GovernanceChanges other, changes_of(row));
    if (other == changes) continue;
    add_losses(all, other);
    const Result<void> both = has_voter_after(all, view) || !has_voter_after(changes, view)
                                  ? check_together(changes, other, epoch)
                                  : fail(Errc::bad_argument, "no institution could vote any more");
    if (!both) {
      return fail(Errc::bad_argument,
                  fmt::format("together with proposal {}: {}. Wait until that one is applied, "
                              "withdrawn or rejected",
                              text_at(row, "proposal").substr(0, 12), both.error().context));
    }
  }
  return ok();
}

Result<void> check_harmless(const InstitutionId& voter, const contracts::GovernanceChanges& changes,
                            const GovernanceView& view) {
  TRY(check_proposal(changes, view.epoch()));
  TRY(check_one_successor(changes, view));
  return check_with_own_votes(voter, changes, view);
}

}  // namespace

Result<contracts::GovernanceChanges> changes_of(const json& proposal) {
  return ledger::from_json_form<contracts::GovernanceChanges>(proposal.at("changes"));
}

/// Releases up to 0.3 go on with their own rules, and sign other results. The voter may confirm,
/// because a single node must not be able to prevent the change.
std::optional<Objection> objection_to_version(std::uint16_t version, const GovernanceView& view) {
  std::string names;
  for (const json& row : view.answer.value("nodes", json::array())) {
    if (row.value("protocol_version_max", 0) < version)
      names += (names.empty() ? "" : ", ") + text_at(row, "institution_name");
  }
  if (names.empty()) return std::nullopt;
  return Objection{
      words("these nodes are away, or have not reported a program with protocol version {}: {}. "
            "An older program computes other results: its node must then be rebuilt, "
            "and several such validators stop the chain. Upgrade and connect them first",
            "以下机构的节点未连接，或尚未报告支持第 {} 版协议：{}。旧程序会算出不同结果，"
            "届时须重建节点；多个验证节点如此将导致全网停止。请先升级并连通这些节点",
            version, names),
      /*may_confirm=*/true};
}

std::optional<Objection> objection_to_vote(const InstitutionId& voter,
                                           const contracts::GovernanceChanges& changes,
                                           const GovernanceView& view) {
  if (const auto harmless = check_harmless(voter, changes, view); !harmless) {
    return Objection{words("{}", "此提案会损害网络，不能赞成：{}", harmless.error().context)};
  }
  if (!has_voter_after(changes, view)) {
    return Objection{{"after this change no institution could vote any more, also not to undo it",
                      "变更后将没有任何机构能够表决，也无法撤销此变更"}};
  }
  if (auto objection = objection_to_version(changes.protocol_version, view)) return objection;
  const Strength strength = strength_of(changes, view);
  if (!strength.loses_quorum()) return std::nullopt;
  return Objection{words("after this change {} of {} validators would be connected: the network "
                         "would stand still until others are back",
                         "变更后 {1} 个验证节点中只有 {0} 个在线，其他节点恢复前网络将停止运行",
                         strength.connected_after, strength.after),
                   /*may_confirm=*/true};
}

std::optional<Objection> objection_to_suspension(const json& answer, const MemberId& member,
                                                 TimeMs now, int utc_offset_minutes) {
  constexpr std::uint64_t kYearMs = 365ULL * 24 * 3600 * 1000;
  std::uint64_t last_ms = 0;
  bool is_administrator = false;
  for (const json& row : answer["members"]) {
    const bool is_meant = exact_text_at(row, "member") == member.hex();
    const std::string program = row.value("program", "");
    if (is_meant && !program.empty()) {
      return Objection{
          words("this is the program '{}' of your institution's node, which cannot work without "
                "it. If its keys were stolen: baolian member renew-programs",
                "这是本机构节点的 {} 程序，停用后节点无法工作。"
                "如密钥被盗，请运行 baolian member renew-programs",
                program)};
    }
    const json& roles = row["roles"];
    if (!std::ranges::contains(roles, "security_admin")) continue;
    is_administrator = is_administrator || is_meant;
    if (!is_meant && row.value("valid", false)) {
      last_ms = std::max(last_ms, number_at(row, "valid_to_ms"));
    }
  }
  const bool ends_soon = is_administrator && last_ms > 0 && last_ms < now.value + kYearMs;
  if (!ends_soon) return std::nullopt;
  return Objection{words("the membership of the last other security administrator ends at {}. "
                         "After that nobody can act for your institution. Enrol another one first",
                         "其余安全管理员最晚于 {} 到期，此后无人能代表本机构操作。"
                         "请先登记一名新的安全管理员",
                         fhir::format_time(TimeMs{last_ms}, utc_offset_minutes)),
                   /*may_confirm=*/true};
}

}  // namespace baolian::node
