/// Reads FHIR R4: a Bundle gives one Discharge for each stay, special visit or sale.
/// docs/spec/bills.md defines the mapping; section numbers in fhir*.cpp refer to that page.
///
/// Calls of the national interface become a Bundle first (docs/integrate/national-interface.md).
///
/// Threads: all functions can be called from any thread. They are pure, except read_bundle_file().
/// Errors name the entry of the Bundle by its index and never contain a value from it. If one stay
/// cannot be read, the others still are.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/result.h"
#include "formats/fhir/payload.h"

namespace baolian::fhir {

inline constexpr std::size_t kBundleBytesMax = std::size_t{16} << 20;
inline constexpr std::uint32_t kCallsOfStayMax = 256;  ///< of Discharge::calls

/// All systems of persons' numbers whose form this program knows, for statistics without a chain.
std::vector<std::string> default_person_id_systems();
/// The systems of a new chain: resident numbers, and those that its founders add.
std::vector<std::string> chain_person_id_systems(const std::vector<std::string>& added = {});

/// Whether this is a national code of a hospital or pharmacy (定点医药机构编号): H or P and 11 digits.
bool is_provider_code(std::string_view text);

/// How to treat a positive difference between an invoice's total and the sum of its items.
enum class BaseCostItem : std::uint8_t {
  leave_out,  ///< report it as problem items_total_mismatch
  /// Add a labelled line for the encounter's base cost, which some generators include only in the
  /// total (docs/spec/bills.md, section 3). The reporting person confirms that this is the
  /// reason.
  add,
};

/// Options for reading FHIR. All come from the chain's genesis, except today, bytes_max and
/// base_cost_item.
struct FhirOptions {
  std::vector<std::string> person_id_systems = default_person_id_systems();
  /// ISO 4217; empty = the first currency that an invoice of the file states.
  std::string currency = "CNY";
  unsigned minor_digits = 2;                          ///< of `currency`; if empty, by ISO 4217
  int utc_offset_minutes = 480;                       ///< of the chain's civil time
  std::optional<std::uint32_t> today = std::nullopt;  ///< last civil day of a discharge; none = any
  std::size_t bytes_max = kBundleBytesMax;
  BaseCostItem base_cost_item = BaseCostItem::leave_out;
  bool may_sell = true;       ///< false: pharmacy sales are passed over, as in a hospital's export
  bool is_draft = false;      ///< a 2303 (预结算) counts as the last settlement
  bool may_skip_all = false;  ///< a file whose stays are all skipped is no error
  /// The reporter's national codes. A bill that states another is skipped. Empty: none is compared.
  std::vector<std::string> provider_codes = {};
  /// Whether a bill of this stay stands. Its Encounter is then skipped, and not passed over, if it
  /// is cancelled or has ended as no stay. `admitted_day` is 0 if the file does not state it.
  std::function<bool(const std::string& number, std::uint32_t admitted_day)> is_reported = {};
};

/// The bill of a stay, a special visit or a sale.
struct Discharge {
  ClaimPayload payload;  ///< the report adds record list and openings
  /// Indices of invoices without a number. They have the id of their Claim instead, which another
  /// hospital may use too.
  std::vector<std::size_t> numbered_by_id;
  std::string source_bundle;  ///< FHIR Bundle of the stay's resources; their bytes are unchanged
  std::string currency;       ///< ISO 4217; empty only if the file has no amounts
  unsigned minor_digits = 2;
  std::string admitted_text;  ///< Encounter.period as written in the source
  std::string discharged_text;
  std::vector<std::string> identifiers;  ///< of the Encounter, of any type
  bool has_bill = false;                 ///< in the file; it may be cancelled
  bool is_reversed = false;              ///< all its bills are cancelled
  /// Numbers of the invoices that the file has as cancelled, credited or replaced.
  std::vector<std::string> void_invoices = {};
  /// Of a stay from the national interface: the calls that made its bill, such as "2305 SETL_ID",
  /// sorted. A newer file has all those of an older one.
  std::vector<std::string> calls = {};
  bool lacks_end_mark = false;  ///< its file may have lost a further invoice
  /// The stay's number is only the id of a resource, which another patient's file may have too.
  bool is_numbered_by_id = false;
  std::string patient_name = {};  ///< as shown_name() gives it; empty if the file has none
};

inline constexpr std::uint32_t kPatientNameBytesMax = 192;

/// A name for screens and letters: one line, without characters that control a terminal or the
/// direction of text. One above kPatientNameBytesMax ends with "…". Requires: UTF-8.
std::string shown_name(std::string_view written);

/// A stay that cannot be reported.
struct SkippedStay {
  std::string encounter_number;  ///< empty if it cannot be read
  Error error;
  bool has_bill = false;
  std::vector<std::string> identifiers = {};  ///< as those of a Discharge, if they can be read
  bool cancels = false;                       ///< it has a cancellation or a credit note
  bool is_lost_end = false;                   ///< it stands for all that a file has lost at its end
};

SkippedStay skipped_stay(const Discharge& read, Error error);

struct DischargeFile {
  std::vector<Discharge> discharges;     ///< in the order of the Bundle
  std::vector<SkippedStay> skipped;      ///< in the order of the Bundle
  std::vector<std::string> passed_over;  ///< notes, mostly about resources that were ignored
};

/// Reads all discharges of a file.
/// Returns, if no discharge can be read and not `may_skip_all`, the error of the first one. For a
/// file that cannot be read at all:
/// - Errc::fhir_too_large above bytes_max, before parsing;
/// - Errc::bad_json or limit_exceeded if the text is not JSON or exceeds a limit;
/// - Errc::fhir_invalid for wrong types of resources or elements, times and references;
/// - Errc::fhir_no_person, fhir_no_encounter;
/// - Errc::bad_amount for an amount that cannot be read exactly or has another currency;
/// - Errc::bad_argument for invalid options.
Result<DischargeFile> read_discharges(std::string_view file, const FhirOptions& options);

/// Reads a file of at most bytes_max bytes.
/// Returns: Errc::io_failed, fhir_too_large; each names the path.
Result<std::string> read_bundle_file(const std::string& path,
                                     std::size_t bytes_max = kBundleBytesMax);

}  // namespace baolian::fhir
