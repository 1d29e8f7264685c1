/// Recognizes stays that this hospital reports a second time. A hash of each reported bill is kept,
/// so that a repeated file can be distinguished from a correction, and a copy with other numbers
/// from another bill.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "contracts/claims/payload.h"
#include "contracts/claims/state.h"
#include "node/claims/hospital/discharges/stay_facts.h"
#include "node/claims/hospital/discharges/unfiled_encounters.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

/// A key for the local store. It does not show the number or the sign: it depends on a key of this
/// node.
Salt name_of(const Services& services, std::string_view number, const std::string& sign);

/// What a later bill is compared with to find the stay of this one.
OtherVersion other_version_of(const Services& services, const contracts::ClaimPayload& bill);

/// The tag of the person's newest stay with this number, reported or still to be reported.
EncounterTag newest_stay(const Services& services, std::string_view number,
                         std::string_view person);

/// The number of a stay as this hospital wrote it; empty if this node does not know it.
std::string stay_number(const Services& services, const EncounterId& id,
                        const Commitment& record_list);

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
  TimeMs arrived;  ///< the message with this bill; the time of the report if that is not kept
  bool has_decision = false;  ///< a claim has a payout that cannot be replaced
  bool has_facts = false;     ///< `bill` covers the stated facts; releases up to 0.4 read none

  /// Without the hash of the first bill, the node cannot tell a correction from the same bill.
  bool takes_corrections() const { return bill.has_value(); }
};

/// Whether the bill is the reported one. A stay that was decided before protocol version 3 was read
/// without the fields of format 3.
bool is_repetition(const EarlierReport& report, const contracts::ClaimPayload& bill);

/// The stays and invoices of a file that are to be reported before the next one.
struct StaysOfFile {
  std::set<EncounterTag> stays;
  std::set<EncounterId> corrected;
  std::set<InvoiceTag> invoices;
  std::map<Hash, std::string> bills;   ///< number of the stay, by BillHashes::stripped
  std::vector<ComparedStay> compared;  ///< without reversals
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
    bool is_ambiguous = false;             ///< the bill is as like another reported stay
  };
  /// The valid or void stay with this number that the bill is most like, or else such a stay of the
  /// inbox. If it is like none, the stay gets a tag of its own.
  Place place_of(const contracts::ClaimPayload& bill, const StaysOfFile& file) const;
  /// Returns: Errc::fhir_invalid if the stay is new under its number, but may have been reported
  /// under another one (identifier_key()).
  Result<void> check_number(const fhir::Discharge& discharge) const;
  /// Keeps the further identifiers of a stay for check_number(), and whether its number is an id.
  void keep_identifiers(const fhir::Discharge& discharge, const EncounterTag& stay) const;
  /// The tags of the bill's invoices, in their order.
  std::vector<InvoiceTag> tags_of(const fhir::Discharge& discharge, const EncounterId& stay,
                                  const StaysOfFile& file) const;
  /// The number under which the same bill was reported as another stay than `own`, if it was.
  /// `stripped`: of its BillHashes.
  std::optional<std::string> find_copy(const contracts::ClaimPayload& bill, const Hash& stripped,
                                       const EncounterId& own, const StaysOfFile& file) const;
  /// Another person's stay with the number of this bill and one of its days, on which an insurer
  /// may have paid. Those known to name the wrong person do not count, nor does a number that
  /// keep_identifiers() has seen as a mere id.
  std::optional<EncounterId> find_other_person(const contracts::ClaimPayload& bill) const;
  /// The person's stays that have or had a month or an invoice number of this outline_of().
  std::set<EncounterId> stays_of_person(const StayFacts& outline) const;
  /// Whether the bill with this BillHashes::bill has an invoice with this bare_number().
  bool has_invoice(const Hash& bill, const std::string& bare) const;
  /// Whether a bill of the person had an invoice with this number and no code.
  bool lacked_code(const std::string& person, const std::string& number) const;
  /// The number of another stay of this hospital than `own` that has one of these invoices.
  std::optional<std::string> holder_of(const std::vector<InvoiceTag>& invoices,
                                       const EncounterId& own, std::string_view own_number) const;
  /// Stays that are being corrected do not count: they may give their invoices back.
  bool has_invoice_of_another(const std::vector<InvoiceTag>& invoices, const EncounterId& own,
                              const StaysOfFile& file) const;

  /// Keeps what the functions above need. Durable with the next LocalStore::commit().
  void keep(const Commitment& record_list, const contracts::ClaimPayload& bill,
            const BillHashes& hashes, const Place& place, const std::vector<InvoiceTag>& invoices,
            TimeMs arrived) const;
  /// The chain refused the report of this bill. If it was a new stay, the bill is free for another.
  void forget_refused(const Hash& stripped, const EncounterId& stay) const;
  static constexpr TimeMs kForEver{UINT64_MAX};  ///< OtherVersion::until
  /// Another version of the stay than the earlier report, by which place_of() finds the stay.
  /// Requires: place.earlier.
  void keep_version(const Place& place, const contracts::ClaimPayload& bill) const;
  /// Before a correction of this report is sent.
  void keep_corrected(const EarlierReport& report) const;
  /// Whether this is the last bill that came too late, of which the insurers were told.
  bool is_late_bill(const EarlierReport& report, const Hash& bill) const;
  void keep_late_bill(const Commitment& record_list, const Hash& bill) const;
  /// The bill, the documents of the stay, and the papers for its claims.
  std::vector<RecordId> records_of(const EarlierReport& report) const;
  /// The position of an encounter's report on the chain; nullopt if this node lacks its block.
  struct Position {
    Height height;
    std::uint32_t leaf = 0;
  };
  std::optional<Position> position_of(const EarlierReport& report) const;
  std::optional<EarlierReport> report_of(const EncounterId& encounter) const;
  StayFacts facts_of_report(const EncounterId& encounter,
                            const contracts::EncounterState& reported) const;

 private:
  /// Numbers without a code are local: another stay or another hospital may have the same one.
  /// `is_id`: the number is the id of the Claim.
  InvoiceTag tag_of(const contracts::ClaimPayload& bill, const contracts::Invoice& invoice,
                    bool is_id, const EncounterId& stay, const StaysOfFile& file) const;
  std::optional<EarlierReport> find_by_identifier(const fhir::Discharge& discharge) const;
  std::optional<EarlierReport> report_of(const EncounterTag& tag) const;
  void put_copy_name(const contracts::ClaimPayload& bill, const Hash& stripped,
                     const EncounterTag& stay, Changes& changes) const;
  bool may_be_replaced(const EncounterId& stay) const;
  Likeness likeness_to(const EncounterTag& tag, const EarlierReport& report,
                       const contracts::ClaimPayload& bill, const StayFacts& facts) const;

  const Services& services_;
  const UnfiledEncounters& stays_;
  const ClaimantIndex& claimants_;
};

}  // namespace baolian::node
