#include "node/insurance/pricing/bill_reader.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <sstream>
#include <tuple>
#include <utility>

#include "core/normalized_text.h"
#include "formats/fhir/json_tree.h"
#include "formats/fhir/text_encoding.h"
#include "node/insurance/pricing/bill_table.h"
#include "node/insurance/pricing/texts.h"

namespace baolian::node::pricing {
namespace {

constexpr std::size_t kWaitingBytesMax = std::size_t{8} << 20;
constexpr std::size_t kWaitingBundlesMax = 1024;
constexpr std::size_t kLabAnswersMax = 16;
constexpr std::size_t kTableBillsMax = 2'000'000;
constexpr std::size_t kOtherLinesMax = 1'000;  ///< titles, totals and empty ones

enum class FileKind : std::uint8_t { other, table, bundle, lines };

FileKind kind_of_file(const std::string& name) {
  const std::string end = normalized(std::filesystem::path(name).extension().string());
  // The reader of sheets names the way out of .xls.
  if (end == ".CSV" || end == ".TSV" || end == ".XLSX" || end == ".XLS") return FileKind::table;
  if (end == ".JSON" || end == ".XML") return FileKind::bundle;
  return end == ".NDJSON" || end == ".JSONL" ? FileKind::lines : FileKind::other;
}

Error other_kind(const std::string& name) {
  return fail(Errc::bad_argument,
              name + ": the name of a file of bills must end in .csv, .xlsx, .json or .ndjson");
}

/// For persons whose number does not tell it.
std::optional<std::int32_t> patient_birth(const fhir::Discharge& discharge) {
  const auto bundle = fhir::parse_json(discharge.source_bundle);
  if (!bundle) return std::nullopt;
  for (const fhir::JsonNode& entry : bundle->items_of("entry")) {
    const fhir::JsonNode* const type = fhir::member_in(entry.find("resource"), "resourceType");
    const fhir::JsonNode* const birth = fhir::member_in(entry.find("resource"), "birthDate");
    if (type == nullptr || type->text != "Patient" || birth == nullptr) continue;
    // A year alone would be taken for a spreadsheet's day number.
    if (birth->text.size() < std::string_view("1980-01-31").size()) continue;
    if (const auto day = input::read_day(birth->text)) return *day;
  }
  return std::nullopt;
}

/// Empty if the line is no resource.
std::string resource_type_of_line(std::string_view line) {
  const auto resource = fhir::parse_json(line);
  const fhir::JsonNode* const type = resource ? resource->find("resourceType") : nullptr;
  return type == nullptr ? std::string() : type->text;
}

/// JSON in UTF-16 begins with a byte-order mark, or with a character that has a zero byte.
bool begins_as_utf16(std::istream& text) {
  const int first = text.get();
  if (!text) return false;
  const int second = text.peek();
  text.unget();
  return first == 0 || second == 0 || (first >= 0xFE && second >= 0xFE);
}

using PlacedBills = std::vector<std::pair<std::string, Result<Bill>>>;

PlacedBills bills_of_bundle(const std::string& place, std::string_view text,
                            const fhir::FhirOptions& options) {
  PlacedBills out;
  const auto file = fhir::read_discharges(text, options);
  if (!file) {
    out.emplace_back(place, file.error());
    return out;
  }
  for (const fhir::Discharge& discharge : file->discharges) {
    const contracts::ClaimPayload& payload = discharge.payload;
    Bill bill = bill_of_person(payload.person.value, options.person_id_systems);
    if (!bill.birth) bill.birth = patient_birth(discharge);
    bill.discharged_day = payload.discharged_day;
    bill.discharged_ms = payload.discharged.value;
    // Hospitals can give the same number to different stays.
    bill.stay = payload.encounter_number + ' ' + std::to_string(payload.admitted_day) + ' ' +
                std::to_string(payload.discharged_day);
    bill.is_visit = payload.kind() == contracts::BillKind::outpatient;
    bill.calls = discharge.calls.size();
    if (bill.calls > 0) bill.stay = payload.encounter_number;  // the platform has made it
    bill.payload = contracts::encode_bill(payload);
    out.emplace_back(std::string(), std::move(bill));
  }
  for (const fhir::SkippedStay& stay : file->skipped) {
    out.emplace_back(place + ", stay " + stay.encounter_number, stay.error);
  }
  return out;
}

/// In the order of their names, without hidden files and the lock files of office programs.
Result<std::vector<std::string>> files_below(const std::string& folder) {
  std::vector<std::string> out;
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator at(folder, error), end; !error && at != end;
       at.increment(error)) {
    const std::string name = at->path().filename().string();
    std::error_code unused;
    if (name.starts_with('.') || name.starts_with("~$")) {
      at.disable_recursion_pending();
    } else if (kind_of_file(name) != FileKind::other && at->is_regular_file(unused)) {
      out.push_back(at->path().string());
    }
  }
  if (error) return fail(Errc::io_failed, folder + " cannot be read: " + error.message());
  std::sort(out.begin(), out.end());
  return out;
}

/// Keeps the newest copy of each stay, which may be a correction. Returns: how many were removed.
std::size_t remove_repeated(std::vector<Bill>& bills) {
  std::map<std::pair<std::string_view, std::string_view>, Bill*> newest;
  for (Bill& bill : bills) {
    if (bill.is_from_table()) continue;
    Bill*& kept = newest[{bill.person, bill.stay}];
    Bill* older = kept != nullptr && kept->calls > bill.calls ? &bill : std::exchange(kept, &bill);
    if (older != nullptr) older->payload.clear();
  }
  return std::erase_if(bills, [](const Bill& one) { return one.payload.empty(); });
}

/// A refund cancels a bill with the same key.
std::pair<std::string, Bytes> refund_key(const Bill& bill) {
  Bytes content = bill.payload;
  for (const std::uint8_t byte : encode(bill.equal_persons)) content.push_back(byte);
  return {bill.person, std::move(content)};
}

/// Requires: the bills are sorted by person.
Result<void> sort_by_family(std::vector<Bill>& bills) {
  if (std::ranges::none_of(bills, &Bill::family)) return ok();
  const auto has_two = [](const Bill& a, const Bill& b) {
    return a.person == b.person && a.family != b.family;
  };
  if (std::ranges::adjacent_find(bills, has_two) != bills.end()) {
    return fail(Errc::bad_argument,
                "family: all bills of one person must have the same family, or --columns family=-");
  }
  std::ranges::stable_sort(bills, {}, &Bill::family);
  const auto differ = [](const Bill& a, const Bill& b) {
    return a.family != 0 && a.family == b.family && a.equal_persons != b.equal_persons;
  };
  if (std::ranges::adjacent_find(bills, differ) == bills.end()) return ok();
  return fail(Errc::bad_argument,
              "equal_persons: all lines of one family must have the same number");
}

}  // namespace

BillReader::BillReader(fhir::FhirOptions options, Workers workers,
                       const input::TableChoices& choices, std::size_t bills_max)
    : options_(std::move(options)), workers_(std::move(workers)), bills_max_(bills_max) {
  const std::size_t lines = std::min(bills_max, kTableBillsMax) + kOtherLinesMax;
  table_rules_ = {.choices = choices,
                  .meanings = BillColumns::meanings(BillColumns::For::simulation),
                  .limits = {.lines = lines, .cells = 100 * lines, .text_bytes = 1024 * lines}};
  if (bills_max < kTableBillsMax) {
    table_rules_.limits.advice = "use the command baolian product simulate";
    out_.bills.reserve(bills_max);  // pages that stay unused cost no memory; growing would
  }
}

Result<void> BillReader::add_path(const std::string& path) {
  std::error_code error;
  const auto status = std::filesystem::status(path, error);
  if (error) return fail(Errc::io_failed, path + " cannot be read: " + error.message());
  if (!std::filesystem::is_directory(status)) return add_file(path);
  TRY(const std::vector<std::string> files, files_below(path));
  for (const std::string& file : files) TRY(add_file(file));
  return ok();
}

Result<void> BillReader::add_file(const std::string& path) {
  const FileKind kind = kind_of_file(path);
  if (kind == FileKind::other) return other_kind(path);
  if (kind == FileKind::table)
    return add_table(path, input::Sheet::open(path, BillColumns::is_heading, table_rules_));
  if (kind == FileKind::lines) {
    std::ifstream lines(path, std::ios::binary);
    return add_lines(path, lines);
  }
  auto text = fhir::read_bundle_file(path);
  return text ? add_bundle_file(path, *std::move(text)) : take(path, text.error());
}

Result<void> BillReader::add_bytes(const std::string& name, std::string_view bytes) {
  const FileKind kind = kind_of_file(name);
  if (kind == FileKind::other) return other_kind(name);
  if (kind == FileKind::table) {
    return add_table(name,
                     input::Sheet::of_bytes(bytes, name, BillColumns::is_heading, table_rules_));
  }
  if (kind == FileKind::bundle) return add_bundle_file(name, std::string(bytes));
  std::istringstream lines{std::string(bytes)};
  return add_lines(name, lines);
}

Result<void> BillReader::add_table(const std::string& name, Result<input::Sheet> sheet) {
  TRY(read_waiting());
  if (!takes_tables_) return take(name, fail(Errc::bad_argument, "a table has no items of bills"));
  if (!sheet && sheet.error().code == Errc::limit_exceeded) return sheet.error();
  if (!sheet) return take(name, sheet.error());
  BillColumns columns(*sheet, BillColumns::For::simulation);
  if (const auto checked = columns.check(); !checked) return take(name, checked.error());
  input::TableNotes& notes = sheet->notes();
  std::optional<std::size_t> lab_answer;
  for (std::size_t i = 0; i < notes.width(); ++i) {
    if (notes.title(i) == "LAB_ANSWER" && notes.is_unread(i)) lab_answer = i;
  }
  if (lab_answer) notes.use(*lab_answer, "lab_answer");
  while (true) {
    TRY(const std::optional<input::SheetRow> row, fhir::with_place(name, sheet->next_data()));
    if (!row) break;
    const std::string_view answer = lab_answer ? row->cell(*lab_answer) : "";
    if (!answer.empty() && answer.size() <= contracts::kIdentifierBytesMax &&
        out_.lab_answers.size() < kLabAnswersMax)
      out_.lab_answers.emplace(answer);
    TRY(take(name + ", line " + std::to_string(row->line), columns.read(*row, options_)));
  }
  for (const std::string& note : parts_of(notes.summary(), "\n")) {
    if (!note.empty()) out_.notes.emplace_back(name).append(": ").append(note);
  }
  return fhir::with_place(name, columns.check_persons());
}

/// A refund can be in another file than its bill, such as that of the next month.
Result<void> BillReader::cancel_refunded() {
  if (refunds_.empty()) return ok();
  const std::size_t cancelled = std::erase_if(
      out_.bills, [&](const Bill& one) { return !refunds_.extract(refund_key(one)).empty(); });
  out_.notes.push_back("bills that a negative line cancels: " + std::to_string(cancelled));
  for (const Bill& one : out_.bills) {
    const auto refund = refunds_.lower_bound({one.person, {}});
    if (refund == refunds_.end() || refund->first.first != one.person) continue;
    return fail(Errc::bad_argument, refund->second + ": " + kRefundDiffers);
  }
  for (const auto& one : std::exchange(refunds_, {})) {
    TRY(take(one.second, fail(Errc::bad_amount, "total: a refund without its bill")));
  }
  return ok();
}

/// Each line is a Bundle, or all lines are the resources of one, as in FHIR Bulk Data.
/// Such an export has a file for each type, so these files of a folder are read together.
Result<void> BillReader::add_lines(const std::string& name, std::istream& lines) {
  std::stringstream converted;
  const std::string& encoding = table_rules_.choices.encoding;
  const bool converts = !encoding.empty() || begins_as_utf16(lines);
  if (converts) {
    converted << lines.rdbuf();
    auto text = fhir::to_utf8(converted.view(), encoding);
    if (!text) return take(name, text.error());
    converted.str(*std::move(text));
  }
  std::istream& source = converts ? converted : lines;
  std::string resources;
  std::optional<bool> has_bundles;
  std::set<std::string> types;
  std::string line;
  for (std::size_t number = 1; std::getline(source, line); ++number) {
    if (line.find_first_not_of(" \t\r") == std::string::npos) continue;
    if (!has_bundles) has_bundles = line.contains("\"Bundle\"");
    if (*has_bundles) {
      TRY(add_bundle({name + ", line " + std::to_string(number), line}));
      continue;
    }
    if (types.size() < 2) types.insert(resource_type_of_line(line));
    types.erase("");
    resources.append(line).push_back('\n');
    if (resources.size() > options_.bytes_max) {
      return take(name, fail(Errc::fhir_too_large,
                             "the file is too large for one Bundle; write one Bundle in a line"));
    }
  }
  if (!source.eof()) return take(name, fail(Errc::io_failed, "the file cannot be read"));
  if (types.size() == 1) {
    Bundle& whole = exports_[std::filesystem::path(name).parent_path()];
    if (whole.place.empty()) whole.place = name;
    if (whole.text.size() <= options_.bytes_max) whole.text += resources;  // else it is refused
    return ok();
  }
  return has_bundles.value_or(false) ? ok() : add_bundle({name, std::move(resources)});
}

Result<void> BillReader::add_bundle_file(const std::string& name, std::string bytes) {
  if (table_rules_.choices.encoding.empty()) return add_bundle({name, std::move(bytes)});
  auto text = fhir::to_utf8(bytes, table_rules_.choices.encoding);
  return text ? add_bundle({name, *std::move(text)}) : take(name, text.error());
}

Result<void> BillReader::add_bundle(Bundle bundle) {
  waiting_bytes_ += bundle.text.size();
  waiting_.push_back(std::move(bundle));
  const bool is_enough = waiting_.size() >= kWaitingBundlesMax ||
                         waiting_bytes_ >= kWaitingBytesMax * workers_.threads;
  return is_enough ? read_waiting() : ok();
}

Result<void> BillReader::read_waiting() {
  std::vector<PlacedBills> read(waiting_.size());
  workers_.for_each(waiting_.size(), [&](std::size_t i, unsigned) {
    read[i] = bills_of_bundle(waiting_[i].place, waiting_[i].text, options_);
  });
  waiting_.clear();
  waiting_bytes_ = 0;
  for (PlacedBills& bills : read) {
    for (auto& one : bills) TRY(take(one.first, std::move(one.second)));
  }
  return ok();
}

Result<void> BillReader::take(const std::string& place, Result<Bill> bill) {
  if (out_.bills.size() + refunds_.size() + out_.unreadable_count >= bills_max_) {
    return fail(Errc::limit_exceeded, "there are more than " + std::to_string(bills_max_) +
                                          " bills; use the command baolian product simulate");
  }
  if (bill && bill->is_refund) {
    refunds_.emplace(refund_key(*bill), place);
  } else if (bill) {
    bill->payload.shrink_to_fit();
    bill->position = static_cast<std::uint32_t>(out_.bills.size());
    out_.bills.push_back(*std::move(bill));
  } else if (++out_.unreadable_count <= kUnreadableNamed) {
    out_.unreadable.push_back({place, bill.error().context});
  }
  workers_.progress("bills read", out_.bills.size(), 0);
  return ok();
}

Result<Bills> BillReader::finish() && {
  for (auto& one : exports_) TRY(add_bundle(std::move(one.second)));
  TRY(read_waiting());
  TRY(cancel_refunded());
  if (out_.bills.empty()) {
    if (out_.unreadable.empty()) return fail(Errc::bad_argument, "the files contain no bill");
    const UnreadableBill& first = out_.unreadable.front();
    return fail(Errc::bad_argument, "no bill can be read. " + first.place + ": " + first.message);
  }
  out_.repeated = remove_repeated(out_.bills);
  // stable_sort() would need room for half of the bills again.
  std::ranges::sort(out_.bills, [](const Bill& a, const Bill& b) {
    return std::tie(a.person, a.discharged_day, a.discharged_ms, a.position) <
           std::tie(b.person, b.discharged_day, b.discharged_ms, b.position);
  });
  const auto differ = [](const Bill& a, const Bill& b) {
    return a.equal_persons != b.equal_persons && a.person == b.person;
  };
  if (std::ranges::adjacent_find(out_.bills, differ) != out_.bills.end())
    return fail(Errc::bad_argument, kEqualPersonsDiffer);
  TRY(sort_by_family(out_.bills));
  return std::move(out_);
}

}  // namespace baolian::node::pricing
