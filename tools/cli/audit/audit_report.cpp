#include "cli/audit/audit_report.h"

#include <fmt/format.h>

#include <set>

#include "core/codec.h"
#include "formats/input/table.h"
#include "progress_bar.h"

namespace baolian::cli {

using ledger::AuditReport;
using nlohmann::json;

AuditReport::Progress progress_bar(const Context& context) {
  if (context.json || !tools::ProgressBar::is_wanted()) return {};
  return [](std::string_view what, std::uint64_t done, std::uint64_t total) {
    tools::ProgressBar().show(what, done, total);
  };
}

void clear_bar(const Context& context) {
  if (progress_bar(context)) tools::ProgressBar().clear();
}

json height_or_null(const std::optional<Height>& height) {
  return height ? json(height->value) : json(nullptr);
}

json checks_json(const AuditReport& report) {
  json out = json::array();
  for (const auto& check : report.checks()) {
    out.push_back({{"name", check.name}, {"checked", check.checked}, {"damages", check.damages}});
  }
  return out;
}

json findings_json(const AuditReport& report) {
  json out = json::array();
  for (const auto& finding : report.findings()) {
    out.push_back({{"kind", std::string(enum_name(finding.damage))},
                   {"height", height_or_null(finding.height)},
                   {"place", finding.place},
                   {"what", finding.what},
                   {"remedy", std::string(remedy_of(finding.damage))}});
  }
  return out;
}

void print_checks(const AuditReport& report) {
  input::Table table(
      {{"check"}, {"checked", input::Align::right}, {"damaged", input::Align::right}});
  for (const auto& check : report.checks()) {
    table.add_row({check.name, std::to_string(check.checked), std::to_string(check.damages)});
  }
  fmt::print("{}", table.text());
}

void print_findings(const AuditReport& report) {
  input::Table table({{"kind"}, {"height", input::Align::right}, {"where"}, {"what is wrong"}});
  for (const auto& finding : report.findings()) {
    table.add_row({std::string(enum_name(finding.damage)),
                   finding.height ? std::to_string(finding.height->value) : "", finding.place,
                   finding.what});
  }
  fmt::print("\n{}", table.text());
  if (report.undescribed() > 0) fmt::print("... and {} more\n", report.undescribed());
}

void print_remedies(const AuditReport& report) {
  std::set<std::string_view> remedies;
  for (const auto& finding : report.findings()) remedies.insert(remedy_of(finding.damage));
  fmt::print("\nWhat to do:\n");
  for (const std::string_view remedy : remedies) fmt::print("- {}\n", remedy);
}

void print_remarks(const AuditReport& report) {
  if (!report.remarks().empty()) fmt::print("\n");
  for (const std::string& remark : report.remarks()) fmt::print("note: {}\n", remark);
}

}  // namespace baolian::cli
