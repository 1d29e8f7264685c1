#include "node/audit/person/answer_signer.h"

#include <fmt/format.h>

#include <map>
#include <set>

#include "contracts/operations.h"
#include "ledger/evidence/evidence_texts.h"
#include "node/audit/ask.h"
#include "node/audit/person/answer_file.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

/// The words for a code of the answer. A new code stays as it is, so that no gap is dropped.
AnswerLine answer_words(const std::string& code) {
  static const std::map<std::string, AnswerLine> kWords = {
      {"person", {"Accesses to data about one person", "对某人资料的调阅"}},
      {"after-revocation", {"Consents of one person, and accesses", "某人的授权及调阅"}},
      {"denials", {"Refused accesses to data about one person", "对某人资料被拒绝的调阅"}},
      {"opened", {"reported: opened", "上报：查看"}},
      {"listed", {"reported: found by a search", "上报：检索"}},
      {"copied", {"reported: copied", "上报：打印或导出"}},
      {"changed", {"reported: changed", "上报：修改"}},
      {"read", {"read a letter or decision", "查看通知书或理赔决定"}},
      {"denied", {"was refused a letter", "调取通知书被拒绝"}},
      {"to_other_person",
       {"record corrected: may be another person's", "记录已更正，可能属于他人"}},
      {"in_part", {"corrected: some are another person's", "已更正，其中部分属于他人"}},
      {"from_other_person",
       {"record corrected: first reported for another person", "记录已更正，原以他人名义上报"}},
      {"registered", {"registered a key", "登记密钥"}},
      {"removed", {"removed a key", "注销密钥"}},
      {"other", {"asked about the person", "查询此人"}},
      {"audit", {"asked for the accesses", "查询调阅记录"}},
      {"own", {"the person's own look", "本人查看"}},
      {"cover", {"checked the cover", "查询保障"}},
      {"preview", {"asked for a preview", "赔付试算"}},
      {"policies", {"asked for the policies", "查询保单"}},
      {"consents", {"asked for the consents", "查询授权"}},
      {"claims", {"asked for the claims", "查询理赔案件"}},
      {"letters", {"asked for the letters", "查询通知书"}},
      {"records", {"searched for records", "查找病历"}},
      {"stays", {"asked for the stays", "查询就诊"}},
      {"phones", {"asked for the phones", "查询已登记的手机"}},
      {"staff_log", {"saw the person in the staff log", "查看含本人信息的工作人员日志"}},
      {"no_answer", {"did not answer", "未答复"}},
      {"questions_lost", {"questions that it no longer knows", "已无法查明的查询记录"}},
      {"late_accesses",
       {"late or corrected accesses of its log", "日志中补报或更正后尚未上报的调阅"}},
      {"looks_at_log_lines",
       {"looks at log lines of an unknown or corrected patient",
        "对患者不明或已更正的日志原文的查看"}},
      {"other_numbers",
       {"whatever stands under another ID number of the same person",
        "同一人其他证件号码下的记录"}},
      {"other_requests",
       {"requests to enrol, to change a policy, key or consent, or to check a bill",
        "投保、变更保单、密钥或授权以及检查账单的请求"}},
      {"questions_cut", {"further questions", "其余查询记录"}},
      {"bills_without_claim", {"unclaimed or corrected bills", "未立案或已更正的账单"}},
      {"reversed_bills", {"reversed bills of uncertain persons", "身份存疑的已冲红账单"}},
      {"letters_and_decisions",
       {"its readers of letters and decisions", "其人员查看通知书和决定的记录"}},
      {"staff_entries_lost", {"lost entries of the staff log", "已丢失的工作人员日志"}},
      {"own_denials_of_version_1",
       {"refusals under protocol version 1", "协议版本 1 期间的拒绝记录"}},
      {"visits_under_old_keys", {"visits under the old keys", "使用旧密钥的就诊"}},
      {"visits_under_destroyed_keys", {"visits under destroyed keys", "密钥已销毁的就诊"}},
      {"reported_in_older_blocks", {"reports in older blocks", "较早区块中的上报记录"}},
      {"missing", {"entries before the node's snapshot", "节点起始快照之前的记录"}},
      {"unreadable", {"entries in archived blocks", "已归档区块中的记录"}},
      {"consents_left_out", {"further consents", "其余授权"}},
      {"more_from_ms", {"the end of a long list", "过长清单的其余部分"}},
      {"reported_more_from_ms", {"further reported accesses", "其余上报记录"}},
  };
  const auto found = kWords.find(code);
  return found == kWords.end() ? AnswerLine{code, code} : found->second;
}

class AnswerStatementWriter {
 public:
  AnswerStatementWriter(const Services& services, const AnswerToSign& rows)
      : services_(services),
        answer_(rows.answer),
        accesses_(rows.accesses),
        keys_(rows.keys),
        only_denials_(rows.only_denials) {}

  AnswerStatement write() {
    for (const v1::ShownChainList& list : answer_.coverage.lists) add_list(list);
    if (answer_.other_refusals) {
      for (const auto& [height, leaf] : *answer_.other_refusals) add_operation(height.value, leaf);
    }
    for (const v1::ShownAccess& row : accesses_) {
      if (only_denials_ && row.outcome != "denied") continue;
      if (row.corrected) {
        add_row(row.time_ms, row.reader_name, row.member, *row.corrected,
                " · " + row.record.hex().substr(0, 12));
      }
      if (!row.height) add_row(row.time_ms, row.reader_name, row.member, row.outcome);
    }
    if (!only_denials_) add_stated_rows();
    for (const auto& row : rows_) out_.rows.push_back(row.second);
    add_summary();
    add_left_out();
    return out_;
  }

 private:
  std::string time(TimeMs at) const {
    return ledger::chain_time(at == TimeMs{} ? services_.genesis.created : at,
                              services_.genesis.utc_offset_minutes);
  }

  void add_operation(std::uint64_t height, std::uint64_t leaf) {
    if (!operations_.emplace(height, leaf).second) return;
    const auto leaves = services_.chain.shared_leaves(Height{height});
    if (!leaves || leaf >= leaves->size()) {
      out_.gaps.push_back({fmt::format("the proof from block {}", height),
                           fmt::format("区块 {} 中的证明", height)});
      return;
    }
    const ledger::OperationLeaf& one = (*leaves)[leaf];
    out_.parts.push_back({fmt::format("height={}&leaf={}", height, leaf),
                          part_name(ledger::OperationQuestion{one.tx_hash, one.op_index})});
  }

  void add_list(const v1::ShownChainList& list) {
    using ledger::LogKind;
    const auto kind = enum_from_name<LogKind>(list.kind);
    if (!kind || (only_denials_ && kind != LogKind::denials_of_subject)) return;
    const Hash& id = list.id;
    if (!lists_.emplace(*kind, id).second) return;
    if (kind == LogKind::denials_of_subject) ++out_.visits;
    const v1::AuditPeriod& period = answer_.coverage.period;
    // A consent that ended in the period was given before it.
    const TimeMs from = kind == LogKind::consents_of_subject ? TimeMs{} : period.from_ms;
    const TimeMs to = period.to_ms.value_or(TimeMs{});
    out_.parts.push_back({fmt::format("kind={}&id={}&from_ms={}&to_ms={}", enum_name(*kind),
                                      id.hex(), from.value, to.value),
                          part_name(ledger::LogWindowQuestion{{*kind, id}, from, to})});
  }

  /// `who`: an optional id.
  void add_row(TimeMs at, const std::string& where, const auto& who, const std::string& what,
               const std::string& detail = {}) {
    const std::string start =
        fmt::format("{} · {} {} · ", time(at), where, who ? who->hex().substr(0, 12) : "");
    const AnswerLine words = answer_words(what);
    rows_.emplace(at, AnswerLine{start + words.en + detail, start + words.zh + detail});
  }

  void add_stated_rows() {
    const v1::ReportedAccesses reported = answer_.reported.value_or(v1::ReportedAccesses{});
    for (const v1::ShownReportedRow& row : reported.reported) {
      add_operation(row.height.value, row.leaf);
      add_row(row.time_ms, row.reader_name, row.code, std::string(enum_name(row.kind)),
              fmt::format(" × {} · {} · {}", row.count, row.system, row.pseudonym.hex()));
      if (row.corrected)
        add_row(row.time_ms, row.reader_name, row.code, *row.corrected,
                " · " + row.pseudonym.hex());
    }
    if (answer_.inquiry) {
      for (const v1::ShownQuestion& row : answer_.inquiry->questions)
        add_row(row.time_ms, row.institution_name, row.member, row.topic);
    }
    for (const v1::ShownKeyChange& row : keys_)
      add_row(row.time_ms, row.institution_name, row.member, row.change);
    if (const std::uint64_t count = reported.reported_listed; count > 0) {
      out_.gaps.push_back({fmt::format("hits of searches in hospitals' systems: {}", count),
                           fmt::format("院内系统检索命中 {} 次", count)});
    }
    if (const std::uint64_t count = reported.hospitals_without_log; count > 0) {
      out_.gaps.push_back(
          {fmt::format("the own systems of hospitals without an access log: {}", count),
           fmt::format("{} 家医院未上报调阅日志，其院内系统的调阅", count)});
    }
    for (const v1::ShownSystem& one : reported.systems) {
      const std::string name = one.institution_name + " " + one.system;
      const std::string from = time(one.complete_from_ms);
      const std::string to = time(one.complete_until_ms);
      const std::uint64_t lines = one.missing + one.unassigned;
      out_.gaps.push_back({fmt::format("{}: its log before {} and after {}", name, from, to),
                           fmt::format("{}：{} 之前及 {} 之后的日志", name, from, to)});
      if (lines == 0) continue;
      out_.gaps.push_back({fmt::format("{}: at least {} missing or unassigned lines", name, lines),
                           fmt::format("{}：至少 {} 行日志缺失或身份不明", name, lines)});
    }
  }

  void add_summary() {
    const AnswerLine what = answer_words(only_denials_ ? "denials" : answer_.question);
    const v1::AuditPeriod& period = answer_.coverage.period;
    const bool has_start = period.from_ms.value > 0;
    const std::string from = time(period.from_ms);
    const std::string to = time(period.to_ms.value_or(TimeMs{}));
    const auto [asked, answered] =
        answer_.inquiry ? answer_.inquiry->institutions : v1::InquiryCounts{};
    const std::uint64_t bills = answer_.bills_without_claim.value_or(0);
    out_.summary = {
        {fmt::format("{}, from {} until {}.", what.en, has_start ? from : "the beginning", to),
         fmt::format("{}，自{}至 {}。", what.zh, has_start ? " " + from + " " : "最初", to)},
        {fmt::format("Further bills, without a claim: {}.", bills),
         fmt::format("另有未立案的账单 {} 份。", bills)},
        {fmt::format("{} of {} institutions answered.", answered, asked),
         fmt::format("已向 {} 家机构查询，{} 家答复。", asked, answered)}};
  }

  void add_left_out() {
    const v1::AccessGaps& gaps = answer_.coverage.gaps;
    for (const v1::LeftOutRow& one : gaps.left_out) {
      const AnswerLine words = answer_words(one.what);
      const std::string name = one.institution_name.value_or("");
      out_.gaps.push_back(
          name.empty() ? words : AnswerLine{name + ": " + words.en, name + "：" + words.zh});
    }
    out_.gaps.push_back(answer_words("other_numbers"));
    if (!only_denials_) out_.gaps.push_back(answer_words("other_requests"));
    const auto add_gap = [&](const char* code, std::uint64_t number) {
      if (number > 0) out_.gaps.push_back(answer_words(code));
    };
    add_gap("missing", gaps.missing);
    add_gap("unreadable", gaps.unreadable);
    add_gap("consents_left_out", answer_.consents_left_out.value_or(0));
    add_gap("more_from_ms", gaps.more_from_ms.value_or(TimeMs{}).value);
    if (answer_.reported)
      add_gap("reported_more_from_ms",
              answer_.reported->reported_more_from_ms.value_or(TimeMs{}).value);
  }

  const Services& services_;
  const v1::PersonAnswer& answer_;
  std::span<const v1::ShownAccess> accesses_;
  std::span<const v1::ShownKeyChange> keys_;
  bool only_denials_;
  AnswerStatement out_;
  std::set<std::pair<std::uint64_t, std::uint64_t>> operations_;
  std::set<std::pair<ledger::LogKind, Hash>> lists_;
  std::multimap<TimeMs, AnswerLine> rows_;
};

}  // namespace

Result<OperationOutcome> record_signed_answer(const ApiCall& call, const Hash& id,
                                              const Signature& signature) {
  const Services& services = call.services;
  contracts::RecordsList content;
  TRY(content.purpose, audit::purpose_of_person_question(services, call.member));
  if (!crypto::verifier().verify(services.gateway_key().public_key(), answer_signed_bytes(id),
                                 signature)) {
    return api::bad_body(
        "this node's present key did not sign this answer; ask the question again");
  }
  const KeptQuestion kept = question_for_file(id);
  content.originator = {services.self, call.member.member.id, contracts::SignedBy::institution};
  content.query = commitment_of(kept);
  services.store.put(kAuditQuestions, content.query, kept);
  Bytes asked = encode(content);
  append(asked, signature.view());  // a new key must record the statement again
  const Salt request = services.keys.keyed_hash("evidence file", asked);
  TRY(const auto written, api::write_once(services, content, RequestId::from_prefix(request)));
  return written.outcome;
}

Result<v1::SignedAnswer> sign_answer(const Services& services, const v1::PersonQuestionInput& in,
                                     const AnswerToSign& rows) {
  AnswerStatement statement = AnswerStatementWriter(services, rows).write();
  TRY(const std::string number, v1::known_number_of(services, in.person));
  const Salt salt = services.keys.salt_of("signed answer", rows.answer.recorded.request_id);
  statement.person = crypto::commit(crypto::domain::kSubject, salt, as_bytes(number));
  const Hash id = answer_id(statement);
  v1::SignedAnswer out{.id = id,
                       .format = std::string(kAnswerFormat),
                       .statement = {.version = decltype(statement.version)::kValue,
                                     .person = statement.person,
                                     .visits = statement.visits,
                                     .parts = std::move(statement.parts),
                                     .summary = std::move(statement.summary),
                                     .rows = std::move(statement.rows),
                                     .gaps = std::move(statement.gaps)},
                       .signature = services.gateway_key().sign(answer_signed_bytes(id))};
  if (in.statement) out.person = ledger::PersonNumber{number, salt};
  return out;
}

}  // namespace baolian::node
