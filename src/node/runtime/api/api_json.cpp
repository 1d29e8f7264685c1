#include "node/runtime/api/api_json.h"

#include <algorithm>
#include <functional>
#include <set>

#include "attestation/person_number.h"
#include "contracts/codes.h"
#include "core/bytes.h"
#include "core/decimal.h"
#include "core/normalized_text.h"
#include "crypto/base64.h"
#include "crypto/hash.h"
#include "crypto/random.h"
#include "formats/fhir/dates.h"
#include "node/runtime/api/write_receipt.h"
#include "node/runtime/store/consent_forms.h"
#include "vault/subject_keys.h"

namespace baolian::node::api {

namespace {

/// Limits depth and number of values before parsing: parsed values take many times the memory of
/// their text, so a body of brackets alone could take gigabytes.
Result<void> check_shape(std::string_view text) {
  constexpr std::size_t kDepthMax = 32;
  constexpr std::size_t kValuesMax = 1'000'000;
  std::size_t depth = 0;
  std::size_t values = 1;
  bool is_text = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '"') is_text = !is_text;
    if (is_text) {
      if (c == '\\') ++i;
      continue;
    }
    if (c == '[' || c == '{') ++depth;
    if ((c == ']' || c == '}') && depth > 0) --depth;
    if (c == '[' || c == '{' || c == ',') ++values;
    if (depth > kDepthMax || values > kValuesMax) {
      return fail(Errc::limit_exceeded,
                  "the body is nested deeper than 32 levels or has more than 1,000,000 values");
    }
  }
  return ok();
}

/// Finds repeated members while a text is parsed. This parser keeps the last value, but another
/// reader may keep the first.
class RepeatedMember {
 public:
  bool operator()(int /*depth*/, json::parse_event_t event, json& parsed) {
    if (event == json::parse_event_t::object_start) open_.emplace_back();
    if (event == json::parse_event_t::object_end) open_.pop_back();
    if (event != json::parse_event_t::key) return true;
    const auto& name = parsed.get_ref<const std::string&>();
    if (!open_.back().insert(name).second && !found_) found_ = name;
    return true;
  }
  const std::optional<std::string>& found() const { return found_; }

 private:
  std::vector<std::set<std::string>> open_;
  std::optional<std::string> found_;
};

void add_text(crypto::Digest& hash, std::string_view text) {
  hash.update(as_bytes(std::to_string(text.size()) + ":")).update(as_bytes(text));
}

/// Hashes type and length before each value, so that only equal bodies give the same bytes.
/// `name` is that of the member which has the value. A cosignature counts without the signature at
/// its end, because signing again may give another one.
void add_value(crypto::Digest& hash, std::string_view name, const json& value) {
  if (value.is_string()) {
    std::string_view text = value.get_ref<const std::string&>();
    if (name == "cosignature" || name == "cosignatures") {
      text.remove_suffix(std::min(text.size(), 2 * Signature::kSize));
    }
    hash.update(as_bytes("\""));
    return add_text(hash, text);
  }
  if (!value.is_structured()) {
    hash.update(as_bytes("="));
    return add_text(hash, value.dump());
  }
  hash.update(as_bytes(value.is_object() ? "{" : "["));
  for (const auto& item : value.items()) {  // sorted by name
    if (value.is_object()) add_text(hash, item.key());
    add_value(hash, value.is_object() ? std::string_view(item.key()) : name, item.value());
  }
  hash.update(as_bytes("."));
}

}  // namespace

std::string shown_name(std::string_view name) {
  constexpr std::size_t kNameBytesMax = 64;
  const bool is_shown =
      name.size() <= kNameBytesMax && std::all_of(name.begin(), name.end(), [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c == '-' ||
               c == '.' || c == '[' || c == ']' || (c >= '0' && c <= '9');
      });
  return is_shown ? " '" + std::string(name) + "'" : std::string();
}

Result<json> body_object(const net::HttpRequest& request) {
  if (request.body.empty()) return json::object();
  TRY(check_shape(request.body));
  RepeatedMember repeated;
  json body = json::parse(request.body, std::ref(repeated), false);
  if (body.is_discarded() && !is_utf8(request.body)) {
    return fail(Errc::bad_json, "the body is not UTF-8");
  }
  if (!body.is_object()) return fail(Errc::bad_json, "the body must be a JSON object");
  if (repeated.found()) {
    return bad_body("the member" + shown_name(*repeated.found()) + " appears twice in one object");
  }
  return body;
}

Hash asked_content(const net::HttpRequest& request, const json& body) {
  crypto::Digest hash;
  add_text(hash, request.method);
  add_text(hash, request.path);
  for (const auto& member : body.items()) {
    const std::string& name = member.key();
    if (name == "request_id" || name == "after" || name == "skip_enrolled") continue;
    add_text(hash, member.key());
    add_value(hash, name, member.value());
  }
  return hash.finish();
}

Result<std::uint64_t> query_number(const net::HttpRequest& request, const char* name,
                                   std::uint64_t fallback) {
  const auto found = request.query.find(name);
  if (found == request.query.end()) return fallback;
  if (const auto number = parse_number(found->second)) return *number;
  return bad_body(std::string("'") + name + "' must be a number");
}

Result<std::string> text(const json& object, const char* name) {
  const auto found = object.find(name);
  if (found == object.end() || !found->is_string()) {
    return bad_body(std::string("'") + name + "' must be a text");
  }
  return found->get<std::string>();
}

std::string text_or(const json& object, const char* name, const std::string& fallback) {
  const auto found = object.find(name);
  return found != object.end() && found->is_string() ? found->get<std::string>() : fallback;
}

Result<std::uint64_t> number_or(const json& object, const char* name, std::uint64_t fallback,
                                std::uint64_t low, std::uint64_t high) {
  const auto found = object.find(name);
  if (found == object.end()) return fallback;
  if (!found->is_number_unsigned() || found->get<std::uint64_t>() < low ||
      found->get<std::uint64_t>() > high) {
    return bad_body(std::string("'") + name + "' must be a number from " + std::to_string(low) +
                    " to " + std::to_string(high));
  }
  return found->get<std::uint64_t>();
}

Result<Bytes> base64_member(const json& object, const char* name) {
  const auto found = object.find(name);
  if (found == object.end() || !found->is_string()) return text(object, name).error();
  return base64_bytes(found->get_ref<const std::string&>(), name);
}

Result<Bytes> base64_bytes(std::string_view encoded, const char* name) {
  auto bytes = crypto::base64_decode(encoded);
  if (bytes) return bytes;
  return bad_body(std::string("'") + name +
                  "' must be base64 with padding, without line breaks or spaces");
}

Result<Bytes> hex_member(const json& object, const char* name) {
  TRY(const std::string hex, text(object, name));
  return from_hex(hex);
}

const json& list_member(const json& object, const char* name) {
  static const json kEmpty = json::array();
  return object.contains(name) ? object[name] : kEmpty;
}

Result<std::vector<ledger::Cosignature>> read_cosignatures(const std::vector<std::string>& list) {
  std::vector<ledger::Cosignature> out;
  for (const std::string& hex : list) {
    TRY(const Bytes bytes, from_hex(hex));
    TRY(out.emplace_back(), decode<ledger::Cosignature>(bytes));
  }
  return out;
}

Result<std::string> person(const json& object) {
  const auto found = object.find("person");
  if (found == object.end() || !found->is_object()) {
    return bad_body("'person' must be an object with 'value'");
  }
  TRY(const std::string value, text(*found, "value"));
  if (value.empty() || value.size() > 128) return bad_body("the person's number is unusable");
  return value;
}

Result<std::string> person_number(const Services& services, const json& object) {
  TRY(const std::string typed, person(object));
  auto number = read_person_number(typed, services.genesis.person_id_systems);
  if (!number) return bad_body("the person's number: " + number.error().context);
  return std::move(number->number);  // one form, also of a number with 15 digits
}

Result<std::string> known_person(const Services& services, const json& object) {
  TRY(const std::string typed, person(object));
  auto number = read_person_number(typed, services.genesis.person_id_systems);
  return number ? std::move(number->number) : vault::normalize_person_id(typed);
}

std::string logged_form(const std::string& reference) {
  return reference.empty() ? "" : "form " + reference;
}

Result<std::string> form_reference(const std::optional<std::string>& form) {
  const std::string reference = form.value_or("");
  if (reference.size() > ConsentForm::kReferenceBytesMax) {
    return bad_body("'form' may have 128 bytes at most");
  }
  // Blanks name no form, and so must not count as evidence.
  return normalized(reference).empty() ? std::string() : reference;
}

Result<std::uint32_t> civil_day_or(const json& object, const char* name,
                                   std::optional<std::uint32_t> fallback) {
  if (!object.contains(name) && fallback) return *fallback;
  TRY(const std::string date, text(object, name));
  auto time = fhir::parse_fhir_time(date, 0);
  if (!time || time->precision != fhir::Precision::day) {
    return bad_body(std::string("'") + name + "' must be a date such as 2026-11-22");
  }
  return static_cast<std::uint32_t>(time->at.value / 86'400'000);
}

Result<RequestId> request_id(const ApiCall& call, const json& body) {
  RequestId id;
  if (body.contains("request_id")) {
    TRY(id, id_member<RequestId>(body, "request_id"));
  } else {
    id = crypto::random_id<RequestId>();
  }
  call.request_id = id;
  TRY(call.bind(id, asked_content(call.http, body)));
  return id;
}

bool is_own_kind(const Services& services, ledger::InstitutionKind kind) {
  const auto own = contracts::find_institution(services.state(), services.self);
  return own && own->is(kind);
}

Result<OperationOutcome> send(const Services& services, ledger::Operation operation) {
  const RequestId id = operation.request_id;
  auto sent = services.submitter.submit_and_wait(services.gateway_key(), {std::move(operation)});
  if (!sent && sent.error().code == Errc::already_exists) {
    // Another call with the same request started in the meantime.
    return fail(Errc::not_certified, "this request is being carried out; ask again shortly");
  }
  TRY(std::vector<OperationOutcome> outcomes, std::move(sent));
  if (outcomes.empty()) return fail(Errc::not_certified, "the outcome is not known yet");
  OperationOutcome outcome = std::move(outcomes.front());
  outcome.request_id = id;
  if (outcome.receipt.status != ledger::ReceiptStatus::applied) {
    return receipt_error(outcome.receipt);
  }
  return outcome;
}

Result<std::optional<Earlier>> find_earlier(const Services& services, const RequestId& id) {
  auto outcome = services.submitter.outcome_of(id);
  if (!outcome && outcome.error().code == Errc::not_found) return std::optional<Earlier>{};
  if (!outcome) return std::move(outcome).error();
  if (outcome->receipt.status != ledger::ReceiptStatus::applied) {
    return receipt_error(outcome->receipt);
  }
  TRY(const auto leaves, services.chain.read_leaves(outcome->height));
  if (outcome->leaf >= leaves.size()) return fail(Errc::not_found, "the block is not here");
  TRY(ledger::Operation operation, decode<ledger::Operation>(leaves[outcome->leaf].operation));
  return std::optional(Earlier{*std::move(outcome), std::move(operation)});
}

v1::WrittenOrToSign to_sign(const ApiCall& call, const ledger::Operation& operation) {
  call.waits_for_person = true;
  v1::OperationToSign asked{operation.kind, to_hex(operation.content), call.services.self};
  for (const auto& one : operation.cosignatures) asked.cosignatures.push_back(to_hex(encode(one)));
  return {.request_id = operation.request_id, .to_sign = std::move(asked)};
}

v1::AccessDenial denial_of(std::uint16_t code) {
  return {.outcome = "denied", .code = std::string(contracts::code_name(code))};
}

}  // namespace baolian::node::api
