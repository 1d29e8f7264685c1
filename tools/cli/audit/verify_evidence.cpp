#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdlib>
#include <deque>
#include <filesystem>

#include "cli/audit/audit_query.h"
#include "cli/audit/source_record.h"
#include "cli/audit/verify_page.h"
#include "cli/claims/opened_claim.h"
#include "cli/runtime/commands.h"
#include "cli/runtime/language.h"
#include "cli/runtime/output.h"
#include "contracts/adjudication/explain.h"
#include "contracts/facts.h"
#include "crypto/hash.h"
#include "crypto/signing.h"
#include "formats/fhir/text_encoding.h"
#include "formats/input/table.h"
#include "ledger/evidence/evidence.h"
#include "ledger/evidence/evidence_report.h"
#include "ledger/genesis_json.h"
#include "node/audit/person/answer_file.h"
#include "node/runtime/base/json_file.h"

namespace baolian::cli {
namespace {

using ledger::Verdict;
using nlohmann::json;

constexpr std::size_t kEvidenceFileMax = std::size_t{256} << 20;
constexpr std::size_t kRowsShown = 50;

struct VerifyOptions {
  std::string file;
  std::string genesis;
  std::string language;
  std::string output;
  bool facts = false;
  bool all = false;
};

ledger::Language language_of(const std::string& asked) {
  const bool chinese = asked.empty() ? is_chinese() : asked == "zh";
  return chinese ? ledger::Language::zh : ledger::Language::en;
}

struct Advice {
  std::string_view what;
  std::string_view todo;
};

Advice advice_of(Verdict verdict, ledger::Language language) {
  const bool is_english = language == ledger::Language::en;
  switch (verdict) {
    case Verdict::other_genesis:
      return is_english ? Advice{"This file does not belong to the chain of this genesis file.",
                                 "Use the genesis file of the chain from which the evidence comes."}
                        : Advice{"该文件不属于此创世文件的链。", "请使用该证据所属链的创世文件。"};
    case Verdict::newer_version:
      return is_english
                 ? Advice{"This file is of a newer version than this program knows.",
                          "Install the newest version of baolian and verify the file again. Do not "
                          "rely on it before."}
                 : Advice{"该文件的版本比本程序所知的更新。",
                          "请安装最新版 baolian 后重新验证，在此之前请勿采信。"};
    case Verdict::no_evidence:
      return is_english
                 ? Advice{"This is not an evidence file.",
                          "Name the file that was written with --prove. Unpack a ZIP file first."}
                 : Advice{"这不是证据文件。", "请指定用 --prove 写出的文件；ZIP 文件请先解压。"};
    case Verdict::incomplete:
      return is_english ? Advice{"This file is incomplete: its end is missing.",
                                 "Copy it again, or ask for it again."}
                        : Advice{"该文件不完整，缺少结尾部分。", "请重新复制或重新索取该文件。"};
    case Verdict::holds:
    case Verdict::changed:
      break;
  }
  return is_english ? Advice{"This file was changed after it was made. Do not rely on it.",
                             "Ask a node of the chain for the evidence again."}
                    : Advice{"该文件在生成后被更改过，请勿采信。", "请向链上的节点重新索取证据。"};
}

json sentences(const std::vector<ledger::Sentence>& all, std::size_t count_max) {
  json out = json::array();
  for (const auto& one : all) {
    if (out.size() < count_max) out.push_back({{"en", one.en}, {"zh", one.zh}});
  }
  return out;
}

json facts_json(const std::vector<ledger::FactGroup>& groups) {
  json out = json::array();
  for (const auto& group : groups) {
    json facts = json::array();
    for (const auto& fact : group.facts) {
      facts.push_back({{"name", fact.name},
                       {"value", fact.value},
                       {"label", std::string(enum_name(fact.label))},
                       {"by", fact.by}});
    }
    out.push_back(std::move(facts));
  }
  return out;
}

json rows_json(const ledger::EvidenceReport& report) {
  json out = json::array();
  for (const auto& row : report.rows()) {
    out.push_back({{"time", row[0]},
                   {"who", row[1]},
                   {"what", row[2]},
                   {"purpose", row[3]},
                   {"basis", row[4]},
                   {"outcome", row[5]}});
  }
  return out;
}

/// The file as a node would write its values. An editor or a mail program may have saved it with
/// other line ends, spaces or a byte-order mark.
Result<std::string> written_again(std::string_view text) {
  TRY(const ledger::Evidence evidence, ledger::parse_evidence(text));
  return ledger::evidence_text(evidence);
}

struct Checked {
  ledger::Verification verification;
  bool is_resaved = false;  ///< another program has saved the file; its values are the same
};

/// As json_file_text(). Each of our files names its format. Another file is parsed only to name the
/// place of an error, which is not worth seconds.
Result<std::string> text_of_own_file(std::string_view file) {
  constexpr std::size_t kForeignBytesMax = std::size_t{1} << 20;
  TRY(const std::string text, fhir::to_utf8(file));
  if (text.size() > kForeignBytesMax && !text.contains("baolian-"))
    return fail(Errc::bad_json, "this is no evidence file");
  return node::json_file_text(text);
}

/// `in_utf8`: text_of_own_file() of it.
Checked check(const std::string& file, const Result<std::string>& in_utf8,
              const ledger::Genesis& genesis) {
  const auto verify = [&](std::string_view text) {
    return ledger::verify_evidence(text, genesis, crypto::verifier(), contracts::fact_reader());
  };
  Checked out{verify(file)};
  if (out.verification.ok) return out;
  if (!in_utf8) {
    out.verification.steps.back().detail = in_utf8.error().context;  // the checks end at a failure
    return out;
  }
  const auto again = written_again(*in_utf8);
  if (again && *again != file) {
    // The values decide. Their form would only say that the file was saved again.
    ledger::Verification second = verify(*again);
    const bool is_resaved = second.ok;
    return {std::move(second), is_resaved};
  }
  return out;
}

json to_json(const Checked& checked, const ledger::Genesis& genesis, ledger::Language language) {
  const ledger::Verification& verification = checked.verification;
  constexpr std::size_t kSummaryLines = 5;
  json steps = json::array();
  for (const auto& step : verification.steps) {
    steps.push_back({{"what", step.what}, {"ok", step.ok}, {"detail", step.detail}});
  }
  json out = {{"verified", verification.ok},
              {"verdict", std::string(enum_name(verification.verdict))},
              {"saved_again", checked.is_resaved},
              {"steps", steps},
              {"question", verification.question_text}};
  if (!verification.ok) return out;
  const ledger::Evidence& shown = verification.shown;
  out["summary"] = sentences(shown.words, kSummaryLines);
  out["limits"] = sentences(shown.limits, shown.limits.size());
  out["rows"] = rows_json(ledger::EvidenceReport(shown, genesis, language));
  out["facts"] = facts_json(shown.facts);
  return out;
}

/// What a file for a court opens.
struct Opened {
  std::vector<std::pair<OpenedDecision, contracts::Decision>> decisions;  ///< with its file entry
  std::vector<std::uint16_t> sealed;  ///< proved decisions that the file leaves out
  bool has_texts = false;
};

/// Compares the decisions of a file for a court with the chain. One that differs makes the whole
/// file wrong.
Opened open_decisions(const std::optional<OpenedClaim>& claim, ledger::Verification& verification) {
  Opened out;
  if (!claim || !verification.ok) return out;
  for (const OpenedDecision& one : claim->decisions) {
    const bool is_repeated =
        !out.decisions.empty() && one.number <= out.decisions.back().first.number;
    auto decision = is_repeated ? Result<contracts::Decision>(
                                      fail(Errc::evidence_invalid, "the file repeats a decision"))
                                : check_opened(verification.shown, one);
    if (!decision) {
      verification.ok = false;
      verification.verdict = Verdict::changed;
      verification.steps.push_back(
          {"the opened decisions are those of the chain", false, decision.error().context});
      return {};
    }
    out.decisions.emplace_back(one, *std::move(decision));
  }
  out.has_texts = claim->has_texts;
  out.sealed = sealed_decisions(verification.shown, claim->decisions);
  return out;
}

json opened_json(const Opened& opened) {
  json out = json::array();
  for (const auto& [one, decision] : opened.decisions) {
    json reasons = json::array();
    for (const auto& reason : decision.reasons) {
      reasons.push_back(std::string(enum_name(reason.code)));
    }
    out.push_back(
        {{"number", one.number},
         {"payable_fen", decision.payable},
         {"replaces_fen", decision.replacement ? json(decision.replacement->paid_before) : json()},
         {"kept_fen", decision.kept()},
         {"billed_fen", decision.billed},
         {"reasons", std::move(reasons)}});
    if (decision.engine < 5) continue;
    out.back().update(
        {{"granted_fen", decision.granted()},
         {"set_off_fen", decision.set_off()},
         {"cause", std::string(enum_name(decision.cause()))},
         {"year_overpayment_fen", std::max<std::int64_t>(decision.year_balance(), 0)}});
  }
  return out;
}

std::string calculation_line(const contracts::DecisionLine& line, const std::string& currency,
                             bool is_english) {
  const std::string of =
      line.invoice == contracts::kNoInvoice
          ? (is_english ? "fixed benefit" : "定额给付")
          : fmt::format("{} {}", is_english ? "invoice" : "票据", line.invoice + 1);
  return fmt::format(
      fmt::runtime(
          is_english ? "Liability {}, {}: {} covered, {} by deductible and tiers, {} after limits."
                     : "保险责任 {}，{}：责任内费用 {}，按免赔额与比例 {}，限额内 {}。"),
      line.liability, of, money(line.eligible, currency), money(line.by_tiers, currency),
      money(line.paid, currency));
}

std::vector<std::string> opened_lines(const Opened& opened, const std::string& currency,
                                      ledger::Language language) {
  const bool is_english = language == ledger::Language::en;
  std::vector<std::string> out;
  for (const auto& [one, decision] : opened.decisions) {
    const std::string paid = money(decision.payable, currency);
    const std::string billed = money(decision.billed, currency);
    out.push_back(is_english
                      ? fmt::format("Decision {}: {} of {} paid.", one.number, paid, billed)
                      : fmt::format("决定 {}：账单 {}，赔付 {}。", one.number, billed, paid));
    if (decision.engine >= 5) {
      const std::string granted = money(decision.granted(), currency);
      const std::string set_off = money(decision.set_off(), currency);
      out.push_back(is_english ? fmt::format("Granted: {}. Set off against overpayments: {}.",
                                             granted, set_off)
                               : fmt::format("应赔 {}，其中抵扣此前多付款 {}。", granted, set_off));
    }
    if (decision.replacement) {
      const std::string before = money(decision.replacement->paid_before, currency);
      const std::string kept = money(decision.kept(), currency);
      out.push_back(
          is_english ? fmt::format(
                           "It replaces the earlier payout of {}. Paid although no longer due: {}.",
                           before, kept)
                     : fmt::format("该决定取代此前的赔付 {}；其中已不应赔付而未扣回的金额为 {}。",
                                   before, kept));
    }
    for (const auto& line : decision.lines)
      out.push_back(calculation_line(line, currency, is_english));
    for (const auto& reason : decision.reasons) {
      out.push_back(is_english
                        ? "Reason: " + contracts::reason_text(reason.code, contracts::Language::en)
                        : "原因：" + contracts::reason_text(reason.code, contracts::Language::zh));
    }
  }
  for (const std::uint16_t number : opened.sealed) {
    out.push_back(
        is_english ? fmt::format("Decision {} is missing in this file: the chain has it, and its "
                                 "amount may differ.",
                                 number)
                   : fmt::format("本文件缺少决定 {}：链上有该决定，其金额可能不同。", number));
  }
  if (opened.has_texts) {
    out.emplace_back(
        is_english
            ? "The file also has texts that nothing proves. They are not verified, and not shown."
            : "文件中另有无法证明的文字，未经验证，不予显示。");
  }
  return out;
}

void print_failure(const ledger::Verification& verification, ledger::Language language) {
  const Advice advice = advice_of(verification.verdict, language);
  const ledger::VerifyStep* const failure = verification.failure();
  fmt::print("{}\n{}\n\n", advice.what, advice.todo);
  if (language == ledger::Language::zh) {
    fmt::print("未通过第 {} 项检查，详情见 --json。\n验证未通过\n", verification.steps.size());
    return;
  }
  if (failure != nullptr) {
    fmt::print("This check failed: {}\n  {}\n", input::printable(failure->what),
               input::printable(failure->detail));
  }
  fmt::print("NOT VERIFIED\n");
}

void print_evidence_rows(const ledger::EvidenceReport& report, const VerifyOptions& options,
                         ledger::Language language) {
  const auto rows = report.rows();
  if (rows.empty()) return;
  std::vector<input::Table::Column> columns;
  for (const std::string& heading : report.headings()) columns.push_back({heading});
  input::Table table(std::move(columns));
  const std::size_t count = options.all ? rows.size() : std::min(rows.size(), kRowsShown);
  for (std::size_t i = 0; i < count; ++i) table.add_row({rows[i].begin(), rows[i].end()});
  fmt::print("\n{}", table.text());
  if (count == rows.size()) return;
  if (language == ledger::Language::zh) {
    fmt::print("……还有 {} 项；使用 --all 全部显示\n", rows.size() - count);
  } else {
    fmt::print("... and {} more; --all shows them\n", rows.size() - count);
  }
}

void print_report(const ledger::EvidenceReport& report, const VerifyOptions& options,
                  ledger::Language language, bool is_resaved) {
  for (const std::string& line : report.summary()) fmt::print("{}\n", input::printable(line));
  print_evidence_rows(report, options, language);
  if (options.facts) {
    for (const auto& facts : report.facts()) {
      fmt::print("\n");
      for (const std::string& fact : facts) fmt::print("{}\n", input::printable(fact));
    }
  }
  const bool is_english = language == ledger::Language::en;
  if (!options.facts && !report.facts().empty()) {
    fmt::print("\n{}\n", is_english ? "--facts shows all that each entry contains."
                                    : "使用 --facts 可显示每条记录的全部内容。");
  }
  fmt::print("\n{}\n", is_english ? "What this does not prove:" : "本证据不证明：");
  for (const std::string& line : report.limits()) fmt::print("- {}\n", input::printable(line));
  fmt::print("\n");
  for (const std::string& line : report.certificate()) {
    fmt::print("{}\n", input::printable(line));
  }
  if (is_resaved) {
    fmt::print("\n{}\n",
               is_english
                   ? "Another program has saved this file again. What it shows matches its proofs."
                   : "该文件曾被其他程序另存，所示内容与证明一致。");
  }
  fmt::print("\n{}\n", is_english ? "VERIFIED" : "验证通过");
}

/// The table has one row for a whole report, so only the facts show a reported access.
bool has_reported_rows(const ledger::Evidence& evidence) {
  return std::ranges::any_of(evidence.facts, [](const ledger::FactGroup& group) {
    return std::ranges::count(group.facts, std::string("reported_person"), &ledger::Fact::name) > 0;
  });
}

Result<void> write_page(const ledger::EvidenceReport& report, const VerifyOptions& options,
                        ledger::Language language, std::string_view evidence,
                        const std::string& currency, const Opened& opened) {
  return write_text_file(
      options.output,
      evidence_page(report, {.language = language,
                             .with_facts = options.facts,
                             .file_name = std::filesystem::path(options.file).filename().string(),
                             .file_hash = crypto::sha256(as_bytes(evidence)).hex(),
                             .opened = opened_lines(opened, currency, language)}),
      Readers::owner);
}

Result<ledger::Genesis> load_genesis(const std::string& path) {
  TRY(const std::string text, read_json_file(path, ledger::kGenesisJsonBytesMax));
  auto genesis = ledger::genesis_from_json(text, path);
  if (!genesis && genesis.error().code != Errc::wrong_chain) {
    return fail(genesis.error().code, path + " is no genesis file: " + genesis.error().context);
  }
  return genesis;
}

/// The page replaces only an earlier page. That one must not stay for a file that fails.
Result<void> make_room_for_page(const VerifyOptions& options) {
  if (options.output.empty()) return ok();
  std::error_code error;
  if (!std::filesystem::is_regular_file(options.output, error)) return ok();
  const auto text = read_text_file(options.output, kEvidenceFileMax);
  if (!text || !(text->empty() || is_evidence_page(*text))) {
    return fail(Errc::bad_argument, "--output would replace " + options.output +
                                        ", which is no page of evidence: name another file");
  }
  std::filesystem::remove(options.output, error);
  return ok();
}

/// The sentences of a list assume that it is a file by itself. This changes only what is shown.
node::VerifiedAnswer worded_as_parts(node::VerifiedAnswer answer) {
  std::vector<ledger::Sentence> texts = {
      {139,
       "Complete: for one visit. The signed statement above counts the visits and names what the "
       "whole file lacks. This part leaves out hospitals' own systems, accesses to bills without a "
       "claim, and staff of an authority.",
       "是否完整：就一次就诊而言完整。就诊次数及整份文件未列入的内容见上方签名声明。本部分不含院内"
       "系统中的访问、对未立案账单的访问及医保或监管人员的查阅。"},
      {140,
       "Complete: for one pseudonym. The signed statement above names what the whole file lacks.",
       "是否完整：就一个假名而言完整。整份文件未列入的内容见上方签名声明。"}};
  if (answer.file.person) {
    texts.push_back({70, "That this list is the person's rests on the signed statement above.",
                     "本列表属于此人，以上方的签名声明为据。"});
    texts.push_back({114, "About: the person whom the signed statement above names.",
                     "涉及对象：上方签名声明所指明的个人。"});
  }
  for (ledger::Verification& part : answer.parts) {
    for (const ledger::Sentence& text : texts) {
      const auto is_same = [&](const ledger::Sentence& one) { return one.text == text.text; };
      std::ranges::replace_if(part.shown.words, is_same, text);
      std::ranges::replace_if(part.shown.limits, is_same, text);
    }
  }
  return answer;
}

/// Each signed line is marked, so that none looks like a line of this program.
std::vector<std::string> statement_lines(const node::VerifiedAnswer& answer, bool is_english) {
  const node::AnswerStatement& statement = answer.file.statement;
  std::vector<std::string> out = {
      is_english ? answer.authority + " signed this statement. The chain proves the parts below it."
                 : "以下内容由" + answer.authority + "签名声明，其后各部分由链证明。"};
  if (answer.file.person) {
    out.push_back((is_english ? "| The person with the number " : "| 证件号码：") +
                  answer.file.person->number);
  }
  out.push_back(is_english
                    ? fmt::format("| Visits on the chain: {}. This file has the lists of each.",
                                  statement.visits)
                    : fmt::format("| 链上就诊 {} 次，每次的清单均在本文件中。", statement.visits));
  const auto add = [&](const std::vector<node::AnswerLine>& lines, const char* en, const char* zh) {
    for (const node::AnswerLine& line : lines)
      out.push_back(is_english ? en + line.en : zh + line.zh);
  };
  add(statement.summary, "| ", "| ");
  add(statement.gaps, "| NOT INCLUDED: ", "| 未列入：");
  add(statement.rows, "| Stated: ", "| 机构自述：");
  return out;
}

/// The members of a single list's result, with the lines of all parts after the question.
json answer_file_json(const node::VerifiedAnswer& answer, const ledger::Genesis& genesis,
                      ledger::Language language) {
  if (!answer.whole.ok) return to_json(Checked{answer.whole}, genesis, language);
  const std::size_t first = answer.parts.size() > 1 ? 1 : 0;
  json out = to_json(Checked{answer.parts[first]}, genesis, language);
  for (std::size_t i = first + 1; i < answer.parts.size(); ++i) {
    const json part = to_json(Checked{answer.parts[i]}, genesis, language);
    for (const char* name : {"steps", "summary", "limits", "rows", "facts"}) {
      for (const json& one : part[name]) out[name].push_back(one);
    }
  }
  out["signed_by"] = answer.authority;
  out["visits"] = answer.file.statement.visits;
  out["gaps"] = answer.file.statement.gaps.size();
  out["statement"] = statement_lines(answer, language == ledger::Language::en);
  return out;
}

Result<void> show_answer_file(const node::VerifiedAnswer& answer, const std::string& file,
                              const ledger::Genesis& genesis, const VerifyOptions& options,
                              Context& context) {
  const ledger::Language language = language_of(options.language);
  if (context.json) fmt::print("{}\n", answer_file_json(answer, genesis, language).dump(1));
  if (!answer.whole.ok) {
    context.exit = Exit::invalid;
    if (!context.json) print_failure(answer.whole, language);
    return ok();
  }
  const bool is_english = language == ledger::Language::en;
  const std::vector<std::string> lines = statement_lines(answer, is_english);
  std::deque<ledger::EvidenceReport> reports;
  std::vector<const ledger::EvidenceReport*> parts;
  parts.reserve(answer.parts.size());
  for (const auto& part : answer.parts)
    parts.push_back(&reports.emplace_back(part.shown, genesis, language));
  if (!options.output.empty()) {
    const PageOptions page{language, options.facts,
                           std::filesystem::path(options.file).filename().string(),
                           crypto::sha256(as_bytes(file)).hex(), lines};
    TRY(write_text_file(options.output, evidence_page(parts, page), Readers::owner));
  }
  if (context.json) return ok();
  for (const std::string& line : lines) fmt::print("{}\n", input::printable(line));
  for (std::size_t i = 0; i < reports.size(); ++i) {
    fmt::print("\n== {} {}/{} ==\n", is_english ? "Part" : "部分", i + 1, reports.size());
    print_report(reports[i], options, language, /*is_resaved=*/false);
  }
  if (const std::size_t gaps = answer.file.statement.gaps.size(); gaps > 0) {
    fmt::print("\n{}\n",
               is_english
                   ? fmt::format("The list may be incomplete: the statement at the top names {}.",
                                 counted(gaps, "gap", "gaps"))
                   : fmt::format("清单可能不完整：开头的声明列出了 {} 项未列入的内容。", gaps));
  }
  return ok();
}

Result<void> verify(const VerifyOptions& options, Context& context) {
  TRY(make_room_for_page(options));
  TRY(const ledger::Genesis genesis, load_genesis(options.genesis));
  TRY(const std::string file, read_text_file(options.file, kEvidenceFileMax));
  const auto in_utf8 = text_of_own_file(file);
  if (in_utf8 && node::is_answer_file(*in_utf8)) {
    return show_answer_file(worded_as_parts(node::verify_answer(*in_utf8, genesis)), file, genesis,
                            options, context);
  }
  TRY(const std::optional<OpenedClaim> claim, read_opened_claim(in_utf8 ? *in_utf8 : file));
  const ledger::Language language = language_of(options.language);
  const auto of_source = in_utf8 ? evidence_of_source(*in_utf8) : std::nullopt;
  const auto inner = claim && !of_source ? claim->evidence : of_source;
  Checked checked =
      inner ? check(*inner, text_of_own_file(*inner), genesis) : check(file, in_utf8, genesis);
  const json sent = of_source ? open_source(*in_utf8, checked.verification) : json();
  const Opened opened = open_decisions(claim, checked.verification);
  const ledger::Verification& verification = checked.verification;
  if (!verification.ok) context.exit = Exit::invalid;
  if (verification.ok && !options.output.empty()) {
    const ledger::EvidenceReport report(verification.shown, genesis, language);
    VerifyOptions of_page = options;
    of_page.facts = options.facts || has_reported_rows(verification.shown);
    TRY(write_page(report, of_page, language, file, genesis.currency, opened));
  }
  if (context.json) {
    json out = to_json(checked, genesis, language);
    if (of_source) out["sent_bill"] = sent;
    if (claim) out["opened"] = opened_json(opened);
    if (claim) out["missing_decisions"] = opened.sealed;
    fmt::print("{}\n", out.dump(1));
  } else if (!verification.ok) {
    print_failure(verification, language);
  } else {
    for (const std::string& line :
         source_lines(sent, genesis.currency, language == ledger::Language::en)) {
      fmt::print("{}\n", input::printable(line));
    }
    for (const std::string& line : opened_lines(opened, genesis.currency, language)) {
      fmt::print("{}\n", input::printable(line));
    }
    print_report(ledger::EvidenceReport(verification.shown, genesis, language), options, language,
                 checked.is_resaved);
  }
  return ok();
}

}  // namespace

void add_verify_command(CLI::App& app, Context& context) {
  auto* command = app.add_subcommand("verify", "Check an evidence file, offline");
  command->footer(
      "Needs the file and the chain's genesis, nothing else. Begins with what is proved, about\n"
      "whom, for which period, whether it is complete, and what is not proved. Exit code 5 if the\n"
      "file does not verify.\n\nExamples:\n"
      "  baolian verify evidence.json --genesis demo-network/genesis.json\n"
      "  baolian verify evidence.json --genesis genesis.json --language zh --output page.html");
  auto options = std::make_shared<VerifyOptions>();
  command->add_option("file", options->file, "evidence file")->required();
  command->add_option("--genesis", options->genesis, "genesis of the chain (JSON)")->required();
  command->add_flag("--facts", options->facts, "show every fact of every entry");
  command->add_flag("--all", options->all, "show all rows, not only the first 50");
  command->add_option("--language", options->language, "en or zh; default: that of the locale")
      ->check(CLI::IsMember({"en", "zh"}));
  command->add_option("--output", options->output, "also write a page to print (HTML), all rows");
  on_run(*command, context, [options, &context] { return verify(*options, context); });
}

}  // namespace baolian::cli
