/// Certificates that an institution got from a certificate authority, in PEM files.
#pragma once

#include <string>

#include "core/ids.h"
#include "core/result.h"
#include "net/tls_identity.h"

namespace baolian::net {

/// Reads the certificate with its authorities from one file, in any order, and the private key from
/// another. The key may be of any kind that TLS 1.3 supports, and must not be encrypted.
/// Returns: Errc::io_failed if a file cannot be read; Errc::tls_failed, with the name of the file,
/// if it is no PEM, if key and certificate do not belong together, or if TLS refuses them, for
/// example because the key is too short.
Result<TlsIdentity> load_pem_identity(const std::string& certificate_file,
                                      const std::string& key_file);

/// The times between which clients accept a certificate.
struct CertificateDates {
  TimeMs first;
  TimeMs last;
};

/// Returns: Errc::tls_failed for bytes that are no certificate.
Result<CertificateDates> certificate_dates(BytesView certificate_der);
/// When the certificate and those of its authorities are all valid. Returns: as above.
Result<CertificateDates> chain_dates(const TlsIdentity& identity);

}  // namespace baolian::net
