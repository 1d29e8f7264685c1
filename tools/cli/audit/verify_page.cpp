#include "cli/audit/verify_page.h"

#include <fmt/format.h>

#include "formats/input/table.h"

namespace baolian::cli {
namespace {

constexpr std::string_view kStyle = R"(
body { font: 10pt/1.4 "Noto Sans CJK SC", "Microsoft YaHei", sans-serif; margin: 2em; }
h1 { font-size: 14pt; }
table { border-collapse: collapse; width: 100%; }
th, td { border: 1px solid #999; padding: 3px 5px; text-align: left; vertical-align: top; }
thead { display: table-header-group; }
tr { page-break-inside: avoid; }
td, li { overflow-wrap: anywhere; }
@page { size: A4 landscape; margin: 12mm; }
)";

constexpr const char* kTitleEn = "Verified evidence";
constexpr const char* kTitleZh = "已验证的证据";

template <typename Lines>
std::string elements(std::string_view tag, const Lines& lines) {
  std::string out;
  for (const std::string& line : lines)
    out += fmt::format("<{0}>{1}</{0}>\n", tag, input::markup_text(line));
  return out;
}

std::string table(const ledger::EvidenceReport& report) {
  const auto rows = report.rows();
  if (rows.empty()) return {};
  std::string out = "<table>\n<thead><tr>" + elements("th", report.headings()) + "</tr></thead>\n";
  for (const auto& row : rows) out += "<tr>" + elements("td", row) + "</tr>\n";
  return out + "</table>\n";
}

}  // namespace

bool is_evidence_page(std::string_view text) {
  const auto has_title = [&](const char* title) {
    return text.find(fmt::format("<body>\n<h1>{}</h1>", title)) != std::string_view::npos;
  };
  return text.starts_with("<!DOCTYPE html>") && (has_title(kTitleEn) || has_title(kTitleZh));
}

std::string evidence_page(const ledger::EvidenceReport& report, const PageOptions& options) {
  return evidence_page(std::vector{&report}, options);
}

std::string evidence_page(const std::vector<const ledger::EvidenceReport*>& reports,
                          const PageOptions& options) {
  const bool is_english = options.language == ledger::Language::en;
  const auto pick = [&](const char* en, const char* zh) { return is_english ? en : zh; };
  std::string out = fmt::format(
      "<!DOCTYPE html>\n<html lang=\"{}\">\n<head>\n<meta charset=\"utf-8\">\n<title>{}</title>\n"
      "<style>{}</style>\n</head>\n<body>\n<h1>{}</h1>\n",
      enum_name(options.language), input::markup_text(options.file_name), kStyle,
      pick(kTitleEn, kTitleZh));
  out += elements("p", options.opened);
  for (const ledger::EvidenceReport* report : reports) {
    if (reports.size() > 1) out += "<hr>\n";
    out += elements("p", report->summary()) + table(*report);
    if (options.with_facts) {
      for (const auto& facts : report->facts()) {
        out += "<ul>\n" + elements("li", facts) + "</ul>\n";
      }
    }
    out +=
        fmt::format("<h2>{}</h2>\n<ul>\n", pick("What this does not prove", "本证据不证明的内容"));
    out += elements("li", report->limits()) + "</ul>\n" + elements("p", report->certificate());
  }
  out += fmt::format("<p>{} {}, SHA-256 {}</p>\n</body>\n</html>\n",
                     pick("Evidence file:", "证据文件："), input::markup_text(options.file_name),
                     options.file_hash);
  return out;
}

}  // namespace baolian::cli
