/// The built files of the console, read once and served from memory.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "core/result.h"
#include "net/http_message.h"

namespace baolian::node {

/// Threads: safe for concurrent use.
class ConsolePages {
 public:
  /// An empty `directory` means share/baolian/console beside the program's folder.
  /// Returns: Errc::not_found if it has no pages; Errc::io_failed.
  static Result<ConsolePages> load(std::string directory);

  bool is_empty() const { return files_.empty(); }
  /// nullopt if no file has the request's path.
  std::optional<net::HttpResponse> answer(const net::HttpRequest& request) const;

 private:
  struct File {
    std::string type;
    std::string bytes;
    std::string gzip;  ///< empty: there is none
    std::string etag;
  };
  std::map<std::string, File> files_;  ///< by path of the request
};

}  // namespace baolian::node
