/// A submission is the scans of one bill that a person hands in (docs/spec/regions.md). Its sender
/// and the office each keep a row and the files.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/runtime/base/services.h"
#include "node/runtime/scheduling/controller.h"
#include "node/runtime/tables/invoice_tables.h"

namespace baolian::node::invoices {

inline constexpr std::uint32_t kScansMax = 20;
inline constexpr std::uint32_t kScanBytesMax = 16U << 20U;  ///< of all scans together
inline constexpr std::uint32_t kTypedBillBytesMax = 4U << 20U;
inline constexpr std::uint32_t kSubmissionPartBytes = 512U << 10U;
inline constexpr std::uint32_t kSubmissionPartsMax =
    (kScanBytesMax + kTypedBillBytesMax) / kSubmissionPartBytes + 1;
inline constexpr std::uint32_t kUndecidedPartsMax = 16'384;  ///< of one sender: 8 GiB
inline constexpr std::uint32_t kReturnReasonBytesMax = 1024;
inline constexpr std::uint32_t kObstaclesMax = 64;
inline constexpr std::uint64_t kSubmissionDayMs = 86'400'000;

enum class SubmissionState : std::uint8_t {
  sending = 1,  ///< the office does not have all parts
  waiting = 2,
  accepted = 3,
  returned = 4,
  reversed = 5,
  erased = 6,  ///< the row has no person any more, and tells the other side
};
constexpr auto enum_names(SubmissionState) {
  return std::to_array<std::string_view>(
      {"", "sending", "waiting", "accepted", "returned", "reversed", "erased"});
}
inline bool is_undecided(SubmissionState state) { return state <= SubmissionState::waiting; }
inline bool is_sent_back(SubmissionState state) {
  return state == SubmissionState::returned || state == SubmissionState::reversed;
}

enum class Lack : std::uint8_t { consent = 1, stay_consent = 2, premium = 3 };
constexpr auto enum_names(Lack) {
  return std::to_array<std::string_view>({"", "consent", "stay_consent", "premium"});
}

/// Why a policy has no claim for an accepted invoice.
struct Obstacle {
  Lack what{Lack::consent};
  InstitutionId insurer{};
  PolicyId policy{};

  FIELDS(Obstacle){FIELD(what, "is missing"), FIELD(insurer, "of the policy"),
                   FIELD(policy, "that covers the bill's days")};
};

struct SubmissionStatus {
  Hash id{};
  InstitutionId sender{};
  TimeMs sent_at{};
  SubmissionState state{SubmissionState::sending};
  TimeMs decided_at{};
  std::string reason{};
  EncounterId stay{};
  std::vector<Obstacle> obstacles{};

  FIELDS(SubmissionStatus){
      FIELD(id, "a hash of person and files under a key of the sender"),
      FIELD(sender, "insurer or bureau"),
      FIELD(sent_at, "when this node got it, ms"),
      FIELD(state, "what has come of it"),
      FIELD(decided_at, "when it was last accepted, returned or erased, ms"),
      FIELD(reason, at_most(kReturnReasonBytesMax), "of a return"),
      FIELD(stay, "as which the office reports it; zeros before the first attempt"),
      FIELD(obstacles, at_most(kObstaclesMax), "of an accepted one"),
  };
};

struct Submission {
  Version<1> version{};
  SubmissionStatus status{};
  std::string person{};
  InstitutionId office{};
  std::uint32_t parts = 0;
  std::uint32_t admitted_day = 0;
  std::uint32_t discharged_day = 0;

  FIELDS(Submission){
      FIELD(status, "at the sender, as the office last stated it"),
      FIELD(person, at_most(128), "normalized person id"),
      FIELD(office, "that gets it"),
      FIELD(parts, "of the files that this node has"),
      FIELD(admitted_day, "of the accepted bill; only at the office"),
      FIELD(discharged_day, "of the accepted bill; only at the office"),
  };
};

struct SubmittedFiles {
  Version<1> version{};
  std::vector<Bytes> scans{};
  std::string bill{};

  FIELDS(SubmittedFiles){
      FIELD(scans, list_of_bytes(kScansMax, kScanBytesMax), "PDF, JPEG or PNG"),
      FIELD(bill, at_most(kTypedBillBytesMax), "a FHIR Bundle that the sender typed; may be empty"),
  };
};

/// The part that has the bill as the office's clerk last typed it.
inline constexpr SubmissionPart kClerksBill{kSubmissionPartsMax};

/// The row with its indexes.
void put_submission(const Services& services, const Submission& row, Changes& changes);
/// Durable when it returns.
void keep_submission(const Services& services, const Submission& row);
/// Leaves a row of the state `erased`.
void erase_submission(const Services& services, Submission& row, Changes& changes);

/// Whether the office takes another part. A submission that was erased before its decision counts
/// until its row is deleted, so that a sender cannot add such rows without limit.
Result<bool> has_room_for(const Services& services, const InstitutionId& sender);

/// Returns: Errc::not_found if they are erased.
Result<SubmittedFiles> read_files(const Services& services, const Submission& row);

/// By at least eight digits of its id. Returns: Errc::not_found; Errc::bad_argument for several.
Result<Submission> find_submission(const Services& services, const std::string& digits);
/// The newest first.
Result<std::vector<Submission>> submissions_of(const Services& services, const std::string& person);
/// The newest first. Those that wait for the office's clerk are a queue, with the oldest first.
Result<std::vector<Submission>> page_of_submissions(const Services& services, bool only_waiting,
                                                    const std::optional<Hash>& after,
                                                    std::size_t limit);
Result<KeyPage<Hash>> scan_submissions(const Services& services, const std::optional<Hash>& after);

/// Deletes what the node no longer needs of a decided submission. Returns whether the row is left.
/// Requires: the lock of the submission.
bool expire_submission(const Services& services, Submission& row);

/// For a person's request for erasure. The office keeps accepted ones until their bill is erased.
/// Returns how many there are.
Result<std::uint64_t> forget_submissions(const Services& services, const std::string& person,
                                         Changes& changes);

/// The institution that `invoice_office` names. Returns: Errc::config_invalid.
Result<InstitutionId> named_office(const Services& services);
/// The stay, if `text` is the id of one that this office has reported.
std::optional<EncounterId> stay_at_office(const Services& services, const std::string& text);

}  // namespace baolian::node::invoices
