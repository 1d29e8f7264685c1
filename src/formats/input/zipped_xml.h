/// The XML files in a ZIP archive, as streams. A small archive can unpack to terabytes, so time and
/// memory are limited in proportion to its size.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "core/result.h"

struct zip;
struct zip_file;
struct XML_ParserStruct;

namespace baolian::input {

/// Errors are Errc::bad_argument for a damaged file, and Errc::limit_exceeded.
class ZipArchive {
 public:
  ZipArchive(std::string bytes, std::string name);
  ~ZipArchive();
  ZipArchive(const ZipArchive&) = delete;
  ZipArchive& operator=(const ZipArchive&) = delete;

  std::size_t size() const { return bytes_.size(); }
  const std::string& name() const { return name_; }
  /// Calls `take` with each piece of a file, which is far quicker than reading it as XML.
  Result<void> scan(const std::string& path,
                    const std::function<Result<void>(std::string_view)>& take);
  Error damaged() const;
  Error too_large(std::string_view what) const;

 private:
  friend class ZippedXml;
  /// Also finds a path that is written with backslashes. Sets `size`, and counts it against the
  /// limit.
  Result<zip_file*> open(std::string path, std::uint64_t& size);

  std::string bytes_;
  std::string name_;
  zip* zip_ = nullptr;  ///< null: it is no archive
  std::uint64_t unpacked_ = 0;
};

/// Names of elements and attributes come without their prefix.
class XmlElement {
 public:
  XmlElement(std::string_view local_name, const char** attributes)
      : name(local_name), attributes_(attributes) {}
  /// Empty if it is missing.
  std::string_view operator[](std::string_view attribute) const;

  const std::string_view name;

 private:
  const char** attributes_;
};

class ZippedXml {
 public:
  using Begin = std::function<void(const XmlElement&)>;
  /// `text`: since the last tag.
  using End = std::function<void(std::string_view name, std::string_view text)>;

  /// `archive` outlives this object.
  ZippedXml(ZipArchive& archive, const std::string& path, Begin begin, End end);
  ~ZippedXml();
  ZippedXml(const ZippedXml&) = delete;
  ZippedXml& operator=(const ZippedXml&) = delete;

  /// Reads the next piece; false after the last one.
  Result<bool> read_some();
  Result<void> read_all();
  /// For the two functions: reading ends with this error.
  void stop(Error error);
  unsigned percent_read() const;

 private:
  void on_begin(const char* name, const char** attributes);
  void on_end(const char* name);
  void on_text(std::string_view text);

  ZipArchive& archive_;
  Begin begin_;
  End end_;
  zip_file* file_ = nullptr;
  XML_ParserStruct* parser_;
  std::uint64_t size_ = 0;
  std::uint64_t read_ = 0;
  std::uint64_t read_at_tag_ = 0;
  std::size_t depth_ = 0;
  std::string text_;
  Result<void> state_ = ok();
  bool is_done_ = false;
};

}  // namespace baolian::input
