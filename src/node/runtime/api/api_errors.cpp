#include "node/runtime/api/api_errors.h"

#include <nlohmann/json.hpp>
#include <string>

#include "contracts/codes.h"
#include "messages/catalogue.h"
#include "node/runtime/base/refusal.h"

namespace baolian::node::api {
namespace {

struct ShownError {
  std::string code;
  std::string message;
  std::string advice;
};

/// Shows the code that the error carries, and leaves out of the message what refuse() and
/// receipt_error() have added for readers who get only the text.
void show_rejection(const Error& error, ShownError& out) {
  const std::string_view name = refusal_name(error);
  const std::string prefix = std::string(name).append(": ");
  // Behind context, the code is about another step than the one that the client asked for.
  if (name.empty() || !out.message.starts_with(prefix)) return;
  out.code = name;
  out.message.erase(0, prefix.size());
  const auto* entry = contracts::find_code(error.contract_code);
  if (entry == nullptr) return;
  out.advice = entry->advice;
  const bool repeats_advice =
      out.message.size() > out.advice.size() + 1 && out.message.ends_with(" " + out.advice);
  if (repeats_advice) out.message.resize(out.message.size() - out.advice.size() - 1);
}

std::string_view advice_for(const Error& error, bool has_request_id) {
  if (error.code == Errc::not_certified && !has_request_id)
    return "send the same request again: nothing is done twice";
  if (error.code == Errc::request_conflict) {
    return has_request_id
               ? "look at what was done before; a different request needs a new request id"
               : "look at what was done before, and correct the request";
  }
  if (is_refusal(error, NodeReason::other_patients_record))
    return "correct the patient's number, or choose another record";
  if (is_refusal(error, ApiCode::upgrade_required)) return "send the request again after the vote";
  return errc_entry(error.code).api_advice;
}

}  // namespace

net::HttpResponse error_response(const Error& error, const std::optional<RequestId>& request_id,
                                 std::string_view what_to_do, const nlohmann::json* faults,
                                 const nlohmann::json* task) {
  const ErrcEntry kind = errc_entry(error.code);
  net::HttpResponse out;
  out.status = kind.http_status;
  if (error.code == Errc::busy) out.headers.emplace_back("Retry-After", "1");  // seconds
  if (error.code == Errc::disk_full) out.headers.emplace_back("Retry-After", "60");
  // The request is right, so a system must keep it and send it again after the vote.
  if (is_refusal(error, ApiCode::upgrade_required)) {
    out.status = 503;
    out.headers.emplace_back("Retry-After", "60");
  }
  ShownError shown{
      std::string(kind.name), error.context,
      std::string(what_to_do.empty() ? advice_for(error, request_id.has_value()) : what_to_do)};
  if (error.code == Errc::rejected) show_rejection(error, shown);
  nlohmann::json body = {{"request_id", request_id ? request_id->hex() : ""}};
  if (faults != nullptr && is_refusal(error, ApiCode::bill_has_faults)) body["faults"] = *faults;
  if (task != nullptr) {
    body.update({{"task", *task}, {"fingerprint", task->at("fingerprint")}});
    shown.advice = "show the facts to a person, and send their `fingerprint` as `accept`";
  }
  if (auto details = messages::details_of(shown.message); !details.empty())
    body["details"] = std::move(details);
  body.update({{"code", shown.code}, {"message", shown.message}, {"what_to_do", shown.advice}});
  out.body = body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  return out;
}

net::HttpResponse unsigned_response(const Error& error) {
  if (error.code != Errc::not_authorized) return error_response(error);
  net::HttpResponse out = error_response(
      error, {},
      "sign the request anew with a valid member's key, the right time and a new nonce: "
      "docs/integrate/api.md, Authentication. An insured person whose key was removed registers a "
      "new one at the counter");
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
