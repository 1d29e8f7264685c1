#include "sim/claims/claims_simulation.h"

#include <deque>

#include "crypto/random.h"
#include "sim/claims/claim_attestor.h"
#include "sim/claims/party_run.h"
#include "sim/settlements/settlement_audit.h"

namespace baolian::sim {
namespace {

class SettlementSimulation {
 public:
  explicit SettlementSimulation(const ClaimsConfig& config)
      : run_(config),
        stays_(draw_stays(run_.world, config.persons, script_, run_.prng.fork(2))),
        feed_(run_.stage),
        channel_(run_.stage.events, run_.prng.fork(3)),
        claims_{run_.world, script_, run_.stage, feed_, channel_, tally_},
        scene_{claims_, stays_},
        hospital_(scene_, run_.prng.fork(4)),
        attestor_(claims_, run_.prng.fork(5)) {}

  ClaimsReport run() {
    run_.start(claims_);
    run_.add("hospital", hospital_);
    run_.add("attestor", attestor_);
    std::vector<const SettlementBook*> books;
    for (std::size_t i = 0; i < run_.world.insurers.size(); ++i) {
      SettlingInsurer& insurer = insurers_.emplace_back(scene_, hospital_, i, run_.prng.fork(6));
      insurer.start();
      run_.add("insurer " + std::to_string(i), insurer, [&insurer] { return insurer.busy_text(); });
      books.push_back(&insurer.book());
    }
    run_.play_round();
    while (scene_.round <= kLastClaimsRound && !run_.has_failed()) {
      // Each leap outlasts the wait for an earlier payer. The last leap ends every open month.
      const std::uint64_t days = scene_.round == kLastClaimsRound ? 32 : run_.prng.between(4, 24);
      run_.leap(days * kLeapDayMs);
      ++scene_.round;
      const std::size_t before = feed_.entries().size();
      run_.play_round();
      if (scene_.round > kLastClaimsRound) check_rest(before);
    }
    return run_.report([&] {
      return audit_settlements(scene_, hospital_, books, run_.stage.nodes.front()->chain());
    });
  }

 private:
  /// In the last round only accounts are settled.
  void check_rest(std::size_t from) {
    for (; from < feed_.entries().size(); ++from) {
      const Certified& entry = feed_.entries()[from];
      if (!contracts::content_of<contracts::AccountsSettle>(entry.operation)) {
        claims_.violation("S6: the network had not come to rest", entry);
      }
    }
  }

  PartyRun run_;
  ClaimScript script_;
  std::vector<Stay> stays_;
  CertifiedFeed feed_;
  PartyChannel channel_;
  ClaimTally tally_;
  ClaimScene claims_;
  SettlementScene scene_;
  SettlingHospital hospital_;
  Attestor attestor_;
  std::deque<SettlingInsurer> insurers_;
};

}  // namespace

ClaimsReport simulate_claims(const ClaimsConfig& config) {
  crypto::initialize();
  return SettlementSimulation(config).run();
}

std::string repeating_command(const ClaimsConfig& config) {
  return "baolian-sim --claims --seed " + std::to_string(config.seed) + " --persons " +
         std::to_string(config.persons) + " --safety-ms " + std::to_string(config.safety_ms) +
         " --liveness-ms " + std::to_string(config.liveness_ms_max);
}

void ClaimTally::add(const ClaimTally& other) {
  for (const auto& [what, count] : other.occurred) occurred[what] += count;
  for (const auto& [code, count] : other.refused) refused[code] += count;
}

std::string tally_text(const ClaimTally& tally) {
  std::string out;
  for (const auto& [what, count] : tally.occurred) {
    out += (out.empty() ? "" : ", ") + std::string(enum_name(what)) + " " + std::to_string(count);
  }
  std::string refused;
  for (const auto& [code, count] : tally.refused) {
    refused += (refused.empty() ? "; refused: " : ", ") + std::string(contracts::code_name(code)) +
               " " + std::to_string(count);
  }
  return out + refused;
}

}  // namespace baolian::sim
