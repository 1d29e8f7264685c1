baolian_test(baolian_crypto_test LABEL unit
  SOURCES base64_test.cpp certificate_test.cpp encryption_test.cpp hash_batch_test.cpp hash_test.cpp
          keystore_test.cpp oprf_test.cpp pedersen_test.cpp validator_set_test.cpp
  ALONE signing_test.cpp
  LINK baolian::crypto PkgConfig::SODIUM)

# A process has one suite.
baolian_test(baolian_crypto_sm_test LABEL unit SOURCES sm_test.cpp LINK baolian::crypto OpenSSL::Crypto)
