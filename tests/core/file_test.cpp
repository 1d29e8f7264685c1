#include "core/file.h"

#include <algorithm>
#include <filesystem>

#include "core/staged_files.h"
#include "support/catch.h"

namespace baolian {
namespace {

namespace fs = std::filesystem;

/// A file in a new directory, both removed at the end.
class File {
 public:
  explicit File(BytesView content) {
    std::string name = (fs::temp_directory_path() / "baolian-file-XXXXXX").string();
    REQUIRE(::mkdtemp(name.data()) != nullptr);
    directory_ = name;
    REQUIRE(files::create_file(path(), content).has_value());
  }
  ~File() {
    std::error_code ignored;
    fs::remove_all(directory_, ignored);
  }
  File(const File&) = delete;
  File& operator=(const File&) = delete;
  std::string path() const { return (directory_ / "content").string(); }

 private:
  fs::path directory_;
};

TEST_CASE("file: a zero-padded file reads like any other", "[file]") {
  // The bytes that are not zero; the sizes lie on both sides of the pieces in which it is read.
  const std::size_t size = GENERATE(1U, 65'535U, 65'536U, 65'537U, 1'000'000U);
  const std::size_t last = GENERATE(0U, 99U, 65'535U, 65'536U, 999'999U);
  INFO(size << " bytes, the last one that is not zero at " << last);
  Bytes content(size, 0);
  content[0] = 1;
  if (last < size) content[last] = 0xff;
  const std::size_t end = last < size ? last + 1 : 1;
  const File file(content);
  const auto read = files::read_zero_padded(file.path());
  REQUIRE(read.has_value());
  CHECK(std::equal(content.begin(), content.end(), read->bytes().begin(), read->bytes().end()));
  CHECK(read->zeros_from() >= end);
  CHECK(read->zeros_from() <= std::min(size, (end + 65'535) / 65'536 * 65'536));
}

TEST_CASE("file: a file of zeros, an empty and a missing one", "[file]") {
  const File zeros(Bytes(200'000, 0));
  const auto read = files::read_zero_padded(zeros.path());
  REQUIRE(read.has_value());
  CHECK(read->bytes().size() == 200'000);
  CHECK(read->zeros_from() == 0);
  const File empty(Bytes{});
  const auto nothing = files::read_zero_padded(empty.path());
  REQUIRE(nothing.has_value());
  CHECK(nothing->bytes().empty());
  CHECK(nothing->zeros_from() == 0);
  CHECK(files::read_zero_padded(empty.path() + "-none").error().code == Errc::not_found);
}

TEST_CASE("file: staged files get their names in order, and leave nothing else", "[file]") {
  const File old(as_bytes("old"));
  const std::string folder = files::directory_of(old.path());
  const auto create = [&](const std::string& first, const std::string& second) {
    files::StagedFiles staged(
        {{folder + first, as_bytes("1")}, {folder + second, as_bytes("2"), true}});
    CHECK_FALSE(fs::exists(folder + second));
    return staged.create();
  };
  CHECK(create("content", "b").error().code == Errc::already_exists);
  CHECK(create("a", "no folder/b").error().code == Errc::io_failed);
  CHECK(files::names_in(folder, "").value() == std::vector<std::string>{"content"});
  REQUIRE(create("a", "b").has_value());
  CHECK(files::names_in(folder, "").value() == std::vector<std::string>{"a", "b", "content"});
  CHECK(files::read_file(folder + "b").value() == to_bytes("2"));
  CHECK(files::read_file(old.path()).value() == to_bytes("old"));
}

}  // namespace
}  // namespace baolian
