#include "sim/settlements/settlement_audit.h"

#include <algorithm>

#include "contracts/accounts/accounts.h"
#include "contracts/calendar.h"
#include "contracts/events.h"
#include "contracts/state.h"
#include "sim/claims/claim_replay.h"
#include "sim/settlements/grant_audit.h"

namespace baolian::sim {
namespace {

using contracts::PayeeKind;

class SettlementAudit {
 public:
  SettlementAudit(SettlementScene& scene, const SettlingHospital& hospital,
                  const std::vector<const SettlementBook*>& books, const ledger::Chain& chain)
      : scene_(scene), hospital_(hospital), books_(books), chain_(chain) {}

  AuditReport run() {
    for (const Certified& entry : scene_.claims.feed.entries()) {
      if (entry.applied()) {
        follow(entry);
      } else {
        ++out_.refused;
      }
    }
    judge_stays();
    judge_claims();
    judge_totals();
    judge_accounts();
    if (!out_.violation) {
      out_.violation = audit_grants(scene_, hospital_, books_, chain_.state());
    }
    if (!out_.violation) {
      if (const auto trace = find_trace_of_refusals(chain_)) violation("C5: " + *trace);
    }
    return out_;
  }

 private:
  struct Claim {
    EncounterId stay;
    std::size_t insurer = 0;
    PolicyId policy;
    const Proposal* payout = nullptr;  ///< that stands
    std::int64_t received = 0;         ///< through accounts and by bank
    bool is_reopened = false;

    Opening whole() const { return payout != nullptr ? payout->whole() : Opening{}; }
    bool stands_on(std::uint32_t version) const {
      return payout != nullptr && !is_reopened && payout->content.payload_version == version;
    }
  };
  struct Books {
    std::uint32_t version = 1;
    std::uint32_t decisions = 0;
    std::vector<ClaimId> claims;
  };

  void violation(const std::string& what) {
    if (!out_.violation) out_.violation = what;
  }
  void count_if(bool has_occurred, Occurrence what) {
    if (has_occurred) scene_.claims.count(what);
  }

  void follow(const Certified& entry) {
    const ledger::Operation& operation = entry.operation;
    if (const auto filed = contracts::find_event<contracts::Filed>(entry.receipt)) {
      for (const contracts::FiledClaim& one : filed->claims) {
        claims_[one.claim] = {filed->encounter, *scene_.claims.world.insurer_index(one.insurer),
                              one.policy};
        stays_[filed->encounter].claims.push_back(one.claim);
      }
    }
    if (const auto content = contracts::content_of<contracts::ClaimsAmend>(operation)) {
      follow_correction(scene_.stay(content->encounter));
    }
    if (const auto event = contracts::find_event<contracts::ClaimReopened>(entry.receipt)) {
      for (const auto& one : event->claims) claims_.at(one.claim).is_reopened = true;
    }
    if (const auto content = contracts::content_of<contracts::ClaimsDecide>(operation)) {
      follow_decision(*content, entry.time);
    }
    if (const auto content = contracts::content_of<contracts::ClaimsPay>(operation)) {
      Claim& claim = claims_.at(content->claim);
      const std::int64_t amount = books_[claim.insurer]->bank.at({content->claim, content->number});
      claim.received += amount;
      by_bank_ += amount;
      count_if(amount > 0, Occurrence::paid_by_bank);
      count_if(amount < 0, Occurrence::money_back);
    }
  }

  /// Whether the patient was there when the stay's next decision was signed.
  bool is_at_counter(const Stay& stay, const Books& books) const {
    const auto left = hospital_.departure(stay.encounter());
    return stay.begins_at_counter && (!left || books.decisions < left->decisions);
  }

  void follow_correction(const Stay& stay) {
    Books& books = stays_.at(stay.encounter());
    const Bill& before = stay.version(books.version);
    const Bill& bill = stay.version(++books.version);
    const auto rise = static_cast<std::int64_t>(open_amount(bill)) -
                      static_cast<std::int64_t>(open_amount(before));
    count_if(rise > 0, Occurrence::bill_up);
    count_if(rise < 0, Occurrence::bill_down);
    count_if(bill.tags.empty(), Occurrence::reversal);
    count_if(bill.tags.size() == before.tags.size() && bill.tags != before.tags,
             Occurrence::reissue);
  }

  void follow_decision(const contracts::ClaimsDecide& content, TimeMs time) {
    Claim& claim = claims_.at(content.claim);
    const Stay& stay = scene_.stay(claim.stay);
    Books& books = stays_.at(claim.stay);
    const Proposal& payout = books_[claim.insurer]->files.at(content.decision).proposal;
    if (content.payload_version != books.version) return violation("S1: an old bill was decided");
    if (!opens(payout, content)) return violation("S1: a payout does not open");
    const SignedSum difference{payout.whole(), claim.whole()};
    const bool at_counter = is_at_counter(stay, books);
    count_change(claim, books, payout);
    if (content.settlement->payee == PayeeKind::institution) {
      const ClaimWorld& world = scene_.claims.world;
      const auto day = contracts::civil_day(time, world.world.genesis.utc_offset_minutes);
      accounts_[{world.insurers[claim.insurer].seat.institution, world.hospital.institution,
                 static_cast<std::uint16_t>(contracts::civil_month(day))}]
          .add(difference.plus, difference.minus);
      claim.received += difference.amount();
      count_if(at_counter && difference.amount() > 0, Occurrence::paid_at_counter);
      count_if(!at_counter && difference.amount() < 0, Occurrence::taken_back);
    }
    claim.payout = &payout;
    claim.is_reopened = false;
    ++books.decisions;
    ++out_.decisions;
    const Bill& bill = stay.version(books.version);
    for (std::size_t i = 0; i < bill.tags.size(); ++i) {
      if (paid_on(books, bill.tags[i]).amount > bill.payload.openings.balances[i].amount) {
        violation("S1: the payouts exceed the open amount of an invoice");
      }
    }
  }

  static bool opens(const Proposal& payout, const contracts::ClaimsDecide& content) {
    return claims::opens_signed(content.settlement->kept, payout.kept) &&
           std::ranges::equal(payout.payouts, content.lines, [](const auto& one, const auto& line) {
             return committed(one) == line.payout;
           });
  }

  /// Compares a decision with the one that it replaces.
  void count_change(const Claim& claim, const Books& books, const Proposal& payout) {
    const std::uint64_t before = claim.whole().amount;
    const std::uint64_t now = payout.whole().amount;
    const bool is_unchanged = claim.stands_on(books.version);
    const auto& insurers = scene_.claims.world.insurers;
    const auto is_passed = [&](const ClaimId& id) {
      const Claim& other = claims_.at(id);
      return !other.stands_on(books.version) && insurers[other.insurer].product.payer_rank <
                                                    insurers[claim.insurer].product.payer_rank;
    };
    count_if(std::ranges::any_of(books.claims, is_passed), Occurrence::paid_out_of_order);
    count_if(is_unchanged && now > before, Occurrence::paid_more_unchanged);
    count_if(payout.overpayment > 0, Occurrence::kept);
  }

  /// By the payouts on the newest bill.
  Opening paid_on(const Books& books, const InvoiceTag& invoice) const {
    Opening out;
    for (const ClaimId& id : books.claims) {
      const Claim& claim = claims_.at(id);
      if (claim.stands_on(books.version)) out = out + claim.payout->paid_on(invoice);
    }
    return out;
  }

  // ---------------------------------------------------------------- final state

  void judge_stays() {
    const InstitutionId& reporter = scene_.claims.world.hospital.institution;
    for (const Stay& stay : scene_.stays) {
      const Books& books = stays_[stay.encounter()];
      const Bill& bill = stay.versions.back();
      if (books.claims.size() != scene_.claims.script.claims_of(bill) ||
          books.version != stay.versions.size()) {
        return violation("S6: a claim or a version of a bill was lost");
      }
      for (std::size_t i = 0; i < bill.tags.size(); ++i) {
        const auto invoice = contracts::find_invoice(chain_.state(), bill.tags[i], reporter);
        const SignedSum rest{bill.payload.openings.balances[i], paid_on(books, bill.tags[i])};
        if (!invoice || !rest.opens(invoice->balance)) {
          violation("S1: an invoice's balance is not its open amount less the payouts");
        }
      }
      for (const Bill& earlier : stay.versions) {
        for (const InvoiceTag& tag : earlier.tags) {
          if (std::ranges::count(bill.tags, tag) == 0 &&
              contracts::find_invoice(chain_.state(), tag, reporter)) {
            violation("S6: the number of a reversed invoice is not free");
          }
        }
      }
    }
  }

  void judge_claims() {
    out_.claims = claims_.size();
    for (const auto& [id, claim] : claims_) {
      const auto state = contracts::find_claim(chain_.state(), id);
      if (state->phase != contracts::ClaimPhase::closed ||
          !claim.stands_on(stays_.at(claim.stay).version)) {
        violation("S6: a claim ended " + std::string(enum_name(state->phase)) +
                  ", or not on the newest bill");
      }
      if (claim.received != static_cast<std::int64_t>(claim.whole().amount)) {
        violation("S3: the money that moved for a claim is not its payout");
      }
    }
  }

  void judge_totals() {
    std::map<PolicyId, Opening> totals;
    for (const auto& [id, claim] : claims_) {
      totals[claim.policy] = totals[claim.policy] + claim.whole();
      out_.paid_minor += claim.whole().amount;
    }
    for (const auto& [policy, total] : totals) {
      if (claims::total_of(chain_.state(), policy) != committed(total)) {
        violation("S4: a policy's total is not the sum of its payouts");
      }
    }
  }

  /// Goes through the accounts of the chain, so that one too many or too few is found.
  void judge_accounts() {
    std::int64_t moved = by_bank_;
    const auto judge = [&](const ledger::KeyValue& row) {
      const auto account = decode<contracts::AccountState>(row.value).value();
      const SignedSum& sum = accounts_[account.account];
      if (!sum.opens(account.sum)) violation("S3: an account is not the sum of its differences");
      if (account.settled_at == TimeMs{}) violation("S6: an account was not settled");
      moved += sum.amount();
      scene_.claims.count(Occurrence::account_settled);
      count_if(sum.amount() < 0, Occurrence::negative_account);
    };
    ledger::for_each_row(chain_.state(), contracts::keys::accounts(), judge);
    if (moved != static_cast<std::int64_t>(out_.paid_minor)) {
      violation("S3: accounts and bank payments together are not the payouts");
    }
  }

  SettlementScene& scene_;
  const SettlingHospital& hospital_;
  const std::vector<const SettlementBook*>& books_;
  const ledger::Chain& chain_;
  AuditReport out_;
  std::map<ClaimId, Claim> claims_;
  std::map<EncounterId, Books> stays_;
  std::map<contracts::AccountId, SignedSum> accounts_;
  std::int64_t by_bank_ = 0;
};

}  // namespace

AuditReport audit_settlements(SettlementScene& scene, const SettlingHospital& hospital,
                              const std::vector<const SettlementBook*>& books,
                              const ledger::Chain& chain) {
  return SettlementAudit(scene, hospital, books, chain).run();
}

}  // namespace baolian::sim
