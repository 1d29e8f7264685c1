/// The oblivious pseudorandom function of RFC 9497: mode POPRF, suite ristretto255-SHA512.
///
/// A client blinds its input, a server evaluates it with its key and a public `info`, the client
/// finalizes the result. The server learns neither input nor output.
#pragma once

#include <span>
#include <vector>

#include "crypto/pedersen.h"

namespace baolian::crypto::oprf {

using Output = FixedBytes<struct OprfOutputTag, 64>;
using Proof = FixedBytes<struct OprfProofTag, 64>;
using Elements = std::span<const GroupElement>;

/// What the server adds to its key. The negative of it is a key that evaluates nothing.
Scalar tweak_of(BytesView info);

/// The following functions return Errc::bad_group_element for the identity, for bytes that are no
/// element, and for a scalar that is zero. Inputs, `info` and lists are shorter than 65,536.
Result<GroupElement> public_key(const Scalar& key);
Result<GroupElement> blind(BytesView input, const Scalar& blinding);
Result<std::vector<GroupElement>> evaluate(const Scalar& key, BytesView info, Elements blinded);
/// The same under many keys, with one inversion. `tweaked`: keys plus their tweak_of(). For each
/// `terms` of them in a row, the result has the sums of their evaluations, at the price of one.
Result<std::vector<GroupElement>> evaluate_sums(std::vector<Scalar> tweaked, std::size_t terms,
                                                Elements blinded);

/// Proves that `evaluated` is the result of evaluate().
Result<Proof> prove(const Scalar& key, BytesView info, Elements blinded, Elements evaluated,
                    const Scalar& nonce = new_blinding());
bool verify(const GroupElement& public_key, BytesView info, Elements blinded, Elements evaluated,
            const Proof& proof);

/// The inverses of all blindings, for the price of one.
Result<std::vector<Scalar>> invert(std::span<const Scalar> blindings);
Result<Output> finalize(BytesView input, BytesView info, const Scalar& inverse_blinding,
                        const GroupElement& evaluated);

}  // namespace baolian::crypto::oprf
