#include "node/consortium/administration/examination.h"

#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <iterator>

#include "core/clock.h"
#include "node/consortium/administration/attention.h"
#include "node/runtime/api/answer_members.h"
#include "node/runtime/base/version.h"

namespace baolian::node {
namespace {

using nlohmann::json;

constexpr std::int64_t kComputerClockMaxMs = 1'000;  // between this computer and the node
constexpr std::uint64_t kMsADay = 86'400'000;
constexpr std::uint64_t kCertificateDays = 30;
constexpr std::size_t kNamedPeersMax = 5;

Words unnamed_peers(std::size_t count) {
  if (count <= kNamedPeersMax) return {};
  return words("; and {} more, which baolian node status lists", "；其余 {} 个见节点列表",
               count - kNamedPeersMax);
}

/// The reasons of GET /readyz in Chinese.
struct ChineseReason {
  std::string_view reason;
  std::string_view message;
  std::string_view advice;
};
constexpr ChineseReason kChineseReasons[] = {
    {"stopped", "本节点已停止参与共识", "请查看节点日志"},
    {"joining", "本节点正在获取链的快照", "请等待完成"},
    {"removed", "本节点已被表决移出网络", "请停止本节点；原因见其他节点的表决记录"},
    {"behind", "本节点的区块落后于其他节点", "请稍候；如差距不缩小，请查看节点日志"},
    {"no_quorum", "参与共识的节点不足", "请检查本节点的网络，再联系缺席的机构"},
    {"old_releases", "支持当前协议版本的验证节点不足", "请立即通知仍使用旧版程序的机构升级"},
    {"stalled", "验证节点对区块的执行结果未达成一致", "请核对各节点的程序版本，并查阅故障排查手册"},
    {"no_leader", "验证节点尚未选出主节点", "请稍候；如持续如此，请检查节点间的连接"},
    {"clock", "本机时钟偏差过大，请求被拒绝", "请校准时钟（NTP）"},
    {"suspended", "本机构已被暂停", "须由其他机构表决恢复"},
    {"replaced_keys", "本节点程序的密钥已更换", "请重启节点"},
    {"upgrade_required", "本网络的协议版本较旧，升级后才能办理业务",
     "请安全管理员执行 baolian gov upgrade"},
    {"no_keys", "本院尚无去标识化密钥，不能上报出院", "请向医保局或其他医院索取"},
    {"no_evaluators", "可用的去标识化计算方不足，暂不能上报出院", "请联系缺席的去标识化计算方"},
    {"disk_full", "磁盘已满，不再受理新业务", "请清理磁盘"},
};

Finding not_ready(const char* subject, const json& status) {
  Finding out{subject, untranslated(text_at(status, "message")),
              untranslated(text_at(status, "what_to_do"))};
  for (const ChineseReason& one : kChineseReasons) {
    if (one.reason != exact_text_at(status, "reason")) continue;
    out.found.zh = one.message;
    out.advice.zh = one.advice;
  }
  return out;
}

Finding examine_clocks(const json& status) {
  const auto own = static_cast<std::int64_t>(wall_clock().value);
  const std::int64_t apart = own - status.value("time_ms", own);
  if (std::abs(apart) > kComputerClockMaxMs) {
    return {"clock",
            words("this computer's clock is {:.1f} s {} the node's", "本机时钟比节点{1} {0:.1f} 秒",
                  std::abs(static_cast<double>(apart)) / 1'000,
                  apart > 0 ? Words{"ahead of", "快"} : Words{"behind", "慢"}),
            Words{"set the clocks of both (NTP): chronyc tracking, or timedatectl",
                  "请校准两台机器的时钟（NTP）"}};
  }
  const json error = status.value("clock_error_ms", json());
  if (!error.is_number())
    return {"clock", Words{"no other node has told its clock yet", "尚未收到其他节点的时间"}, {}};
  const auto ms = error.get<std::int64_t>();
  const Words found =
      words("the node's clock is {} ms {} those of the other nodes", "比其他节点{1} {0} 毫秒",
            std::abs(ms), ms >= 0 ? Words{"ahead of", "快"} : Words{"behind", "慢"});
  constexpr std::int64_t kNodesMaxMs = 200;
  if (std::abs(ms) <= kNodesMaxMs) return {"clock", found, {}};
  return {"clock", found,
          Words{"set the clock of the node's host (NTP): chronyc tracking, or "
                "timedatectl",
                "请校准节点主机的时钟（NTP）：chronyc tracking 或 timedatectl"}};
}

Finding examine_disk(const json& status) {
  const json disk = status.value("disk", json::object());
  const Words found = words("{} MiB of {} MiB are free in {}", "可用 {} MiB，共 {} MiB（{}）",
                            number_at(disk, "free_bytes") >> 20,
                            number_at(disk, "size_bytes") >> 20, text_at(disk, "path"));
  const std::string state = exact_text_at(disk, "state");
  if (state == "full") {
    return {"disk", found + Words{"; the node refuses new work", "；节点不再受理新业务"},
            Words{"free some space; the node then continues by itself",
                  "请清理磁盘，节点随后自动恢复"}};
  }
  if (state == "low")
    return {"disk", found, Words{"free some space or enlarge the disk soon", "请尽快清理或扩容"}};
  return {"disk", found, {}};
}

/// Whether no other node accepts this one's key. With one institution alone it would be their key.
bool is_key_refused(const json& status) {
  const json peers = status.value("peers", json::array());
  const auto answers = [](const json& peer) { return peer.value("connected", false); };
  const auto refuses = [](const json& peer) {
    const std::string problem = exact_text_at(peer, "problem");
    return problem.contains("handshake failure") || problem.contains("certificate verify failed");
  };
  return std::none_of(peers.begin(), peers.end(), answers) &&
         std::count_if(peers.begin(), peers.end(), refuses) > 1;
}

Finding examine_peers(const json& status) {
  std::string missing;
  std::size_t count = 0;
  std::size_t not_needed = 0;
  bool all_answer = true;
  const json peers = ranked_peers(status);
  for (const json& peer : peers) {
    const bool answers = peer_answers(peer);
    const std::string why = exact_text_at(
        peer, answers || exact_text_at(peer, "problem").empty() ? "no_vote_because" : "problem");
    if (answers && why.empty()) continue;
    if (exact_text_at(peer, "needed_as").empty()) {
      ++not_needed;
      continue;
    }
    ++count;
    all_answer = all_answer && answers;
    if (count > kNamedPeersMax) continue;
    missing += fmt::format("{}{} ({}{}{})", missing.empty() ? "" : "; ", text_at(peer, "name"),
                           exact_text_at(peer, "address").empty() ? "-" : text_at(peer, "address"),
                           why.empty() ? "" : ": ", input::printable(why));
  }
  const Words others = not_needed == 0
                           ? Words{}
                           : words("; {} nodes that it does not need now do not answer",
                                   "；另有 {} 个节点无应答，目前不影响本机构业务", not_needed);
  if (count == 0) {
    const Words well =
        not_needed == 0 ? words("all {} other nodes answer", "其他 {} 个节点均有应答", peers.size())
                        : Words{"all nodes that this one needs answer", "本节点所需的节点均有应答"};
    return {"peers", well + others, {}};
  }
  const Words found =
      words("{} of {} do not answer, or do not vote: {}",
            "{1} 个节点中有 {0} 个无应答或未参与共识：{2}", count, peers.size(), missing) +
      unnamed_peers(count) + others;
  if (all_answer) {
    return {"peers", found,
            Words{"the connections work; tell those institutions the reason",
                  "连接正常，请将上述原因告知相关机构"}};
  }
  if (is_key_refused(status)) {
    return {
        "peers", found,
        Words{"the others refuse this node's key, or it does not know theirs. A vote may have "
              "removed or replaced it while it was off: ask another institution for `baolian gov "
              "nodes`. If it was restored "
              "and they got new keys since the backup, set network_card: docs/operate/backup.md, A "
              "lost disk. If it got a new key, restart it. If its keystore is an older copy, put "
              "back the newest one: docs/operate/network.md, A new key for a node",
              "其他节点拒绝本节点的密钥，或本节点不认识对方的密钥。"
              "本节点可能在停机期间被表决移出或更换，请向其他机构核实。如本节点从备份恢复，"
              "且其他节点此后换过密钥，请配置 network_card；如刚换过密钥，请重启节点；"
              "如密钥库是旧副本，请换回最新的"}};
  }
  return {
      "peers", found,
      Words{"if others reach them, check this node's firewall in both directions; otherwise inform "
            "those institutions",
            "如其他机构能连通，请检查本节点防火墙的出入规则；否则请通知上"
            "述机构"}};
}

Finding examine_links(const json& status) {
  std::map<std::string, std::size_t> routes;
  std::vector<std::string> blocked;
  for (const json& peer : ranked_peers(status)) {
    const std::string route = exact_text_at(peer, "route");
    ++routes[route];
    if (route == "blocked" && blocked.size() < kNamedPeersMax)
      blocked.push_back(text_at(peer, "name"));
  }
  const Words found =
      words("{} direct, {} relayed, {} on demand", "直连 {} 个，经中继 {} 个，按需连接 {} 个",
            routes["direct"], routes["relayed"], routes["on_demand"]);
  if (blocked.empty()) return {"links", found, {}};
  const auto relays = status.value("shared_relays", std::vector<std::string>());
  return {
      "links",
      found +
          words("; running, but out of reach: {}", "；正在运行但无法连通：{}",
                fmt::format("{}", fmt::join(blocked, ", "))) +
          unnamed_peers(routes["blocked"]),
      words(
          "both firewalls must allow outgoing connections to {}; between validators, to each other",
          "请双方在防火墙上放行到 {} 的出站连接；验证节点之间须能直连",
          input::printable(fmt::format("{}", fmt::join(relays, ", "))))};
}

Finding examine_quorum(const json& status) {
  const std::uint64_t voting = number_at(status, "validators_voting");
  const std::uint64_t needed = number_at(status, "quorum");
  const std::uint64_t reserve = number_at(status, "reserve");
  const Words found = words("{} of {} validators vote, {} are needed",
                            "{1} 个验证节点中 {0} 个在投票，至少需要 {2} 个", voting,
                            number_at(status, "validators"), needed);
  if (voting < needed && is_key_refused(status)) {
    return {"quorum", found,
            Words{"first see to the connections: peers", "请先解决与其他节点的连接问题"}};
  }
  if (voting < needed) {
    return {
        "quorum", found,
        Words{"writes wait until more validators are back; nothing is lost. If they are lost for "
              "ever: docs/spec/recovery.md, After the loss of too many validators",
              "写入暂停，节点恢复后继续，数据不会丢失。如节点无法恢复，请按"
              "运维手册启动应急方案"}};
  }
  if (const auto reason = exact_text_at(status, "reason");
      reason == "no_leader" || reason == "stalled" || reason == "old_releases") {
    const Finding verdict = not_ready("quorum", status);
    return {"quorum", words("{}; {}", "{}；{}", found, verdict.found), verdict.advice};
  }
  return {"quorum",
          found + (reserve == 0
                       ? Words{"; if one more fails, writes wait", "；再有一个故障，写入就会暂停"}
                       : words("; {} more may fail", "；还可容忍 {} 个故障", reserve)),
          {}};
}

Finding examine_evaluators(const json& status) {
  const std::uint64_t places = number_at(status, "evaluators");
  const std::uint64_t answering = number_at(status, "evaluators_answering");
  const Words found = words("{} of {} key holders give pseudonyms, 2 are needed",
                            "{1} 个去标识化计算方中 {0} 个可用，至少需要 2 个", answering, places);
  if (answering == places) return {"evaluators", found, {}};
  return {"evaluators",
          found + words("; missing: {}", "；缺席：{}", text_at(status, "evaluators_missing")),
          Words{"inform those institutions: without two key holders no discharge is reported",
                "请通知上述机构：可用的去标识化计算方少于两个时，无法上报出院"}};
}

Finding examine_voting(const json& status) {
  if (status.value("stopped", false)) {
    return {"voting", Words{"this node has stopped voting", "本节点已停止参与共识"},
            Words{"keep its data directory and see its log; "
                  "docs/spec/troubleshooting.md",
                  "请保留数据目录，并查看节点日志"}};
  }
  if (exact_text_at(status, "reason") == "removed") {
    return not_ready("voting", status);
  }
  if (text_at(status, "role") != "validator")
    return {"voting", Words{"an observer does not vote", "观察节点，不参与共识"}, {}};
  const std::string why = exact_text_at(status, "no_vote_because");
  if (!why.empty()) {
    return {"voting",
            Words{"the votes of this validator do not count: ", "本节点的投票不被计入："} +
                untranslated(why),
            untranslated("docs/spec/troubleshooting.md")};
  }
  if (status.value("active", false))
    return {"voting", Words{"this validator votes", "正常参与共识"}, {}};
  return {"voting", Words{"the validators are choosing another leader", "正在选举新的主节点"},
          Words{"look again in a minute; if it stays so, see quorum and clock",
                "请一分钟后再看；如仍未恢复，请检查法定票数和时钟"}};
}

Finding examine_lag(const json& status) {
  const std::uint64_t behind = number_at(status, "blocks_behind");
  // Nobody tells a node that is cut off how far the others are.
  const bool is_known = number_at(status, "validators_reachable") >= number_at(status, "quorum");
  const Words found = words("block {} is certified here, {}", "已确认至区块 {}，{}",
                            number_at(status, "certified_height"),
                            is_known ? words("{} are missing", "落后 {} 个", behind)
                                     : Words{"it is not known whether others have more",
                                             "无法得知其他节点是否有更新的区块"});
  if (exact_text_at(status, "reason") == "joining") {
    return {"blocks", Words{"the node is fetching a snapshot of the chain", "正在获取链的快照"},
            Words{"wait until it has joined", "请等待完成"}};
  }
  if (exact_text_at(status, "reason") != "behind") return {"blocks", found, {}};
  return {"blocks", found,
          Words{"wait; if the number does not fall, see the node's log",
                "请稍候；如差距不缩小，请查看节点日志"}};
}

Finding examine_versions(const json& status) {
  const std::string node =
      fmt::format("{} ({})", text_at(status, "version"), text_at(status, "commit"));
  const std::string own = fmt::format("{} ({})", version_number(), commit_id());
  if (node != own) {
    return {"versions",
            words("the node runs {}, this program is {}", "节点版本为 {}，本程序为 {}", node, own),
            Words{"install the same version of both, and restart the node after the installation",
                  "请安装相同版本，并重启节点"}};
  }
  std::string others;
  std::size_t count = 0;
  for (const json& peer : ranked_peers(status)) {
    const std::string version = exact_text_at(peer, "version");
    if (version.empty() || version == node) continue;
    if (++count > kNamedPeersMax) continue;
    others +=
        (others.empty() ? "" : ", ") + text_at(peer, "name") + ": " + input::printable(version);
  }
  // During an upgrade that is normal, so it is no problem.
  return {"versions",
          untranslated(node) +
              (others.empty() ? Words{}
                              : Words{"; others run ", "；其他节点："} + untranslated(others)) +
              unnamed_peers(count),
          {}};
}

Finding examine_certificate(const json& status) {
  const json end = status.value("certificate_expires_ms", json());
  if (!end.is_number())
    return {"certificate",
            Words{"the node uses its own, which does not expire", "使用节点自签证书，长期有效"},
            {}};
  const std::uint64_t now = wall_clock().value;
  const std::uint64_t left = end.get<std::uint64_t>() > now ? end.get<std::uint64_t>() - now : 0;
  const Words found =
      left == 0 ? Words{"the certificate of public_api_listen has expired", "对外地址的证书已过期"}
                : words("the certificate of public_api_listen is valid for {} days",
                        "对外地址的证书还有 {} 天到期", left / kMsADay);
  if (left > kCertificateDays * kMsADay) return {"certificate", found, {}};
  return {"certificate", found,
          Words{"install a new one, then send SIGHUP to the node",
                "请安装新证书，再向节点发送 SIGHUP"}};
}

/// How a warning of the node begins, what it is about, and the section of the manual.
struct Warning {
  std::string_view beginning;
  std::string_view subject = "warnings";
  std::string_view section = "docs/spec/troubleshooting.md";
};
constexpr Warning kWarnings[] = {
    {"no quorum", "quorum"},
    {"no leader", "quorum"},
    {"storage key", "warnings", "docs/operate/backup.md, The storage key"},
    {"removed", "voting"},
    {"new stays and persons wait", "evaluators"},
    {"one key holder is missing", "evaluators"},
    {"this node has stopped", "voting"},
    {"the disk of", "disk", "docs/operate/monitor.md, Disk space"},
    {"the certificate of", "certificate", "docs/operate/install.md, A certificate of your own"},
    {"public_api_listen", "certificate", "docs/operate/install.md, A certificate of your own"},
    {"refused by", "refusals"},
    {"this node refuses", "refusals"},
    {"this node may have forgotten", "voting"},
    {"the clock", "clock"},
    {"this machine's clock", "clock"},
};

/// Every warning of the node is a problem, unless a finding has named it already.
void add_warnings(const json& status, std::vector<Finding>& out) {
  const std::vector<Finding> examined = out;
  for (const json& warning : status.value("warnings", json::array())) {
    const std::string text = warning.is_string() ? warning.get<std::string>() : "";
    // A property of the chain: nobody can change it.
    if (text.starts_with("subject ids are of scheme 0")) continue;
    const auto* const listed =
        std::find_if(std::begin(kWarnings), std::end(kWarnings),
                     [&](const Warning& one) { return text.starts_with(one.beginning); });
    const Warning kind = listed == std::end(kWarnings) ? Warning{} : *listed;
    const bool is_told = std::any_of(examined.begin(), examined.end(), [&](const Finding& one) {
      return one.subject == kind.subject && !one.is_well();
    });
    if (is_told) continue;
    out.push_back({std::string(kind.subject), untranslated(input::printable(text)),
                   words("{}", "见“{}”", kind.section)});
  }
}

/// The node's own verdict, so that the doctor never passes a node that /readyz refuses.
Finding examine_readiness(const json& status) {
  if (!status.value("ready", false)) return not_ready("claims", status);
  return {"claims", Words{"a claim can be filed here now", "可以正常报案"}, {}};
}

}  // namespace

std::vector<Finding> examine_status(const json& status) {
  std::vector<Finding> out;
  for (auto* const examine_one :
       {examine_voting, examine_quorum, examine_peers, examine_links, examine_lag, examine_clocks,
        examine_disk, examine_certificate, examine_versions, examine_readiness}) {
    out.push_back(examine_one(status));
  }
  if (number_at(status, "evaluators") > 0) out.insert(out.end() - 1, examine_evaluators(status));
  if (status.value("lacks_provider_codes", false)) {
    out.push_back({"provider",
                   Words{"the node cannot recognise the bill of another provider",
                         "本节点无法识别其他医药机构的账单"},
                   Words{"set provider_codes in node.toml to the national codes of your "
                         "institution and its campuses, and restart the node",
                         "请在 node.toml 的 provider_codes "
                         "中填写本机构及各院区的定点医药机构编号，并重启节点"}});
  }
  add_warnings(status, out);
  return out;
}

}  // namespace baolian::node
