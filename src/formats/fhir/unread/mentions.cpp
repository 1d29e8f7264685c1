#include "formats/fhir/unread/mentions.h"

#include <algorithm>
#include <map>

#include "formats/fhir/dates.h"
#include "formats/fhir/fhir_file.h"
#include "formats/fhir/json_tree.h"
#include "formats/fhir/text_encoding.h"

namespace baolian::fhir {
namespace {

using PatientNumbers = std::map<std::string, std::vector<std::string>>;

void add_number(const JsonNode* identifier, std::vector<std::string>& out) {
  // Each resource gets a copy of its patient's numbers.
  constexpr std::size_t kNumberBytesMax = 128;
  std::string value = written_text(identifier, "value");
  if (!value.empty() && value.size() <= kNumberBytesMax) out.push_back(std::move(value));
}

std::vector<std::string> mentioned_numbers(const JsonNode& resource) {
  constexpr std::size_t kNumbersMax = 16;
  std::vector<std::string> out;
  for (const JsonNode& identifier : resource.items_of("identifier")) add_number(&identifier, out);
  for (const JsonNode& related : resource.items_of("related")) {
    add_number(related.find("reference"), out);
    add_number(member_in(related.find("claim"), "identifier"), out);
  }
  if (out.size() > kNumbersMax) out.resize(kNumbersMax);
  return out;
}

/// The last part of a reference or of a fullUrl.
std::string bare_id(const std::string& url) { return url.substr(url.find_last_of("/:") + 1); }

std::vector<std::string> mentioned_persons(const JsonNode& resource,
                                           const PatientNumbers& patients) {
  const JsonNode* subject = resource.find("subject");
  if (subject == nullptr) subject = resource.find("patient");
  const auto found = patients.find(bare_id(written_text(subject, "reference")));
  std::vector<std::string> out;
  if (found != patients.end()) out = found->second;
  add_number(member_in(subject, "identifier"), out);
  return out;
}

std::uint32_t mentioned_day(const JsonNode& resource, std::string_view key, int offset) {
  const JsonNode* period = resource.find("period");
  if (period == nullptr) period = resource.find("billablePeriod");
  const auto time = parse_fhir_time(written_text(period, key), offset);
  const auto day = time ? civil_day(time->at, offset) : time.error();
  return day ? *day : 0;
}

bool is_unlinked_claim(const JsonNode& claim, const std::set<std::string>& encounters) {
  const auto is_institutional = [](const JsonNode& coding) {
    return written_text(&coding, "code") == "institutional";
  };
  const JsonNode* const type = claim.find("type");
  if (type == nullptr || std::ranges::none_of(type->items_of("coding"), is_institutional))
    return false;
  for (const JsonNode& item : claim.items_of("item")) {
    for (const JsonNode& link : item.items_of("encounter")) {
      if (encounters.contains(bare_id(written_text(&link, "reference")))) return false;
    }
  }
  return true;
}

}  // namespace

std::vector<Mention> find_mentions(std::string_view file, int utc_offset_minutes) {
  const auto text = read_fhir_file(file);
  if (!text) return {};
  JsonNode tree = parse_json_start(*text);
  if (tree.find("entry") == nullptr) {
    tree = parse_json_start(R"({"entry":[{"resource":)" + *text + "}]}");
  }
  PatientNumbers patients;
  std::set<std::string> encounters;
  for (const JsonNode& entry : tree.items_of("entry")) {
    const JsonNode* const resource = entry.find("resource");
    const std::string type = written_text(resource, "resourceType");
    for (const std::string& id :
         {written_text(resource, "id"), bare_id(written_text(&entry, "fullUrl"))}) {
      if (type == "Patient") patients[id] = mentioned_numbers(*resource);
      if (type == "Encounter") encounters.insert(id);
    }
  }
  std::vector<Mention> out;
  for (const JsonNode& entry : tree.items_of("entry")) {
    const JsonNode* const resource = entry.find("resource");
    const std::string type = written_text(resource, "resourceType");
    if (type != "Encounter" && type != "Claim" && type != "Invoice") continue;
    const std::string kind = written_text(resource->find("class"), "code");
    Mention one{.is_encounter = type == "Encounter",
                .is_inpatient = kind == "IMP" || kind == "ACUTE" || kind == "NONAC" || kind == "SS",
                .is_outpatient = kind == "AMB",
                .is_unlinked = type == "Claim" && is_unlinked_claim(*resource, encounters),
                .status = written_text(resource, "status"),
                .numbers = mentioned_numbers(*resource),
                .persons = mentioned_persons(*resource, patients),
                .first_day = mentioned_day(*resource, "start", utc_offset_minutes),
                .last_day = mentioned_day(*resource, "end", utc_offset_minutes)};
    if (one.numbers.empty()) one.numbers.push_back(written_text(resource, "id"));
    out.push_back(std::move(one));
  }
  return out;
}

FileWords find_words(std::string_view file) {
  constexpr std::size_t kWordMax = 64;
  constexpr std::size_t kWordsMax = 20'000;
  // A cut can fall inside a character. Numbers in ASCII then survive in every encoding.
  auto converted = to_utf8(file);
  std::string text = converted ? *std::move(converted) : std::string(file);
  std::erase(text, '\0');
  FileWords out;
  for (const std::string_view mark : {"resourceType", "hl7.org/fhir", "infno"})
    out.is_bill_format = out.is_bill_format || text.find(mark) != std::string::npos;
  // The first pass keeps a quoted number whole, also if it has a space or a comma.
  for (const std::string_view ends : {"\"", "\"'\\<>|^,;: \t\r\n"}) {
    for (std::size_t begin = 0; begin < text.size() && out.words.size() < kWordsMax;) {
      const std::size_t end = std::min(text.find_first_of(ends, begin), text.size());
      if (end > begin && end - begin <= kWordMax) out.words.insert(text.substr(begin, end - begin));
      begin = end + 1;
    }
  }
  return out;
}

}  // namespace baolian::fhir
