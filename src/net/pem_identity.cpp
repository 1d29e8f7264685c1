#include "net/pem_identity.h"

#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509.h>

#include <algorithm>
#include <ctime>
#include <vector>

#include "core/file.h"
#include "net/openssl_handles.h"
#include "net/tls_context.h"

namespace baolian::net {
namespace {

/// Refuses encrypted keys. Without it OpenSSL would ask on the terminal.
int no_password(char*, int, int, void*) { return -1; }

/// All certificates of a file, in its order; at least one.
Result<std::vector<X509Handle>> read_pem_certificates(const std::string& path) {
  TRY(const Bytes text, files::read_file(path));
  const BioHandle in(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
  std::vector<X509Handle> out;
  while (in != nullptr) {
    X509Handle one(PEM_read_bio_X509(in.get(), nullptr, no_password, {}));
    if (one == nullptr) break;
    out.push_back(std::move(one));
  }
  if (out.empty()) return openssl_error(Errc::tls_failed, path + " has no certificate in PEM");
  if (ERR_GET_REASON(ERR_peek_last_error()) != PEM_R_NO_START_LINE) {
    return openssl_error(Errc::tls_failed, "certificate " + std::to_string(out.size() + 1) +
                                               " in " + path + " is damaged or cut off");
  }
  ERR_clear_error();  // the end of the file is one
  return out;
}

Result<KeyHandle> read_pem_key(const std::string& path) {
  TRY(Bytes text, files::read_file(path));
  const auto secret = crypto::Secret::copy_of(text);
  crypto::wipe(text);
  const BioHandle in(BIO_new_mem_buf(secret.view().data(), static_cast<int>(secret.size())));
  KeyHandle out(in == nullptr ? nullptr
                              : PEM_read_bio_PrivateKey(in.get(), nullptr, no_password, nullptr));
  if (out == nullptr) {
    return openssl_error(Errc::tls_failed, path + " has no private key in PEM without a password");
  }
  return out;
}

}  // namespace

Result<TlsIdentity> load_pem_identity(const std::string& certificate_file,
                                      const std::string& key_file) {
  TRY(std::vector<X509Handle> certificates, read_pem_certificates(certificate_file));
  TRY(const KeyHandle key, read_pem_key(key_file));
  // Some authorities deliver their own certificate first.
  const auto own = std::find_if(
      certificates.begin(), certificates.end(),
      [&](const X509Handle& one) { return X509_check_private_key(one.get(), key.get()) == 1; });
  if (own == certificates.end()) {
    return openssl_error(
        Errc::tls_failed,
        "the key in " + key_file + " does not belong to the certificate in " + certificate_file);
  }
  ERR_clear_error();  // of the certificates that do not fit
  std::rotate(certificates.begin(), own, own + 1);
  TlsIdentity out;
  TRY(out.certificate_der, certificate_to_der(certificates.front()));
  for (std::size_t i = 1; i < certificates.size(); ++i) {
    TRY(Bytes authority, certificate_to_der(certificates[i]));
    out.authorities_der.push_back(std::move(authority));
  }
  TRY(out.private_key_der, key_to_der(key));
  if (const auto context = https_server_tls_context(out); !context) {
    return fail(Errc::tls_failed, certificate_file + ": " + context.error().context);
  }
  return out;
}

Result<CertificateDates> certificate_dates(BytesView certificate_der) {
  const unsigned char* at = certificate_der.data();
  const X509Handle certificate(d2i_X509(nullptr, &at, static_cast<long>(certificate_der.size())));
  std::tm first{};
  std::tm last{};
  if (certificate == nullptr ||
      ASN1_TIME_to_tm(X509_get0_notBefore(certificate.get()), &first) != 1 ||
      ASN1_TIME_to_tm(X509_get0_notAfter(certificate.get()), &last) != 1) {
    return openssl_error(Errc::tls_failed, "these bytes are no X.509 certificate in DER");
  }
  const auto time = [](std::tm& of) {
    return TimeMs{static_cast<std::uint64_t>(std::max<std::time_t>(::timegm(&of), 0)) * 1000};
  };
  return CertificateDates{time(first), time(last)};
}

Result<CertificateDates> chain_dates(const TlsIdentity& identity) {
  TRY(CertificateDates out, certificate_dates(identity.certificate_der));
  for (const Bytes& authority : identity.authorities_der) {
    TRY(const CertificateDates dates, certificate_dates(authority));
    out = {std::max(out.first, dates.first), std::min(out.last, dates.last)};
  }
  return out;
}

}  // namespace baolian::net
