#include "cli/insurance/finance_commands.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <filesystem>

#include "cli/runtime/progress_line.h"
#include "cli/runtime/table_options.h"
#include "crypto/base64.h"
#include "formats/input/table.h"
#include "node/insurance/finance/statement.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

struct MonthEndOptions {
  std::string month;
  std::string product;
  std::string output;
  std::string language = "en";
  bool with_register = false;
};

struct ReconcileOptions {
  std::string statement;
  std::string month;
  input::TableChoices choices;
};

Result<json> await_month_end(ApiClient& client, const v1::FinanceReport::In& in) {
  constexpr std::size_t kBarCells = 20;
  for (ProgressLine line;;) {
    Result<json> answer = client.call<v1::FinanceReport>(in);
    if (!answer || !answer->contains("progress")) {
      line.clear();
      return answer;
    }
    const json& progress = (*answer)["progress"];
    const std::size_t done = number_at(progress, "done");
    const std::size_t of = number_at(progress, "of");
    std::string what = text_at(progress, "step");
    if (what == "register") what = "rows of the register";
    if (what == "waiting") what = "claims; the node has not begun yet";
    if (of > 0)
      what += fmt::format(" [{:<{}}]", std::string(kBarCells * done / of, '#'), kBarCells);
    line.show(what, done, of);
  }
}

std::string loss_ratio_text(const json& year) {
  if (year["loss_ratio_ppm"].is_null()) return "-";
  return fhir::format_money((number_at(year, "loss_ratio_ppm") + 50) / 100, 2, "%");
}

void print_product_month(json product, const std::string& currency, const std::string& language) {
  fmt::print("\n{}\n", text_at(product["name"], language.c_str()));
  json sums = product;
  sums["name"] = "all";
  product["insurers"].insert(product["insurers"].begin(), std::move(sums));
  product["currency"] = currency;
  print_table(product, "insurers",
              {{"insurer", "name"},
               {"paid in the month", "paid_in_month_fen"},
               {"paid in all", "paid_fen"},
               {"payable", "payable_fen"},
               {"pending", "pending_fen"},
               {"overpaid", "overpaid_fen"}});
  for (const json& year : product["years"]) {
    fmt::print("cover from {}: earned premium {}, loss ratio {}\n", number_at(year, "year"),
               money_at(year, "earned_fen", currency), loss_ratio_text(year));
  }
  if (number_at(product, "amount_unknown") > 0)
    print_filled(product, "waiting claims with amount unknown: {amount_unknown:d}\n");
  if (product["incomplete_months"].empty()) return;
  fmt::print(
      "INCOMPLETE: this node's decisions or payments of {} differ from the chain. If this lasts, "
      "restore local/ from a newer backup\n",
      listed(product["incomplete_months"]));
}

Result<void> run_finance_report(Context& context, const MonthEndOptions& options) {
  if (options.with_register && !context.json)
    return fail(Errc::bad_argument, "--register goes with --json; the workbook always has it");
  v1::FinanceReport::In in{.month = options.month};
  if (!options.product.empty()) {
    TRY(in.product, ProductId::from_hex_text(options.product));
  }
  if (!options.output.empty()) {
    // Before the accesses are recorded. A mistyped command must not replace another file.
    const std::filesystem::path path = std::filesystem::absolute(options.output);
    if (path.extension() != ".xlsx" || !std::filesystem::is_directory(path.parent_path()))
      return fail(Errc::bad_argument, "--output must name an .xlsx file in a folder that exists");
    in.workbook = options.language;
  }
  TRY(ApiClient client, context.connect());
  TRY(json answer, await_month_end(client, in));
  json& report = answer["report"];
  if (in.workbook) {
    TRY(const Bytes workbook, crypto::base64_decode(exact_text_at(answer, "workbook_base64")));
    TRY(write_text_file(options.output, as_text(workbook), Readers::owner));
  }
  if (options.with_register) {
    const std::string target =
        v1::target_of<v1::FinanceRegister>({.month = in.month, .product = in.product});
    TRY(report["register"], client.request_list(target, "claims"));
    if (!report["register"]["next"].is_null()) context.exit = Exit::failed;
  }
  if (report["is_complete"] != true) context.exit = Exit::failed;
  show(context, Result<json>(std::move(report)), [&](const json& shown) {
    print_filled(shown, "Month end {month}. Claims that were open or changed: {claims:d}\n");
    if (number_at(shown, "invoices") > 0)
      print_filled(shown, "Submitted invoices, amount unknown: {invoices:d}\n");
    for (const json& one : shown["products"])
      print_product_month(one, text_at(shown, "currency"), options.language);
    if (in.workbook) fmt::print("\nWorkbook: {}\n", input::printable(options.output));
  });
  return ok();
}

std::string bookings_text(const json& difference) {
  const json& bookings = difference["bookings"];
  if (bookings.empty()) return "-";
  const json& first = bookings.front();
  return fmt::format("{}, {}{}",
                     first.contains("claim")
                         ? "claim " + short_id(first["claim"])
                         : fmt::format("account {} with {}", text_at(first, "account_month"),
                                       text_at(first, "hospital_name")),
                     table_time(number_at(first, "at_ms")),
                     bookings.size() > 1 ? fmt::format(" and {} more", bookings.size() - 1) : "");
}

void print_reconciliation(const json& answer) {
  const std::string currency = text_at(answer, "currency");
  print_printable(exact_text_at(answer, "notes"));
  fmt::print("paid out by the statement: {}; by the books: {}\n",
             money_at(answer, "statement_fen", currency), money_at(answer, "books_fen", currency));
  print_filled(answer, "references that agree: {matched:d}; differences: {difference_count:d}\n");
  if (answer["differences"].empty()) return;
  const auto lines = [](const json& row) {
    return fmt::format("{}", fmt::join(row["lines"].get<std::vector<std::uint64_t>>(), ", "));
  };
  print_table(answer, "differences",
              {{"difference", "kind"},
               "reference",
               {"lines", lines},
               {"statement", "statement_fen"},
               {"books", "books_fen"},
               {"booked", bookings_text}});
  const std::uint64_t more = number_at(answer, "difference_count") - answer["differences"].size();
  if (more > 0) fmt::print("and {} more\n", more);
}

Result<void> run_finance_reconcile(Context& context, const ReconcileOptions& options) {
  TRY(const std::string file, read_text_file(options.statement, std::size_t{64} << 20));
  const std::string encoded = crypto::base64_encode(as_bytes(file));
  const input::TableChoices& table = options.choices;
  TRY(const json answer,
      context.call<v1::FinanceReconcile>(
          {options.month,
           {std::filesystem::path(options.statement).filename().string(), encoded},
           {table.columns, table.rows, table.sheet, table.encoding}}));
  show(context, Result<json>(answer), print_reconciliation);
  if (number_at(answer, "difference_count") > 0) context.exit = Exit::failed;
  return ok();
}

}  // namespace

void add_finance_commands(CLI::App& app, Context& context) {
  CLI::App& group = *add_group(app, "finance", "An insurer's month end");
  CLI::App& report =
      *group.add_subcommand("report", "Paid, payable and pending amounts of a past month");
  report.footer(
      "The workbook has the sheets summary, loss ratio, triangle and register. The access to each\n"
      "claim of the register is recorded. Exit code 1 if the report is INCOMPLETE.\n\nExamples:\n"
      "  baolian finance report --month 2027-03\n"
      "  baolian finance report --month 2027-03 --output 2027-03.xlsx --language zh");
  const auto asked = std::make_shared<MonthEndOptions>();
  report.add_option("--month", asked->month, "such as 2027-03")->required();
  report.add_option("--product", asked->product, "only this product: its name or id");
  report.add_option("--output", asked->output, "writes the workbook (.xlsx)");
  report.add_option("--language", asked->language, "of the workbook and of names: zh or en")
      ->check(CLI::IsMember({"zh", "en"}));
  report.add_flag("--register", asked->with_register, "with --json: adds up to 100,000 claims");
  on_run(report, context, [&context, asked] { return run_finance_report(context, *asked); });

  CLI::App& reconcile =
      *group.add_subcommand("reconcile", "Compare a bank statement with the books");
  reconcile.footer(
      "Matches lines to the journal and to settled accounts by the bank's reference, and books\n"
      "nothing. A debit or a negative amount is money paid out. Exit code 1 for any difference.\n\n"
      "Example: baolian finance reconcile statement.xlsx --month 2027-03");
  const auto options = std::make_shared<ReconcileOptions>();
  reconcile.add_option("statement", options->statement, "the bank's table (.csv, .xlsx)")
      ->required();
  reconcile.add_option("--month", options->month, "such as 2027-03")->required();
  add_table_options(reconcile, options->choices, node::finance::statement_meanings());
  on_run(reconcile, context,
         [&context, options] { return run_finance_reconcile(context, *options); });
}

}  // namespace baolian::cli
