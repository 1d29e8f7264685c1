#include "node/consortium/administration/governance_words.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <set>

#include "contracts/calendar.h"
#include "contracts/membership/membership.h"
#include "contracts/membership/pseudonym_state.h"
#include "contracts/parameters.h"
#include "core/clock.h"
#include "crypto/validator_set.h"
#include "ledger/json.h"
#include "node/runtime/api/answer_members.h"
#include "node/runtime/founding/admission.h"

namespace baolian::node {
namespace {

Words address_words(const std::string& address) {
  return address.empty() ? Words{"no address", "无对外地址"}
                         : words("the address {}", "地址为 {}", address);
}

using contracts::GovernanceChanges;
using nlohmann::json;

/// The row of the list `rows` whose member `name` is this id.
const json* row_of(const json& answer, const char* rows, const char* name, const std::string& id) {
  if (!answer.contains(rows)) return nullptr;
  for (const json& row : answer[rows]) {
    if (exact_text_at(row, name) == id) return &row;
  }
  return nullptr;
}

/// The one row whose `name` begins with the text.
Result<std::string> find_unique(const json& rows, const char* name, const std::string& text,
                                const char* what) {
  std::string found;
  for (const json& row : rows) {
    const std::string value = exact_text_at(row, name);
    if (text.empty() || !value.starts_with(text)) continue;
    if (!found.empty() && found != value) {
      return fail(Errc::bad_argument,
                  fmt::format("more than one {} begins with '{}'; give more digits: {}, {}", what,
                              text, found, value));
    }
    found = value;
  }
  if (found.empty()) {
    return fail(Errc::not_found, fmt::format("no {} begins with '{}'", what, text));
  }
  return found;
}

Words parameter_words(const crypto::Parameter& one) {
  const std::string_view name = enum_name(static_cast<contracts::ParameterId>(one.id));
  if (!name.empty()) return words("parameter {} becomes {}", "参数 {} 改为 {}", name, one.value);
  const std::string_view operation = contracts::kind_name(one.id % 1000);
  return words(
      "parameter {} becomes {}{}", "参数 {} 改为 {}{}", one.id, one.value,
      operation.empty() ? Words{} : words(" (a weight of {})", "（{} 的权重）", operation));
}

Words kind_words(const std::vector<ledger::InstitutionKind>& kinds) {
  constexpr std::array kChinese = {"", "医院", "保险公司", "药店", "医保局", "监管机构", "运营方"};
  static_assert(kChinese.size() == enum_names(ledger::InstitutionKind{}).size());
  Words out;
  for (const ledger::InstitutionKind kind : kinds) {
    if (!out.empty()) out = out + Words{", ", "、"};
    out = out + Words{std::string(enum_name(kind)), kChinese.at(static_cast<std::size_t>(kind))};
  }
  return out;
}

std::string short_key(const PublicKey& key) { return key.hex().substr(2, 12); }

std::string owner_of(const PublicKey& node, const GovernanceView& view) {
  const json* const row = view.node(node);
  return row != nullptr ? text_at(*row, "institution_name") : "unknown";
}

void add_node_words(const contracts::GovernanceChanges& changes, const GovernanceView& view,
                    std::vector<Words>& out) {
  for (const auto& one : changes.nodes_added) {
    const Words role = one.node.votes
                           ? Words{"will vote once it has all blocks", "同步全部区块后参与共识"}
                           : Words{"observes", "只同步，不参与共识"};
    const Words instead =
        one.replaces ? words(" in place of node {}", "，替换节点 {}", short_key(*one.replaces))
                     : Words{};
    out.push_back(words("{} gets node {} with {}{}; it {}", "{}新增节点 {}（{}）{}；该节点{}",
                        view.institution_name(one.institution), short_key(one.node.consensus_key),
                        address_words(one.node.address), instead, role));
  }
  for (const auto& one : changes.nodes_changed) {
    out.push_back(
        words("node {} of {} has {} and {}", "{1}的节点 {0} {2}，{3}", short_key(one.node),
              owner_of(one.node, view), address_words(one.address),
              one.votes ? Words{"votes", "参与共识"} : Words{"does not vote", "不参与共识"}));
  }
  for (const auto& one : changes.nodes_removed) {
    out.push_back(words("node {} of {} leaves the network", "{1}的节点 {0} 退出网络",
                        short_key(one), owner_of(one, view)));
  }
}

Words standing_words(contracts::Standing standing) {
  switch (standing) {
    case contracts::Standing::active:
      return Words{"is active again", "恢复正常"};
    case contracts::Standing::leaving:
      return Words{"leaves: it sells no new policies and completes its claims",
                   "准备退出：不再承保，办结现有理赔"};
    case contracts::Standing::suspended:
      return Words{"is suspended: its users cannot sign anything",
                   "被暂停：其用户不能再签署任何操作"};
    case contracts::Standing::removed:
      return Words{
          "is removed from the network with its nodes; it keeps the pseudonym keys that it has",
          "及其节点被移出网络；已持有的去标识化密钥不会收回"};
  }
  return {};
}

bool is_of_kind(const json& institution, const char* kind) {
  const json kinds = institution.value("kinds", json::array());
  return std::ranges::contains(kinds, kind);
}

bool has_regulator_after(const GovernanceChanges& changes, const GovernanceView& view) {
  const json rows = view.answer.value("institutions", json::array());
  return std::any_of(rows.begin(), rows.end(), [&](const json& row) {
    const auto is_removed = [&](const auto& one) {
      return one.standing == contracts::Standing::removed &&
             one.id.hex() == exact_text_at(row, "institution");
    };
    return is_of_kind(row, "regulator") && exact_text_at(row, "standing") != "removed" &&
           std::none_of(changes.standings.begin(), changes.standings.end(), is_removed);
  });
}

/// The chain accepts them, because it tells institutions and nodes apart by their keys.
std::vector<Words> names_and_addresses_in_use(const GovernanceChanges& changes,
                                              const GovernanceView& view) {
  std::vector<Words> out;
  const auto check_name = [&](const InstitutionId& id, const std::string& name) {
    for (const json& row : view.answer.value("institutions", json::array())) {
      if (exact_text_at(row, "name") != name || exact_text_at(row, "institution") == id.hex()) {
        continue;
      }
      out.push_back(words("institution {} is called {} already; lists would show both alike",
                          "机构 {} 已使用名称“{}”，两者在列表中将无法区分",
                          text_at(row, "institution").substr(0, 12), text_at(row, "name")));
    }
  };
  const auto check_address = [&](const std::string& address, const std::optional<PublicKey>& own) {
    for (const json& row : view.answer.value("nodes", json::array())) {
      const bool is_own = own && exact_text_at(row, "node") == own->hex();
      if (is_own || address.empty() || exact_text_at(row, "address") != address) continue;
      out.push_back(words("a node of {} is reached at {} already", "{}的节点已使用地址 {}",
                          text_at(row, "institution_name"), text_at(row, "address")));
    }
  };
  for (const auto& one : changes.added) {
    check_name(one.id, one.name);
    for (const ledger::Node& node : one.nodes) check_address(node.address, std::nullopt);
  }
  for (const auto& one : changes.changed) check_name(one.id, one.name);
  for (const auto& one : changes.nodes_added) check_address(one.node.address, one.replaces);
  for (const auto& one : changes.nodes_changed) check_address(one.address, one.node);
  return out;
}

}  // namespace

const json* GovernanceView::institution(const InstitutionId& id) const {
  return row_of(answer, "institutions", "institution", id.hex());
}

const json* GovernanceView::node(const PublicKey& key) const {
  return row_of(answer, "nodes", "node", key.hex());
}

const json* GovernanceView::proposal(const ProposalId& id) const {
  return row_of(answer, "proposals", "proposal", id.hex());
}

std::string GovernanceView::institution_name(const InstitutionId& id) const {
  const json* const row = institution(id);
  return row != nullptr ? text_at(*row, "name") : id.hex().substr(0, 12);
}

Result<InstitutionId> GovernanceView::find_institution(const std::string& text) const {
  const json rows = answer.value("institutions", json::array());
  std::vector<std::string> named;
  std::vector<std::string> removed;  // a successor may have the name of a removed institution
  for (const json& row : rows) {
    if (exact_text_at(row, "name") != text) continue;
    (exact_text_at(row, "standing") == "removed" ? removed : named)
        .push_back(exact_text_at(row, "institution"));
  }
  if (named.empty()) named = removed;
  if (named.size() == 1) return InstitutionId::from_hex_text(named.front());
  if (named.size() > 1) {
    return fail(Errc::bad_argument,
                fmt::format("several institutions are called '{}'; give the id: {:.12} or {:.12}",
                            text, named[0], named[1]));
  }
  TRY(const std::string id, find_unique(rows, "institution", text, "institution"));
  return InstitutionId::from_hex_text(id);
}

Result<PublicKey> GovernanceView::find_node(const std::string& text) const {
  const json rows = answer.value("nodes", json::array());
  // Tables show keys without the byte of the algorithm.
  const auto with = find_unique(rows, "node", "01" + text, "node");
  TRY(const std::string key,
      with ? Result<std::string>(*with) : find_unique(rows, "node", text, "node"));
  return PublicKey::from_hex_text(key);
}

Result<ProposalId> GovernanceView::find_proposal(const std::string& text) const {
  TRY(const std::string id,
      find_unique(answer.value("proposals", json::array()), "proposal", text, "proposal"));
  return ProposalId::from_hex_text(id);
}

crypto::EpochRecord GovernanceView::epoch() const {
  crypto::EpochRecord out;
  out.protocol_version = static_cast<std::uint16_t>(number_at(answer, "protocol_version"));
  const char* const name = answer.contains("next_parameters") ? "next_parameters" : "parameters";
  for (const json& row : answer.value(name, json::array())) {
    out.parameters.push_back(
        {static_cast<std::uint16_t>(number_at(row, "id")), number_at(row, "value")});
  }
  return out;
}

std::vector<InstitutionId> GovernanceView::evaluators() const {
  std::vector<InstitutionId> out;
  for (const json& row : answer.value("evaluators", json::array())) {
    const auto id = InstitutionId::from_hex_text(exact_text_at(row, "institution"));
    if (id) out.push_back(*id);
  }
  return out;
}

std::vector<PublicKey> GovernanceView::successors(const PublicKey& validator) const {
  std::vector<PublicKey> out;
  for (const json& row : answer.value("nodes", json::array())) {
    const auto key = PublicKey::from_hex_text(exact_text_at(row, "node"));
    if (key && row.value("replaces", "") == validator.hex()) out.push_back(*key);
  }
  return out;
}

std::vector<Words> words_of(const contracts::GovernanceChanges& changes,
                            const GovernanceView& view) {
  std::vector<Words> out;
  if (changes.admits_many()) {
    out.push_back(words("{} institutions join; compare with the published fingerprint: {}",
                        "{} 家机构加入网络，请与公布的指纹核对：{}", changes.added.size(),
                        admission_fingerprint(changes)));
  }
  for (const auto& one : changes.added) {
    out.push_back(words("{} joins ({}), with {} users", "{}（{}）加入网络，用户 {} 名", one.name,
                        kind_words(one.kinds), one.members.size()));
    for (const ledger::Node& node : one.nodes) {
      out.push_back(words("  its node {} with {} {}", "其节点 {}（{}）{}",
                          short_key(node.consensus_key), address_words(node.address),
                          node.votes
                              ? Words{"will vote once it has all blocks", "同步全部区块后参与共识"}
                              : Words{"observes", "只同步，不参与共识"}));
    }
  }
  if (changes.added.size() == 1 && !changes.admits_many()) {
    out.push_back(words("  fingerprint of a folder with its card: {}",
                        "其机构名片所在文件夹的指纹：{}", admission_fingerprint(changes)));
  }
  for (const auto& one : changes.key_checks) {
    const auto is_new = [&](const auto& added) { return added.id == one.audience; };
    if (std::any_of(changes.added.begin(), changes.added.end(), is_new)) continue;
    out.push_back(
        untranslated(view.institution_name(one.audience)) +
        Words{" gets a pseudonym key, as insurers have", "获得保险公司专用的去标识化密钥"});
  }
  for (const auto& one : changes.changed) {
    out.push_back(words("{} is now called {} ({}, region {})", "{}更名为{}（{}，地区 {}）",
                        view.institution_name(one.id), one.name, kind_words(one.kinds),
                        one.region));
  }
  for (const auto& one : changes.standings) {
    out.push_back(
        words("{} {}", "{}{}", view.institution_name(one.id), standing_words(one.standing)));
  }
  add_node_words(changes, view, out);
  for (const auto& one : changes.member_keys) {
    out.push_back(words("member {} of {} gets new keys; the old ones end at once",
                        "{1}的用户 {0} 更换密钥，旧密钥立即失效", one.member.hex().substr(0, 12),
                        view.institution_name(one.institution)));
  }
  for (const auto& one : changes.parameters) out.push_back(parameter_words(one));
  if (!changes.attestor_kinds.empty()) {
    out.push_back(Words{"who may attest consents: ", "可见证授权的机构："} +
                  kind_words(changes.attestor_kinds));
  }
  if (changes.protocol_version != 0) {
    out.push_back(words("the rules of protocol version {} apply; every node must have them",
                        "启用第 {} 版协议，所有节点须先升级", changes.protocol_version));
  }
  return out;
}

std::vector<Words> words_of(const contracts::PseudonymChange& change, const GovernanceView& view) {
  std::vector<Words> out;
  if (change == contracts::PseudonymChange{}) return out;
  if (change.evaluators.size() == contracts::kEvaluators) {
    const auto name = [&](std::size_t place) {
      return view.institution_name(change.evaluators[place]);
    };
    out.push_back(words(
        "the pseudonym key holders are {}, {} and {}; any two of them together could name all "
        "persons",
        "由{}、{}、{}担任去标识化计算方；其中任意两家串通即可识别所有人员", name(0), name(1),
        name(2)));
  }
  out.push_back(
      {"the key holders make new pseudonym keys, which are used from the day after they are "
       "complete",
       "去标识化计算方生成新的去标识化密钥，自三方确认的次日起启用"});
  // The chain lets the keys of 1 January stand if the new ones are complete on the day before.
  constexpr std::uint32_t kDecember = 11;
  if (contracts::civil_month(contracts::civil_day(wall_clock(), 0)) % 12 == kDecember) {
    out.back() =
        out.back() +
        Words{
            ". Finish this vote by 30 December, or the covers from 1 January get the keys from "
            "before it",
            "。请在 12 月 30 日（含）前完成表决，否则 1 月 1 日起保的保单仍使用表决前的密钥"};
  }
  return out;
}

std::vector<Words> side_effects(const contracts::GovernanceChanges& changes,
                                const GovernanceView& view) {
  std::vector<Words> out = names_and_addresses_in_use(changes, view);
  for (const json& row : view.answer.value("nodes", json::array())) {
    if (row.value("protocol_version_max", 0) >= changes.protocol_version) continue;
    const Words why =
        row.value("connected", false)
            ? Words{"has not reported a program with this version", "尚未报告其程序支持该版本"}
            : Words{"is not connected, so its program is not known", "未连接，无法得知其程序版本"};
    out.push_back(words("the node of {} {}. An older program cannot follow: ask before the vote",
                        "{}的节点{}。旧程序届时将无法正常运行，请在表决前向对方确认",
                        text_at(row, "institution_name"), why));
  }
  if (changes.protocol_version != 0) {
    out.push_back(words("no vote leads back from protocol version {}",
                        "升级到第 {} 版协议后，无法通过表决回退", changes.protocol_version));
  }
  if (changes.protocol_version > crypto::kProtocolVersionReleased) {
    out.push_back(
        words("protocol version {} is for trials: its rules can change, and a later release may "
              "not open this chain",
              "第 {} 版协议仅供试用：规则尚未定稿，后续版本的程序可能无法打开本链",
              changes.protocol_version));
  }
  for (const auto& one : changes.nodes_added) {
    const json* const replaced = one.replaces ? view.node(*one.replaces) : nullptr;
    const std::string present = replaced != nullptr ? exact_text_at(*replaced, "address") : "";
    if (present.empty() || present == one.node.address) continue;
    out.push_back(words("node {} is reached at {}, the one in its place will be at {}",
                        "节点 {} 的地址是 {}，替换它的节点地址却是 {}", short_key(*one.replaces),
                        present, one.node.address));
  }
  for (const auto& one : changes.nodes_changed) {
    for (const json& other : view.answer.value("proposals", json::array())) {
      const auto open = exact_text_at(other, "outcome") == "open"
                            ? ledger::from_json_form<GovernanceChanges>(other.at("changes"))
                            : Result<GovernanceChanges>(GovernanceChanges{});
      if (!open) continue;
      for (const auto& added : open->nodes_added) {
        if (added.replaces != one.node || added.node.address == one.address) continue;
        out.push_back(words(
            "proposal {} gives node {} a new key at {}. When it is applied, move the node again",
            "提案 {} 为节点 {} 更换密钥，地址为 {}。该提案生效后，须"
            "再次变更地址",
            text_at(other, "proposal").substr(0, 12), short_key(one.node), added.node.address));
      }
    }
  }
  for (const auto& one : changes.standings) {
    const json* const found = view.institution(one.id);
    if (contracts::may_act(one.standing) || found == nullptr) continue;
    const json& row = *found;
    if (std::ranges::count(view.evaluators(), one.id) > 0) {
      out.push_back(words(
          "{} is a key holder. No new pseudonym keys are made until a vote replaces it",
          "{}是去标识化计算方。表决更换之前，无法生成新的去标识化密钥", text_at(row, "name")));
    }
    if (is_of_kind(row, "hospital")) {
      out.push_back(words(
          "only {} knows the patients of its unclaimed bills. Its auditor cannot answer questions "
          "about them afterwards, so have the open ones answered first",
          "未报案的账单属于谁，只有{}知道。此后其审计员无法再答复相关查"
          "询，请先办结",
          text_at(row, "name")));
    }
    if (one.standing != contracts::Standing::removed) continue;
    if (is_of_kind(row, "regulator") && !has_regulator_after(changes, view)) {
      out.push_back(
          words("{} is the last regulator. No claim is decided until another one has joined",
                "{}是最后一家监管机构。新的监管机构加入前，所有理赔都无法作出"
                "决定",
                text_at(row, "name")));
    }
    const std::uint64_t claims = number_at(row, "open_claims");
    const std::uint64_t letters = number_at(row, "waiting_letters");
    const std::uint64_t policies = number_at(row, "policies_in_force");
    if (claims + letters + policies == 0) continue;
    out.push_back(
        words("{} has open claims: {}, letters to hand over: {}, policies in force: {}. Once it is "
              "removed, nobody can decide or pay its claims, hand over its letters or ask it for a "
              "review",
              "{}尚有未结理赔 {} 件、待送达通知书 {} 份、有效保单 {} 份"
              "。移出后，这些理赔无人审核和赔付，通知书无法送达，也无法申请复"
              "核",
              text_at(row, "name"), claims, letters, policies));
  }
  return out;
}

bool has_voter_after(const GovernanceChanges& changes, const GovernanceView& view) {
  std::set<std::string> silent;
  for (const json& row : view.answer.value("institutions", json::array())) {
    const std::string standing = exact_text_at(row, "standing");
    if (standing == "suspended" || standing == "removed") {
      silent.insert(exact_text_at(row, "institution"));
    }
  }
  for (const auto& one : changes.standings) {
    if (contracts::may_act(one.standing)) {
      silent.erase(one.id.hex());
    } else {
      silent.insert(one.id.hex());
    }
  }
  std::set<std::string> ending;
  for (const auto& one : changes.nodes_removed) ending.insert(one.hex());
  for (const auto& one : changes.nodes_changed) {
    if (!one.votes) ending.insert(one.node.hex());
  }
  const json nodes = view.answer.value("nodes", json::array());
  return std::any_of(nodes.begin(), nodes.end(), [&](const json& row) {
    return exact_text_at(row, "duty") == "votes" && !ending.contains(exact_text_at(row, "node")) &&
           !silent.contains(exact_text_at(row, "institution"));
  });
}

Strength strength_of(const contracts::GovernanceChanges& changes, const GovernanceView& view) {
  std::set<std::string> present;
  std::set<std::string> connected;
  std::set<std::string> observers;
  for (const json& row : view.answer.value("nodes", json::array())) {
    if (exact_text_at(row, "duty") == "observes") observers.insert(exact_text_at(row, "node"));
    if (exact_text_at(row, "duty") != "votes") continue;
    present.insert(exact_text_at(row, "node"));
    if (row.value("connected", false)) connected.insert(exact_text_at(row, "node"));
  }
  std::set<std::string> next = present;
  for (const auto& one : changes.nodes_removed) next.erase(one.hex());
  for (const auto& one : changes.nodes_changed) {
    if (!one.votes) next.erase(one.node.hex());
  }
  for (const auto& one : changes.standings) {
    if (one.standing != contracts::Standing::removed) continue;
    for (const json& row : view.answer.value("nodes", json::array())) {
      if (exact_text_at(row, "institution") == one.id.hex()) next.erase(exact_text_at(row, "node"));
    }
  }
  // A new validator begins to vote when it has all blocks, so it is connected then.
  std::size_t joining = 0;
  for (const auto& one : changes.nodes_changed) {
    joining += one.votes && observers.contains(one.node.hex()) ? 1U : 0U;
  }
  for (const auto& one : changes.nodes_added) {
    joining += one.node.votes ? 1U : 0U;
    if (one.replaces) next.erase(one.replaces->hex());
  }
  for (const auto& one : changes.added) {
    for (const ledger::Node& node : one.nodes) joining += node.votes ? 1U : 0U;
  }
  Strength out;
  if (exact_text_at(view.answer, "consensus") == "raft") out.kind = crypto::ConsensusKind::raft;
  out.before = present.size();
  out.after = next.size() + joining;
  out.connected_after = static_cast<std::size_t>(std::count_if(
      next.begin(), next.end(), [&](const std::string& key) { return connected.contains(key); }));
  out.connected_after += joining;
  return out;
}

Words Strength::text() const {
  const auto failures = [&](std::size_t count) {
    return count == 0 ? std::size_t{0} : crypto::Quorum{count}.crashed_max(kind);
  };
  return words(
      "validators: {} now, {} afterwards; failures that the network tolerates: {} now, "
      "{} afterwards",
      "验证节点现有 {} 个，变更后 {} 个；可容忍的故障节点现为 "
      "{} 个，变更后 {} 个",
      before, after, failures(before), failures(after));
}

bool Strength::loses_quorum() const {
  return after == 0 || connected_after < crypto::Quorum{after}.quorum(kind);
}

}  // namespace baolian::node
