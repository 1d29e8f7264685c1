#include "formats/input/workbook_writer.h"

#include <sys/mman.h>
#include <sys/statvfs.h>
#include <unistd.h>
#include <xlsxwriter.h>

#include <algorithm>
#include <cmath>
#include <map>

#include "core/file.h"
#include "formats/input/table.h"

namespace baolian::input {
namespace {

constexpr std::size_t kCellBytesMax = 32'000;  // a cell has at most 32,767 characters
constexpr std::size_t kBytesAroundCell = 80;

class SheetWriter final : public WorkbookWriter {
 public:
  explicit SheetWriter(lxw_workbook* book) : book_(book) {}

  void begin_sheet(std::string title, std::vector<std::string> heading) override {
    title_ = std::move(title);
    heading_ = std::move(heading);
    parts_ = 0;
    begin_part();
  }
  void add(const std::vector<WrittenCell>& cells) override {
    if (row_ == LXW_ROW_MAX) begin_part();
    for (std::size_t i = 0; i < cells.size() && !has_failed_; ++i) {
      const auto put = [&](const auto& cell) { return write(static_cast<lxw_col_t>(i), cell); };
      has_failed_ = i >= LXW_COL_MAX || std::visit(put, cells[i]) != LXW_NO_ERROR;
    }
    ++row_;
  }
  bool has_failed() const { return has_failed_; }
  std::size_t bytes() const { return bytes_; }  ///< about the size of the XML

 private:
  lxw_format* format(const std::string& pattern) {
    lxw_format*& out = formats_[pattern];
    if (out != nullptr) return out;
    out = workbook_add_format(book_);
    format_set_num_format(out, pattern.c_str());
    return out;
  }
  lxw_error write(lxw_col_t column, std::string_view cell) {
    if (cell.empty()) return LXW_NO_ERROR;
    const std::string text = printable(cell.substr(0, kCellBytesMax));
    bytes_ += text.size() + kBytesAroundCell;
    return worksheet_write_string(sheet_, row_, column, text.c_str(), format("@"));
  }
  lxw_error write(lxw_col_t column, const Figure& cell) {
    const std::string pattern = cell.is_percent    ? "0.00%"
                                : cell.digits == 0 ? "#,##0"
                                                   : "#,##0." + std::string(cell.digits, '0');
    bytes_ += kBytesAroundCell;
    return worksheet_write_number(sheet_, row_, column,
                                  static_cast<double>(cell.scaled) / std::pow(10, cell.digits),
                                  format(pattern));
  }

  void begin_part() {
    constexpr double kColumnWidth = 21;  // shows a person's number
    const std::string title = ++parts_ > 1 ? title_ + " " + std::to_string(parts_) : title_;
    sheet_ = workbook_add_worksheet(book_, title_.empty() ? nullptr : title.c_str());
    row_ = 0;
    has_failed_ = has_failed_ || sheet_ == nullptr;
    if (has_failed_) return;
    // Also empty cells of a list are text, for what people type into them.
    const auto last = static_cast<lxw_col_t>(std::min<std::size_t>(heading_.size(), 1'024));
    worksheet_set_column(sheet_, 0, last, kColumnWidth, title_.empty() ? format("@") : nullptr);
    worksheet_freeze_panes(sheet_, 1, 0);
    add({heading_.begin(), heading_.end()});
  }

  lxw_workbook* book_;
  std::string title_;
  std::vector<std::string> heading_;
  std::size_t parts_ = 0;
  std::map<std::string, lxw_format*> formats_;
  lxw_worksheet* sheet_ = nullptr;
  lxw_row_t row_ = 0;
  std::size_t bytes_ = 0;
  bool has_failed_ = false;
};

}  // namespace

Result<std::string> make_workbook(const std::vector<std::string>& heading,
                                  const std::function<Result<void>(const AddRow&)>& fill) {
  return make_workbook([&](WorkbookWriter& book) {
    book.begin_sheet("", heading);
    return fill([&](const auto& cells) { book.add({cells.begin(), cells.end()}); });
  });
}

Result<std::string> make_workbook(const std::function<Result<void>(WorkbookWriter&)>& fill) {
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
  SheetWriter writer(book);
  const Result<void> filled = fill(writer);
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
