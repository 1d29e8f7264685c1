#include "node/runtime/senders/table_file.h"

#include <filesystem>
#include <memory>

#include "crypto/hash.h"
#include "formats/input/row_sources.h"

namespace baolian::node {
namespace {

Result<Hash> hash_of_table_file(const std::string& path) {
  const input::OpenFile file(std::fopen(path.c_str(), "rb"));
  if (!file) return fail(Errc::io_failed, "cannot open " + path);
  crypto::Digest hash;
  for (std::string piece;; piece.clear()) {
    TRY(const bool has_more, input::read_piece(file.get(), path, piece));
    if (!has_more) return hash.finish();
    hash.update(as_bytes(piece));
  }
}

}  // namespace

TableFile TableFile::of_bytes(std::string_view bytes, const std::string& name) {
  return {std::bind_front(&input::Sheet::of_bytes, bytes, name),
          [bytes]() -> Result<Hash> { return crypto::digest(as_bytes(bytes)); }};
}

Result<TableFile> TableFile::of_path(const std::string& path) {
  std::error_code ignored;
  if (path != "-" && std::filesystem::is_regular_file(path, ignored)) {
    return TableFile{std::bind_front(&input::Sheet::open, path),
                     std::bind_front(hash_of_table_file, path)};
  }
  const std::string name = path == "-" ? "standard input" : path;
  const input::OpenFile file(path == "-" ? stdin : std::fopen(path.c_str(), "rb"));
  if (!file) return fail(Errc::io_failed, "cannot open " + path);
  const auto bytes = std::make_shared<std::string>();
  for (bool has_more = true; has_more;) {
    TRY(has_more, input::read_piece(file.get(), name, *bytes));
  }
  return TableFile{
      [bytes, name](const input::IsHeading& is_heading, const input::TableRules& rules) {
        return input::Sheet::of_bytes(*bytes, name, is_heading, rules);
      },
      [bytes]() -> Result<Hash> { return crypto::digest(as_bytes(*bytes)); }};
}

}  // namespace baolian::node
