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

enum class ParameterId : std::uint16_t {
  transaction_expiry_max_ms = 1,  ///< 10 min: longest time from block time to expires_at
  grant_automatic_ms = 2,         ///< 120 s: time for the release to a program
  grant_person_ms = 3,            ///< 15 min: time for the release to a person
  release_end_ms = 4,             ///< 24 h: time to receive after a release
  filing_lapse_ms = 5,            ///< 730 d: time for claims.file after a report
  insurer_request_ms = 6,         ///< 24 h from filing: the insurer requests the bill
  hospital_release_ms = 7,        ///< 24 h from the grant: the hospital releases it
  insurer_decide_ms = 8,          ///< 30 d from opening: the insurer decides
  transaction_weight_max = 9,     ///< 12,500 key writes: limit of one transaction
  block_weight_max = 10,          ///< 50,000 key writes; checked by proposers and voters
  person_paper_ms = 11,           ///< 60 d in waiting_paper: the person brings the paper
  insurer_review_ms = 12,         ///< 30 d from filing: a person of the insurer decides
  second_review_ms = 13,          ///< 15 d from the request: two persons decide
  insurer_pay_ms = 14,            ///< 10 d from the decision: the insurer pays
  insurer_explain_ms = 15,        ///< 3 d from the decision: the insurer explains
  /// 24 h. Version 1: counted from opening; then an uncountersigned decision is allowed. Version 2:
  /// counted from claims.ask; then a regulator may countersign in the reporter's place.
  countersign_silence_ms = 16,
  // Since protocol version 2:
  regulator_silence_ms = 17,  ///< 24 h more: then an uncountersigned decision is allowed
  challenge_ms = 18,          ///< 5 d from the challenge: the decision is opened
  cover_days_min = 19,        ///< 28: shortest cover of a policy in days
  approval_percent = 20,  ///< 0: lowest share of institutions that approve a change, besides 2/3
  // Since protocol version 3:
  pseudonyms_a_day = 21,     ///< 20,000: numbers for which an institution may ask the evaluators
  pseudonyms_ahead = 22,     ///< 100,000: the same for an insurer, above the persons that it enrols
  pseudonym_key_years = 23,  ///< 31: from the last day of pseudonym keys to their destruction
  account_settle_ms = 24,    ///< 15 d from the end of a month: its accounts are settled
  access_report_ms = 28,     ///< 2 d from the end of a system's reported log: the next report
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
                                          "",
                                          "",
                                          "",
                                          "access_report_ms"};
}

/// Limits that are the same in every epoch (docs/formats.md).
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

}  // namespace baolian::contracts
