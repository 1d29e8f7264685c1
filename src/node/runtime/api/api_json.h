/// Reads and writes JSON for API handlers, with strict members and clear errors. For api*.cpp only.
#pragma once

#include <charconv>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "contracts/operations.h"
#include "contracts/types.h"
#include "node/runtime/api/write_receipt.h"
#include "node/runtime/base/services.h"
#include "node/runtime/submit/submitter.h"

namespace baolian::node::api {

using nlohmann::json;

/// Entries of a list in one answer.
inline constexpr std::size_t kPageMax = 1000;

inline Error bad_body(const std::string& what) { return fail(Errc::bad_argument, what); }

/// The name for an error message, such as " 'limit'". Empty for unexpected names, which could
/// contain personal data.
std::string shown_name(std::string_view name);

/// The body as a JSON object; an empty body gives an empty object.
/// Returns: Errc::bad_json, also for invalid UTF-8; Errc::bad_argument for a repeated member;
/// Errc::limit_exceeded.
Result<json> body_object(const net::HttpRequest& request);

/// A number from the target's query; `fallback` if it is missing.
Result<std::uint64_t> query_number(const net::HttpRequest& request, const char* name,
                                   std::uint64_t fallback);

/// Members of an object. Returns: Errc::bad_argument with the member and its allowed values.
Result<std::string> text(const json& object, const char* name);
std::string text_or(const json& object, const char* name, const std::string& fallback);
Result<std::uint64_t> number_or(const json& object, const char* name, std::uint64_t fallback,
                                std::uint64_t low, std::uint64_t high);
Result<Bytes> base64_member(const json& object, const char* name);
Result<Bytes> base64_bytes(std::string_view encoded, const char* name);
Result<Bytes> hex_member(const json& object, const char* name);
/// Empty if it is missing. Requires: the route declares the member as a list.
const json& list_member(const json& object, const char* name);
Result<std::vector<ledger::Cosignature>> read_cosignatures(const std::vector<std::string>& list);
/// The person id from {"person": {"value": ...}}.
Result<std::string> person(const json& object);
/// The same as a person's number, normalized. Returns: Errc::bad_argument with the reason.
Result<std::string> person_number(const Services& services, const json& object);
/// The same for a question about what is stored: a text that is no valid number is only normalized,
/// because programs of release 0.1 stored persons under such texts.
Result<std::string> known_person(const Services& services, const json& object);
/// The reference of the paper, scan or recording that documents the person's statement.
Result<std::string> form_reference(const std::optional<std::string>& form);
/// The same for an entry of the staff log; empty without a reference.
std::string logged_form(const std::string& reference);
/// Converts "2026-11-22" to days since 1970-01-01.
Result<std::uint32_t> civil_day_or(const json& object, const char* name,
                                   std::optional<std::uint32_t> fallback);
/// The request id in the body, or a new one. From then on, error responses of this call contain it.
/// `body` must be the complete body, because the id is bound to its content.
/// Returns: Errc::request_conflict if the id was used for another request.
Result<RequestId> request_id(const ApiCall& call, const json& body);
/// Hash of what a request asks for: method, path and body. It ignores the order of members and
/// these fields: request_id; `after`, which selects a page of the same response; and skip_enrolled,
/// which is set when a list is sent again after a part of it was refused.
Hash asked_content(const net::HttpRequest& request, const json& body);

template <typename Id>
Result<Id> id_from(const std::string& hex, const char* what) {
  auto id = Id::from_hex_text(hex);
  if (!id) return bad_body(std::string(what) + " must be hexadecimal digits of an id");
  return *id;
}

template <typename Id>
Result<Id> id_member(const json& object, const std::string& name) {
  TRY(const std::string hex, text(object, name.c_str()));
  return id_from<Id>(hex, ("'" + name + "'").c_str());
}

/// `fallback` if the member is missing or empty.
template <typename Id>
Result<Id> id_or(const json& object, const char* name, const Id& fallback) {
  if (text_or(object, name, "").empty()) return fallback;
  return id_member<Id>(object, name);
}

/// The enum value with this name. Returns: Errc::bad_argument with the allowed names.
template <typename E>
Result<E> one_of(const std::string& value, const char* name) {
  if (const auto found = enum_from_name<E>(value)) return *found;
  std::string names;
  for (const std::string_view one : enum_names(E{})) {
    if (!one.empty()) names += (names.empty() ? "" : ", ") + std::string(one);
  }
  return bad_body(std::string("'") + name + "' must be one of " + names);
}

/// A list of enum names as an ascending set.
template <typename E>
Result<std::vector<E>> enum_set(const json& object, const char* name) {
  const auto found = object.find(name);
  if (found == object.end() || !found->is_array() || found->empty()) {
    return bad_body(std::string("'") + name + "' must be a list of names");
  }
  std::vector<E> out;
  for (const auto& item : *found) {
    TRY(const E value, one_of<E>(item.is_string() ? item.get<std::string>() : "", name));
    out.push_back(value);
  }
  std::sort(out.begin(), out.end());
  out.erase(std::unique(out.begin(), out.end()), out.end());
  return out;
}

template <typename E>
json enum_list(const std::vector<E>& values) {
  json out = json::array();
  for (const E value : values) out.push_back(std::string(enum_name(value)));
  return out;
}

/// Whether this node's institution is of that kind.
bool is_own_kind(const Services& services, ledger::InstitutionKind kind);

/// A certified and applied operation of this node, with its content on the chain.
template <typename Content>
struct Written {
  OperationOutcome outcome;
  Content content;
  bool repeated = false;  ///< the request id was used before; this is the earlier result
};

/// Signs one operation with the gateway key, sends it and waits for its certified receipt, which
/// must be applied. Returns: Errc::already_exists if the request id was used before.
Result<OperationOutcome> send(const Services& services, ledger::Operation operation);

/// Outcome and canonical operation of a request id that was used before; nullopt for a new id.
/// Returns: Errc::not_certified while the outcome is open; the receipt's error if it was rejected.
struct Earlier {
  OperationOutcome outcome;
  ledger::Operation operation;
};
Result<std::optional<Earlier>> find_earlier(const Services& services, const RequestId& id);

/// What was written under this request id before, or nullopt. Call it before any preparation that
/// must not happen twice. Returns: Errc::already_exists for an operation of another kind; the
/// errors of find_earlier.
template <typename Content>
Result<std::optional<Written<Content>>> written_before(const Services& services,
                                                       const RequestId& id) {
  TRY(std::optional<Earlier> earlier, find_earlier(services, id));
  if (!earlier) return std::optional<Written<Content>>{};
  auto content = contracts::content_of<Content>(earlier->operation);
  if (!content) {
    return fail(Errc::already_exists, "this request id was used for another kind of operation");
  }
  return std::optional(
      Written<Content>{std::move(earlier->outcome), *std::move(content), /*repeated=*/true});
}

/// Writes the content, or returns what was written before under this request id.
template <typename Content>
Result<Written<Content>> write_once(const Services& services, const Content& content,
                                    const RequestId& id) {
  TRY(std::optional<Written<Content>> before, written_before<Content>(services, id));
  if (before) return *std::move(before);
  TRY(OperationOutcome outcome, send(services, contracts::make_operation(content, id)));
  return Written<Content>{std::move(outcome), content, /*repeated=*/false};
}

template <typename Content>
v1::WriteReceipt receipt_of(const Written<Content>& written, std::uint64_t certified_ms) {
  v1::WriteReceipt out = v1::receipt_of(written.outcome, certified_ms);
  if (written.repeated) out.repeated = true;
  return out;
}

/// The answer with an operation for a person's device to cosign. The operation is not sent yet;
/// the client returns it with POST /v1/operations.
v1::WrittenOrToSign to_sign(const ApiCall& call, const ledger::Operation& operation);

/// The chain refused an access with this code.
v1::AccessDenial denial_of(std::uint16_t code);

}  // namespace baolian::node::api
