#include "crypto/hash.h"

// OpenSSL deprecates the SHA256_* functions in favour of EVP. They hash a tree node in 82 ns, EVP
// in 128 ns, and a block needs tens of thousands of these hashes.
#define OPENSSL_SUPPRESS_DEPRECATED
#include <openssl/core_dispatch.h>
#include <openssl/evp.h>
#include <openssl/provider.h>
#include <openssl/sha.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <variant>

#include "crypto/openssl.h"

#if defined(__x86_64__)
#include <nmmintrin.h>
#endif

namespace baolian::crypto {
namespace {

/// One SHA-256 computation. finish() resets it for the next one.
class Sha256Context {
 public:
  Sha256Context() { restart(); }

  void update(BytesView bytes) {
    if (bytes.empty()) return;
    ASSERT(SHA256_Update(&context_, bytes.data(), bytes.size()) == 1);
  }

  Hash finish() {
    Hash out;
    ASSERT(SHA256_Final(out.bytes.data(), &context_) == 1);
    restart();
    return out;
  }

 private:
  void restart() { ASSERT(SHA256_Init(&context_) == 1); }

  SHA256_CTX context_;
};

/// SM3 as OpenSSL's provider offers it. EVP calls the same functions, but allocates a context for
/// each hash.
struct Sm3Functions {
  OSSL_FUNC_digest_newctx_fn* make = nullptr;
  OSSL_FUNC_digest_freectx_fn* free = nullptr;
  OSSL_FUNC_digest_init_fn* init = nullptr;
  OSSL_FUNC_digest_update_fn* update = nullptr;
  OSSL_FUNC_digest_final_fn* finish = nullptr;
  void* provider_context = nullptr;
};

Sm3Functions find_sm3() {
  // The reference keeps the provider loaded.
  static const EVP_MD* const sm3 = made(EVP_MD_fetch(nullptr, SN_sm3, nullptr));
  const OSSL_PROVIDER* const provider = EVP_MD_get0_provider(sm3);
  int is_temporary = 0;
  const OSSL_ALGORITHM* algorithm =
      made(OSSL_PROVIDER_query_operation(provider, OSSL_OP_DIGEST, &is_temporary));
  while (!std::string_view(made(algorithm->algorithm_names)).starts_with(SN_sm3)) ++algorithm;
  const auto entry = [algorithm](int id) {
    const OSSL_DISPATCH* at = algorithm->implementation;
    for (; at->function_id != id; ++at) ASSERT(at->function_id != 0);
    return at;
  };
  return {OSSL_FUNC_digest_newctx(entry(OSSL_FUNC_DIGEST_NEWCTX)),
          OSSL_FUNC_digest_freectx(entry(OSSL_FUNC_DIGEST_FREECTX)),
          OSSL_FUNC_digest_init(entry(OSSL_FUNC_DIGEST_INIT)),
          OSSL_FUNC_digest_update(entry(OSSL_FUNC_DIGEST_UPDATE)),
          OSSL_FUNC_digest_final(entry(OSSL_FUNC_DIGEST_FINAL)),
          OSSL_PROVIDER_get0_provider_ctx(provider)};
}

class Sm3Context {
 public:
  Sm3Context() { restart(); }

  void update(BytesView bytes) {
    ASSERT(sm3().update(context_.get(), bytes.data(), bytes.size()) == 1);
  }

  Hash finish() {
    Hash out;
    std::size_t size = 0;
    ASSERT(sm3().finish(context_.get(), out.bytes.data(), &size, Hash::kSize) == 1);
    restart();
    return out;
  }

 private:
  static const Sm3Functions& sm3() {
    static const Sm3Functions functions = find_sm3();
    return functions;
  }
  void restart() { ASSERT(sm3().init(context_.get(), nullptr) == 1); }

  std::unique_ptr<void, OSSL_FUNC_digest_freectx_fn*> context_{
      made(sm3().make(sm3().provider_context)), sm3().free};
};

/// `compute` gets a fresh context of the suite, and must finish it.
Hash with_context(const auto& compute) {
  if (suite() == Suite::sm) {
    thread_local Sm3Context context;
    return compute(context);
  }
  Sha256Context context;
  return compute(context);
}

// ------------------------------------------------------------------ CRC-32C

using CrcTables = std::array<std::array<std::uint32_t, 256>, 8>;

/// Tables for processing eight bytes per step. Table 0 is the usual byte-wise table of the reversed
/// polynomial.
constexpr CrcTables make_crc_tables() {
  constexpr std::uint32_t kCastagnoli = 0x82F63B78U;
  CrcTables tables{};
  for (std::uint32_t i = 0; i < 256; ++i) {
    std::uint32_t crc = i;
    for (int bit = 0; bit < 8; ++bit) crc = (crc >> 1) ^ ((crc & 1) != 0 ? kCastagnoli : 0);
    tables[0][i] = crc;
  }
  for (std::size_t t = 1; t < tables.size(); ++t) {
    for (std::size_t i = 0; i < 256; ++i) {
      const std::uint32_t previous = tables[t - 1][i];
      tables[t][i] = (previous >> 8) ^ tables[0][previous & 0xFF];
    }
  }
  return tables;
}

constexpr CrcTables kCrcTables = make_crc_tables();

std::uint32_t crc32c_by_tables(std::uint32_t crc, BytesView bytes) {
  while (bytes.size() >= 8) {
    std::uint32_t next = 0;
    for (std::size_t i = 0; i < 8; ++i) {
      const std::uint32_t from_crc = i < 4 ? (crc >> (8 * i)) & 0xFF : 0;
      next ^= kCrcTables[7 - i][from_crc ^ bytes[i]];
    }
    crc = next;
    bytes = bytes.subspan(8);
  }
  for (const std::uint8_t b : bytes) crc = (crc >> 8) ^ kCrcTables[0][(crc ^ b) & 0xFF];
  return crc;
}

#if defined(__x86_64__)
__attribute__((target("sse4.2"))) std::uint32_t crc32c_by_instruction(std::uint32_t crc,
                                                                      BytesView bytes) {
  std::uint64_t wide = crc;
  while (bytes.size() >= 8) {
    std::uint64_t word = 0;
    std::memcpy(&word, bytes.data(), sizeof word);
    wide = _mm_crc32_u64(wide, word);
    bytes = bytes.subspan(8);
  }
  auto narrow = static_cast<std::uint32_t>(wide);
  for (const std::uint8_t b : bytes) narrow = _mm_crc32_u8(narrow, b);
  return narrow;
}
#endif

}  // namespace

struct Digest::State {
  std::variant<Sha256Context, Sm3Context> context;
};

Digest::Digest(Suite of) : state_(std::make_unique<State>()) {
  if (of == Suite::sm) state_->context.emplace<Sm3Context>();
}
Digest::~Digest() = default;

Digest& Digest::update(BytesView bytes) {
  std::visit([bytes](auto& context) { context.update(bytes); }, state_->context);
  return *this;
}

Hash Digest::finish() {
  return std::visit([](auto& context) { return context.finish(); }, state_->context);
}

Hash digest(std::initializer_list<BytesView> parts) { return hash_in_domain({}, parts); }

Hash sha256(BytesView bytes) { return Sha256().update(bytes).finish(); }

Hash hash_in_domain(std::string_view domain, std::initializer_list<BytesView> parts) {
  return with_context([&](auto& context) {
    context.update(as_bytes(domain));
    for (const BytesView part : parts) context.update(part);
    return context.finish();
  });
}

// A person's list needs an HMAC for each day. That of libsodium does not use the processor's SHA
// instructions, and that of OpenSSL allocates a context for each key.
Hash hmac(BytesView key, std::initializer_list<BytesView> parts) {
  constexpr std::uint8_t kInner = 0x36;
  constexpr std::uint8_t kOuter = 0x5c;
  std::array<std::uint8_t, SHA256_CBLOCK> pad{};  // SM3 has the same block
  std::ranges::copy(key.size() > pad.size() ? digest(key).view() : key, pad.begin());
  return with_context([&](auto& context) {
    for (std::uint8_t& byte : pad) byte ^= kInner;
    context.update(pad);
    for (const BytesView part : parts) context.update(part);
    const Hash inner = context.finish();
    for (std::uint8_t& byte : pad) byte ^= kInner ^ kOuter;
    context.update(pad);
    sodium_memzero(pad.data(), pad.size());
    context.update(inner.view());
    return context.finish();
  });
}

std::uint32_t crc32c(BytesView bytes, std::uint32_t seed) {
#if defined(__x86_64__)
  static const bool has_instruction = __builtin_cpu_supports("sse4.2") != 0;
  if (has_instruction) return ~crc32c_by_instruction(~seed, bytes);
#endif
  return ~crc32c_by_tables(~seed, bytes);
}

std::uint32_t crc32c_portable(BytesView bytes, std::uint32_t seed) {
  return ~crc32c_by_tables(~seed, bytes);
}

}  // namespace baolian::crypto
