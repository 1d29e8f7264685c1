/// One declaration of a route gives the parsing of path, query and body, its part of the OpenAPI
/// document, and the call in the command line:
///
///   struct Leave {
///     static constexpr Route kRoute{.method = "POST", .path = "/v1/stays/*/leave",
///         .summary = "...", .roles = {Role::data_officer}, .retry = Retry::kept_answer};
///     RECORD(In, (EncounterId, stay, "its id", .place = Place::path), (bool, above_bill, "..."));
///     using Out = Split;
///   };
///   Result<Split> leave(const ApiCall&, const v1::Leave::In&);
///   v1::route<v1::Leave>(leave)              // in a list of routes
///   client.call<v1::Leave>({.stay = stay})   // in the command line
///
/// A missing input keeps its default, and a client leaves out defaults, because older nodes refuse
/// inputs that they do not know. So a released default never changes.
///
/// The templates only list and copy members. All rules are in typed_route.cpp, for the build time.
/// The answer is the split, as of [settle](#post-v1countersettle).
#pragma once

#include "node/runtime/api/json_schema.h"

namespace baolian::node::v1 {

/// The members are those of ApiRoute.
struct Route {
  std::string_view method;
  std::string_view path;
  std::string_view summary;
  Roles roles;
  DeclaredRetry retry;
  bool takes_file = false;
  bool is_known_by_content = false;
  bool withdraws_right = false;
  bool records_access = false;
  bool is_frequent = false;
  bool names_its_height = false;
  bool allows_token = false;
  bool in_upgrade_mode = false;
  std::string_view content_type = "application/json";
};

/// For the FIELD of a text or a list in an answer, which is never encoded.
inline constexpr Limits kAnyLength = at_most(UINT32_MAX);

struct NoInputs {
  FIELDS(NoInputs){};
};

/// In the FIELDS of an `In` that has a default or a method: a member, its description, and members
/// of InputRule.
#define INPUT(member, ...) FIELD_AS(decltype(member), member, __VA_ARGS__)
#define NAMED_INPUT(name, member, meaning, ...) \
  ::baolian::node::v1::declared_field<decltype(member)>(name, &Self::member, meaning, {__VA_ARGS__})

/// A member of `In` without its type. That is a text, std::uint64_t, bool, id, enum, OneOf,
/// AnyObject, a struct of inputs, a list of all these but numbers, or an optional one.
/// A large text of the body is a std::string_view, which is valid as long as the body.
struct Input {
  Field field;
  InputRule rule;
  std::size_t id_bytes = 0;                     ///< of an id
  bool is_institution = false;                  ///< the command line takes its name
  std::vector<std::string_view> names = {};     ///< of an enum
  const std::vector<Input>* members = nullptr;  ///< of a struct
};
using Inputs = std::vector<Input>;

template <typename In>
const Inputs& inputs_of();

template <typename T>
void describe_type(Input& out) {
  if constexpr (IsInline<T>) {
    describe_type<typename Declared<T>::Inlined>(out);
  } else if constexpr (IsNamed<T>) {
    describe_type<typename Declared<T>::Unnamed>(out);
  } else if constexpr (IsOneOf<T>) {
    out.names = api::words_of(Declared<T>::kWords);
  } else if constexpr (std::same_as<T, AnyObject>) {
    out.field.kind = Field::object;
  } else if constexpr (std::same_as<T, std::vector<nlohmann::json>>) {
    out.field.kind = Field::list;
  } else if constexpr (kIsOptional<T>) {
    describe_type<typename T::value_type>(out);
  } else if constexpr (kIsVector<T>) {
    static_assert(!std::integral<typename T::value_type>);
    describe_type<typename T::value_type>(out);
    out.field.kind = out.field.kind == Field::object ? Field::objects : Field::texts;
  } else if constexpr (kIsFixedBytes<T>) {
    out.id_bytes = T::kSize;
    out.is_institution = std::same_as<T, InstitutionId>;
  } else if constexpr (CodecEnum<T>) {
    out.names = api::names_of<T>();
  } else if constexpr (CodecStruct<T>) {
    out.field.kind = Field::object;
    out.members = &inputs_of<T>();
    for (const Input& one : *out.members) out.field.members.push_back(one.field);
  } else if constexpr (std::same_as<T, bool>) {
    out.field.kind = Field::flag;
  } else if constexpr (std::same_as<T, std::uint64_t>) {
    out.field.kind = out.rule.is_positive ? Field::count : Field::number;
  } else {
    static_assert(std::same_as<T, std::string> || std::same_as<T, std::string_view>,
                  "no type of an input");
  }
}

Input& add_input(Inputs& inputs, std::string_view name, std::string_view meaning, InputRule rule);
/// With the members of Inline inputs in their place.
Inputs flattened(const Inputs& inputs);

template <typename In>
const Inputs& inputs_of() {
  static const Inputs kInputs = visit_fields<In>([]<typename... F>(const F&... f) {
    Inputs out;
    (describe_type<TypeOf<F>>(add_input(out, f.name, f.meaning, f.rule)), ...);
    return flattened(out);
  });
  return kInputs;
}

/// Checks all inputs, and gives those of path and query. Requires: api::check_fields().
/// Returns: Errc::bad_argument with the input and its allowed values.
Result<nlohmann::json> input_values(const Route& route, const Inputs& inputs,
                                    const net::HttpRequest& http,
                                    const std::vector<std::string>& path,
                                    const nlohmann::json& body);

template <typename R>
Result<typename R::In> parse(const net::HttpRequest& http, const std::vector<std::string>& path,
                             const nlohmann::json& body) {
  TRY(const nlohmann::json values,
      input_values(R::kRoute, inputs_of<typename R::In>(), http, path, body));
  typename R::In in;
  api::read_json(body, in);
  api::read_json(values, in);
  return in;
}

ApiRoute api_route(const Route& route, const Inputs& inputs, AnswerSchema answer,
                   ApiHandler handler);

/// For the OpenAPI document, if other code answers the route.
template <typename R>
ApiRoute described_route(ApiHandler handler = {}) {
  return api_route(R::kRoute, inputs_of<typename R::In>(), api::answer_schema<typename R::Out>,
                   std::move(handler));
}

/// `handler` takes the ApiCall and an R::In, and returns a Result of R::Out. If a tree of the
/// answer would take too much memory, it returns the JSON text of an R::Out.
template <typename R, typename Handler>
ApiRoute route(Handler handler) {
  const auto run = [handler](const ApiCall& call) -> Result<std::string> {
    TRY(const auto in, parse<R>(call.http, call.path, call.body));
    if constexpr (!std::same_as<decltype(handler(call, in)), Result<std::string>>) {
      TRY(const Value<typename R::Out> out, handler(call, in));
      return api::answer_json(out).dump();
    } else {
      return handler(call, in);
    }
  };
  return described_route<R>(run);
}

struct Request {
  std::string target;
  nlohmann::json body;  ///< null for a GET or a file
};

/// `id`: if given, it replaces the first input of the path.
Request write_request(const Route& route, const Inputs& inputs, const nlohmann::json& values,
                      const nlohmann::json& defaults, std::optional<std::string> id);

template <typename In>
Request request_of(const Route& route, const In& in, const std::optional<std::string>& id = {}) {
  return write_request(route, inputs_of<In>(), api::answer_json(in), api::answer_json(In{}), id);
}

template <typename R>
std::string target_of(const typename R::In& in) {
  return request_of(R::kRoute, in).target;
}

template <typename R>
typename R::Out answer_of(const nlohmann::json& answer) {
  typename R::Out out;
  api::read_json(answer, out);
  return out;
}

RECORD(PersonInput,
    (std::optional<std::string>, value, "the person's number"),
    (std::optional<std::string>, system, "as in a FHIR identifier; not read"));

/// The id in the input `name`; zeros if that is missing or empty.
template <typename Id>
Result<Id> id_or_zeros(const std::optional<std::string>& hex, std::string_view name) {
  if (!hex || hex->empty()) return Id{};
  if (const auto id = Id::from_hex_text(*hex)) return *id;
  return fail(Errc::bad_argument,
              std::string("'").append(name).append("' must be hexadecimal digits of an id"));
}
/// One input, for a check of api_json.h that reads an object.
nlohmann::json object_with(const char* name, const std::optional<std::string>& text);
/// As api::civil_day_or() and api::base64_member(), for the input `name`.
Result<std::uint32_t> day_of(const std::optional<std::string>& date, const char* name,
                             std::optional<std::uint32_t> fallback = std::nullopt);
Result<Bytes> bytes_of_base64(const std::optional<std::string>& text, const char* name);
Result<Bytes> bytes_of_hex(const std::optional<std::string>& text, const char* name);
/// As api::number_or(). For a limit that the handler checks, so that it refuses only one line.
Result<std::uint64_t> number_or(std::optional<std::uint64_t> number, const char* name,
                                std::uint64_t fallback, std::uint64_t low, std::uint64_t high);
/// As api::person_number().
Result<std::string> number_of(const Services& services, const PersonInput& person);
/// As api::known_person().
Result<std::string> known_number_of(const Services& services,
                                    const std::optional<PersonInput>& person);

}  // namespace baolian::node::v1
