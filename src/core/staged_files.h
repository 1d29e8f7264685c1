/// create_file() in two steps, for many files of one directory. The disk writes their contents at
/// the same time, and their names share two syncs.
#pragma once

#include <string>
#include <vector>

#include "core/bytes.h"
#include "core/result.h"

namespace baolian::files {

class StagedFiles {
 public:
  struct File {
    std::string path;
    BytesView content;
    bool is_last = false;  ///< its name appears only when those of the others are durable
  };

  explicit StagedFiles(const std::vector<File>& files);
  /// Removes what has no name yet.
  ~StagedFiles();
  StagedFiles(const StagedFiles&) = delete;
  StagedFiles& operator=(const StagedFiles&) = delete;

  /// If a content could not be written, no file gets its name. Returns: as create_file().
  Result<void> create();

 private:
  struct Staged {
    std::string path;
    std::string temporary;
    bool is_last = false;
  };
  Result<void> write(std::span<const File> files);

  std::vector<Staged> staged_;
  Result<void> written_ = ok();
};

}  // namespace baolian::files
