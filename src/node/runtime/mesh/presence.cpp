#include "node/runtime/mesh/presence.h"

#include "node/runtime/mesh/peers.h"
#include "node/runtime/submit/readiness.h"

namespace baolian::node {

Presence::Presence(const Services& services, std::function<void(const net::Announcement&)> announce)
    : services_(services),
      update_(services.reconciler,
              {.name = "peer_presence",
               .concurrency = kEventLoop,
               .from = StartPhase::recovered,
               .in_upgrade_mode = true},
              [this, announce = std::move(announce)] {
                services_.readiness.work(services_.clock());
                const net::Announcement own{crypto::kProtocolVersionMax,
                                            services_.readiness.has_caught_up()};
                if (std::exchange(announced_, own) != own) announce(own);
                return Next::within(500);
              }) {
  services.peers.listen<ReadinessQuestion>(
      any_institution, [&services](const InstitutionId& from, const ReadinessQuestion&) {
        services.send(from, encode(KnownRules{{}, crypto::kProtocolVersionMax}));
        services.readiness.on_question(from);
      });
  const auto on_answer = [this](const InstitutionId& from, const auto& answer) {
    services_.readiness.on_answer(from, encode(answer), services_.clock());
    if (!announced_.is_caught_up) update_.wake();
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
