#include "node/interfaces/console/pages.h"

#include <filesystem>

#include "core/file.h"
#include "crypto/hash.h"

namespace baolian::node {
namespace {

std::string type_of_page(std::string_view name) {
  if (name.ends_with(".html")) return "text/html; charset=utf-8";
  if (name.ends_with(".js")) return "text/javascript; charset=utf-8";
  if (name.ends_with(".css")) return "text/css; charset=utf-8";
  if (name.ends_with(".txt")) return "text/plain; charset=utf-8";
  if (name.ends_with(".svg")) return "image/svg+xml";
  if (name.ends_with(".png")) return "image/png";
  return "application/octet-stream";
}

std::string path_of_page(const std::string& name) {
  if (name == "index.html") return "/";
  return name == "verify.html" ? "/verify" : "/console/" + name;
}

bool accepts_gzip(const net::HttpRequest& request) {
  std::string codings(net::find_header(request.headers, "accept-encoding").value_or(""));
  std::erase(codings, ' ');
  const std::size_t at = codings.find("gzip");
  if (at == std::string::npos) return false;
  const std::string entry = codings.substr(at, codings.find(',', at) - at);
  return entry == "gzip" || entry.find_first_of("123456789") != std::string::npos;  // not q=0
}

}  // namespace

Result<ConsolePages> ConsolePages::load(std::string directory) {
  std::error_code error;
  if (directory.empty()) {
    const auto program = std::filesystem::read_symlink("/proc/self/exe", error);
    directory = program.parent_path().parent_path() / "share/baolian/console";
  }
  const auto has = [&](const std::string& name) {
    return std::filesystem::is_regular_file(directory + "/" + name, error);
  };
  // All files become public, so a folder that was named by mistake must not be served.
  if (!has("index.html")) return fail(Errc::not_found, directory + " has no index.html");
  ConsolePages out;
  TRY(const std::vector<std::string> names, files::names_in(directory, ""));
  for (const std::string& name : names) {
    if (name.ends_with(".gz") || !has(name)) continue;
    TRY(const Bytes bytes, files::read_file(directory + "/" + name));
    File& file = out.files_[path_of_page(name)];
    file.type = type_of_page(name);
    file.bytes = as_text(bytes);
    file.etag = "W/\"" + crypto::digest(bytes).hex().substr(0, 32) + '"';  // weak: both codings
    if (!has(name + ".gz")) continue;
    TRY(const Bytes gzip, files::read_file(directory + "/" + name + ".gz"));
    file.gzip = as_text(gzip);
  }
  return out;
}

std::optional<net::HttpResponse> ConsolePages::answer(const net::HttpRequest& request) const {
  const auto found = files_.find(request.path);
  if (found == files_.end()) return std::nullopt;
  const File& file = found->second;
  net::HttpResponse out{.content_type = file.type};
  out.headers = {{"ETag", file.etag}, {"Cache-Control", "no-cache"}, {"Vary", "Accept-Encoding"}};
  const std::string_view cached = net::find_header(request.headers, "if-none-match").value_or("");
  if (cached.contains(file.etag)) {
    out.status = 304;
  } else if (!file.gzip.empty() && accepts_gzip(request)) {
    out.headers.emplace_back("Content-Encoding", "gzip");
    out.body = file.gzip;
  } else {
    out.body = file.bytes;
  }
  return out;
}

}  // namespace baolian::node
