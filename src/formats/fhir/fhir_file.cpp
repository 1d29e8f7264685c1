#include "formats/fhir/fhir_file.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>
#include <vector>

#include "core/text.h"
#include "formats/fhir/fhir_xml.h"
#include "formats/fhir/json_tree.h"
#include "formats/fhir/national/calls.h"
#include "formats/fhir/text_encoding.h"

namespace baolian::fhir {
namespace {

/// The name of a known format other than FHIR: other exports of hospital programs, or a server's
/// error page. Empty if the format is not recognized.
std::string_view other_format(std::string_view text) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 7> kKinds{{
      {"MSH|", "a message of HL7 version 2"},
      {"ISA*", "an X12 message"},
      {"@prefix", "FHIR in Turtle (RDF)"},
      {"<!DOCTYPE html", "a web page, perhaps an error of the server that it is from"},
      {"<!doctype html", "a web page, perhaps an error of the server that it is from"},
      {"<html", "a web page, perhaps an error of the server that it is from"},
      {"{\\rtf", "a text document (RTF)"},
  }};
  for (const auto& [begin, kind] : kKinds) {
    if (text.starts_with(begin)) return kind;
  }
  constexpr std::string_view kBeginsOfJson = "{[</\"-0123456789tfn";
  return kBeginsOfJson.find(text.front()) == std::string_view::npos ? "neither JSON nor XML" : "";
}

std::vector<std::string_view> lines_of(std::string_view text) {
  std::vector<std::string_view> out;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    std::string_view line = text.substr(0, end);
    // Files that were joined have a byte-order mark each.
    if (line.starts_with("\xEF\xBB\xBF")) line.remove_prefix(3);
    text.remove_prefix(std::min(end + 1, text.size()));
    line = trimmed(line);
    if (!line.empty()) out.push_back(line);
  }
  return out;
}

/// Whether each line has a JSON value: the first line is complete, and there are more.
bool is_one_a_line(const std::vector<std::string_view>& lines) {
  return lines.size() > 1 && lines[0].starts_with('{') && lines[0].ends_with('}') &&
         lines[1].starts_with('{') && nlohmann::json::accept(lines[0]);
}

Result<std::string> joined(const std::vector<std::string_view>& lines) {
  std::string out = R"({"resourceType":"Bundle","type":"collection","entry":[)";
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (lines[i].find(R"("resourceType":"Bundle")") != std::string_view::npos) {
      return fail(Errc::bad_json,
                  "the file has several Bundles, one a line; send one file for each");
    }
    out += i == 0 ? R"({"resource":)" : R"(,{"resource":)";
    out += lines[i];
    out += '}';
  }
  return out + "]}";
}

std::string member_of_line(std::string_view line, std::string_view key) {
  const JsonNode resource = parse_json_start(line);
  return written_text(&resource, key);
}

bool is_patient_or_stay(std::string_view line) {
  const std::string type = member_of_line(line, "resourceType");
  return type == "Patient" || type == "Encounter" || type == "Claim" || type == "Invoice";
}

bool is_cut_after_patient(const std::vector<std::string_view>& lines) {
  const auto first = std::ranges::find_if(lines, is_patient_or_stay);
  if (first == lines.end() || member_of_line(*first, "resourceType") != "Patient") return false;
  const auto last = std::find_if(lines.rbegin(), lines.rend(), is_patient_or_stay);
  if (member_of_line(*last, "resourceType") != "Patient") return false;
  // An earlier stay may name it, for example as a newborn's mother.
  const std::string reference = "Patient/" + member_of_line(*last, "id") + '"';
  const auto has_reference = [&](std::string_view line) { return line.contains(reference); };
  return std::ranges::count(lines, *last) > 1 || std::none_of(last, lines.rend(), has_reference);
}

}  // namespace

FileEnd end_of_file(std::string_view bytes) {
  const auto text = to_utf8(bytes);
  if (!text) return FileEnd::whole;
  const std::vector<std::string_view> lines = lines_of(*text);
  if (!is_one_a_line(lines)) return FileEnd::whole;
  constexpr std::string_view kStart = "resources-";
  std::vector<std::string> marks;
  std::set<std::pair<std::string, std::string>> resources;  // a repeated one counts once
  for (const std::string_view line : lines) {
    const JsonNode resource = parse_json_start(line);
    std::string type = written_text(&resource, "resourceType");
    std::string id = written_text(&resource, "id");
    if (type == "Basic" && id.starts_with(kStart)) {
      marks.push_back(id.substr(kStart.size()));
    } else {
      resources.emplace(std::move(type), id.empty() ? std::string(line) : std::move(id));
    }
  }
  const auto bills = std::ranges::count_if(
      resources, [](const auto& one) { return one.first == "Claim" || one.first == "Invoice"; });
  if (marks.size() == 1) {
    if (marks[0] == std::to_string(resources.size()) + "-bills-" + std::to_string(bills))
      return FileEnd::whole;
    std::size_t stated = 0;
    std::from_chars(marks[0].data(), marks[0].data() + marks[0].size(), stated);
    if (stated >= lines.size()) return FileEnd::cut;
  }
  return is_cut_after_patient(lines) ? FileEnd::cut : FileEnd::unmarked;
}

Result<std::string> read_fhir_file(std::string_view bytes) {
  TRY(std::string text, to_utf8(bytes));
  const std::size_t first = text.find_first_not_of(kWhiteSpace);
  if (first == std::string::npos) return fail(Errc::bad_json, "the file is empty");
  if (const std::string_view kind = other_format(std::string_view(text).substr(first));
      !kind.empty()) {
    return fail(Errc::bad_json,
                "the file is " + std::string(kind) + "; export FHIR R4 as JSON, NDJSON or XML");
  }
  // The parsers would take it for the end of the text.
  if (const std::size_t zero = text.find('\0'); zero != std::string::npos) {
    return fail(Errc::bad_json, "the file is damaged: a zero byte at " + place_in_text(text, zero));
  }
  if (text[first] == '<') return fhir_xml_to_json(text);
  if (text[first] != '{' || has_national_calls(text)) return text;
  const std::vector<std::string_view> lines = lines_of(text);
  return is_one_a_line(lines) ? joined(lines) : Result<std::string>(std::move(text));
}

}  // namespace baolian::fhir
