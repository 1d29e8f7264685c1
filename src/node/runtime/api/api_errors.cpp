#include "node/runtime/api/api_errors.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>

#include "contracts/codes.h"
#include "node/runtime/base/refusal.h"

namespace baolian::node::api {
namespace {

struct ErrorKind {
  Errc code;
  unsigned status;
  std::string_view advice;
};

constexpr std::string_view kCorrect = "correct the request and send it again";
constexpr std::string_view kSendLess = "send less in one request";
constexpr std::string_view kInformOperator = "inform this node's operator; its log has the details";

/// An Error has only a text, so with_faults() appends its list after this mark.
constexpr std::string_view kFaultsMark = "\nfaults=";

constexpr ErrorKind kErrorKinds[] = {
    {Errc::bad_json, 400, "send one JSON object in UTF-8"},
    {Errc::not_authorized, 403, "sign as a member that may do this"},
    {Errc::not_found, 404, "check the id"},
    {Errc::rejected, 409, kCorrect},
    {Errc::request_conflict, 409, "use a new request id for this request"},
    {Errc::already_exists, 409, "use what is there, or ask for something else"},
    {Errc::pruned, 410, "ask another node, or an archive"},
    {Errc::fhir_too_large, 413, kSendLess},
    {Errc::limit_exceeded, 413, kSendLess},
    {Errc::internal, 500, kInformOperator},
    {Errc::io_failed, 500, kInformOperator},
    {Errc::store_corrupt, 500, kInformOperator},
    {Errc::busy, 503, "try again shortly"},
    {Errc::disk_full, 503,
     "inform this node's operator, who must free disk space; then send the request again"},
    {Errc::not_certified, 503,
     "send the request again with the same request id: nothing is done twice"},
    {Errc::timed_out, 503, "do as the message says, or try again shortly"},
};

ErrorKind kind_of_error(Errc code) {
  const auto* found = std::ranges::find(kErrorKinds, code, &ErrorKind::code);
  return found == std::end(kErrorKinds) ? ErrorKind{code, 400, kCorrect} : *found;
}

/// The parts of a rejection, such as "consent_revoked: The consent was revoked. Ask for a new
/// one.": the chain's code, sentence and advice (receipt_error).
struct Rejection {
  std::string code;
  std::string message;
  std::string advice;
};

Rejection read_rejection(const std::string& context) {
  const std::size_t colon = context.find(": ");
  if (colon == std::string::npos) {
    return {std::string(errc_name(Errc::rejected)), context, std::string(kCorrect)};
  }
  Rejection out{context.substr(0, colon), context.substr(colon + 2), std::string(kCorrect)};
  const auto code = refusal_code({Errc::rejected, context});
  if (!code || contracts::code_name(*code) != out.code) return out;
  const auto* entry = contracts::find_code(static_cast<std::uint16_t>(*code));
  out.advice = entry->advice;
  const bool repeats_advice =
      out.message.size() > out.advice.size() + 1 && out.message.ends_with(" " + out.advice);
  if (repeats_advice) out.message.resize(out.message.size() - out.advice.size() - 1);
  return out;
}

}  // namespace

net::HttpResponse error_response(const Error& error, const std::optional<RequestId>& request_id,
                                 std::string_view what_to_do) {
  const ErrorKind kind = kind_of_error(error.code);
  net::HttpResponse out;
  out.status = kind.status;
  if (error.code == Errc::busy) out.headers.emplace_back("Retry-After", "1");  // seconds
  if (error.code == Errc::disk_full) out.headers.emplace_back("Retry-After", "60");
  Rejection shown{std::string(errc_name(error.code)), error.context,
                  std::string(what_to_do.empty() ? kind.advice : what_to_do)};
  if (error.code == Errc::not_certified && !request_id && what_to_do.empty()) {
    shown.advice = "send the same request again: nothing is done twice";
  }
  if (error.code == Errc::request_conflict && what_to_do.empty() &&
      error.context.find("request id") == std::string::npos) {
    shown.advice = "look at what was done before, and correct the request";
  }
  nlohmann::json body = {{"request_id", request_id ? request_id->hex() : ""}};
  if (error.code == Errc::rejected) {
    std::string text = error.context;
    if (const std::size_t mark = text.rfind(kFaultsMark); mark != std::string::npos) {
      auto faults = nlohmann::json::parse(text.substr(mark + kFaultsMark.size()), nullptr, false);
      if (faults.is_array()) {
        body["faults"] = std::move(faults);
        text.resize(mark);
      }
    }
    shown = read_rejection(text);
  }
  body.update({{"code", shown.code}, {"message", shown.message}, {"what_to_do", shown.advice}});
  out.body = body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  return out;
}

Error with_faults(Error rejection, std::string_view faults) {
  rejection.context.append(kFaultsMark).append(faults);
  return rejection;
}

net::HttpResponse unsigned_response(const Error& error) {
  if (error.code != Errc::not_authorized) return error_response(error);
  net::HttpResponse out = error_response(
      error, {},
      "sign the request anew with a valid member's key, the right time and a new nonce: "
      "docs/api.md, Authentication. An insured person whose key was removed registers a new one at "
      "the counter");
  out.status = 401;
  out.headers.emplace_back("WWW-Authenticate", "Baolian");
  return out;
}

net::HttpResponse method_response(std::string_view methods) {
  net::HttpResponse out =
      error_response(fail(Errc::bad_argument, "this path does not take this method"), {},
                     "use " + std::string(methods));
  out.status = 405;
  out.headers.emplace_back("Allow", std::string(methods));
  return out;
}

}  // namespace baolian::node::api
