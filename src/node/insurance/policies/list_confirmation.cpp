#include "node/insurance/policies/list_confirmation.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "contracts/calendar.h"
#include "crypto/hash.h"
#include "formats/input/sheet.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/base/services.h"
#include "node/runtime/senders/senders.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {
namespace {

std::string column_label(const auto& column) {
  return column.title.empty() ? column.letter : column.letter + " " + column.title;
}

}  // namespace

std::vector<TaskFact> facts_of_preview(const input::ListPreview& preview, bool with_particulars) {
  std::vector<std::string> read;
  read.reserve(preview.columns.size());
  for (const input::ReadColumn& one : preview.columns)
    read.push_back(fmt::format("{} ({})", column_label(one), one.meaning));
  std::vector<TaskFact> out{
      {"action", preview.action},
      {"file", fmt::format("{} ({})", preview.file, preview.encoding)},
      {"rows", fmt::format("{} taken, {} refused", preview.persons, preview.refused)},
      {"columns_read", fmt::to_string(fmt::join(read, ", "))}};
  for (const input::UnreadColumn& one : preview.unread) {
    std::string text = column_label(one);
    if (with_particulars || !one.is_personal)
      text +=
          fmt::format(": “{}”{}", fmt::join(one.values, "”, “"), one.has_more ? " and more" : "");
    out.push_back({one.is_known ? "column_not_read" : "unknown_column", std::move(text)});
  }
  for (const input::ListDoubt& one : preview.doubts) out.push_back({one.kind, one.text});
  for (const std::string& one : preview.skipped) out.push_back({"skipped", one});
  return out;
}

Result<StaffTask> task_of_preview(const TableFile& file, const input::TableChoices& choices,
                                  input::ListPreview preview) {
  TRY(const Hash bytes, file.hash());
  preview.file = "the list";
  const std::string options =
      fmt::format("{}\n{}\n{}\n{}", choices.columns, choices.rows, choices.sheet, choices.encoding);
  return StaffTask{.kind = "list_preview",
                   .subject = crypto::digest({bytes.view(), encode(preview), as_bytes(options)}),
                   .facts = facts_of_preview(preview, /*with_particulars=*/false)};
}

std::optional<std::string> day_of_death(input::ListReader& list, input::ListRow& row,
                                        std::int16_t utc_offset_minutes) {
  if (row.note) return std::nullopt;
  const auto day = input::read_day(list.cell(row, input::ListColumn::to), utc_offset_minutes);
  if (day && *day > 0) return contracts::civil_date_text(static_cast<std::uint32_t>(*day));
  list.refuse(row, {input::LineCode::other,
                    "it has no day of death; write one such as 2027-03-02, or name its column with "
                    "--columns to=LETTER"});
  return std::nullopt;
}

Result<void> UploadedList::confirm(const ApiCall& call, input::ListPreview& preview) const {
  TRY(const StaffTask task, task_of_preview(file, choices, preview));
  TRY(preview.fingerprint, call.services.tasks.fingerprint(task));
  if (is_only_shown && !(choices.columns + choices.rows + choices.sheet).empty()) {
    // A list of bare numbers has none.
    if (auto heading = heading_of_sample(file.open, choices)) preview.heading = *std::move(heading);
  }
  if (is_only_shown || (!preview.needs_accept && !accept)) return ok();
  // The answer is not stored: repeating a list changes nothing, and an interrupted one must go on.
  TRY(call.services.tasks.confirm(call, task, accept,
                                  refuse(ApiCode::confirmation_needed, kUnknownColumns)));
  return ok();
}

}  // namespace baolian::node
