/// RECORD declares a struct of the API together with its FIELDS. The type of a member decides how
/// it is parsed, checked, written and documented:
///
///   RECORD(In,
///          (ClaimId, claim, "its id", .place = Place::path),
///          (std::optional<std::uint64_t>, limit, "of the page", .is_positive = true));
///
/// Each member has a type, a name, a description and members of InputRule. A trailing underscore
/// is not part of the name: `class_`. A type with a comma needs an alias.
#pragma once

#include <algorithm>
#include <boost/preprocessor/variadic/to_seq.hpp>
#include <map>
#include <nlohmann/json_fwd.hpp>

#include "core/codec.h"

namespace baolian::node::v1 {

template <std::size_t N>
struct Literal {
  constexpr Literal(const char (&from)[N]) { std::copy_n(from, N, letters); }
  constexpr std::string_view text() const { return {letters, N - 1}; }
  char letters[N] = {};
};

// These types exist only in declarations. A member has the type after "=".
/// = std::optional<T>. An answer leaves it out when it is empty; a plain optional is null then.
template <typename T>
struct Omitted {};
/// = T. Its members stand among those of the outer struct; of an optional, all or none.
template <typename T>
struct Inline {};
/// = std::string, one of the words in "open|paid". For words that no enum of the program has.
template <Literal Words>
struct OneOf {};
/// = T, which has this name in the OpenAPI document.
template <Literal Name, typename T>
struct Named {};
/// = nlohmann::json, an object with rules of its own, such as a FHIR resource.
struct AnyObject {};

/// An object whose members have any names.
template <typename T>
using Map = std::map<std::string, T>;

/// What a declared type says. `Value` is the type of the member.
template <typename T>
struct Declared {
  using Value = T;
};
template <typename T>
using Value = typename Declared<T>::Value;
template <typename T>
struct Declared<std::optional<T>> {
  using Value = std::optional<v1::Value<T>>;
};
template <typename T>
struct Declared<std::vector<T>> {
  using Value = std::vector<v1::Value<T>>;
};
template <typename T>
struct Declared<Map<T>> {
  using Value = Map<v1::Value<T>>;
  using OfAnyName = T;
};
template <typename T>
struct Declared<Omitted<T>> {
  using Value = std::optional<v1::Value<T>>;
  using IfPresent = T;
};
template <typename T>
struct Declared<Inline<T>> {
  using Value = v1::Value<T>;
  using Inlined = T;
};
template <Literal Words>
struct Declared<OneOf<Words>> {
  using Value = std::string;
  static constexpr std::string_view kWords = Words.text();
};
template <Literal Name, typename T>
struct Declared<Named<Name, T>> {
  using Value = v1::Value<T>;
  using Unnamed = T;
  static constexpr std::string_view kName = Name.text();
};
template <>
struct Declared<AnyObject> {
  using Value = nlohmann::json;
};

template <typename T>
concept IsOmitted = requires {
  typename Declared<T>::IfPresent;
};
template <typename T>
concept IsInline = requires {
  typename Declared<T>::Inlined;
};
template <typename T>
concept IsMap = requires {
  typename Declared<T>::OfAnyName;
};
template <typename T>
concept IsOneOf = requires {
  Declared<T>::kWords;
};
template <typename T>
concept IsNamed = requires {
  Declared<T>::kName;
};

enum class Place : std::uint8_t {
  usual,  ///< the JSON body; the query of a route that has none
  query,
  path,  ///< the next star
};

struct InputRule {
  Place place = Place::usual;
  bool is_required = false;
  bool is_positive = false;
  std::uint64_t max = 0;         ///< of a number, or of the bytes of a text; 0: none
  bool is_also_in_body = false;  ///< of the path: the body may repeat it, and that is not read
};

template <typename Class, typename Type>
struct DeclaredField : baolian::Field<Class, Value<Type>> {
  using declared_type = Type;
  InputRule rule;
};

template <typename Type, typename Class>
constexpr DeclaredField<Class, Type> declared_field(std::string_view name,
                                                    Value<Type> Class::*member,
                                                    std::string_view meaning, InputRule rule) {
  if (name.ends_with('_')) name.remove_suffix(1);
  return {{IsInline<Type> ? "" : name, member, {}, meaning}, rule};
}

/// The declared type of a field. A FIELD of core/codec.h has that of its member.
template <typename F>
struct TypeOfField {
  using Type = typename F::member_type;
};
template <typename Class, typename T>
struct TypeOfField<DeclaredField<Class, T>> {
  using Type = T;
};
template <typename F>
using TypeOf = typename TypeOfField<F>::Type;

}  // namespace baolian::node::v1

/// In a list of FIELDS: a member that the struct declares itself, with its declared type.
#define FIELD_AS(Type, member, meaning, ...) \
  ::baolian::node::v1::declared_field<Type>(#member, &Self::member, meaning, {__VA_ARGS__})

// Two macros take turns over the sequence ((a))((b)), and the last name is pasted to nothing.
#define BAOLIAN_MEMBER(Type, member, ...) ::baolian::node::v1::Value<Type> member = {};
#define BAOLIAN_MEMBERS_A(one) BAOLIAN_MEMBER one BAOLIAN_MEMBERS_B
#define BAOLIAN_MEMBERS_B(one) BAOLIAN_MEMBER one BAOLIAN_MEMBERS_A
#define BAOLIAN_MEMBERS_A_END
#define BAOLIAN_MEMBERS_B_END
#define BAOLIAN_FIELDS_A(one) FIELD_AS one, BAOLIAN_FIELDS_B
#define BAOLIAN_FIELDS_B(one) FIELD_AS one, BAOLIAN_FIELDS_A
#define BAOLIAN_FIELDS_A_END
#define BAOLIAN_FIELDS_B_END
#define BAOLIAN_PASTE_END(...) __VA_ARGS__##_END
#define BAOLIAN_END(...) BAOLIAN_PASTE_END(__VA_ARGS__)
#define BAOLIAN_RECORD_BODY(Name, members) \
  BAOLIAN_END(BAOLIAN_MEMBERS_A members)   \
  FIELDS(Name){BAOLIAN_END(BAOLIAN_FIELDS_A members)};

#define RECORD(Name, ...)                                            \
  struct Name {                                                      \
    BAOLIAN_RECORD_BODY(Name, BOOST_PP_VARIADIC_TO_SEQ(__VA_ARGS__)) \
  }
