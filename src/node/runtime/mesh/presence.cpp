#include "node/runtime/mesh/presence.h"

#include "node/runtime/mesh/known_formats.h"
#include "node/runtime/mesh/peers.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {

Presence::Presence(const Services& services)
    : services_(services),
      update_(services.reconciler,
              {.name = "peer_presence",
               .concurrency = kEventLoop,
               .from = StartPhase::recovered,
               .in_upgrade_mode = true},
              [&services] {
                services.readiness.work(services.clock());
                return Next::within(500);
              }) {
  services.peers.listen<ReadinessQuestion>(
      any_institution, [&services](const InstitutionId& from, const ReadinessQuestion&) {
        services.send(from, encode(KnownRules{{}, crypto::kProtocolVersionMax}));
        announce_formats(services, from);
        services.readiness.on_question(from);
      });
  listen_for_formats(services);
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

std::vector<std::string> institutions_with_old_release(const Services& services) {
  const std::uint16_t version = services.epoch().protocol_version;
  std::vector<std::string> names;
  for (const InstitutionId& id : services.peers.connected()) {
    // A node that has not answered yet counts as one of version 1.
    const std::uint16_t known = services.readiness.protocol_version_max(id);
    if (known > 1 && known < version) names.push_back(institution_name(services.state(), id));
  }
  return names;
}

}  // namespace baolian::node
