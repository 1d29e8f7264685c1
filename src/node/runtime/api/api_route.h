/// A route of the HTTPS API, as the checks of roles and fields, GET /v1/routes and the OpenAPI
/// document read it. Each is made from a declaration with types (typed_route.h).
#pragma once

#include <chrono>
#include <functional>
#include <initializer_list>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/state.h"
#include "core/result.h"
#include "net/http_message.h"

namespace baolian::node {

using ledger::Role;
struct ApiParts;
struct Services;

/// Takes the rest of a handler, and runs it on a thread of the API. Call it once, on any thread,
/// while the API exists.
using LaterAnswer = std::function<void(std::function<Result<std::string>()>)>;

/// An authenticated request.
struct ApiCall {
  const Services& services;
  const ApiParts& node;
  const net::HttpRequest& http;
  const nlohmann::json& body;     ///< an object with the route's members; empty for a GET or a file
  contracts::MemberState member;  ///< empty in a route for kPerson
  std::vector<std::string> path;  ///< segments, "v1" first
  PublicKey key = {};             ///< that signed the request; zeros with a token
  /// Frees the thread: what the handler returns is ignored. This ApiCall lasts until the answer.
  std::function<LaterAnswer()> answer_later = {};
  /// Binds a request id to the content of the request, until the call ends and for everything
  /// written in the meantime (Submitter::begin_request).
  std::function<Result<void>(const RequestId&, const Hash& asked)> bind = {};
  /// For a write to something that also changes without a request id, such as a bill: call it with
  /// the version, just before the change. Refuses the repeat of an interrupted request that began
  /// on another version (kept_requests.h).
  std::function<Result<void>(std::uint32_t version)> begin_change = {};
  /// Waits for a height to be certified here (Api::reach_certified).
  std::function<Result<void>(Height, std::chrono::milliseconds patience)> reach_certified = {};
  /// Request id of a write, set as soon as it is known. Error responses contain it, so that the
  /// client can retry.
  mutable std::optional<RequestId> request_id = std::nullopt;
  /// True if the response is an operation that a person's device must sign before it is sent.
  mutable bool waits_for_person = false;
  /// True if the request returns such an operation.
  mutable bool is_signed_by_person = false;
  /// The list that the response gets if the handler returns ApiCode::bill_has_faults.
  mutable std::shared_ptr<const nlohmann::json> faults = nullptr;
  /// The facts that stopped the request, for the response to an error (StaffTasks::confirm()).
  mutable std::shared_ptr<const nlohmann::json> task = nullptr;
};

/// A member needs one of these roles.
class Roles {
 public:
  Roles() = delete;  // so a route without roles does not compile
  constexpr Roles(std::initializer_list<Role> roles) {
    for (const Role role : roles) bits_ |= bit(role);
  }
  static constexpr Roles any() { return Roles(~0U); }
  static constexpr Roles person() { return Roles(0U); }
  constexpr bool is_person() const { return bits_ == 0; }
  constexpr Roles operator|(Role more) const { return Roles(bits_ | bit(more)); }

  std::vector<std::string_view> names() const;
  bool allow(const contracts::MemberState& member) const;
  /// Returns: Errc::not_authorized, with the roles that would be allowed.
  Result<void> require(const contracts::MemberState& member) const;
  std::vector<Role> list() const;

 private:
  explicit constexpr Roles(std::uint32_t bits) : bits_(bits) {}
  static constexpr std::uint32_t bit(Role role) { return 1U << static_cast<unsigned>(role); }

  std::uint32_t bits_ = 0;
};

inline constexpr Roles kAnyMember = Roles::any();
/// No member: an insured person's key signs the request (ApiParts::is_person_key).
inline constexpr Roles kPerson = Roles::person();
/// Those who may see complete lists.
inline constexpr Roles kAuditRoles = {Role::auditor, Role::compliance, Role::audit_admin,
                                      Role::data_officer, Role::lawful_access};

/// What happens to a request that comes again with its request id.
enum class Retry : std::uint8_t {
  kept_answer,   ///< it gets the first answer, which the node stores (kept_requests.h)
  by_operation,  ///< the handler gives the id to its operation on the chain (api::request_id())
  /// For a GET, a file, a question, and every answer that must not be stored. A write must be safe
  /// to repeat by itself.
  runs_again,
};

class DeclaredRetry {
 public:
  DeclaredRetry() = delete;  // so a route without it does not compile
  constexpr DeclaredRetry(Retry retry) : retry_(retry) {}
  constexpr bool operator==(Retry retry) const { return retry_ == retry; }

 private:
  Retry retry_;
};

/// A parameter of the query, or a member of the JSON body.
struct Field {
  enum Kind : std::uint8_t {
    text,
    number,   ///< an integer from 0 on
    count,    ///< an integer from 1 on
    flag,     ///< true or false; as a parameter 1 or 0
    texts,    ///< a list of strings
    list,     ///< of any type; the handler checks each item
    object,   ///< with `members`; without them, any object
    objects,  ///< a list of such objects
  };
  std::string_view name;
  Kind kind = text;
  std::vector<Field> members = {};
  bool is_required = false;   ///< only for members of the body itself
  std::uint64_t maximum = 0;  ///< of a number, for the OpenAPI document; 0: none
  std::string_view meaning = {};
};
using Fields = std::vector<Field>;
Fields operator+(Fields left, const Fields& right);

/// Returns the JSON text of the answer.
using ApiHandler = std::function<Result<std::string>(const ApiCall&)>;

/// Returns the JSON Schema of an answer, and adds the types that have a name to `by_name`.
using AnswerSchema = nlohmann::json (*)(nlohmann::json& by_name);

struct ApiRoute {
  std::string_view method;
  std::string_view path;  ///< "/v1/claims/*": a star matches one segment
  std::string_view summary;
  Roles roles;  ///< the handler may require more, for example a member of a bureau
  DeclaredRetry retry;
  Fields segments = {};  ///< the stars of the path
  Fields parameters = {};
  Fields members = {};
  bool takes_file = false;  ///< the body is JSON or XML with rules of its own
  /// A write that does not call `bind`, and is refused while the disk is almost full.
  bool is_known_by_content = false;
  /// It prepares or sends an operation of runtime/submit/withdrawals.h, so it works on a full disk.
  bool withdraws_right = false;
  /// The response may contain medical facts, so the access is recorded first (record_access.h).
  /// Then even a GET waits for a certificate.
  bool records_access = false;
  /// Systems send thousands a second, so the route has threads of its own.
  bool is_frequent = false;
  /// The answer says for which block it holds, so it does not wait for the recovery after a crash.
  bool names_its_height = false;
  /// A token may list the route. Not for decisions, cosignatures, votes, members or audits.
  bool allows_token = false;
  /// It also works while the chain has an older protocol version, because it does no business.
  bool in_upgrade_mode = false;
  std::string_view content_type = "application/json";  ///< of the answer
  AnswerSchema answer = nullptr;
  ApiHandler handler;

  bool has_path(const std::vector<std::string>& asked) const;
};

std::vector<ApiRoute> joined(std::initializer_list<std::vector<ApiRoute>> lists);

}  // namespace baolian::node
