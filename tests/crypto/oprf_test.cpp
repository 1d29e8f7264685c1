#include "crypto/oprf.h"

#include "support/catch.h"

namespace baolian::crypto::oprf {
namespace {

Scalar scalar_of(std::string_view hex) { return Scalar::from_hex_text(hex).value(); }

struct RfcItem {
  Bytes input;
  Scalar blinding;
  std::string blinded;
  std::string evaluated;
  std::string output;
};

// RFC 9497, appendix A.1.3.
const Scalar kRfcKey =
    scalar_of("145c79c108538421ac164ecbe131942136d5570b16d8bf41a24d4337da981e07");
const Bytes kRfcInfo = to_bytes("test info");

void check_vector(const std::vector<RfcItem>& items, const Scalar& nonce,
                  const std::string& proof) {
  std::vector<Scalar> blindings;
  std::vector<GroupElement> blinded;
  for (const RfcItem& one : items) {
    blindings.push_back(one.blinding);
    blinded.push_back(blind(one.input, one.blinding).value());
  }
  const auto evaluated = evaluate(kRfcKey, kRfcInfo, blinded).value();
  const auto inverses = invert(blindings).value();
  for (std::size_t i = 0; i < items.size(); ++i) {
    CHECK(blinded[i].hex() == items[i].blinded);
    CHECK(evaluated[i].hex() == items[i].evaluated);
    CHECK(finalize(items[i].input, kRfcInfo, inverses[i], evaluated[i])->hex() == items[i].output);
  }
  const Proof made = prove(kRfcKey, kRfcInfo, blinded, evaluated, nonce).value();
  CHECK(made.hex() == proof);
  CHECK(verify(*public_key(kRfcKey), kRfcInfo, blinded, evaluated, made));
}

TEST_CASE("RFC 9497: the vectors of POPRF with ristretto255-SHA512", "[oprf]") {
  CHECK(public_key(kRfcKey)->hex() ==
        "c647bef38497bc6ec077c22af65b696efa43bff3b4a1975a3e8e0a1c5a79d631");
  const Scalar a = scalar_of("64d37aed22a27f5191de1c1d69fadb899d8862b58eb4220029e036ec4c1f6706");
  const Scalar b = scalar_of("222a5e897cf59db8145db8d16e597e8facb80ae7d4e26d9881aa6f61d645fc0e");
  const Scalar c = scalar_of("419c4f4f5052c53c45f3da494d2b67b220d02118e0857cdbcf037f9ea84bbe0c");
  const RfcItem first{Bytes(1, 0), a,
                      "c8713aa89241d6989ac142f22dba30596db635c772cbf25021fdd8f3d461f715",
                      "1a4b860d808ff19624731e67b5eff20ceb2df3c3c03b906f5693e2078450d874",
                      "ca688351e88afb1d841fde4401c79efebb2eb75e7998fa9737bd5a82a152406d"
                      "38bd29f680504e54fd4587eddcf2f37a2617ac2fbd2993f7bdf45442ace7d221"};
  const RfcItem second{Bytes(17, 0x5a), a,
                       "f0f0b209dd4d5f1844dac679acc7761b91a2e704879656cb7c201e82a99ab07d",
                       "8c3c9d064c334c6991e99f286ea2301d1bde170b54003fb9c44c6d7bd6fc1540",
                       "7c6557b276a137922a0bcfc2aa2b35dd78322bd500235eb6d6b6f91bc5b56a52"
                       "de2d65612d503236b321f5d0bebcbc52b64b92e426f29c9b8b69f52de98ae507"};
  const RfcItem third{
      second.input, b, "423a01c072e06eb1cce96d23acce06e1ea64a609d7ec9e9023f3049f2d64e50c",
      "aa1f16e903841036e38075da8a46655c94fc92341887eb5819f46312adfc0504", second.output};
  check_vector({first}, b,
               "41ad1a291aa02c80b0915fbfbb0c0afa15a57e2970067a602ddb9e8fd6b7100d"
               "e32e1ecff943a36f0b10e3dae6bd266cdeb8adf825d86ef27dbc6c0e30c52206");
  check_vector({second}, b,
               "4c39992d55ffba38232cdac88fe583af8a85441fefd7d1d4a8d0394cd1de7701"
               "8bf135c174f20281b3341ab1f453fe72b0293a7398703384bed822bfdeec8908");
  check_vector({first, third}, c,
               "43fdb53be399cbd3561186ae480320caa2b9f36cca0e5b160c4a677b8bbf4301"
               "b28f12c36aa8e11e5a7ef551da0781e863a6dc8c0b2bf5a149c9e00621f02006");
}

TEST_CASE("a proof holds for one key, one info and its own elements", "[oprf]") {
  const std::vector blinded{*blind(as_bytes("a"), new_blinding()),
                            *blind(as_bytes("b"), new_blinding())};
  const auto evaluated = evaluate(kRfcKey, kRfcInfo, blinded).value();
  const Proof proof = prove(kRfcKey, kRfcInfo, blinded, evaluated).value();
  const GroupElement key = *public_key(kRfcKey);
  REQUIRE(verify(key, kRfcInfo, blinded, evaluated, proof));
  CHECK_FALSE(verify(*public_key(new_blinding()), kRfcInfo, blinded, evaluated, proof));
  CHECK_FALSE(verify(key, as_bytes("other"), blinded, evaluated, proof));
  CHECK_FALSE(verify(key, kRfcInfo, blinded, std::span(evaluated).first(1), proof));
  CHECK_FALSE(verify(key, kRfcInfo, blinded, evaluated, Proof()));
  const std::vector swapped{evaluated[1], evaluated[0]};
  CHECK_FALSE(verify(key, kRfcInfo, blinded, swapped, *prove(kRfcKey, kRfcInfo, blinded, swapped)));
}

TEST_CASE("the identity, other bytes and a blinding of zero are refused", "[oprf]") {
  GroupElement second_form = *public_key(kRfcKey);
  second_form.bytes[31] |= 0x80;
  for (const GroupElement& bad : {GroupElement(), GroupElement{{1}}, second_form}) {
    CHECK_FALSE(evaluate(kRfcKey, kRfcInfo, std::array{bad}));
    CHECK_FALSE(finalize({}, kRfcInfo, kRfcKey, bad));
  }
  CHECK_FALSE(blind(as_bytes("a"), Scalar()));
  CHECK_FALSE(invert(std::array{kRfcKey, Scalar()}));
}

}  // namespace
}  // namespace baolian::crypto::oprf
