/// The canonical codec: Borsh's format, decoded strictly. Little-endian fixed integers; a u32
/// length before bytes, texts and lists; one tag byte for options, booleans, enums and variants;
/// structs are their fields in order. One value has one encoding: decode(encode(x)) == x and
/// encode(decode(b)) == b.
///
/// A struct declares its fields once. The binary format, the JSON form (ledger/json.h) and the
/// tables of docs/spec/formats.md (core/codec_table.h) follow from this declaration:
///
///   struct Ping {
///     Version<1> version;
///     Height height;
///     Bytes payload;
///     FIELDS(Ping){
///         FIELD(height, "newest certified height"),
///         FIELD(payload, at_most(64), "anything"),
///     };
///   };
///
/// A member `Version<V> version` is the first field without being listed.
/// A released struct grows by ADDED_FIELD(member, ...) after its FIELDS. While that is empty,
/// the bytes are those of version V. Otherwise the version is V + 1, and the member comes last.
/// An enum needs a function `constexpr auto enum_names(E)` beside it. It returns the names in the
/// order of the values. An empty name marks a number that is no value.
#pragma once

#include <array>
#include <concepts>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "core/bytes.h"
#include "core/ids.h"
#include "core/result.h"

namespace baolian {

/// The first byte of every top-level object. Another value in the input gives
/// Errc::unknown_version.
template <std::uint8_t V>
struct Version {
  static constexpr std::uint8_t kValue = V;
  friend bool operator==(const Version&, const Version&) = default;
};

/// Limits of a field of variable length, in bytes for texts and byte strings, in items for lists.
struct Limits {
  std::uint32_t max = 0;
  std::uint32_t min = 0;
  bool ascending = false;      ///< items must be strictly ascending: a set
  std::uint32_t item_max = 0;  ///< maximum size of one item, if items are byte strings or texts
};

constexpr Limits at_most(std::uint32_t max) { return {.max = max}; }
constexpr Limits between(std::uint32_t min, std::uint32_t max) { return {.max = max, .min = min}; }
constexpr Limits set_of(std::uint32_t max) { return {.max = max, .ascending = true}; }
constexpr Limits list_of_bytes(std::uint32_t max, std::uint32_t item_max) {
  return {.max = max, .item_max = item_max};
}

template <typename Class, typename Member>
struct Field {
  using member_type = Member;
  std::string_view name;
  Member Class::*member;
  Limits limits;
  std::string_view meaning;
};

template <std::size_t I, typename F>
struct FieldAt {
  F field;
};
template <typename Indices, typename... F>
struct FieldSequence;
/// The fields of a type, in wire order. Replaces std::tuple, which made files that include many
/// types compile seconds slower.
template <std::size_t... I, typename... F>
struct FieldSequence<std::index_sequence<I...>, F...> : FieldAt<I, F>... {
  template <typename Visit, typename... First>
  constexpr decltype(auto) apply(Visit& visit, const First&... first) const {
    return visit(first..., static_cast<const FieldAt<I, F>&>(*this).field...);
  }
};
template <typename... F>
struct FieldList : FieldSequence<std::index_sequence_for<F...>, F...> {
  constexpr FieldList(const F&... fields)
      : FieldSequence<std::index_sequence_for<F...>, F...>{{fields}...} {}
};

/// Begins the list of a struct's fields, and gives it its name in formats.md and an operator==.
#define FIELDS(Type) NAMED_FIELDS(Type, #Type)
#define NAMED_FIELDS(Type, name)                                       \
  using Self = Type;                                                   \
  bool operator==(const Type&) const = default;                        \
  [[maybe_unused]] static constexpr std::string_view kTypeName = name; \
  [[maybe_unused]] static constexpr auto kFields = ::baolian::FieldList
/// A member, its limits if its length varies, and its meaning.
#define FIELD(member, ...) ::baolian::field(#member, &Self::member, __VA_ARGS__)
#define ADDED_FIELD(...) static constexpr auto kAddedField = FIELD(__VA_ARGS__)

template <typename T>
inline constexpr bool kIsVector = false;
template <typename T>
inline constexpr bool kIsVector<std::vector<T>> = true;
template <typename T>
inline constexpr bool kIsOptional = false;
template <typename T>
inline constexpr bool kIsOptional<std::optional<T>> = true;
template <typename T>
inline constexpr bool kIsVariant = false;
template <typename... T>
inline constexpr bool kIsVariant<std::variant<T...>> = true;
template <typename T>
inline constexpr bool kIsVersion = false;
template <std::uint8_t V>
inline constexpr bool kIsVersion<Version<V>> = true;
template <typename T>
inline constexpr bool kIsFixedBytes = false;
template <typename Tag, std::size_t N>
inline constexpr bool kIsFixedBytes<FixedBytes<Tag, N>> = true;
template <typename T>
inline constexpr bool kIsNumber = false;
template <typename Tag>
inline constexpr bool kIsNumber<Number<Tag>> = true;

template <typename T>
concept CodecStruct = requires {
  T::kFields;
};
template <typename T>
concept CodecInteger = std::integral<T> && !std::same_as<T, bool>;
template <typename T>
concept CodecEnum = std::is_enum_v<T> && requires(T t) {
  enum_names(t);
};
template <typename T>
inline constexpr bool kNeedsLimits = kIsVector<T> || std::same_as<T, std::string>;

/// A field of fixed size, or a struct, option, variant or enum.
template <typename Class, typename Member>
constexpr Field<Class, Member> field(std::string_view name, Member Class::*member,
                                     std::string_view meaning) {
  static_assert(!kNeedsLimits<Member>, "lists, texts and byte strings need at_most(n)");
  return {name, member, {}, meaning};
}

/// A field of variable length.
template <typename Class, typename Member>
constexpr Field<Class, Member> field(std::string_view name, Member Class::*member, Limits limits,
                                     std::string_view meaning) {
  return {name, member, limits, meaning};
}

template <typename T>
concept Versioned = kIsVersion<decltype(T::version)>;

template <typename T>
concept Extended = Versioned<T> && requires {
  T::kAddedField;
};
template <Extended T>
inline constexpr std::uint8_t kExtendedVersion = decltype(T::version)::kValue + 1;

/// Whether the value needs the version with the ADDED_FIELD.
template <typename T>
constexpr bool has_added_field(const T& v) {
  if constexpr (Extended<T>) {
    return v.*(T::kAddedField.member) != typename decltype(T::kAddedField)::member_type{};
  } else {
    return false;
  }
}

/// Calls visit(field...) once, with all FIELDS of T in wire order.
template <CodecStruct T, typename Visit>
constexpr decltype(auto) visit_fields(Visit&& visit) {
  if constexpr (Versioned<T>) {
    return T::kFields.apply(visit, field("version", &T::version, "format version"));
  } else {
    return T::kFields.apply(visit);
  }
}

/// True if `value` is one of the enum's named values.
template <CodecEnum E>
constexpr bool is_enum_value(std::uint64_t value) {
  constexpr auto names = enum_names(E{});
  return value < names.size() && !names[static_cast<std::size_t>(value)].empty();
}

/// The declared name; empty if `e` is no named value.
template <CodecEnum E>
constexpr std::string_view enum_name(E e) {
  constexpr auto names = enum_names(E{});
  const auto index = static_cast<std::size_t>(e);
  return index < names.size() ? names[index] : std::string_view{};
}

/// The value with this name.
template <CodecEnum E>
constexpr std::optional<E> enum_from_name(std::string_view name) {
  constexpr auto names = enum_names(E{});
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (!names[i].empty() && names[i] == name) return static_cast<E>(i);
  }
  return std::nullopt;
}

// ---------------------------------------------------------------- encoding

/// The size of encode(v), in bytes.
template <typename T>
constexpr std::size_t encoded_size(const T& v) {
  if constexpr (kIsVersion<T> || std::same_as<T, bool>) {
    return 1;
  } else if constexpr (CodecInteger<T>) {
    return sizeof(T);
  } else if constexpr (CodecEnum<T>) {
    return sizeof(std::underlying_type_t<T>);
  } else if constexpr (kIsFixedBytes<T>) {
    return T::kSize;
  } else if constexpr (kIsNumber<T>) {
    return sizeof(v.value);
  } else if constexpr (std::same_as<T, Bytes> || std::same_as<T, std::string>) {
    return sizeof(std::uint32_t) + v.size();
  } else if constexpr (kIsVector<T>) {
    std::size_t size = sizeof(std::uint32_t);
    for (const auto& item : v) size += encoded_size(item);
    return size;
  } else if constexpr (kIsOptional<T>) {
    return 1 + (v.has_value() ? encoded_size(*v) : 0);
  } else if constexpr (kIsVariant<T>) {
    return 1 + std::visit([](const auto& alternative) { return encoded_size(alternative); }, v);
  } else {
    static_assert(CodecStruct<T>, "type has no canonical form");
    std::size_t added = 0;
    if constexpr (Extended<T>) {
      if (has_added_field(v)) added = encoded_size(v.*(T::kAddedField.member));
    }
    return visit_fields<T>(
        [&](const auto&... f) { return (added + ... + encoded_size(v.*(f.member))); });
  }
}

/// Writes canonical bytes into memory that the caller provides. Requires: encoded_size() bytes of
/// room, and values within their declared limits. The Decoder checks the same limits.
class ByteWriter {
 public:
  explicit ByteWriter(std::uint8_t* at) : at_(at) {}

  /// The position after the last written byte.
  std::uint8_t* at() const { return at_; }

  template <CodecInteger T>
  void integer(T value) {
    const auto bits = static_cast<std::uint64_t>(value);
    for (std::size_t i = 0; i < sizeof(T); ++i) at_[i] = static_cast<std::uint8_t>(bits >> (8 * i));
    at_ += sizeof(T);
  }
  void raw(BytesView bytes) {
    if (!bytes.empty()) std::memcpy(at_, bytes.data(), bytes.size());
    at_ += bytes.size();
  }
  void length(std::size_t size) {
    ASSERT(size <= UINT32_MAX);
    integer(static_cast<std::uint32_t>(size));
  }

  template <typename T>
  void value(const T& v, const Limits& limits = {}) {
    if constexpr (kIsVersion<T>) {
      integer(T::kValue);
    } else if constexpr (std::same_as<T, bool>) {
      integer(static_cast<std::uint8_t>(v ? 1 : 0));
    } else if constexpr (CodecInteger<T>) {
      integer(v);
    } else if constexpr (CodecEnum<T>) {
      ASSERT(is_enum_value<T>(static_cast<std::uint64_t>(v)));
      integer(std::to_underlying(v));
    } else if constexpr (kIsFixedBytes<T>) {
      raw(v.view());
    } else if constexpr (kIsNumber<T>) {
      integer(v.value);
    } else if constexpr (std::same_as<T, Bytes>) {
      bytes(v, limits);
    } else if constexpr (std::same_as<T, std::string>) {
      bytes(as_bytes(v), limits);
    } else if constexpr (kIsVector<T>) {
      ASSERT(v.size() >= limits.min && v.size() <= limits.max);
      length(v.size());
      for (const auto& item : v) value(item, at_most(limits.item_max));
    } else if constexpr (kIsOptional<T>) {
      integer(static_cast<std::uint8_t>(v.has_value() ? 1 : 0));
      if (v.has_value()) value(*v, limits);
    } else if constexpr (kIsVariant<T>) {
      integer(static_cast<std::uint8_t>(v.index()));
      std::visit([this](const auto& alternative) { value(alternative); }, v);
    } else {
      static_assert(CodecStruct<T>, "type has no canonical form");
      [[maybe_unused]] std::uint8_t* const version = at_;
      visit_fields<T>([&](const auto&... f) { (value(v.*(f.member), f.limits), ...); });
      if constexpr (Extended<T>) {
        if (!has_added_field(v)) return;
        *version = kExtendedVersion<T>;
        value(v.*(T::kAddedField.member), T::kAddedField.limits);
      }
    }
  }

 private:
  void bytes(BytesView v, const Limits& limits) {
    ASSERT(v.size() >= limits.min && v.size() <= limits.max);
    length(v.size());
    raw(v);
  }

  std::uint8_t* at_;
};

/// Appends canonical bytes to a byte string that it does not own.
class Encoder {
 public:
  explicit Encoder(Bytes& out) : out_(out) {}

  template <CodecInteger T>
  void integer(T value) {
    more(sizeof(T)).integer(value);
  }
  void raw(BytesView bytes) { append(out_, bytes); }
  void length(std::size_t size) { more(sizeof(std::uint32_t)).length(size); }
  /// Requires: values within their declared limits.
  template <typename T>
  void value(const T& v) {
    more(encoded_size(v)).value(v);
  }

 private:
  ByteWriter more(std::size_t bytes) {
    const std::size_t before = out_.size();
    out_.resize(before + bytes);
    return ByteWriter(out_.data() + before);
  }

  Bytes& out_;
};

/// The canonical bytes of a value.
template <typename T>
Bytes encode(const T& v) {
  Bytes out(encoded_size(v));
  ByteWriter(out.data()).value(v);
  return out;
}

/// Like encode(), but replaces the content of `out` and reuses its memory. The view is valid until
/// `out` changes.
template <typename T>
BytesView encode_into(Bytes& out, const T& v) {
  out.resize(encoded_size(v));
  ByteWriter(out.data()).value(v);
  return out;
}

// ---------------------------------------------------------------- decoding

/// Reads canonical bytes. Every error names the field in which it was found. Lengths are checked
/// against their limit and the remaining input before memory is allocated.
class Decoder {
 public:
  explicit Decoder(BytesView in) : in_(in) {}

  std::size_t remaining() const { return in_.size(); }

  /// Returns: Errc::trailing_bytes if input remains.
  Result<void> finish() const;

  /// Returns: Errc::truncated.
  template <CodecInteger T>
  Result<void> integer(T& out) {
    return outcome(read_integer(out));
  }
  /// Returns: the errors of decode(), except Errc::trailing_bytes.
  template <typename T>
  Result<void> value(T& out, const Limits& limits = {}) {
    return outcome(read(out, limits));
  }

 private:
  /// The functions below set error_ and return false after an error. Returning a Result for every
  /// field would take longer than reading the field.
  template <CodecInteger T>
  bool read_integer(T& out) {
    if (in_.size() < sizeof(T)) return truncated();
    using Unsigned = std::make_unsigned_t<T>;
    std::uint64_t value = 0;
    for (std::size_t i = 0; i < sizeof(T); ++i) value |= std::uint64_t{in_[i]} << (8 * i);
    out = static_cast<T>(static_cast<Unsigned>(value));
    in_ = in_.subspan(sizeof(T));
    return true;
  }

  template <typename T>
  bool read(T& out, const Limits& limits = {}) {
    if constexpr (kIsVersion<T>) {
      return version(T::kValue);
    } else if constexpr (std::same_as<T, bool>) {
      return boolean(out);
    } else if constexpr (CodecInteger<T>) {
      return read_integer(out);
    } else if constexpr (CodecEnum<T>) {
      std::underlying_type_t<T> raw{};
      if (!read_integer(raw)) return false;
      if (!is_enum_value<T>(static_cast<std::uint64_t>(raw)))
        return bad_enum(static_cast<std::uint64_t>(raw));
      out = static_cast<T>(raw);
      return true;
    } else if constexpr (kIsFixedBytes<T>) {
      return fixed(out.bytes);
    } else if constexpr (kIsNumber<T>) {
      return read_integer(out.value);
    } else if constexpr (std::same_as<T, Bytes>) {
      return bytes(out, limits);
    } else if constexpr (std::same_as<T, std::string>) {
      return text(out, limits);
    } else if constexpr (kIsVector<T>) {
      return list(out, limits);
    } else if constexpr (kIsOptional<T>) {
      bool present = false;
      if (!boolean(present)) return false;
      out.reset();
      return !present || read(out.emplace(), limits);
    } else if constexpr (kIsVariant<T>) {
      std::uint8_t tag = 0;
      return read_integer(tag) &&
             alternative(out, tag, std::make_index_sequence<std::variant_size_v<T>>());
    } else {
      static_assert(CodecStruct<T>, "type has no canonical form");
      const auto fields = [&](const auto&... f) { return (read_field(out, f) && ...); };
      if constexpr (Extended<T>) {
        out.*(T::kAddedField.member) = {};
        if (!in_.empty() && in_[0] == kExtendedVersion<T>) {
          in_ = in_.subspan(1);
          return T::kFields.apply(fields) && read_field(out, T::kAddedField) &&
                 (has_added_field(out) ||
                  at_place(Errc::not_canonical, "its added field is empty"));
        }
      }
      return visit_fields<T>(fields);
    }
  }

  template <typename T, typename F>
  bool read_field(T& out, const F& field) {
    const std::string_view outer = place_;
    place_ = field.name;
    if (!read(out.*(field.member), field.limits)) return false;
    place_ = outer;
    return true;
  }

  template <typename V, std::size_t... I>
  bool alternative(V& out, std::uint8_t tag, std::index_sequence<I...>) {
    if (tag >= sizeof...(I)) return bad_enum(tag);
    bool good = false;
    static_cast<void>(((tag == I && (good = read(out.template emplace<I>()), true)) || ...));
    return good;
  }

  template <typename T>
  bool list(std::vector<T>& out, const Limits& limits) {
    std::uint32_t count = 0;
    if (!list_length(count, limits)) return false;
    out.clear();
    out.reserve(count < 64 ? count : 64);
    for (std::uint32_t i = 0; i < count; ++i) {
      if (!read(out.emplace_back(), at_most(limits.item_max))) return false;
      if constexpr (std::totally_ordered<T>) {
        if (limits.ascending && i > 0 && !(out[i - 1] < out[i])) return not_ascending();
      } else {
        ASSERT(!limits.ascending);
      }
    }
    return true;
  }

  bool version(std::uint8_t expected);
  bool boolean(bool& out);
  bool fixed(std::span<std::uint8_t> out);
  bool bytes(Bytes& out, const Limits& limits);
  bool text(std::string& out, const Limits& limits);
  bool list_length(std::uint32_t& count, const Limits& limits);
  bool truncated();
  bool bad_enum(std::uint64_t value);
  bool not_ascending();
  bool at_place(Errc code, const std::string& what);
  Result<void> outcome(bool good);

  BytesView in_;
  std::string_view place_ = "object";
  std::optional<Error> error_;
};

/// Decodes one value from all of `in`.
/// Returns: Errc::truncated, trailing_bytes, limit_exceeded, not_canonical, unknown_version,
/// bad_utf8.
template <typename T>
Result<T> decode(BytesView in) {
  T out{};
  Decoder decoder(in);
  TRY(decoder.value(out));
  TRY(decoder.finish());
  return out;
}

}  // namespace baolian
