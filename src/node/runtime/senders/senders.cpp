#include "node/runtime/senders/senders.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "core/normalized_text.h"
#include "crypto/hash.h"
#include "formats/fhir/text_encoding.h"
#include "formats/input/lists/list_purposes.h"
#include "formats/input/table_cells.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/key_locks.h"

namespace baolian::node {
namespace {

constexpr std::size_t kSendersMax = 1'000;
constexpr std::size_t kLayoutsMax = 20;
constexpr std::size_t kSavedHeadingBytesMax = 8 * 1024;

Hash key_of_sender(std::string_view name) { return crypto::digest(as_bytes(normalized(name))); }

/// Spreadsheets add empty cells at the end of a row.
std::vector<std::string> compared_heading(std::vector<std::string> cells) {
  for (std::string& cell : cells) cell = normalized(cell);
  while (!cells.empty() && cells.back().empty()) cells.pop_back();
  return cells;
}

bool has_layout(const input::OpenTable& file, const v1::TableLayout& layout,
                const input::TableChoices& given) {
  const std::vector<std::string> wanted = compared_heading(layout.heading);
  const auto is_heading = [&](const std::vector<std::string>& cells) {
    return compared_heading(cells) == wanted;
  };
  const auto sheet =
      file(is_heading, {.choices = {.sheet = given.sheet.empty() ? layout.sheet : given.sheet,
                                    .encoding = given.encoding},
                        .is_log = true});
  const auto rows = input::RowChoices::read(layout.rows);
  return sheet && sheet->heading() && rows &&
         (rows->heading.last == 0 || rows->heading.last == sheet->heading()->line);
}

/// A node gets the choices that the command line has completed, and must not add them again.
std::string joined_choices(const std::string& saved, const std::string& given) {
  if (given.contains(saved)) return given;
  return given.empty() ? saved : saved + "," + given;
}

Result<v1::TableLayout> checked_layout(const v1::LayoutInput& in) {
  std::size_t bytes = in.heading.size();
  for (const std::string& cell : in.heading) bytes += cell.size();
  if (compared_heading(in.heading).empty() || bytes > kSavedHeadingBytesMax)
    return fail(Errc::bad_argument, "'heading' must have the cells of a heading, at most 8 KiB");
  TRY(const input::RowChoices rows, input::RowChoices::read(in.rows));
  if (!rows.used.empty() || !rows.ignored.empty()) {
    return fail(Errc::bad_argument,
                "use= and ignore= of --rows cannot be saved: these lines have other content in the "
                "next file");
  }
  if (in.purpose != kLogPurpose && std::ranges::count(input::kListPurposeNames, in.purpose) == 0) {
    return fail(Errc::bad_argument,
                fmt::format("options are saved for one purpose; name it with --for: {} or {}",
                            fmt::join(input::kListPurposeNames, ", "), kLogPurpose));
  }
  return v1::TableLayout{in.heading, in.columns, in.rows, in.sheet, in.purpose};
}

Result<void> change_sender(v1::Sender& sender, const v1::SaveSender::In& in) {
  if (!in.encoding.empty()) {
    TRY(fhir::check_encoding(in.encoding));
    sender.encoding = in.encoding;
  }
  if (in.member && std::ranges::count(sender.members, *in.member) == 0)
    sender.members.push_back(*in.member);
  if (in.layout) {
    TRY(v1::TableLayout layout, checked_layout(*in.layout));
    std::erase_if(sender.layouts, [&](const v1::TableLayout& one) {
      return one.purpose == layout.purpose &&
             compared_heading(one.heading) == compared_heading(layout.heading);
    });
    sender.layouts.push_back(std::move(layout));
  }
  if (sender.layouts.size() <= kLayoutsMax && sender.members.size() <= kSendersMax) return ok();
  return fail(Errc::limit_exceeded, "a sender has at most 20 headings and 1,000 members");
}

Result<v1::Sender> save_sender(const ApiCall& call, const v1::SaveSender::In& in) {
  if (normalized(in.name).empty()) return fail(Errc::bad_argument, "'name' is empty");
  TRY(std::vector<v1::Sender> all, saved_senders(call.services.store));
  v1::Sender out{.name = in.name};
  Changes changes;
  std::size_t others = 0;
  for (v1::Sender& one : all) {
    if (same_normalized(one.name, in.name)) {
      out = std::move(one);
      continue;
    }
    ++others;
    if (in.member && std::erase(one.members, *in.member) > 0)
      changes.put(kSenders, key_of_sender(one.name), {.sender = one});
  }
  if (others >= kSendersMax) return fail(Errc::limit_exceeded, "a node has at most 1,000 senders");
  TRY(change_sender(out, in));
  // Saved options can leave rows out of an access log, so auditors must see who saved them.
  TRY(api::log_action(call.services, call.member, "sender save", in.name,
                      in.layout ? in.layout->rows : ""));
  changes.put(kSenders, key_of_sender(in.name), {.sender = out});
  call.services.store.commit(std::move(changes));
  return out;
}

Result<v1::RemoveSender::Out> remove_sender(const ApiCall& call, const v1::RemoveSender::In& in) {
  if (!call.services.store.has(kSenders, key_of_sender(in.name))) return v1::RemoveSender::Out{};
  TRY(api::log_action(call.services, call.member, "sender remove", in.name, ""));
  call.services.store.erase(kSenders, key_of_sender(in.name));
  return v1::RemoveSender::Out{.removed = true};
}

Result<v1::ListSenders::Out> list_senders(const ApiCall& call, const v1::ListSenders::In& in) {
  TRY(std::vector<v1::Sender> all, saved_senders(call.services.store));
  std::erase_if(all, [&](const v1::Sender& one) {
    return !in.name.empty() && !same_normalized(one.name, in.name);
  });
  std::ranges::sort(all, {}, &v1::Sender::name);
  return v1::ListSenders::Out{std::move(all)};
}

}  // namespace

Result<std::vector<v1::Sender>> saved_senders(const LocalStore& store) {
  TRY(auto rows, store.scan(kSenders, std::nullopt, LocalStore::kAllRows));
  std::vector<v1::Sender> out;
  out.reserve(rows.size());
  for (auto& row : rows) out.push_back(std::move(row.value.sender));
  return out;
}

Result<v1::Sender> choose_sender(std::vector<v1::Sender> senders, std::string_view name,
                                 const MemberId& member) {
  for (v1::Sender& one : senders) {
    if (name.empty() ? std::ranges::count(one.members, member) > 0
                     : same_normalized(one.name, name))
      return std::move(one);
  }
  if (name.empty()) return v1::Sender{};
  return fail(Errc::bad_argument, "there is no such sender; 'baolian sender list' has their names");
}

std::string encoding_of_sender(const std::vector<v1::Sender>& senders, std::string_view name) {
  for (const v1::Sender& one : senders) {
    if (same_normalized(one.name, name)) return one.encoding;
  }
  return {};
}

input::TableChoices with_saved_choices(input::TableChoices given, const v1::Sender& sender,
                                       const input::OpenTable& file, std::string_view purpose) {
  if (given.encoding.empty()) given.encoding = sender.encoding;
  for (const v1::TableLayout& layout : sender.layouts) {
    if (layout.purpose != purpose || !has_layout(file, layout, given)) continue;
    given.columns = joined_choices(layout.columns, given.columns);
    given.rows = joined_choices(layout.rows, given.rows);
    if (given.sheet.empty()) given.sheet = layout.sheet;
    break;
  }
  return given;
}

Result<void> check_saved_encoding(std::string_view saved, std::string_view file) {
  const bool is_ascii =
      std::ranges::all_of(file, [](char c) { return static_cast<unsigned char>(c) < 0x80; });
  if (saved.empty() || input::is_any(normalized(saved), {"UTF-8", "UTF8"}) || is_ascii ||
      !is_utf8(file) || !fhir::take_byte_order_mark(file).empty())
    return ok();
  return fail(Errc::bad_json,
              fmt::format("the file is valid UTF-8, but {} is saved for its sender; name its "
                          "encoding with --encoding, in a request with ?encoding=",
                          saved));
}

Result<std::vector<std::string>> heading_of_sample(const input::OpenTable& file,
                                                   const input::TableChoices& choices) {
  TRY(const input::RowChoices rows, input::RowChoices::read(choices.rows));
  constexpr std::size_t kDigitsOfYear = 4;
  std::vector<std::string> out;
  std::ptrdiff_t widest = 0;
  bool is_below_data = false;
  const auto look_at = [&](const std::vector<std::string>& cells) {
    const auto filled = std::ssize(cells) - std::ranges::count(cells, std::string());
    const bool has_number = std::ranges::any_of(cells, [](const std::string& cell) {
      return input::longest_run_of_digits(cell) >= kDigitsOfYear;
    });
    is_below_data = is_below_data || (has_number && widest > 1 && filled >= widest);
    if (!has_number && !is_below_data && filled > widest) {
      out = cells;
      widest = filled;
    }
    return false;
  };
  const std::string named =
      rows.heading.last == 0 ? "" : "heading=" + std::to_string(rows.heading.last);
  TRY(const input::Sheet sheet,
      file(look_at,
           {.choices = {.rows = named, .sheet = choices.sheet, .encoding = choices.encoding},
            .is_log = true}));
  if (sheet.heading()) out = sheet.heading()->cells;
  if (out.empty())
    return fail(Errc::bad_argument, "the file has no heading; name its line: --rows heading=N");
  return out;
}

std::vector<ApiRoute> sender_routes() {
  static KeyLocks<Hash> locks;
  const auto alone = [](auto change) {
    return [change](const ApiCall& call, const auto& in) {
      const auto locked = locks.lock({Hash{}});
      return change(call, in);
    };
  };
  return {v1::route<v1::ListSenders>(list_senders), v1::route<v1::SaveSender>(alone(save_sender)),
          v1::route<v1::RemoveSender>(alone(remove_sender))};
}

Result<input::TableChoices> api::with_sender(const ApiCall& call, input::TableChoices given,
                                             std::string_view file, std::string_view purpose) {
  TRY(std::vector<v1::Sender> all, saved_senders(call.services.store));
  TRY(const v1::Sender sender, choose_sender(std::move(all), given.sender, call.member.member.id));
  return with_saved_choices(std::move(given), sender, TableFile::of_bytes(file, "the file").open,
                            purpose);
}

Result<std::optional<std::string>> api::converted_body(const ApiCall& call) {
  const auto given = [&](const char* name) {
    return call.http.query.contains(name) ? call.http.query.at(name) : "";
  };
  TRY(std::vector<v1::Sender> all, saved_senders(call.services.store));
  TRY(const v1::Sender sender,
      choose_sender(std::move(all), given("sender"), call.member.member.id));
  const std::string encoding = given("encoding").empty() ? sender.encoding : given("encoding");
  if (encoding.empty()) return std::optional<std::string>();
  TRY(fhir::check_encoding(encoding));
  if (given("encoding").empty()) TRY(check_saved_encoding(encoding, call.http.body));
  auto text = fhir::to_utf8(call.http.body, encoding);
  if (text) return std::optional(*std::move(text));
  // Staff get a task for a damaged bill, which may be a correction.
  if (!is_utf8(call.http.body)) return std::optional<std::string>();
  return text.error();
}

}  // namespace baolian::node
