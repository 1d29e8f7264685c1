/// TLS settings of the mesh and of the HTTPS server and client: TLS 1.3, no resumption, no tickets,
/// no early data. Certificates are checked by pin instead of by a CA.
#pragma once

#include <functional>
#include <optional>
#include <string_view>

#include "core/ids.h"
#include "core/result.h"
#include "net/openssl_handles.h"
#include "net/tls_identity.h"

namespace baolian::net {

/// Beast reads only 512 bytes at a time into a buffer that has no spare room.
inline constexpr std::size_t kTlsRecordBytes = 16'384;

/// For ALPN. Release 0.4 speaks only the old one, which has no rosters and relays.
inline constexpr std::string_view kMeshProtocol = "baolian/3";
inline constexpr std::string_view kOldMeshProtocol = "baolian/2";

/// Decides whether a peer's certificate is acceptable. Called during the handshake, after OpenSSL
/// has parsed the certificate and before any application data. The rest of the handshake proves
/// that the peer has the private key.
using CertificateJudge = std::function<bool(BytesView certificate_der)>;

/// A context for both directions of the mesh: mutual authentication, Ed25519 and X25519 only.
/// Every connection needs a judge, see set_certificate_judge.
/// Returns: Errc::tls_failed for an identity that cannot be used.
Result<SslContextHandle> mesh_tls_context(const TlsIdentity& identity);

/// A server context: no client certificates, ALPN "http/1.1" if the client asks. It also takes
/// TLS 1.2 with ECDHE and AEAD, because Windows before Server 2022 has nothing newer.
Result<SslContextHandle> https_server_tls_context(const TlsIdentity& identity);

/// A client context. Every connection needs a judge.
Result<SslContextHandle> https_client_tls_context();

/// Sets the judge of one connection. Without a judge every certificate is refused. The judge must
/// live until the handshake is complete. Returns: Errc::tls_failed.
Result<void> set_certificate_judge(ssl_st* connection, const CertificateJudge* judge);

/// The value `tls-exporter` of RFC 9266, which only the two ends of this session know. nullopt
/// below TLS 1.3. Requires: the handshake is complete.
std::optional<Hash> channel_binding(ssl_st* connection);

/// What both sides agreed on by ALPN; empty if nothing.
std::string_view agreed_protocol(const ssl_st* connection);

}  // namespace baolian::net
