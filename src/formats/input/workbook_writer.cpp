#include "formats/input/workbook_writer.h"

#include <sys/mman.h>
#include <sys/statvfs.h>
#include <unistd.h>
#include <xlsxwriter.h>

#include <algorithm>

#include "core/file.h"
#include "formats/input/table.h"

namespace baolian::input {
namespace {

constexpr std::size_t kCellBytesMax = 32'000;  // a cell has at most 32,767 characters
constexpr std::size_t kBytesAroundCell = 80;

class SheetWriter {
 public:
  SheetWriter(lxw_workbook* book, const std::vector<std::string>& heading)
      : book_(book), heading_(heading), text_(workbook_add_format(book)) {
    format_set_num_format(text_, "@");
    begin_sheet();
  }

  void add(const std::vector<std::string>& cells) {
    if (row_ == LXW_ROW_MAX) begin_sheet();
    for (std::size_t i = 0; i < cells.size() && !has_failed_; ++i) {
      if (cells[i].empty()) continue;
      const std::string text = printable(std::string_view(cells[i]).substr(0, kCellBytesMax));
      bytes_ += text.size() + kBytesAroundCell;
      has_failed_ =
          i >= LXW_COL_MAX || worksheet_write_string(sheet_, row_, static_cast<lxw_col_t>(i),
                                                     text.c_str(), text_) != LXW_NO_ERROR;
    }
    ++row_;
  }
  bool has_failed() const { return has_failed_; }
  std::size_t bytes() const { return bytes_; }  ///< about the size of the XML

 private:
  void begin_sheet() {
    constexpr double kColumnWidth = 21;  // shows a person's number
    sheet_ = workbook_add_worksheet(book_, nullptr);
    row_ = 0;
    has_failed_ = has_failed_ || sheet_ == nullptr;
    if (has_failed_) return;
    // Also empty cells are text, for what people type into them.
    const auto last = static_cast<lxw_col_t>(std::min<std::size_t>(heading_.size(), 1'024));
    worksheet_set_column(sheet_, 0, last, kColumnWidth, text_);
    worksheet_freeze_panes(sheet_, 1, 0);
    add(heading_);
  }

  lxw_workbook* book_;
  const std::vector<std::string>& heading_;
  lxw_format* text_;
  lxw_worksheet* sheet_ = nullptr;
  lxw_row_t row_ = 0;
  std::size_t bytes_ = 0;
  bool has_failed_ = false;
};

}  // namespace

Result<std::string> make_workbook(const std::vector<std::string>& heading,
                                  const std::function<Result<void>(const AddRow&)>& fill) {
  const Error failed =
      fail(Errc::io_failed, "cannot make the workbook; is there room in /dev/shm?");
  // The library writes only to a path. This one is in memory, and no other user can open it.
  const files::Descriptor file(::memfd_create("workbook", MFD_CLOEXEC));
  const std::string path = "/proc/self/fd/" + std::to_string(file.value());
  lxw_workbook_options options{};
  options.constant_memory = LXW_TRUE;
  // Its temporary files have persons' numbers, which must not reach a disk.
  std::string folder = ::access("/dev/shm", W_OK) == 0 ? "/dev/shm" : P_tmpdir;
  options.tmpdir = folder.data();
  lxw_workbook* const book = file.is_open() ? workbook_new_opt(path.c_str(), &options) : nullptr;
  if (book == nullptr) return failed;
  SheetWriter writer(book, heading);
  const Result<void> filled = fill([&](const auto& cells) { writer.add(cells); });
  // The library copies its rows once more, and does not notice a write that fails.
  struct statvfs room {};
  const bool has_room = ::statvfs(folder.c_str(), &room) != 0 || room.f_blocks == 0 ||
                        room.f_bavail * room.f_frsize > writer.bytes();
  const bool is_closed = workbook_close(book) == LXW_NO_ERROR;
  if (!filled) return filled.error();
  if (!is_closed || !has_room || writer.has_failed()) return failed;
  TRY(const Bytes bytes, files::read_all(file.value(), "the workbook"));
  return std::string(as_text(bytes));
}

}  // namespace baolian::input
