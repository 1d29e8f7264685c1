#include "node/runtime/api/kept_requests.h"

#include <nlohmann/json.hpp>
#include <optional>
#include <string_view>
#include <utility>

#include "crypto/hash.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/store/deletion_time.h"
#include "node/runtime/store/tables.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node {
namespace {

/// More than a request adds, so the tables shrink to the requests of Config::request_ids_kept_ms.
constexpr std::size_t kForgottenAtOnce = 16;

struct KeptRequest {
  Version<1> version;
  Salt content;
  TimeMs began;
  std::uint32_t changed_version = 0;

  FIELDS(KeptRequest){
      FIELD(content, "hash of the member, the path and the body, under a key of this node"),
      FIELD(began, "civil time, ms"),
      FIELD(changed_version, "as in ApiCall::begin_change; 0 before that call"),
  };
};

/// The time, and hashes under a key of this node: of what the request changes, and of its id.
using TimeOfRequest = std::pair<TimeMs, std::pair<Salt, Salt>>;

/// They serve only retries. A request without an answer is open.
constexpr Table<Salt, KeptRequest> kKeptRequests{180, "kept_requests", TableClass::transient};
constexpr Table<Salt, std::string> kKeptAnswers{181, "kept_answers", TableClass::transient};
constexpr Table<TimeOfRequest, Mark> kRequestsByTime{182, "requests_by_time",
                                                     TableClass::transient};

Salt keyed_hash_of(const Services& services, std::string_view purpose, const std::string& text) {
  const Hash hash = crypto::digest(as_bytes(text));
  return services.keys.salt_of(purpose, RequestId::from_prefix(hash));
}

Salt key_of_request(const Services& services, const RequestId& id) {
  return services.keys.salt_of("kept-request", id);
}

/// With the member, because an answer may be an access that is recorded in the member's name.
Salt content_of_request(const ApiRoute& route, const ApiCall& call) {
  const std::string who = route.roles.is_person() ? call.key.hex() : call.member.member.id.hex();
  return keyed_hash_of(call.services, "kept-content",
                       who + api::asked_content(call.http, call.body).hex());
}

/// What the request changes: "stays/ID" for /v1/stays/ID/leave, "phones" for /v1/phones/remove.
Salt object_of_request(const ApiRoute& route, const ApiCall& call) {
  const bool has_id = route.path.contains('*');
  return keyed_hash_of(call.services, "kept-object",
                       call.path[1] + (has_id ? "/" + call.path[2] : ""));
}

Error used_id_error() {
  return fail(Errc::request_conflict,
              "this request id was used for another request, or by another member; nothing was "
              "done now");
}

Error overtaken_error() {
  return fail(Errc::request_conflict,
              "the first request with this request id got no answer and may have been carried out, "
              "and another change came after it; nothing was done now. Look at the present state "
              "before you ask again");
}

Result<void> check_not_overtaken(const LocalStore& store, const TimeOfRequest& open) {
  bool is_overtaken = false;
  TRY(store.find_key(kRequestsByTime, open, [&](const TimeOfRequest& later) {
    is_overtaken = later.second.first == open.second.first;
    return is_overtaken;
  }));
  if (is_overtaken) return overtaken_error();
  return ok();
}

void forget_request(const TimeOfRequest& request, Changes& changes) {
  changes.erase(kKeptRequests, request.second.second);
  changes.erase(kKeptAnswers, request.second.second);
  changes.erase(kRequestsByTime, request);
}

Result<Changes> forget_old_requests(const Services& services) {
  Changes out;
  TRY(const auto oldest, services.store.keys(kRequestsByTime, std::nullopt, kForgottenAtOnce));
  const TimeMs now = deletion_time(services.chain, services.clock());
  for (const TimeOfRequest& one : oldest) {
    if (one.first + services.config.request_ids_kept_ms < now) forget_request(one, out);
  }
  return out;
}

bool may_have_changed(const Error& error) {
  return error.code == Errc::not_certified || error.code == Errc::timed_out ||
         error.code == Errc::internal || error.code == Errc::io_failed ||
         error.code == Errc::store_corrupt;
}

/// Runs a new request, or an open one again.
Result<std::string> run_kept_request(const ApiRoute& route, const ApiCall& asked, const Salt& key,
                                     const std::optional<KeptRequest>& open) {
  ApiCall call = asked;
  const Services& services = call.services;
  KeptRequest request =
      open.value_or(KeptRequest{{}, content_of_request(route, call), services.clock(), 0});
  const TimeOfRequest time{request.began, {object_of_request(route, call), key}};
  if (open) TRY(check_not_overtaken(services.store, time));
  // The request's own rows come last in each commit, because they may be old enough to be erased.
  const auto store_with = [&](Changes changes) {
    changes.put(kKeptRequests, key, request);
    changes.put(kRequestsByTime, time, Mark());
    services.store.commit(std::move(changes));
  };
  TRY(Changes forgotten, forget_old_requests(services));
  store_with(std::move(forgotten));
  call.begin_change = [&](std::uint32_t version) -> Result<void> {
    if (request.changed_version != 0 && request.changed_version != version) {
      return overtaken_error();
    }
    request.changed_version = version;
    store_with({});
    return ok();
  };
  Result<std::string> out = route.handler(call);
  asked.task = call.task;
  Changes changes;
  if (out) {
    changes.put(kKeptAnswers, key, *out);
    store_with(std::move(changes));
  } else if (!open && request.changed_version == 0 && !may_have_changed(out.error())) {
    forget_request(time, changes);
    services.store.commit(std::move(changes));
  }
  return out;
}

}  // namespace

Result<void> KeptRequests::check_id(const ApiRoute& route, const ApiCall& call) const {
  if (!call.body.contains("request_id") || route.retry == Retry::runs_again) return ok();
  TRY(const RequestId id, api::id_member<RequestId>(call.body, "request_id"));
  call.request_id = id;
  TRY(const auto kept, services_.store.get(kKeptRequests, key_of_request(services_, id)));
  if (kept && kept->content != content_of_request(route, call)) return used_id_error();
  return ok();
}

Result<std::string> KeptRequests::answer(const ApiRoute& route, const ApiCall& call) {
  if (!call.request_id || route.retry != Retry::kept_answer) return route.handler(call);
  const Salt key = key_of_request(services_, *call.request_id);
  const auto locked = running_.lock({key});
  TRY(const auto kept, services_.store.get(kKeptRequests, key));
  if (!kept) {
    const auto sent = services_.submitter.outcome_of(*call.request_id);
    if (sent || sent.error().code != Errc::not_found) return used_id_error();
  } else if (kept->content != content_of_request(route, call)) {
    return used_id_error();
  }
  TRY(const auto first, services_.store.get(kKeptAnswers, key));
  if (!first) return run_kept_request(route, call, key, kept);
  api::json out = api::json::parse(*first);
  out["repeated"] = true;
  return out.dump();
}

}  // namespace baolian::node
