/// Result<T> holds a value or an Error. The member names are those of std::expected, but an Error
/// converts to it. It is for failures that can be expected: invalid input, refused requests,
/// missing objects. A wrong assumption of this program fails an ASSERT instead.
#pragma once

#include <cstdint>
#include <new>
#include <optional>
#include <string>
#include <type_traits>
#include <utility>

#include "core/assert.h"
#include "core/errc.h"

namespace baolian {

/// An error code with an explanation. `context` tells a person in a sentence what was wrong and
/// what to do. It never contains personal data.
struct Error {
  Errc code = Errc::internal;
  std::string context;
  /// The receipt code (contracts/codes.h), or from 0xF000 on a node's reason. Otherwise 0.
  std::uint16_t contract_code = 0;

  friend bool operator==(const Error&, const Error&) = default;
};

/// Makes an Error to be returned: `return fail(Errc::bad_hex, "odd number of digits");`
inline Error fail(Errc code, std::string context) { return Error{code, std::move(context)}; }

/// A union instead of std::variant: there are hundreds of T, and each variant costs the compiler
/// dozens of classes and functions.
template <typename T>
class [[nodiscard]] Result {
 public:
  using value_type = T;

  Result(T value) : value_(std::move(value)), has_value_(true) {}       // NOLINT: implicit
  Result(Error error) : error_(std::move(error)), has_value_(false) {}  // NOLINT: implicit
  Result(const Result& other) requires std::is_copy_constructible_v<T> { construct(other); }
  Result(Result&& other) noexcept { construct(std::move(other)); }
  Result& operator=(Result other) noexcept {
    destroy();
    construct(std::move(other));
    return *this;
  }
  ~Result() { destroy(); }

  bool has_value() const { return has_value_; }
  explicit operator bool() const { return has_value_; }

  /// Requires: has_value().
  T& value() & {
    ASSERT(has_value());
    return value_;
  }
  const T& value() const& {
    ASSERT(has_value());
    return value_;
  }
  T&& value() && {
    ASSERT(has_value());
    return std::move(value_);
  }
  T& operator*() & { return value(); }
  const T& operator*() const& { return value(); }
  T&& operator*() && { return std::move(*this).value(); }
  T* operator->() { return &value(); }
  const T* operator->() const { return &value(); }

  /// Requires: !has_value().
  const Error& error() const& {
    ASSERT(!has_value());
    return error_;
  }
  Error&& error() && {
    ASSERT(!has_value());
    return std::move(error_);
  }

 private:
  template <typename Other>
  void construct(Other&& other) {
    has_value_ = other.has_value_;
    if (has_value_) {
      new (&value_) T(std::forward<Other>(other).value_);
    } else {
      new (&error_) Error(std::forward<Other>(other).error_);
    }
  }
  void destroy() {
    if (has_value_) {
      value_.~T();
    } else {
      error_.~Error();
    }
  }

  union {
    T value_;
    Error error_;
  };
  bool has_value_;
};

template <>
class [[nodiscard]] Result<void> {
 public:
  using value_type = void;

  Result() = default;
  Result(Error error) : error_(std::move(error)) {}  // NOLINT: implicit

  bool has_value() const { return !error_.has_value(); }
  explicit operator bool() const { return has_value(); }
  void value() const { ASSERT(has_value()); }

  /// Requires: !has_value().
  const Error& error() const& {
    ASSERT(!has_value());
    return *error_;
  }
  Error&& error() && {
    ASSERT(!has_value());
    return std::move(*error_);
  }

 private:
  std::optional<Error> error_;
};

/// The success of an operation that has nothing to return.
inline Result<void> ok() { return {}; }

}  // namespace baolian

#define BAOLIAN_TRY_JOIN2(a, b) a##b
#define BAOLIAN_TRY_JOIN(a, b) BAOLIAN_TRY_JOIN2(a, b)
#define BAOLIAN_TRY_VALUE(temporary, target, expression)           \
  auto temporary = (expression);                                   \
  if (!temporary.has_value()) return std::move(temporary).error(); \
  target = *std::move(temporary)

/// `TRY(auto x, f())` assigns the value of a Result, `TRY(f())` only checks for success. After an
/// error both return it from the enclosing function.
#define BAOLIAN_TRY_PICK(_1, _2, name, ...) name
#define BAOLIAN_TRY_1(expression)                                                      \
  do {                                                                                 \
    auto baolian_try_result = (expression);                                            \
    if (!baolian_try_result.has_value()) return std::move(baolian_try_result).error(); \
  } while (false)
#define BAOLIAN_TRY_2(target, expression) \
  BAOLIAN_TRY_VALUE(BAOLIAN_TRY_JOIN(baolian_try_, __LINE__), target, expression)
#define TRY(...) BAOLIAN_TRY_PICK(__VA_ARGS__, BAOLIAN_TRY_2, BAOLIAN_TRY_1)(__VA_ARGS__)
