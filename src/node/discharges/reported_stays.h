/// Recognizes stays that this hospital reports a second time. A hash of each reported bill is kept,
/// so that a repeated file can be distinguished from a correction, and a copy with other numbers
/// from another bill.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "contracts/claims/payload.h"
#include "contracts/claims/state.h"
#include "node/base/services.h"
#include "node/correspondence/claimant_index.h"
#include "node/discharges/unfiled_encounters.h"
#include "node/store/stored_bills.h"

namespace baolian::node {

BillHashes hashes_of(const contracts::ClaimPayload& bill);

/// Person and days of a stay. They show whether two stays with one number are the same.
struct StayFacts {
  std::string person;  ///< normalized id
  std::uint32_t admitted_day = 0;
  std::uint32_t discharged_day = 0;

  bool is_same(const StayFacts& other) const {
    return person == other.person && admitted_day <= other.discharged_day &&
           other.admitted_day <= discharged_day;
  }
};
StayFacts facts_of(const contracts::ClaimPayload& bill);

/// The valid report of the same stay on the chain.
struct EarlierReport {
  struct Claim {
    ClaimId id;
    contracts::ClaimState state;
  };
  EncounterId encounter;  ///< id of the stay
  contracts::EncounterState state;
  std::vector<Claim> claims;  ///< without those that ended undecided
  std::optional<Hash> bill;   ///< hash of the reported bill; nullopt if not kept
  TimeMs arrived;  ///< the last file with this bill; the time of the report if that is not kept
  bool has_decision = false;  ///< a claim has a payable decision; corrections are refused
  bool is_case_open = false;  ///< the insurers know of a correction that came too late
};

/// The stays and invoices of a file that are to be reported before the next one.
struct StaysOfFile {
  std::map<EncounterTag, StayFacts> stays;
  std::set<InvoiceTag> invoices;
  std::map<Hash, std::string> bills;  ///< number of the stay, by BillHashes::stripped
};

class ReportedStays {
 public:
  /// All arguments outlive this object.
  ReportedStays(const Services& services, const UnfiledEncounters& stays,
                const ClaimantIndex& claimants)
      : services_(services), stays_(stays), claimants_(claimants) {}

  /// Where a stay belongs on the chain.
  struct Place {
    EncounterTag tag;
    std::optional<EarlierReport> earlier;  ///< of the same stay
  };
  /// Another stay with the same number is no earlier report: its person differs, or its days. The
  /// stay then gets a tag of its own.
  Place place_of(const contracts::ClaimPayload& bill, const StaysOfFile& file) const;
  /// The tag of an invoice of this bill. Numbers without a code are local: another stay or another
  /// hospital may have the same one. `is_id`: the number is the id of the Claim.
  InvoiceTag tag_of(const contracts::ClaimPayload& bill, const contracts::Invoice& invoice,
                    bool is_id, const EncounterId& stay, const StaysOfFile& file) const;
  /// The number under which the same bill was reported as another stay, if it was.
  std::optional<std::string> find_copy(const BillHashes& bill, const StaysOfFile& file) const;

  /// Keeps what the functions above need. Durable when this returns.
  void keep(const Commitment& record_list, const BillHashes& bill, const EncounterId& stay,
            const std::string& number, TimeMs arrived) const;
  /// The bill came again, so older files that wait for the network must not replace it.
  void keep_repeated(const EarlierReport& report, TimeMs arrived) const;
  /// The bill, the documents of the stay, and the papers for its claims.
  std::vector<RecordId> records_of(const EarlierReport& report) const;
  /// The position of an encounter's report on the chain; nullopt if this node lacks its block.
  struct Position {
    Height height;
    std::uint32_t leaf = 0;
  };
  std::optional<Position> position_of(const EarlierReport& report) const;

 private:
  std::optional<EarlierReport> report_of(const EncounterTag& tag) const;
  std::optional<EarlierReport> report_of(const EncounterId& encounter) const;
  std::optional<Place> owner_of_invoices(const contracts::ClaimPayload& bill) const;
  std::optional<std::string> number_of(const EarlierReport& report) const;
  bool is_same_stay(const EncounterId& encounter, const contracts::EncounterState& reported,
                    const contracts::ClaimPayload& bill) const;
  std::optional<Hash> kept_bill(const Commitment& record_list) const;
  Salt copy_name(const Hash& stripped_bill) const;

  const Services& services_;
  const UnfiledEncounters& stays_;
  const ClaimantIndex& claimants_;
};

}  // namespace baolian::node
