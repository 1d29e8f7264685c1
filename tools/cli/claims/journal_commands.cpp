#include "cli/claims/journal_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <map>

#include "cli/audit/audit_query.h"
#include "cli/claims/account_commands.h"
#include "cli/claims/settlement_commands.h"
#include "cli/runtime/short_ids.h"
#include "formats/input/table.h"
#include "node/claims/accounts/journal_api.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct JournalOptions {
  std::string stay;
  std::string claim;
  std::string after;
  std::string from;
  std::string to;
  std::size_t limit = ApiClient::kRowsMax;
  bool is_csv = false;
};

Result<json> ask_journal(Context& context, const JournalOptions& options) {
  v1::ListJournal::In in{.limit = std::min<std::size_t>(options.limit, 1000)};
  TRY(const Period period, typed_period(options.from, options.to));
  if (!options.from.empty()) in.from_ms = period.from_ms;
  if (!options.to.empty()) in.to_ms = period.to_ms;
  if (!options.stay.empty()) {
    TRY(const std::string id, named_stay(context, options.stay, StayUse::change));
    TRY(in.stay, EncounterId::from_hex_text(id));
  }
  if (!options.claim.empty()) {
    TRY(const std::string id, whole_id(context, "claim", /*must_exist=*/true, options.claim));
    TRY(in.claim, ClaimId::from_hex_text(id));
  }
  TRY(ApiClient client, context.connect());
  return client.request_list(v1::target_of<v1::ListJournal>(in), "entries", options.after,
                             options.limit);
}

std::string journal_member(const json& entry) {
  return exact_text_at(entry, entry.contains("member_name") ? "member_name" : "member");
}

/// What a statement of the bank, or the cash book, shows for the same entries.
void print_journal_sums(const json& answer) {
  std::map<std::string, std::int64_t> debits;
  std::map<std::string, std::int64_t> credits;
  for (const json& one : answer["entries"]) {
    if (!one.contains("amount_fen")) return fmt::print("no sums: an amount is not shown\n");
    debits[text_at(one, "debit")] += signed_number_at(one, "amount_fen");
    credits[text_at(one, "credit")] += signed_number_at(one, "amount_fen");
  }
  const std::string currency = text_at(answer, "currency");
  for (const char* account : {"cash", "bank", "test_bank"}) {
    if (!debits.contains(account) && !credits.contains(account)) continue;
    const std::int64_t came = debits[account];
    const std::int64_t left = credits[account];
    fmt::print("{}: in {}, out {}, net {}\n", account, signed_money(came, currency),
               signed_money(left, currency), signed_money(came - left, currency));
  }
}

void print_journal(const json& answer) {
  if (answer["entries"].empty()) return fmt::print("the journal has no such entry\n");
  const std::string currency = text_at(answer, "currency");
  input::Table table(
      {{"time"}, {"stay or claim"}, {"debit"}, {"credit"}, {"amount"}, {"reference"}, {"user"}});
  for (const json& one : answer["entries"]) {
    const bool has_number = !exact_text_at(one, "number").empty();
    table.add_row({table_time(number_at(one, "at_ms")),
                   has_number             ? text_at(one, "number")
                   : one.contains("stay") ? short_id(one["stay"])
                                          : fmt::format("{} decision {}", short_id(one["claim"]),
                                                        number_at(one, "decision")),
                   text_at(one, "debit"), text_at(one, "credit"),
                   one.contains("amount_fen") ? money_at(one, "amount_fen", currency) : "-",
                   text_at(one, "reference"),
                   one.contains("member_name") ? text_at(one, "member_name")
                   : one.contains("member")    ? short_id(one["member"])
                                               : "the node"});
  }
  fmt::print("{}", table.text());
  print_journal_sums(answer);
}

void print_journal_csv(const json& answer) {
  // The byte order mark tells spreadsheets that the text is UTF-8.
  fmt::print("\xEF\xBB\xBF{}\r\n",
             "time,id,stay,number,claim,decision,debit,credit,amount,reference,member,reverses");
  for (const json& one : answer["entries"]) {
    fmt::print("{},{},{},{},{},{},{},{},{},{},{},{}\r\n", table_time(number_at(one, "at_ms")),
               exact_text_at(one, "id"), exact_text_at(one, "stay"),
               csv_text(exact_text_at(one, "number")), exact_text_at(one, "claim"),
               one.contains("decision") ? one["decision"].dump() : "", text_at(one, "debit"),
               text_at(one, "credit"),
               csv_amount(one.value("amount_fen", json()), text_at(answer, "currency")),
               csv_text(exact_text_at(one, "reference")), csv_text(journal_member(one)),
               exact_text_at(one, "reverses"));
  }
}

Result<void> run_journal_list(Context& context, const JournalOptions& options) {
  TRY(json answer, ask_journal(context, options));
  const std::string next = exact_text_at(answer, "next");
  if (options.is_csv && !context.json) {
    warn_if_behind();
    print_journal_csv(answer);
  } else {
    show(context, Result<json>(std::move(answer)), print_journal);
  }
  if (next.empty()) return ok();
  fmt::print(stderr, "NOT COMPLETE: go on with --after {}\n", next);
  if (options.limit == ApiClient::kRowsMax) context.exit = Exit::failed;
  return ok();
}

}  // namespace

void add_journal_commands(CLI::App& app, Context& context) {
  CLI::App& group = *add_group(app, "journal", "The money that has moved");
  CLI::App& list = *group.add_subcommand("list", "The entries of the cash journal, oldest first");
  list.footer(
      "A patient's payment debits cash and credits the patient. A bank transfer debits the payee\n"
      "and credits the bank. The access to each stay and claim is recorded.\n\nExamples:\n"
      "  baolian journal list --stay ZY-2026-0311\n  baolian journal list --from 2026-12-01 --to "
      "2026-12-31\n  baolian journal list --csv > journal.csv");
  const auto options = std::make_shared<JournalOptions>();
  auto* stay = list.add_option("--stay", options->stay, "only this stay: its number or id");
  auto* claim = list.add_option("--claim", options->claim, "only this claim")->excludes(stay);
  list.add_option("--from", options->from, "first day on which an entry was booked");
  list.add_option("--to", options->to, "last day, included");
  list.add_option("--limit", options->limit, "only the first so many")
      ->check(CLI::Range(1, 1000))
      ->excludes(stay, claim);
  list.add_option("--after", options->after, "where a long list ended")->excludes(stay, claim);
  list.add_flag("--csv", options->is_csv, "as a file for spreadsheets");
  on_run(list, context, [&context, options] { return run_journal_list(context, *options); });
}

}  // namespace baolian::cli
