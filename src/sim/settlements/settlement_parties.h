/// The parties to settlements: a hospital with a counter, and insurers that decide claims again.
/// Every amount and every check comes from the functions that nodes use. The transport
/// of the sealed bill is not simulated.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "claims/decision_sums.h"
#include "claims/next_steps.h"
#include "claims/patient_account.h"
#include "contracts/accounts/operations.h"
#include "contracts/adjudication/policy_year.h"
#include "sim/claims/claim_wire.h"
#include "sim/settlements/settlement_script.h"

namespace baolian::sim {

struct SettlementScene {
  ClaimScene& claims;
  const std::vector<Stay>& stays;
  std::size_t round = 0;

  const Stay& stay(const EncounterId& encounter) const;
  /// A running node that has executed all that any node has; null if there is none.
  const ledger::Chain* newest() const;
  /// Changes with each block and each round. Nothing else gives a party new work.
  std::pair<Height, std::size_t> moment() const {
    return {claims.checker.executed_height(), round};
  }
};

/// A payable decision with what opens it.
struct Proposal {
  contracts::ClaimsDecide content;
  std::vector<Opening> payouts;  ///< one per line
  Opening kept;                  ///< a two's complement
  std::uint64_t overpayment = 0;
  contracts::CauseKind cause{contracts::CauseKind::bill};

  std::uint64_t granted() const { return whole().amount - kept.amount; }
  Opening whole() const;
  /// Zero if it has no line for this invoice.
  Opening paid_on(const InvoiceTag& invoice) const;
};

/// An amount that can be negative, as the difference of two openings.
struct SignedSum {
  Opening plus;
  Opening minus;

  std::int64_t amount() const {
    return static_cast<std::int64_t>(plus.amount) - static_cast<std::int64_t>(minus.amount);
  }
  void add(const Opening& now, const Opening& before) {
    plus = plus + now;
    minus = minus + before;
  }
  bool opens(const GroupElement& sum) const;
};

/// What the hospital tells an insurer before it decides.
struct StayFacts {
  std::uint32_t version = 0;   ///< of the bill
  std::uint32_t sequence = 0;  ///< payable decisions of the stay so far
  claims::PayoutTerms terms;
  std::map<ClaimId, Proposal> payouts;  ///< those that reduce what the claim can pay
};

struct Verdict {
  std::optional<ledger::Cosignature> signature;
  /// If the rules for money refused the decision: the terms that held then.
  std::optional<claims::PayoutTerms> against;
};

class SettlingHospital {
 public:
  SettlingHospital(SettlementScene& scene, Prng prng);

  void step();
  bool idle() const;

  /// Both return nullopt if the hospital cannot answer now.
  std::optional<StayFacts> tell(const EncounterId& stay, const ClaimId& claim) const;
  std::optional<Verdict> judge(const Proposal& proposal);

  std::optional<claims::Departure> departure(const EncounterId& stay) const {
    return counters_.at(stay).departure;
  }
  /// What the patient has paid.
  std::int64_t receipt(const EncounterId& stay) const { return counters_.at(stay).paid; }

 private:
  struct Counter {
    std::size_t acts = 0;    ///< that have ended
    std::uint32_t sent = 0;  ///< versions of the bill
    bool is_sending = false;
    std::optional<Tick> due;  ///< of the next act
    bool is_leaving = false;  ///< no new decision is signed until the patient has left
    std::optional<claims::Departure> departure;
    std::int64_t paid = 0;
  };
  struct Signed {
    Proposal proposal;
    ledger::Cosignature signature;
  };

  void act(const Stay& stay, Counter& counter);
  void send_bill(const Bill& bill, Counter& counter);
  void leave(const Stay& stay, Counter& counter);
  void release(const Certified& entry);
  const Proposal& proposal_of(const ledger::StateReader& state, const ClaimId& claim,
                              std::uint16_t number) const;
  claims::StayMoney money(const ledger::StateReader& state, const Stay& stay) const;
  claims::PatientAccount account_of(const claims::StayMoney& known, const Stay& stay) const;
  StayFacts facts(const ledger::StateReader& state, const Stay& stay, const ClaimId& claim) const;
  bool fits_invoices(const ledger::StateReader& state, const Stay& stay,
                     const Proposal& proposal) const;
  void settle_accounts();
  void settle(const ledger::StateReader& state, const contracts::AccountState& account);

  SettlementScene& scene_;
  const Seat& seat_;
  Prng prng_;
  ClaimWire wire_;
  /// By insurer: it sends accounts.settle if it receives the money.
  std::vector<ClaimWire> insurers_wires_;
  std::size_t read_ = 0;
  std::map<EncounterId, Counter> counters_;
  std::map<Commitment, Signed> signed_;  ///< by ClaimsDecide::decision
  std::optional<std::size_t> accounts_round_;
  std::uint64_t employee_nonce_ = 0;
};

/// What an insurer keeps outside of the chain.
struct SettlementBook {
  struct File {
    Proposal proposal;
    contracts::Decision decision;
    std::optional<contracts::YearBill> bill{};
    contracts::SettlementFacts facts{};
  };
  std::map<Commitment, File> files;  ///< by ClaimsDecide::decision
  /// What went to persons by bank, by claim and decision. Negative: it came from them.
  std::map<std::pair<ClaimId, std::uint16_t>, std::int64_t> bank;
};

class SettlingInsurer {
 public:
  SettlingInsurer(SettlementScene& scene, SettlingHospital& hospital, std::size_t index, Prng prng);

  void start();
  void step();
  bool idle() const;
  std::string busy_text() const;

  const SettlementBook& book() const { return book_; }

 private:
  struct Offer {
    Proposal proposal;
    claims::PayoutTerms terms;
    Lie lie{Lie::none};
  };
  struct Work {
    const Stay* stay = nullptr;
    claims::ClaimRows rows;
    std::optional<claims::Step> step;
    bool is_sending = false;
    GrantId grant;
    std::optional<Offer> offer;  ///< that waits for the hospital's answer
    Tick ask_at;
    Bytes checked;              ///< the grounds on which the payout was last found right
    std::uint16_t lied_at = 0;  ///< number of the last decision about which it lied
    bool has_signed_lie = false;
    bool has_money_back = false;
  };
  /// Where a draft comes from.
  struct Basis {
    contracts::DecisionInput input;
    claims::SumsBefore before;
  };

  void find_step(const ledger::StateReader& state, Work& work) const;
  bool wants_money_back(const ledger::StateReader& state, const Work& work) const;
  const SettlementBook::File* standing(const ledger::StateReader& state,
                                       const ClaimId& claim) const;
  void advance(const ledger::StateReader& state, Work& work);
  template <typename Content>
  void submit(Work& work, const Content& content, ClaimWire::Done done,
              std::vector<ledger::Cosignature> cosignatures = {}) {
    work.is_sending = true;
    const auto end = [this, &work, done = std::move(done)](const Certified& entry) {
      work.is_sending = false;
      looked_at_.reset();
      done(entry);
    };
    wire_.submit(content, end, std::move(cosignatures));
  }
  void fetch_bill(const ledger::StateReader& state, Work& work);
  void pay(const ledger::StateReader& state, Work& work);

  // settlement_decides.cpp
  Bytes grounds(const ledger::StateReader& state, const Work& work) const;
  void ask(Work& work);
  void on_facts(Work& work, const StayFacts& facts);
  std::optional<Basis> open_sums(const ledger::StateReader& state, const Work& work,
                                 const StayFacts& facts);
  Proposal commit(const Work& work, const claims::SumsBefore& before,
                  const contracts::Decision& decision);
  void on_verdict(Work& work, const Commitment& decision, const Verdict& verdict);

  // grant_decides.cpp
  void add_year(const ledger::StateReader& state, const Work& work,
                contracts::DecisionInput& input);
  void draft_grant(const ledger::StateReader& state, Work& work, Basis& basis,
                   const claims::PayoutTerms& terms);

  SettlementScene& scene_;
  SettlingHospital& hospital_;
  const std::size_t index_;
  const Seat& seat_;
  Prng prng_;
  ClaimWire wire_;
  std::size_t read_ = 0;
  std::map<ClaimId, Work> works_;
  std::optional<std::pair<Height, std::size_t>> looked_at_;  ///< moment of the works' steps
  SettlementBook book_;
  CommitmentOpenings totals_;
};

}  // namespace baolian::sim
