/// The parts of a node that act for its institution: local stores, records, discharges, claims,
/// letters and audits. A new part is created and connected in institution_parts.cpp.
#pragma once

#include <memory>
#include <vector>

#include "net/tls_identity.h"
#include "node/runtime/api/open_route.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

class MeshTransport;

class InstitutionParts {
 public:
  /// What the node gives to these parts. All must outlive them.
  struct Base {
    const Config& config;
    const ledger::Genesis& genesis;
    const NodeKeys& keys;
    const vault::SubjectKeys& subjects;
    const Replica& replica;
    MemberDirectory& directory;
    MeshTransport& mesh;
    Monitor& monitor;
    Submitter& submitter;
    Height known_certified;  ///< work begins as soon as this height is certified here
  };

  /// Returns: the errors of the stores; Errc::config_invalid.
  static Result<std::unique_ptr<InstitutionParts>> open(const Base& base);
  ~InstitutionParts();

  void start();
  /// `own`: the certificate of the API.
  void open_syslog(const net::TlsIdentity& own);
  /// `fingerprint`: of that certificate.
  OpenRoute open_office(const Hash& fingerprint);
  /// Wakes the requests that wait for another node or for background work. Call it before stop().
  void end_waiting();
  void stop();

  void on_certified(Height height);
  void on_connection(const InstitutionId& institution);
  /// Call it about twice a second. Returns false if the node must end.
  bool watch();

  const Services& services() const;
  ApiParts api_parts() const;
  /// Those that Api does not list itself.
  std::vector<ApiRoute> routes() const;

 private:
  struct State;
  explicit InstitutionParts(std::unique_ptr<State> state);
  std::unique_ptr<State> state_;
};

}  // namespace baolian::node
