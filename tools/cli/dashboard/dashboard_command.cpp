#include "cli/dashboard/dashboard_command.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>

#include "cli/claims/account_commands.h"
#include "cli/runtime/institutions.h"
#include "node/interfaces/dashboard/dashboard_api.h"

namespace baolian::cli {
namespace {

using node::v1::Dashboard;
using node::v1::DashboardRow;
using DashboardFigure = std::optional<std::uint64_t>;

constexpr std::string_view kDashboardLine =
    "{:>9} {:>8} {:>8} {:>9} {:>7} {:>10} {:>7} {:>7} {:>18}  {}\n";

struct DashboardOptions {
  Dashboard::In in;
  std::optional<std::string> hospital;
  std::optional<std::string> insurer;
  bool is_csv = false;
};

std::string dashboard_count(DashboardFigure number, const char* unknown = "-") {
  return number ? std::to_string(*number) : unknown;
}

/// Rounded down, so that 100% means all.
std::string dashboard_share(DashboardFigure part, DashboardFigure all) {
  if (!part || !all || *all == 0) return "-";
  const std::uint64_t tenths = *part * 1000 / *all;
  return fmt::format("{}.{}%", tenths / 10, tenths % 10);
}

std::string dashboard_duration(DashboardFigure ms) {
  if (!ms) return "-";
  const double seconds = static_cast<double>(*ms) / 1000;
  if (seconds < 120) return fmt::format("{:.1f} s", seconds);
  if (seconds < 7'200) return fmt::format("{:.0f} min", seconds / 60);
  return seconds < 172'800 ? fmt::format("{:.1f} h", seconds / 3'600)
                           : fmt::format("{:.1f} days", seconds / 86'400);
}

std::string dashboard_payout_note(const DashboardRow& row) {
  if (!row.payouts) return "";
  std::vector<std::string_view> notes;
  const bool has_sum = row.payouts->published_fen.has_value();
  if (row.payouts->has_unpublished)
    notes.emplace_back(has_sum ? "further payouts not published yet" : "payouts not published yet");
  if (row.payouts->in_later_sum) notes.emplace_back("payouts in a later month's sum");
  if (row.payouts->with_earlier_months) notes.emplace_back("with payouts of earlier months");
  return fmt::format("{}", fmt::join(notes, "; "));
}

std::vector<std::string> dashboard_gaps(const Dashboard::Out& all) {
  std::vector<std::string> out;
  if (all.counting) out.emplace_back("the node is still counting");
  if (all.counted_until_ms)
    out.push_back("counted only until " + iso_time(all.counted_until_ms->value));
  if (all.insured_until_ms)
    out.push_back("policies counted only until " + iso_time(all.insured_until_ms->value));
  if (all.unread_until)
    out.push_back("the node has not read all blocks up to " + *all.unread_until);
  return out;
}

void print_dashboard_rows(const char* title, const std::vector<DashboardRow>& rows,
                          const std::string& currency) {
  fmt::print("\n");
  fmt::print(kDashboardLine, "insured", "stays", "claims", "automatic", "counter", "to payment",
             "overdue", "refused", "published " + currency, title);
  for (const DashboardRow& row : rows) {
    const bool has_sum = row.payouts && row.payouts->published_fen;
    const std::string note = dashboard_payout_note(row);
    fmt::print(kDashboardLine, dashboard_count(row.insured), dashboard_count(row.stays),
               dashboard_count(row.claims), dashboard_share(row.automatic, row.claims),
               dashboard_share(row.at_counter, row.claims), dashboard_duration(row.mean_payment_ms),
               dashboard_count(row.overdue), dashboard_count(row.refused),
               has_sum ? money(*row.payouts->published_fen, currency) : "-",
               note.empty() ? row.name : fmt::format("{} ({})", row.name, note));
  }
}

void print_dashboard(const Dashboard::Out& all) {
  fmt::print("{} to {}: {}, {}\n", all.from, all.to,
             all.hospital_name.value_or(fmt::format("all hospitals ({})", all.hospitals.size())),
             all.insurer_name.value_or(fmt::format("all insurers ({})", all.insurers.size())));
  for (const std::string& gap : dashboard_gaps(all)) fmt::print("INCOMPLETE: {}\n", gap);
  print_dashboard_rows("total", {all.total}, all.currency);
  print_dashboard_rows("month", all.months, all.currency);
  if (!all.insurer_name) print_dashboard_rows("insurer", all.insurers, all.currency);
  if (!all.hospital_name) print_dashboard_rows("hospital", all.hospitals, all.currency);
  fmt::print("\n-: not known, or not kept for this row. A person counts once for each policy.\n");
}

void print_dashboard_csv(const Dashboard::Out& all) {
  const std::string gaps = csv_text(fmt::format("{}", fmt::join(dashboard_gaps(all), "; ")));
  fmt::print(
      "\xEF\xBB\xBF"
      "by,name,insured,stays,claims,automatic,at_counter,paid,mean_payment_ms,overdue,refused,"
      "published,payouts_note,incomplete\r\n");
  const auto print = [&](const char* by, const DashboardRow& row) {
    fmt::print("{},{}", by, csv_text(row.name));
    for (const DashboardFigure& one :
         {row.insured, row.stays, row.claims, row.automatic, row.at_counter, row.paid,
          row.mean_payment_ms, row.overdue, row.refused}) {
      fmt::print(",{}", dashboard_count(one, ""));
    }
    const bool has_sum = row.payouts && row.payouts->published_fen;
    fmt::print(",{},{},{}\r\n",
               has_sum ? csv_amount(*row.payouts->published_fen, all.currency) : "",
               csv_text(dashboard_payout_note(row)), gaps);
  };
  print("total", all.total);
  for (const DashboardRow& row : all.months) print("month", row);
  for (const DashboardRow& row : all.insurers) print("insurer", row);
  for (const DashboardRow& row : all.hospitals) print("hospital", row);
}

Result<void> run_dashboard(Context& context, DashboardOptions& options) {
  if (options.is_csv && context.json)
    return fail(Errc::bad_argument, "give either --csv or --json");
  if (options.hospital) {
    TRY(options.in.hospital, find_institution(context, *options.hospital));
  }
  if (options.insurer) {
    TRY(options.in.insurer, find_institution(context, *options.insurer));
  }
  show(context, context.call<Dashboard>(options.in), [&](const nlohmann::json& answer) {
    const auto all = node::v1::answer_of<Dashboard>(answer);
    options.is_csv ? print_dashboard_csv(all) : print_dashboard(all);
  });
  return ok();
}

}  // namespace

void add_dashboard_command(CLI::App& app, Context& context) {
  const auto options = std::make_shared<DashboardOptions>();
  CLI::App* command = app.add_subcommand("dashboard", "Figures by month, hospital and insurer");
  command->footer(
      "A bureau or regulator sees the city; others see their own figures.\n\nExample:\n"
      "  baolian dashboard --from 2026-07 --to 2026-12 --csv");
  command->add_option("--from", options->in.from, "the first month; default: up to 12 months");
  command->add_option("--to", options->in.to, "the last month; default: the present one");
  command->add_option("--hospital", options->hospital, "only this hospital: its name or id");
  command->add_option("--insurer", options->insurer, "only this insurer: its name or id");
  command->add_flag("--csv", options->is_csv, "all rows as a file for spreadsheets");
  on_run(*command, context, [&context, options] { return run_dashboard(context, *options); });
}

}  // namespace baolian::cli
