/// Decides whether two bills with one encounter number are of the same stay. Some hospitals use a
/// number again, and a correction may change the person, the days or the invoices.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/claims/payload.h"
#include "formats/fhir/fhir.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/stored_bills.h"

namespace baolian::node {

/// The bill as it was read below protocol version 3, and so as the hashes of that time have it.
contracts::ClaimPayload without_format_3(contracts::ClaimPayload bill);
/// The bill as releases up to 0.4 read it, and so as their stored hashes have it: what the stated
/// payments leave of the total is the rest.
contracts::ClaimPayload with_computed_rest(contracts::ClaimPayload bill);
BillHashes hashes_of(const contracts::ClaimPayload& bill);

/// Without the leading zeros that programs add and lose.
std::string bare_number(std::string_view written);
/// The invoice numbers without codes and leading zeros. They prove little, but a readmission does
/// not get the number of the stay before it.
std::set<std::string> bare_numbers(const contracts::ClaimPayload& bill);

/// One spelling of each invoice that has a code.
std::vector<InvoiceTag> coded_invoices(const Services& services,
                                       const contracts::ClaimPayload& bill);

/// What is known of the bill of a stay.
struct StayFacts {
  std::string person;  ///< normalized id; empty: person and days are not known
  std::uint32_t admitted_day = 0;
  std::uint32_t discharged_day = 0;
  std::optional<StayTimes> times;
  std::set<InvoiceTag> invoices;  ///< of a new bill: those with a code, in all spellings
  std::optional<Hash> bill;       ///< BillHashes::bill
  Hash stripped;                  ///< BillHashes::stripped
  bool begins_with_date = false;  ///< the time of the admission is not known
  bool ends_with_date = false;
  bool has_days = true;           ///< false: of an old report only the months are known, or nothing
  std::set<std::string> numbers;  ///< of a new bill: bare_numbers()
};
StayFacts facts_of(const Services& services, const contracts::ClaimPayload& bill);
/// Only person, times and `numbers`, without those of these invoices: ids of Claims may repeat in
/// each file.
StayFacts outline_of(const Services& services, const contracts::ClaimPayload& bill,
                     const std::vector<std::size_t>& numbered_by_id = {});
/// A time of midnight stands for a date: it may have been at any time of that day.
void set_times(const Services& services, const StayTimes& times, StayFacts& facts);

/// What a bill is compared by with the other stays of the hospital (other_stays.h).
struct ComparedStay {
  EncounterId id;
  bool is_reported = false;
  std::string number;  ///< as written
  std::string normalized_number;
  StayFacts facts;                     ///< as of outline_of()
  std::set<std::string> coded;         ///< the bare numbers of its invoices that have a code
  std::set<std::string> replaced;      ///< those that it names as cancelled or replaced
  std::optional<std::uint64_t> total;  ///< nullopt: not known
  bool is_numbered_by_id = false;      ///< of a new bill, as fhir::Discharge says
  bool is_ordinary_visit = false;
};

/// Whether both are of one person, and overlap in time.
bool has_same_time(const StayFacts& a, const StayFacts& b);

/// Whether both are of one person, and one begins on the day on which the other ends.
bool touch(const StayFacts& a, const StayFacts& b);
/// Whether both may be stays of their own, although the node took them for versions of one.
bool may_be_readmission(const StayFacts& a, const StayFacts& b);

/// What a bill shares with another one. Each value is a stronger sign than those before it.
enum class Likeness : std::uint8_t {
  none,
  /// An invoice with a code, which exists once; everything but the person; or the person and some
  /// time. Also if neither is known of the other bill.
  one_sign,
  invoice_person_and_time,
  all,
};
/// Requires: `facts` are those of `bill`.
Likeness likeness(const contracts::ClaimPayload& bill, const StayFacts& facts,
                  const StayFacts& other);

/// Two stays with one key that overlap in time are taken for versions of one stay: a hospital may
/// give a stay another number when it issues the bill again.
std::string identifier_key(const contracts::ClaimPayload& bill, std::string_view identifier);
/// The keys of the encounter number and of all further identifiers.
std::set<std::string> identifier_keys(const fhir::Discharge& discharge);

/// The positions of the bills of which a skipped stay may be a version: the number of one is an
/// identifier of the other. Person and time of a skipped stay are not known.
std::set<std::size_t> find_unread_versions(const std::vector<fhir::Discharge>& bills,
                                           const std::vector<fhir::SkippedStay>& skipped);

/// The positions of the bills whose stay is among `bills` in another version too, and of their
/// copies under other numbers.
std::set<std::size_t> find_versions(const Services& services,
                                    const std::vector<fhir::Discharge>& bills);

/// The hashes of the same bill for another person.
BillHashes hashes_for(contracts::ClaimPayload bill, std::string person);

}  // namespace baolian::node
