#include "net/http_target.h"

#include <fmt/format.h>

#include <algorithm>

#include "core/bytes.h"

namespace baolian::net {

namespace {

enum class Part : std::uint8_t { path, query };

Result<std::string> percent_decode(std::string_view text, Part part) {
  std::string out;
  out.reserve(text.size());
  for (std::size_t i = 0; i < text.size(); ++i) {
    char c = text[i];
    if (c == '+' && part == Part::query) c = ' ';
    if (text[i] == '%') {
      const auto decoded = from_hex(text.substr(i + 1, 2));
      if (!decoded || decoded->empty()) {
        return fail(Errc::http_malformed, "a broken percent sequence in the request target");
      }
      c = static_cast<char>(decoded->front());
      i += 2;
      if (part == Part::path && c == '/') {
        return fail(Errc::http_malformed, "an encoded '/' in the path");
      }
    }
    const auto byte = static_cast<unsigned char>(c);
    if (part == Part::path && (byte < 0x20 || byte == 0x7F)) {
      return fail(Errc::http_malformed, "a control character in the path");
    }
    out.push_back(c);
  }
  if (!is_utf8(out)) return fail(Errc::http_malformed, "the request target is not UTF-8");
  return out;
}

Result<void> check_segments(std::string_view path) {
  while (!path.empty()) {
    path.remove_prefix(1);  // '/'
    const std::string_view segment = path.substr(0, path.find('/'));
    if (segment == "." || segment == "..") {
      return fail(Errc::http_malformed, "a '.' or '..' segment in the path");
    }
    path.remove_prefix(segment.size());
  }
  return ok();
}

/// Converts "https://host:port/path?query" to "/path?query"; returns any other text unchanged.
std::string_view origin_form(std::string_view target) {
  for (const std::string_view scheme : {"https://", "http://"}) {
    if (!target.starts_with(scheme)) continue;
    const std::string_view rest = target.substr(scheme.size());
    const std::size_t end = std::min(rest.find_first_of("/?"), rest.size());
    if (end == 0 || rest.substr(0, end).find('@') != std::string_view::npos) return target;
    return end == rest.size() ? std::string_view("/") : rest.substr(end);
  }
  return target;
}

}  // namespace

Result<HttpTarget> parse_http_target(std::string_view target) {
  target = origin_form(target);
  if (target.empty() || target.front() != '/') {
    return fail(Errc::http_malformed, "the request target must begin with '/' or 'https://host/'");
  }
  HttpTarget out;
  const std::size_t mark = target.find('?');
  TRY(out.path, percent_decode(target.substr(0, mark), Part::path));
  TRY(check_segments(out.path));
  std::string_view rest = mark == std::string_view::npos ? "" : target.substr(mark + 1);
  while (!rest.empty()) {
    const std::size_t end = std::min(rest.find('&'), rest.size());
    const std::string_view pair = rest.substr(0, end);
    rest.remove_prefix(std::min(end + 1, rest.size()));
    if (pair.empty()) continue;
    const std::size_t equals = std::min(pair.find('='), pair.size());
    TRY(std::string name, percent_decode(pair.substr(0, equals), Part::query));
    TRY(std::string value,
        percent_decode(pair.substr(std::min(equals + 1, pair.size())), Part::query));
    const auto [place, is_new] = out.query.emplace(std::move(name), std::move(value));
    if (!is_new) {
      return fail(Errc::http_malformed, "the parameter '" + place->first + "' is given twice");
    }
  }
  return out;
}

std::string percent_encode(std::string_view text) {
  constexpr std::string_view kUnreserved =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~";
  std::string out;
  for (const char c : text) {
    if (kUnreserved.contains(c)) {
      out.push_back(c);
    } else {
      out += fmt::format("%{:02X}", unsigned{static_cast<unsigned char>(c)});
    }
  }
  return out;
}

}  // namespace baolian::net
