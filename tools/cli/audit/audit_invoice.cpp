// Whether an invoice was submitted twice, and what an earlier question of an auditor was about.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <map>

#include "cli/audit/audit_query.h"
#include "cli/runtime/institutions.h"
#include "cli/runtime/output.h"
#include "crypto/random.h"
#include "formats/input/table.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct InvoiceOptions {
  std::string code;
  std::string hospital;
  NumberOptions number;
  std::string reason;
  std::string prove;
};

/// One invoice: the blocks are searched in several calls, which are one recorded question.
Result<json> search(ApiClient& client, const std::string& code, const std::string& number,
                    const std::string& reason, const std::string& request_id) {
  json body = {{"code", code}, {"number", number}, {"reason", reason}, {"request_id", request_id}};
  TRY(json answer, client.request_json("POST", "/v1/audit/invoice", body));
  while (!answer["next"].is_null()) {
    body["after"] = answer["next"];
    TRY(json more, client.request_json("POST", "/v1/audit/invoice", body));
    for (const char* list : {"refused", "refused_before", "taken_back"}) {
      for (const json& one : more.value(list, json::array())) answer[list].push_back(one);
    }
    answer["unreadable"] = number_at(answer, "unreadable") + number_at(more, "unreadable");
    answer["searched_to"] = more["searched_to"];
    answer["next"] = std::move(more["next"]);
  }
  answer["number"] = number;
  answer["submitted_twice"] = !answer["refused"].empty() || answer.contains("doubled");
  return answer;
}

/// A refused report proves that the invoice was there already, and so does one that doubles it or
/// was taken back.
Result<void> prove_repetitions(ApiClient& client, json& answer, const std::string& file) {
  json reports = json::array();
  for (const json& one : answer["invoices"]) {
    for (const char* kind : {"refused", "doubled", "taken_back"}) {
      for (const json& attempt : one.value(kind, json::array())) {
        reports.push_back(
            {{"kind", kind}, {"height", attempt["height"]}, {"leaf", attempt["leaf"]}});
      }
    }
  }
  if (reports.empty()) {
    answer["evidence"] = json::array();
    return ok();
  }
  json proved = {{"lists", std::move(reports)}};
  TRY(write_evidence(client, proved, file));
  answer["evidence"] = std::move(proved["evidence"]);
  return ok();
}

Result<json> ask_invoices(Context& context, const InvoiceOptions& options) {
  TRY(const std::vector<std::string> numbers, options.number.read_all());
  std::string code = options.code;
  if (!options.hospital.empty()) {
    TRY(const InstitutionId id, find_institution(context, options.hospital));
    code = id.hex();
  }
  TRY(ApiClient client, context.connect());
  json invoices = json::array();
  for (const std::string& number : numbers) {
    const bool is_given = numbers.size() == 1 && !context.request_id.empty();
    TRY(invoices.emplace_back(),
        search(client, code, number, options.reason,
               is_given ? context.request_id : crypto::random_id<RequestId>().hex()));
  }
  json answer = {{"invoices", std::move(invoices)}, {"complete", false}};
  if (!options.prove.empty()) {
    TRY(prove_repetitions(client, answer, options.prove));
  }
  return answer;
}

const char* invoice_verdict(const json& one) {
  if (one.contains("doubled")) return "REPORTED BY SEVERAL INSTITUTIONS";
  if (!one["refused"].empty()) return "SUBMITTED AGAIN, and refused";
  if (!one.value("others", json::array()).empty()) return "accepted for several stays";
  if (!one.value("stands", true)) return "taken back; no report of it stands";
  return one.value("taken_back", json::array()).empty()
             ? "submitted once"
             : "one report stands; another was taken back";
}

std::string invoice_table(const json& one) {
  std::multimap<std::uint64_t, std::pair<std::string, std::string>> rows;
  const auto add = [&](const json& row, const char* time, const std::string& outcome) {
    rows.emplace(number_at(row, time), std::pair(text_at(row, "reporter_name"), outcome));
  };
  const auto add_accepted = [&](const json& report) {
    add(report, "reported_ms", fmt::format("accepted, {} claims", number_at(report, "claims")));
  };
  if (one.value("stands", true)) add_accepted(one);
  for (const json& other : one.value("others", json::array())) add_accepted(other);
  for (const json& report : one.value("taken_back", json::array())) {
    add(report, "time_ms", "accepted, later taken back");
  }
  for (const char* list : {"refused_before", "refused"}) {
    for (const json& attempt : one.value(list, json::array())) {
      add(attempt, "time_ms", "refused: " + text_at(attempt, "code"));
    }
  }
  input::Table table({{"  time (" + zone_text() + ")"}, {"hospital"}, {"outcome"}});
  for (const auto& [ms, row] : rows) table.add_row({"  " + table_time(ms), row.first, row.second});
  return table.text();
}

void print_invoices(const json& answer) {
  for (const json& one : answer["invoices"]) {
    const json others = one.value("others", json::array());
    fmt::print("invoice {}: {}\n{}  blocks {} to {} were searched\n", text_at(one, "number"),
               invoice_verdict(one), invoice_table(one), number_at(one, "searched_from"),
               number_at(one, "searched_to"));
    if (one.value("older_than_snapshot", false) || number_at(one, "unreadable") > 0) {
      fmt::print(
          "  INCOMPLETE: this node lacks older blocks, so attempts and reports that were taken "
          "back may be missing; ask a node that has all blocks\n");
    }
    if (one.contains("doubled")) {
      fmt::print(
          "  After a payout on one of these reports, an adjuster must sign each on another.\n");
    } else if (!others.empty()) {
      fmt::print(
          "  The number has no code, so the chain cannot tell whether this is one invoice. Compare "
          "the bills.\n");
    }
  }
  fmt::print(
      "\nThe reports that stand are all that the chain has; this is certain. The other rows are "
      "in\n"
      "no complete list: they are what this node found, not proved to be all.\n");
  print_recorded(answer["invoices"].back());
}

void print_proofs(const Context& context, const json& answer) {
  if (answer.contains("evidence") && answer["evidence"].empty()) {
    fmt::print("no evidence was written: no refused attempt was found\n");
  } else {
    print_evidence(context, answer);
  }
}

void add_question(CLI::App& group, Context& context) {
  auto* command =
      group.add_subcommand("question", "What a recorded question of this institution was about");
  command->footer(
      "For the institution's data officer and the audit administrator. The hash of \"salted\", "
      "salt\nand canonical question is the commitment on the chain. `genesis show` names the "
      "hash.\n\n"
      "Example:\n  baolian audit question --height 812 --leaf 0");
  auto height = std::make_shared<std::uint64_t>(0);
  auto leaf = std::make_shared<std::uint32_t>(0);
  command->add_option("--height", *height, "block height from the answer")->required();
  command->add_option("--leaf", *leaf, "index in the block's operations");
  command->callback([height, leaf, &context] {
    show(context, context.get(fmt::format("/v1/audit/questions/{}/{}", *height, *leaf)),
         [](const json& answer) {
           print_filled(answer, "time        {time_ms:time}\nuser        {member}\n");
           for (const char* name : {"question", "about", "reason", "salt", "canonical"}) {
             fmt::print("{:<11} {}\n", name, text_at(answer, name));
           }
           print_filled(answer, "commitment  {commitment}  (on the chain)\n");
         });
  });
}

}  // namespace

void add_invoice_command(CLI::App& audit_group, Context& context) {
  auto* command = audit_group.add_subcommand("invoice", "Whether an invoice was submitted twice");
  command->footer(
      "A tax invoice needs --code; one with the hospital's own number needs --hospital.\n"
      "The question is recorded like one about a person.\n\n"
      "Examples:\n"
      "  baolian audit invoice --code 33010126 --number-file invoices.txt\n"
      "  baolian audit invoice --hospital hospital-a --number ZY-0001 --prove refused.json");
  auto options = std::make_shared<InvoiceOptions>();
  auto* code = command->add_option("--code", options->code, "code of the invoice");
  command
      ->add_option("--hospital", options->hospital,
                   "whose own number it is: name, short name or id")
      ->excludes(code);
  options->number.add_to(*command, "number of the invoice");
  command->add_option("--reason", options->reason, "why you ask: kept by your institution, sealed");
  command->add_option(
      "--prove", options->prove,
      "write evidence of each refused, doubled or withdrawn report, which `baolian verify` takes");
  command->callback([options, &context] {
    show(context, ask_invoices(context, *options), [&](const json& answer) {
      print_invoices(answer);
      print_proofs(context, answer);
    });
  });
  add_question(audit_group, context);
}

}  // namespace baolian::cli
