#include "node/runtime/mesh/presence.h"

#include "node/runtime/mesh/peers.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {

Presence::Presence(const Services& services)
    : services_(services),
      update_(services.reconciler,
              {.name = "peer_presence", .concurrency = kEventLoop, .from = StartPhase::recovered},
              [&services] {
                services.readiness.work(services.clock());
                return Next::within(500);
              }) {
  services.peers.listen<ReadinessQuestion>(
      any_institution, [&services](const InstitutionId& from, const ReadinessQuestion&) {
        services.send(from, encode(KnownRules{{}, crypto::kProtocolVersionMax}));
        services.readiness.on_question(from);
      });
  const auto on_answer = [&services](const InstitutionId& from, const auto& answer) {
    services.readiness.on_answer(from, encode(answer), services.clock());
  };
  services.peers.listen<KnownRules>(any_institution, on_answer);
  services.peers.listen<ReadinessAnswer>(any_institution, on_answer);
}

void Presence::on_connection(const InstitutionId& institution) const {
  update_.wake();
  // Readiness may have missed a short interruption.
  if (services_.peers.connected().contains(institution) && services_.readiness.since(institution)) {
    services_.reconciler.on_online(institution);
  }
}

std::optional<std::string> old_release_warning(const Services& services) {
  const std::uint16_t version = services.epoch().protocol_version;
  std::string names;
  for (const InstitutionId& id : services.peers.connected()) {
    // A node that has not answered yet counts as one of version 1.
    const std::uint16_t known = services.readiness.protocol_version_max(id);
    if (known > 1 && known < version)
      names += (names.empty() ? "" : ", ") + institution_name(services.state(), id);
  }
  if (names.empty()) return std::nullopt;
  return "these nodes run a release that lacks the chain's protocol version: " + names +
         ". Have them upgraded at once, or they compute other results and can stop the chain";
}

}  // namespace baolian::node
