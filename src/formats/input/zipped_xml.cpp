#include "formats/input/zipped_xml.h"

#include <expat.h>
#include <fmt/format.h>
#include <zip.h>

#include <algorithm>
#include <array>

namespace baolian::input {
namespace {

/// Sheets unpack to 5 to 30 times their size.
constexpr std::uint64_t kUnpackedTimesMax = 100;
constexpr std::uint64_t kUnpackedAlways = 16 * 1024 * 1024;
constexpr std::uint64_t kBytesBetweenTagsMax = 256 * 1024;
constexpr std::size_t kXmlDepthMax = 64;
constexpr std::string_view kUnpacksTooFar = "it unpacks to far more than a table of its size";

std::string_view without_prefix(std::string_view name) {
  return name.substr(name.rfind(':') + 1);  // npos + 1 is 0
}

}  // namespace

ZipArchive::ZipArchive(std::string bytes, std::string name)
    : bytes_(std::move(bytes)), name_(std::move(name)) {
  zip_source_t* source = zip_source_buffer_create(bytes_.data(), bytes_.size(), 0, nullptr);
  if (source == nullptr) return;
  zip_ = zip_open_from_source(source, ZIP_RDONLY, nullptr);
  if (zip_ == nullptr) zip_source_free(source);
}

ZipArchive::~ZipArchive() {
  if (zip_ != nullptr) zip_discard(zip_);
}

Error ZipArchive::damaged() const {
  return fail(Errc::bad_argument,
              name_ + " is damaged or no .xlsx workbook; open it and save it as CSV or .xlsx");
}

Error ZipArchive::too_large(std::string_view what) const {
  return fail(Errc::limit_exceeded,
              fmt::format("{}: {}; save only the list, as CSV or .xlsx", name_, what));
}

Result<zip_file*> ZipArchive::open(std::string path, std::uint64_t& size) {
  constexpr std::uint64_t kReadingsOfFile = 3;
  zip_stat_t stat{};
  if (zip_ == nullptr) return damaged();
  if (zip_stat(zip_, path.c_str(), ZIP_FL_NOCASE, &stat) != 0) {
    std::ranges::replace(path, '/', '\\');
    if (zip_stat(zip_, path.c_str(), ZIP_FL_NOCASE, &stat) != 0) return damaged();
  }
  size = stat.size;
  unpacked_ += size;
  const std::uint64_t most = kUnpackedAlways + kUnpackedTimesMax * bytes_.size();
  if (size > most || unpacked_ > kReadingsOfFile * most) return too_large(kUnpacksTooFar);
  zip_file* const out = zip_fopen_index(zip_, stat.index, 0);
  if (out == nullptr) return damaged();
  return out;
}

Result<void> ZipArchive::scan(const std::string& path,
                              const std::function<Result<void>(std::string_view)>& take) {
  std::uint64_t left = 0;
  TRY(zip_file* const opened, open(path, left));
  const std::unique_ptr<zip_file, int (*)(zip_file*)> file(opened, zip_fclose);
  std::array<char, 16 * 1024> piece{};
  while (true) {
    const zip_int64_t count = zip_fread(file.get(), piece.data(), piece.size());
    if (count == 0) return ok();
    if (count < 0 || static_cast<std::uint64_t>(count) > left) return damaged();
    left -= static_cast<std::uint64_t>(count);
    TRY(take({piece.data(), static_cast<std::size_t>(count)}));
  }
}

std::string_view XmlElement::operator[](std::string_view attribute) const {
  for (const char** at = attributes_; *at != nullptr; at += 2) {
    if (without_prefix(at[0]) == attribute) return at[1];
  }
  return {};
}

ZippedXml::ZippedXml(ZipArchive& archive, const std::string& path, Begin begin, End end)
    : archive_(archive),
      begin_(std::move(begin)),
      end_(std::move(end)),
      parser_(XML_ParserCreate(nullptr)) {
  const auto file = archive.open(path, size_);
  if (file) file_ = *file;
  if (!file || parser_ == nullptr) {
    state_ = file ? archive.damaged() : file.error();
    return;
  }
  XML_SetUserData(parser_, this);
  XML_SetElementHandler(
      parser_,
      [](void* self, const char* name, const char** attributes) {
        static_cast<ZippedXml*>(self)->on_begin(name, attributes);
      },
      [](void* self, const char* name) { static_cast<ZippedXml*>(self)->on_end(name); });
  XML_SetCharacterDataHandler(parser_, [](void* self, const char* text, int size) {
    static_cast<ZippedXml*>(self)->on_text({text, static_cast<std::size_t>(size)});
  });
  // No workbook has a document type, and its entities could multiply the text.
  XML_SetStartDoctypeDeclHandler(parser_,
                                 [](void* self, const char*, const char*, const char*, int) {
                                   auto* xml = static_cast<ZippedXml*>(self);
                                   xml->stop(xml->archive_.damaged());
                                 });
}

ZippedXml::~ZippedXml() {
  if (parser_ != nullptr) XML_ParserFree(parser_);
  if (file_ != nullptr) zip_fclose(file_);
}

void ZippedXml::stop(Error error) {
  if (!state_) return;
  state_ = std::move(error);
  XML_StopParser(parser_, XML_FALSE);
}

void ZippedXml::on_begin(const char* name, const char** attributes) {
  if (++depth_ > kXmlDepthMax) stop(archive_.damaged());
  read_at_tag_ = read_;
  text_.clear();
  if (state_ && begin_) begin_(XmlElement(without_prefix(name), attributes));
}

void ZippedXml::on_end(const char* name) {
  --depth_;
  read_at_tag_ = read_;
  if (state_ && end_) end_(without_prefix(name), text_);
  text_.clear();
}

void ZippedXml::on_text(std::string_view text) { text_ += text; }

Result<bool> ZippedXml::read_some() {
  if (!state_) return state_.error();
  if (is_done_) return false;
  std::array<char, 2 * 1024> piece{};  // a few bytes can stand for a long row
  const zip_int64_t count = zip_fread(file_, piece.data(), piece.size());
  if (count < 0) return archive_.damaged();
  read_ += static_cast<std::uint64_t>(count);
  if (read_ > size_) return archive_.damaged();
  if (read_ - read_at_tag_ > kBytesBetweenTagsMax) return archive_.too_large(kUnpacksTooFar);
  is_done_ = count == 0;
  const auto status = XML_Parse(parser_, piece.data(), static_cast<int>(count), is_done_ ? 1 : 0);
  if (!state_) return state_.error();
  if (status != XML_STATUS_OK) return archive_.damaged();
  return !is_done_;
}

Result<void> ZippedXml::read_all() {
  while (true) {
    TRY(const bool has_more, read_some());
    if (!has_more) return ok();
  }
}

unsigned ZippedXml::percent_read() const {
  return size_ == 0 ? 0 : static_cast<unsigned>(std::min(read_, size_) * 100 / size_);
}

}  // namespace baolian::input
