#include "crypto/oprf.h"

#include <sodium.h>

#include <algorithm>
#include <string>

#include "crypto/secret.h"

namespace baolian::crypto::oprf {
namespace {

Error no_element() { return fail(Errc::bad_group_element, "a value is no element of the group"); }

Bytes in_context(std::string_view name) {
  return to_bytes(std::string(name) + "OPRFV1-\x02-ristretto255-SHA512");
}

/// Each part after its length.
Bytes framed(std::initializer_list<BytesView> parts, std::string_view end = "") {
  Bytes out;
  for (const BytesView part : parts) {
    append_big_endian(out, part.size(), 2);
    append(out, part);
  }
  append(out, as_bytes(end));
  return out;
}

Output sha512(std::initializer_list<BytesView> parts) {
  crypto_hash_sha512_state state;
  crypto_hash_sha512_init(&state);
  for (const BytesView part : parts) crypto_hash_sha512_update(&state, part.data(), part.size());
  Output out;
  crypto_hash_sha512_final(&state, out.bytes.data());
  return out;
}

/// expand_message_xmd of RFC 9380 for 64 bytes, which is one block.
Output expand(BytesView message, std::string_view name) {
  constexpr std::array<std::uint8_t, 128> kPadding{};
  constexpr std::array<std::uint8_t, 3> kLength{0, Output::kSize, 0};
  constexpr std::array<std::uint8_t, 1> kFirstBlock{1};
  Bytes tag = in_context(name);
  tag.push_back(static_cast<std::uint8_t>(tag.size()));
  return sha512({sha512({kPadding, message, kLength, tag}).view(), kFirstBlock, tag});
}

Scalar hash_to_scalar(BytesView message) {
  Scalar out;
  crypto_core_ristretto255_scalar_reduce(out.bytes.data(),
                                         expand(message, "HashToScalar-").bytes.data());
  return out;
}

Scalar times(const Scalar& a, const Scalar& b) {
  Scalar out;
  crypto_core_ristretto255_scalar_mul(out.bytes.data(), a.bytes.data(), b.bytes.data());
  return out;
}

/// libsodium ignores bit 255 of both operands, and its scalar arithmetic does not.
Result<GroupElement> times(const Scalar& a, const GroupElement& b) {
  GroupElement out;
  if (((a.bytes[31] | b.bytes[31]) & 0x80) != 0 ||
      crypto_scalarmult_ristretto255(out.bytes.data(), a.bytes.data(), b.bytes.data()) != 0) {
    return no_element();
  }
  return out;
}

Result<GroupElement> plus_times(const GroupElement& sum, const Scalar& a, const GroupElement& b) {
  TRY(const GroupElement product, times(a, b));
  return add(sum, product);
}

/// The weighted sum of `elements`, which are `blinded` or `evaluated`.
Result<GroupElement> composite(const GroupElement& key, Elements blinded, Elements evaluated,
                               Elements elements) {
  if (blinded.size() != evaluated.size()) return no_element();
  const Output seed = sha512({framed({key.view(), in_context("Seed-")})});
  GroupElement sum;
  for (std::size_t i = 0; i < elements.size(); ++i) {
    Bytes message = framed({seed.view()});
    append_big_endian(message, i, 2);
    append(message, framed({evaluated[i].view(), blinded[i].view()}, "Composite"));
    TRY(sum, plus_times(sum, hash_to_scalar(message), elements[i]));
  }
  return sum;
}

Scalar challenge(std::initializer_list<BytesView> elements) {
  return hash_to_scalar(framed(elements, "Challenge"));
}

}  // namespace

Scalar tweak_of(BytesView info) {
  Bytes message = to_bytes("Info");
  append(message, framed({info}));
  return hash_to_scalar(message);
}

Result<GroupElement> public_key(const Scalar& key) {
  GroupElement out;
  if ((key.bytes[31] & 0x80) != 0 ||
      crypto_scalarmult_ristretto255_base(out.bytes.data(), key.bytes.data()) != 0) {
    return no_element();
  }
  return out;
}

Result<GroupElement> blind(BytesView input, const Scalar& blinding) {
  GroupElement point;
  crypto_core_ristretto255_from_hash(point.bytes.data(),
                                     expand(input, "HashToGroup-").bytes.data());
  return times(blinding, point);
}

Result<std::vector<GroupElement>> evaluate(const Scalar& key, BytesView info, Elements blinded) {
  return evaluate_sums({add(key, tweak_of(info))}, 1, blinded);
}

Result<std::vector<GroupElement>> evaluate_sums(std::vector<Scalar> tweaked, std::size_t terms,
                                                Elements blinded) {
  auto factors = invert(tweaked);
  for (Scalar& key : tweaked) wipe(key.bytes);
  if (!factors) return factors.error();
  std::vector<GroupElement> out;
  for (std::span rest(*factors); rest.size() >= terms; rest = rest.subspan(terms)) {
    Scalar factor;
    for (Scalar& term : rest.first(terms)) {
      factor = add(factor, term);
      wipe(term.bytes);
    }
    for (const GroupElement& one : blinded) {
      if (const auto product = times(factor, one)) out.push_back(*product);
    }
    wipe(factor.bytes);
  }
  if (out.size() * terms != tweaked.size() * blinded.size()) return no_element();
  return out;
}

// The names of the variables are those of section 2.2 of the RFC.
Result<Proof> prove(const Scalar& key, BytesView info, Elements blinded, Elements evaluated,
                    const Scalar& nonce) {
  const Scalar k = add(key, tweak_of(info));
  TRY(const GroupElement b, public_key(k));
  TRY(const GroupElement m, composite(b, blinded, evaluated, evaluated));
  TRY(const GroupElement z, times(k, m));
  TRY(const GroupElement t2, public_key(nonce));
  TRY(const GroupElement t3, times(nonce, m));
  const Scalar c = challenge({b.view(), m.view(), z.view(), t2.view(), t3.view()});
  Proof out;
  std::ranges::copy(c.bytes, out.bytes.begin());
  std::ranges::copy(subtract(nonce, times(c, k)).bytes, out.bytes.begin() + Scalar::kSize);
  return out;
}

bool verify(const GroupElement& key, BytesView info, Elements blinded, Elements evaluated,
            const Proof& proof) {
  const Scalar c = Scalar::from(proof.view().first(Scalar::kSize));
  const Scalar s = Scalar::from(proof.view().last(Scalar::kSize));
  const auto expected = [&]() -> Result<Scalar> {
    TRY(const GroupElement tweak, public_key(tweak_of(info)));
    TRY(const GroupElement b, add(key, tweak));
    TRY(const GroupElement m, composite(b, blinded, evaluated, evaluated));
    TRY(const GroupElement z, composite(b, blinded, evaluated, blinded));
    TRY(GroupElement t2, public_key(s));
    TRY(t2, plus_times(t2, c, b));
    TRY(GroupElement t3, times(s, m));
    TRY(t3, plus_times(t3, c, z));
    return challenge({b.view(), m.view(), z.view(), t2.view(), t3.view()});
  }();
  return expected && *expected == c;
}

Result<std::vector<Scalar>> invert(std::span<const Scalar> blindings) {
  std::vector<Scalar> out;
  Scalar product{{1}};
  for (const Scalar& one : blindings) {
    out.push_back(product);
    product = times(product, one);
  }
  Scalar inverse;
  if (crypto_core_ristretto255_scalar_invert(inverse.bytes.data(), product.bytes.data()) != 0) {
    return no_element();
  }
  for (std::size_t i = out.size(); i-- > 0;) {
    out[i] = times(out[i], inverse);
    inverse = times(inverse, blindings[i]);
  }
  return out;
}

Result<Output> finalize(BytesView input, BytesView info, const Scalar& inverse_blinding,
                        const GroupElement& evaluated) {
  TRY(const GroupElement unblinded, times(inverse_blinding, evaluated));
  return sha512({framed({input, info, unblinded.view()}, "Finalize")});
}

}  // namespace baolian::crypto::oprf
