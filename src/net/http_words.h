/// Checks of HTTP text and errors shared by client and server. Includes Beast, so only for .cpp
/// files.
#pragma once

#include <algorithm>
#include <boost/beast/http/error.hpp>
#include <string>
#include <string_view>

#include "net/http_message.h"

namespace baolian::net {

/// True if the name or value of a header contains a character that would end its line.
inline bool has_line_break(std::string_view text) {
  return text.find_first_of(std::string_view("\r\n\0", 3)) != std::string_view::npos;
}

inline bool are_sendable(const HttpHeaders& headers) {
  return std::none_of(headers.begin(), headers.end(), [](const auto& one) {
    return one.first.empty() || has_line_break(one.first) || has_line_break(one.second);
  });
}

/// The header fields of a received message, with ASCII letters of the names in lower case.
template <typename Message>
HttpHeaders headers_of(const Message& message) {
  HttpHeaders out;
  for (const auto& field : message) {
    std::string name(field.name_string());
    for (char& c : name) {
      if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    }
    out.emplace_back(std::move(name), std::string(field.value()));
  }
  return out;
}

/// True if the peer sent invalid HTTP; false for errors of the connection.
inline bool is_http_error(const boost::system::error_code& ec) {
  namespace http = boost::beast::http;
  return ec.category() == make_error_code(http::error::bad_method).category();
}

}  // namespace baolian::net
