/// Parameters of the epoch that the native contracts use: durations, limits, and the table of
/// declared weights. A parameter that the epoch record does not set has its default.
///
/// | id | what | unit | default |
/// |---|---|---|---|
/// | 1..28 | ParameterId | ms or count | default_parameters() |
/// | 1000 + kind | weight of an operation of that kind | key writes | weights |
/// | 2000 + kind | additional weight of each line | key writes | weights |
/// | 3000 + kind | additional weight of each filing | key writes | weights |
#pragma once

#include <array>
#include <cstdint>
#include <string_view>
#include <vector>

#include "contracts/operation_kind.h"
#include "crypto/validator_set.h"
#include "ledger/transaction.h"

namespace baolian::contracts {

/// The `///` comments become docs/reference/parameters.md.
enum class ParameterId : std::uint16_t {
  /// Longest time from a block to the expiry of a transaction in it.
  transaction_expiry_max_ms = 1,
  /// Time for a record's custodian to release it to a system that requested it.
  grant_automatic_ms = 2,
  /// Time for a record's custodian to release it to an employee who requested it.
  grant_person_ms = 3,
  /// Time for the reader to confirm a released bill (`insurer_receive`) or other record.
  release_end_ms = 4,
  /// Time for the hospital to file claims, from its report of the stay.
  filing_lapse_ms = 5,
  /// Time for the insurer to request the bill, from the filing (`insurer_request`).
  insurer_request_ms = 6,
  /// Time for the hospital to release a requested bill (`hospital_release`), or to deposit a bill
  /// that did not arrive (`hospital_deposit`).
  hospital_release_ms = 7,
  /// Time for the insurer to decide, from the opening of the bill (`insurer_decide`).
  insurer_decide_ms = 8,
  /// Most state keys that one transaction may write.
  transaction_weight_max = 9,
  /// Most state keys that one block may write. Proposers and voters check it.
  block_weight_max = 10,
  /// Time for the insured person to bring a requested document (`person_paper`).
  person_paper_ms = 11,
  /// Time for an adjuster to decide a claim in manual review, from the opening of the bill
  /// (`insurer_review`).
  insurer_review_ms = 12,
  /// Time for two adjusters to decide after the insured person asks for a review
  /// (`insurer_review`).
  second_review_ms = 13,
  /// Time for the insurer to pay, from the decision (`insurer_pay`).
  insurer_pay_ms = 14,
  /// Time for the insurer to explain what it withholds, from the decision (`insurer_explain`).
  insurer_explain_ms = 15,
  /// Time for the hospital to countersign, from `claims.ask`. Afterwards a regulator may sign
  /// instead. It also applies to a decision that replaces another (`hospital_countersign`).
  countersign_silence_ms = 16,  // version 1: from the opening, then the insurer decides alone

  // Since protocol version 2:
  /// Further time for a regulator to countersign. Afterwards the insurer may decide alone.
  regulator_silence_ms = 17,
  /// Time for the insurer to disclose a challenged decision, from the challenge (`insurer_open`).
  challenge_ms = 18,
  /// Shortest cover of a policy, in days.
  cover_days_min = 19,
  /// Lowest share of institutions that must approve a change. The two-thirds rule holds as well.
  approval_percent = 20,

  // Since protocol version 3:
  /// For how many ID numbers an institution may ask the evaluators in a day.
  pseudonyms_a_day = 21,
  /// For how many ID numbers an insurer may ask the evaluators beyond the persons that it enrols.
  pseudonyms_ahead = 22,
  /// Years from the last day of use of pseudonym keys to their destruction.
  pseudonym_key_years = 23,
  /// Time for both sides to settle a monthly account, from the month's end (`account_settle`).
  account_settle_ms = 24,
  /// Most members that one institution may enrol. Only enrolments since protocol version 4 count.
  members_max = 25,
  /// Time for an institution to send a system's next access report, from the end of the log that it
  /// has reported (`access_report`).
  access_report_ms = 28,
};

constexpr auto enum_names(ParameterId) {
  return std::array<std::string_view, 29>{"",
                                          "transaction_expiry_max_ms",
                                          "grant_automatic_ms",
                                          "grant_person_ms",
                                          "release_end_ms",
                                          "filing_lapse_ms",
                                          "insurer_request_ms",
                                          "hospital_release_ms",
                                          "insurer_decide_ms",
                                          "transaction_weight_max",
                                          "block_weight_max",
                                          "person_paper_ms",
                                          "insurer_review_ms",
                                          "second_review_ms",
                                          "insurer_pay_ms",
                                          "insurer_explain_ms",
                                          "countersign_silence_ms",
                                          "regulator_silence_ms",
                                          "challenge_ms",
                                          "cover_days_min",
                                          "approval_percent",
                                          "pseudonyms_a_day",
                                          "pseudonyms_ahead",
                                          "pseudonym_key_years",
                                          "account_settle_ms",
                                          "members_max",
                                          "",
                                          "",
                                          "access_report_ms"};
}

/// Limits that are the same in every epoch (docs/spec/formats.md).
inline constexpr std::size_t kPoliciesPerSubjectMax = 16;
inline constexpr std::uint32_t kCoverDaysMax = 366;  ///< since protocol version 2
inline constexpr std::size_t kClaimsPerConsentMax = 64;
/// Number of policies of a subject that a filing reads, starting with covers that reach the stay.
inline constexpr std::size_t kPoliciesScannedMax = 256;
/// Since protocol version 3.
inline constexpr std::size_t kClaimsPerEncounterMax = 256;
inline constexpr std::uint16_t kDecisionsMax = 1000;
/// A hundred years. Deadlines are sums, and sums of larger values begin again at zero.
inline constexpr std::uint64_t kLongestMs = 36'525ULL * 86'400'000;

/// All parameters of a protocol version, ascending by id. A new genesis takes them.
std::vector<crypto::Parameter> default_parameters(std::uint16_t protocol_version = 1);
/// What set_parameters() checks, for persons.
inline constexpr std::string_view kParameterRules =
    "the network cannot work with these parameters: approval_percent is at most 100, "
    "transaction_expiry_max_ms at least 60000, and transaction_weight_max at most "
    "block_weight_max; "
    "from protocol version 3 on a time is at most 100 years, pseudonym_key_years 4 to 100, "
    "pseudonyms_a_day and pseudonyms_ahead 1 to 1000000000, and a weight at least its default and "
    "below transaction_weight_max; "
    "'baolian gov parameters' shows the present ones";
/// Sets parameters of an epoch. Returns false if the protocol version does not know one of them, or
/// if the chain could not work with the values.
bool set_parameters(crypto::EpochRecord& epoch, const std::vector<crypto::Parameter>& values);
/// Changes an epoch of protocol version 1 to version 2. Parameters that have the default of version
/// 1 get that of version 2.
void raise_protocol_version(crypto::EpochRecord& epoch);
/// The value that the epoch record sets, else the default.
std::uint64_t parameter(const crypto::EpochRecord& epoch, ParameterId id);

/// How long a transaction may be valid that a program would sign for `wanted_ms`. Half of what the
/// chain permits leaves room for clocks that differ.
std::uint64_t transaction_life_ms(const crypto::EpochRecord& epoch, std::uint64_t wanted_ms);

/// The highest number of keys that an operation may write, log entries included. It depends only on
/// the kind and the number of lines, never on the state, so that a block can be limited before it
/// is executed. An operation whose content does not decode weighs 1.
std::uint64_t declared_weight(const crypto::EpochRecord& epoch, const ledger::Operation& operation);
/// The sum over the operations, plus 1 for the sender's nonce window.
std::uint64_t declared_weight(const crypto::EpochRecord& epoch,
                              const ledger::TransactionBody& body);

/// The keys that a proposal with many institutions may write. It follows transaction_weight_max,
/// because a fixed weight above that limit would prevent every further vote.
std::uint64_t admission_weight(const crypto::EpochRecord& epoch);

}  // namespace baolian::contracts
