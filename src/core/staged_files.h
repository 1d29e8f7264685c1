/// create_file() in two steps, for several files: their contents are written and synced at the same
/// time, and then they get their names in order.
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
  };

  explicit StagedFiles(const std::vector<File>& files);
  /// Removes what has no name yet.
  ~StagedFiles();
  StagedFiles(const StagedFiles&) = delete;
  StagedFiles& operator=(const StagedFiles&) = delete;

  /// Each name is durable before the next one appears. If a content could not be written, no file
  /// gets its name. Returns: as create_file().
  Result<void> create();

 private:
  struct Staged {
    std::string path;
    Result<std::string> temporary;
  };
  std::vector<Staged> staged_;
};

}  // namespace baolian::files
