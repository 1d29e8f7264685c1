/// The suite sm. The standards' examples of SM2 are those of GB/T 32918.5, annexes A and C, as
/// OpenSSL's test/sm2_internal_test.c has them. Those of SM3 (GB/T 32905) and SM4 (GB/T 32907) are
/// in its test/recipes/30-test_evp_data.
#include <openssl/evp.h>

#include <cstdlib>
#include <fstream>
#include <map>
#include <sstream>
#include <string>

#include "crypto/encryption_key.h"
#include "crypto/hash_batch.h"
#include "crypto/hex.h"
#include "crypto/keystore.h"
#include "crypto/sealed_box.h"
#include "crypto/secretstream.h"
#include "crypto/signing.h"
#include "crypto/sm2.h"
#include "support/catch.h"

namespace baolian::crypto {
namespace {

using test::hex;

struct SmSuite {
  SmSuite() { REQUIRE(select_suite(Suite::sm, "sm.json")); }

  Secret seed = Secret::copy_of(Bytes(32, 7));
  Secret passphrase = Secret::copy_of(as_bytes("passphrase"));
  BytesView text = as_bytes("出院小结");

  Bytes keystore_file() const {
    Keystore keys;
    REQUIRE(keys.add("member", seed.clone()));
    return keys.seal(passphrase, Keystore::Cost::test).value();
  }
};

Sm2Key key_of_standard() {
  return Sm2Key::of_scalar(hex("3945208f7b2144b13f36e38ac6d39f95889393692860b51a42fb81ef4df7c5b8"),
                           Algorithm::sm2_signing);
}

/// `opens` must accept `whole`, and no copy of it with a changed, missing or added byte.
void check_each_byte(const Bytes& whole, const auto& opens) {
  CHECK(opens(whole));
  for (std::size_t i = 0; i <= whole.size(); ++i) {
    INFO("byte " << i);
    Bytes other = whole;
    other.insert(other.begin() + static_cast<std::ptrdiff_t>(i), 0x55);
    CHECK_FALSE(opens(other));
    if (i == whole.size()) continue;
    other = whole;
    other[i] ^= 0x10;
    CHECK_FALSE(opens(other));
    other.erase(other.begin() + static_cast<std::ptrdiff_t>(i));
    CHECK_FALSE(opens(other));
    CHECK_FALSE(opens(BytesView(whole).first(i)));
  }
}

}  // namespace

TEST_CASE_METHOD(SmSuite, "a file of the other suite is refused with both names") {
  CHECK(select_suite(Suite::sm, "another.json"));
  CHECK(select_suite(Suite::standard, "old.json").error().context ==
        "old.json has the suite 'default', but sm.json has the suite 'sm'. All files of a network "
        "have one suite; make the wrong one again with --suite");
  const auto old = Keystore::load("tests/golden/v1/network/node.keystore", passphrase);
  CHECK(old.error().context.starts_with("tests/golden/v1/network/node.keystore has the suite"));
}

TEST_CASE_METHOD(SmSuite, "SM3 gives the standard's examples, and checksums stay SHA-256") {
  const std::string abc = "66c7f0f462eeedd9d1f2d46bdc10e4e24167c4875cf2f7a2297da02b8f4ba8e0";
  CHECK(digest(as_bytes("abc")).hex() == abc);
  CHECK(hash_in_domain("a", {as_bytes("b"), {}, as_bytes("c")}).hex() == abc);
  Digest parts;
  for (int i = 0; i < 16; ++i) parts.update(as_bytes("abcd"));
  CHECK(parts.finish().hex() == "debe9ff92275b8a138604889c18e5a4d6fdb70e5387e5765293dcba39c0c5732");
  CHECK(parts.update(as_bytes("abc")).finish().hex() == abc);
  CHECK_FALSE(has_hash_lanes());
  CHECK(sha256(as_bytes("abc")).hex() ==
        "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
}

TEST_CASE_METHOD(SmSuite, "HMAC agrees with OpenSSL's own for short and long keys") {
  for (const std::size_t size : {1U, 32U, 64U, 65U, 200U}) {
    const Bytes key(size, 0x0b);
    Hash wanted;
    REQUIRE(EVP_Q_mac(nullptr, "HMAC", nullptr, "SM3", nullptr, key.data(), key.size(), text.data(),
                      text.size(), wanted.bytes.data(), Hash::kSize, nullptr) != nullptr);
    CHECK(hmac(key, {text}) == wanted);
  }
}

TEST_CASE("OpenSSL's SM4 in counter mode gives the standard's example") {
  const Bytes block = hex("0123456789abcdeffedcba9876543210");
  Bytes out(block.size());
  int size = 0;
  EVP_CIPHER_CTX* const context = EVP_CIPHER_CTX_new();
  CHECK(EVP_EncryptInit(context, EVP_sm4_ctr(), block.data(), block.data()) == 1);
  CHECK(EVP_EncryptUpdate(context, out.data(), &size, out.data(), 16) == 1);
  EVP_CIPHER_CTX_free(context);
  CHECK(to_hex(out) == "681edf34d206965e86b3e94f536e4246");
}

TEST_CASE_METHOD(SmSuite, "SM2 gives the standard's public key and opens its ciphertext") {
  const Sm2Key key = key_of_standard();
  CHECK(to_hex(key.public_bytes()) ==
        "0409f9df311e5421a150dd7d161e4bc5c672179fad1833fc076bb08ff356f35020");
  const auto plain =
      key.decrypt(hex("0404ebfc718e8d1798620432268e77feb6415e2ede0e073c0f4f640ecd2e149a73"
                      "e858f9d81e5430a57b36daab8f950a3c64e6ee6a63094d99283aff767e124df0"
                      "59983c18f809e262923c53aec295d30383b54e39d609d160afcb1908d0bd8766"
                      "21886ca989ca9c7d58087307ca93092d651efa"));
  CHECK((plain && as_text(plain->view()) == "encryption standard"));
}

TEST_CASE_METHOD(SmSuite, "the verifier judges each signature of the shared list as it says") {
  std::ifstream list("tests/golden/sm/signatures.txt");
  int count = 0;
  for (std::string line; std::getline(list, line); ++count) {
    std::string verdict;
    std::string key;
    std::string signature;
    std::istringstream(line) >> verdict >> key >> signature;
    INFO(line);
    CHECK(verifier().verify(PublicKey::from(hex(key)), as_bytes("message digest"),
                            Signature::from(hex(signature))) == (verdict == "valid"));
  }
  CHECK(count >= 16);
}

TEST_CASE_METHOD(SmSuite, "signatures differ each time, and all verify") {
  const auto signer = make_signer(seed);
  const Signature first = signer->sign(text);
  // One in 128 has a leading zero byte.
  for (int i = 0; i < 600; ++i) {
    const Signature next = signer->sign(text);
    REQUIRE(next != first);
    REQUIRE(verifier().verify(signer->public_key(), text, next));
  }
  CHECK_FALSE(verifier().verify(signer->public_key(), text.first(3), first));
}

TEST_CASE_METHOD(SmSuite, "a box adds 185 bytes and opens with its key only") {
  const EncryptionKeyPair owner = make_encryption_key_pair(seed);
  // One in 128 has a coordinate with a leading zero byte.
  for (std::size_t size = 0; size < 600; ++size) {
    const Bytes content(size, 3);
    const Bytes box = seal(owner.public_key, content).value();
    REQUIRE(box.size() == size + 185);
    REQUIRE(to_hex(open_sealed(owner, box).value().view()) == to_hex(content));
  }
  const Bytes box = seal(owner.public_key, text).value();
  CHECK(open_sealed(make_encryption_key_pair(new_seed()), box).error().code == Errc::cannot_open);
  check_each_byte(box, [&](BytesView bytes) { return open_sealed(owner, bytes).has_value(); });
}

TEST_CASE_METHOD(SmSuite, "seal refuses a key that is off the curve or of another algorithm") {
  const EncryptionKey good = make_encryption_key_pair(seed).public_key;
  CHECK(can_seal_to(good));
  for (const std::string& bad : {"02" + good.hex().substr(2), "03" + good.hex().substr(2),
                                 "05" + std::string(64, 'f'), "05" + std::string(63, '0') + "2"}) {
    INFO(bad);
    CHECK_FALSE(can_seal_to(EncryptionKey::from(hex(bad))));
    CHECK(seal(EncryptionKey::from(hex(bad)), text).error().code == Errc::bad_public_key);
  }
}

TEST_CASE_METHOD(SmSuite, "a stream and a keystore open only unchanged") {
  const Bytes stream = encrypt_stream(seed, as_bytes("record"), text);
  CHECK(decrypt_stream(seed, as_bytes("recore"), stream).error().code == Errc::cannot_open);
  CHECK_FALSE(decrypt_stream(new_seed(), as_bytes("record"), stream));
  check_each_byte(stream, [&](BytesView bytes) {
    return decrypt_stream(seed, as_bytes("record"), bytes).has_value();
  });
  const Bytes file = keystore_file();
  CHECK(file[0] == 2);
  const Secret key = Keystore::derive_key(file, passphrase).value();
  check_each_byte(file,
                  [&](BytesView bytes) { return Keystore::open_with_key(bytes, key).has_value(); });
  CHECK(Keystore::open(file, seed).error().code == Errc::bad_passphrase);
}

TEST_CASE_METHOD(SmSuite, "a stream holds nothing, or 64 MiB") {
  for (const std::size_t size : {std::size_t{0}, std::size_t{64} << 20}) {
    const Bytes content(size, 9);
    const Bytes stream = encrypt_stream(seed, {}, content);
    CHECK(stream.size() == size + 56);
    CHECK(equal_constant_time(decrypt_stream(seed, {}, stream).value().view(), content));
  }
}

TEST_CASE_METHOD(SmSuite, "the golden keys, stream, box and keystore are read") {
  const char* const path = "tests/golden/sm/values.txt";
  const EncryptionKeyPair owner = make_encryption_key_pair(seed);
  if (std::getenv("BAOLIAN_REWRITE") != nullptr) {  // NOLINT(concurrency-mt-unsafe)
    std::ofstream(path) << "seed " << to_hex(seed.view()) << "\nsigning_key "
                        << make_signer(seed)->public_key().hex() << "\nencryption_key "
                        << owner.public_key.hex() << "\nplaintext " << to_hex(text) << "\nstream "
                        << to_hex(encrypt_stream(seed, as_bytes("record"), text)) << "\nbox "
                        << to_hex(seal(owner.public_key, text).value()) << "\nkeystore "
                        << to_hex(keystore_file()) << "\n";
  }
  std::map<std::string, std::string> golden;
  std::ifstream file(path);
  for (std::string name; file >> name;) file >> golden[name];
  CHECK(make_signer(seed)->public_key().hex() == golden.at("signing_key"));
  CHECK(owner.public_key.hex() == golden.at("encryption_key"));
  CHECK(to_hex(decrypt_stream(seed, as_bytes("record"), hex(golden.at("stream"))).value().view()) ==
        golden.at("plaintext"));
  CHECK(to_hex(open_sealed(owner, hex(golden.at("box"))).value().view()) == golden.at("plaintext"));
  const Keystore keys = Keystore::open(hex(golden.at("keystore")), passphrase).value();
  CHECK(to_hex(keys.require("member").value()->view()) == golden.at("seed"));
}

}  // namespace baolian::crypto
