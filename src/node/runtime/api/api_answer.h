/// Answers with a type. A struct with FIELDS (core/codec.h) is written as a JSON object. With a
/// constant `kSchema`, it has that name in the OpenAPI document.
///
/// The JSON form of ledger/json.h does not fit, because it writes large numbers as texts.
#pragma once

#include <nlohmann/json.hpp>

#include "core/codec.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node::api {

/// A field of an optional member that is left out when it is empty, in place of null.
template <typename Class, typename Member>
struct OmittedField : baolian::Field<Class, Member> {
  static constexpr bool kIsOmitted = true;
};
#define OMITTED_FIELD(member, meaning)                         \
  ::baolian::node::api::OmittedField<Self, decltype(member)> { \
    { #member, &Self::member, {}, meaning }                    \
  }
/// A field whose type has a name, or fewer values, in the notation of answer_shape.h.
template <typename Class, typename Member>
struct ShapedField : baolian::Field<Class, Member> {
  std::string_view shape;
};
#define SHAPED_FIELD(member, shape, meaning)                  \
  ::baolian::node::api::ShapedField<Self, decltype(member)> { \
    {#member, &Self::member, {}, meaning}, shape              \
  }
/// A SHAPED_FIELD of a JSON value, which is left out when it is null.
template <typename Class>
struct OmittedJson : ShapedField<Class, nlohmann::json> {
  static constexpr bool kIsOmitted = true;
};
#define OMITTED_JSON(member, shape, meaning) \
  ::baolian::node::api::OmittedJson<Self> { SHAPED_FIELD(member, shape, meaning) }
/// The fields of this struct stand among those of the outer one; of an optional one, all or none.
#define INLINE_FIELDS(member) ::baolian::field("", &Self::member, "")

/// After FIELDS: members that only answers have, so that a stored or signed struct keeps its bytes.
#define ANSWER_FIELDS static constexpr auto kAnswerFields = ::baolian::FieldList

template <typename T, typename Visit>
void visit_answer_fields(const Visit& visit) {
  visit_fields<T>(visit);
  if constexpr (requires { T::kAnswerFields; }) T::kAnswerFields.apply(visit);
}

template <typename F>
concept IsOmitted = F::kIsOmitted;

void put_member(nlohmann::json& object, std::string_view name, nlohmann::json value,
                bool is_omitted);
/// Null if it is missing; the object itself for INLINE_FIELDS.
const nlohmann::json& member_or_null(const nlohmann::json& object, std::string_view name);
std::string member_shape(std::string_view name, bool may_be_missing, const std::string& shape,
                         std::string_view meaning);

/// Ids are hexadecimal, enums their names, and a missing option is null.
template <typename T>
nlohmann::json answer_json(const T& value) {
  if constexpr (kIsFixedBytes<T>) {
    return value.hex();
  } else if constexpr (kIsNumber<T>) {
    return value.value;
  } else if constexpr (CodecEnum<T>) {
    return enum_name(value);
  } else if constexpr (kIsOptional<T>) {
    return value ? answer_json(*value) : nlohmann::json();
  } else if constexpr (kIsVector<T>) {
    auto out = nlohmann::json::array();
    for (const auto& item : value) out.push_back(answer_json(item));
    return out;
  } else if constexpr (CodecStruct<T>) {
    auto out = nlohmann::json::object();
    visit_answer_fields<T>([&](const auto&... f) {
      (put_member(out, f.name, answer_json(value.*(f.member)),
                  IsOmitted<std::remove_cvref_t<decltype(f)>>),
       ...);
    });
    return out;
  } else {
    return value;
  }
}

template <typename T>
void read_json(const nlohmann::json& from, T& out);

template <typename T>
void read_member(const nlohmann::json& object, std::string_view name, T& out) {
  if constexpr (kIsOptional<T> && requires { T::value_type::kFields; }) {
    const auto has_first = [&](const auto& first, const auto&...) {
      return object.contains(first.name);
    };
    if (name.empty() && !visit_fields<typename T::value_type>(has_first)) return;
  }
  const nlohmann::json& member = member_or_null(object, name);
  if (!member.is_null()) read_json(member, out);
}

/// The reverse of answer_json(). Other releases have other members, so one that is missing or of
/// another type keeps its default, and an unknown name of an enum gives the value 0.
template <typename T>
void read_json(const nlohmann::json& from, T& out) {
  if constexpr (kIsFixedBytes<T> || CodecEnum<T>) {
    std::string text;
    read_json(from, text);
    if constexpr (CodecEnum<T>) {
      out = enum_from_name<T>(text).value_or(T{});
    } else if (const auto id = T::from_hex_text(text)) {
      out = *id;
    }
  } else if constexpr (kIsNumber<T>) {
    read_json(from, out.value);
  } else if constexpr (kIsOptional<T>) {
    read_json(from, out.emplace());
  } else if constexpr (kIsVector<T>) {
    if (!from.is_array()) return;
    for (const nlohmann::json& item : from) read_json(item, out.emplace_back());
  } else if constexpr (CodecStruct<T>) {
    visit_answer_fields<T>(
        [&](const auto&... f) { (read_member(from, f.name, out.*(f.member)), ...); });
  } else if constexpr (std::same_as<T, nlohmann::json>) {
    out = from;
  } else if constexpr (std::same_as<T, std::string_view>) {
    if (from.is_string()) out = from.get_ref<const std::string&>();
  } else if (CodecInteger<T> ? from.is_number_integer()
                             : from.type() == nlohmann::json(T{}).type()) {
    out = from.get<T>();
  }
}

template <CodecStruct T>
std::string members_of(bool may_be_missing = false);

/// What answer_json() makes of a type, in the notation of interfaces/systems/answer_shape.h.
template <typename T>
std::string shape_of() {
  if constexpr (kIsFixedBytes<T> || std::same_as<T, std::string>) {
    return "text";
  } else if constexpr (std::same_as<T, bool>) {
    return "bool";
  } else if constexpr (std::is_null_pointer_v<T>) {
    return "null";
  } else if constexpr (CodecEnum<T>) {
    std::string out;
    for (const std::string_view name : enum_names(T{})) {
      if (!name.empty()) out.append(out.empty() ? "'" : "|'").append(name).append("'");
    }
    return out;
  } else if constexpr (kIsOptional<T>) {
    return shape_of<typename T::value_type>() + "|null";
  } else if constexpr (kIsVector<T>) {
    return std::string("[").append(shape_of<typename T::value_type>()).append("]");
  } else if constexpr (requires { T::kSchema; }) {
    return std::string(T::kSchema).append("={").append(members_of<T>()).append("}");
  } else if constexpr (CodecStruct<T>) {
    return std::string("{").append(members_of<T>()).append("}");
  } else {
    static_assert(kIsNumber<T> || std::integral<T>);
    return "int";
  }
}

template <typename F>
std::string shape_of_field(const F& f, bool may_be_missing) {
  using Member = typename F::member_type;
  if constexpr (requires { f.shape; }) {
    return member_shape(f.name, may_be_missing || IsOmitted<F>, std::string(f.shape), f.meaning);
  } else if constexpr (IsOmitted<F>) {
    return member_shape(f.name, true, shape_of<typename Member::value_type>(), f.meaning);
  } else {
    if constexpr (CodecStruct<Member>) {
      if (f.name.empty()) return members_of<Member>(may_be_missing);
    } else if constexpr (requires { Member::value_type::kFields; }) {
      if (f.name.empty()) return members_of<typename Member::value_type>(true);
    }
    return member_shape(f.name, may_be_missing, shape_of<Member>(), f.meaning);
  }
}

template <CodecStruct T>
std::string members_of(bool may_be_missing) {
  std::string out;
  visit_answer_fields<T>(
      [&](const auto&... f) { (out.append(shape_of_field(f, may_be_missing)), ...); });
  return out;
}

/// `handler` takes an ApiCall and returns a Result of a struct with FIELDS.
template <typename Handler>
ApiHandler answer(Handler handler) {
  return [handler](const ApiCall& call) -> Result<std::string> {
    TRY(const auto value, handler(call));
    return answer_json(value).dump();
  };
}

}  // namespace baolian::node::api
