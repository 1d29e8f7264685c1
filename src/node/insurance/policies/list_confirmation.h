/// A list's preview as the facts that a person confirms.
#pragma once

#include "formats/input/lists/list_reader.h"
#include "node/runtime/api/api_route.h"
#include "node/runtime/senders/table_file.h"
#include "node/runtime/tasks/staff_task.h"

namespace baolian::node {

inline constexpr std::string_view kUnknownColumns =
    "the list has a column, row or note that is not known, so nothing was sent. If it changes "
    "nothing, accept the preview. Otherwise correct the file, or use options such as --columns "
    "status=LETTER, --columns ignore=LETTER and --rows ignore=LINES; 'baolian sender save' keeps "
    "the choices for columns";

/// The task's subject is a hash of the file's bytes, the choices and the preview, without the
/// file's name. `preview.action` must name the command's other options.
Result<StaffTask> task_of_preview(const TableFile& file, const input::TableChoices& choices,
                                  input::ListPreview preview);
/// `with_particulars`: also the values of columns such as 电话.
std::vector<TaskFact> facts_of_preview(const input::ListPreview& preview, bool with_particulars);

/// The civil date in a row of a list of deaths. Refuses a row that has none.
std::optional<std::string> day_of_death(input::ListReader& list, input::ListRow& row,
                                        std::int16_t utc_offset_minutes);

/// A list in a request.
struct UploadedList {
  TableFile file;
  input::TableChoices choices;
  std::optional<Hash> accept;
  bool is_only_shown = false;

  /// Sets the fingerprint and the heading. Returns: as StaffTasks::confirm(), if the preview
  /// needs an acceptance, or has another fingerprint.
  Result<void> confirm(const ApiCall& call, input::ListPreview& preview) const;
};

}  // namespace baolian::node
