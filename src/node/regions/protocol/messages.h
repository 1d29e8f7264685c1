/// What a hospital's node and the office of another region send each other (docs/spec/regions.md).
///
///   TRY(Request request, make_request(message));
///   // records.export with request.commitment() and exported_stay(message)
///   request.evidence = ...;
///   TRY(auto response, client.request("POST", kMessagesPath, request_body(request, genesis)));
///   TRY(const Answer answer, read_response(response, home, request.commitment()));
///   if (answer.refusal) ... repetition_of(*answer.refusal)
///
/// Messages and answers travel in the JSON form of ledger/json.h. Regions update their programs at
/// different times, so a change of these types, also of Split, needs a new version here.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "contracts/adjudication/explain.h"
#include "contracts/claims/payload.h"
#include "contracts/records/operations.h"
#include "core/text.h"
#include "crypto/signing.h"
#include "net/http_message.h"
#include "node/claims/hospital/counter/preview.h"
#include "node/claims/hospital/counter/split.h"
#include "node/regions/protocol/directory.h"

namespace baolian::node::regions {

inline constexpr const char* kMessagesPath = "/v1/regions/messages";
/// Of a signed response: the newest format of bills that the office reads. It is a header, because
/// release 0.4 refuses an answer with an unknown member.
inline constexpr const char* kBillFormatHeader = "baolian-bill-format";
inline constexpr std::uint32_t kRequestBytesMax = 12 << 20;
inline constexpr std::uint32_t kAnswerBytesMax = 64 << 20;
inline constexpr std::uint32_t kBillBytesMax = 4 << 20;
inline constexpr std::uint32_t kFormBytesMax = 128;
/// How long after its block the office takes a message.
inline constexpr std::uint64_t kEvidenceLifeMs = 24 * std::uint64_t{3'600'000};

enum class MessageKind : std::uint8_t { cover = 1, preview, bill, leave, show, print, account };
constexpr auto enum_names(MessageKind) {
  return std::to_array<std::string_view>(
      {"", "cover", "preview", "bill", "leave", "show", "print", "account"});
}

/// | kind | needs | may have |
/// |---|---|---|
/// | cover | person, day, form | |
/// | preview | bill, form | stay, if the draft corrects an exported bill |
/// | bill | stay, bill_version, bill | form, and all from is_waiting to is_above_bill |
/// | leave | stay, bill_version, paid_fen | is_above_bill, wrong_person_paid_fen |
/// | show | stay | |
/// | print | stay | language, form |
/// | account | month | |
struct Message {
  Version<1> version = {};
  MessageKind kind = MessageKind::show;
  std::optional<EncounterId> stay = {};
  std::uint32_t bill_version = 0;
  std::string form = {};
  std::string person = {};
  std::uint32_t day = 0;
  Bytes bill = {};  ///< of travelling_bill()
  bool is_waiting = false;
  std::uint32_t wait_ms = 0;
  /// Not BillDetails::refund, which the hospital's node computes for a wrong person without
  /// knowing the payouts.
  std::optional<std::uint64_t> refund_fen = {};
  bool is_wrong_person = false;
  std::optional<std::int64_t> paid_fen = {};  ///< with a bill: as `discharge --paid`
  bool is_above_bill = false;
  contracts::Language language = contracts::Language::zh;
  std::uint16_t month = 0;
  std::optional<std::int64_t> wrong_person_paid_fen = {};

  FIELDS(Message){
      FIELD(kind, "what the office is to do"),
      FIELD(stay, "its id on the hospital's chain"),
      FIELD(bill_version, "on the hospital's chain; 0: none"),
      FIELD(form, at_most(kFormBytesMax), "number of the form that the patient signed"),
      FIELD(person, at_most(128), "the patient's number"),
      FIELD(day, "civil day"),
      FIELD(bill, at_most(kBillBytesMax), "ClaimPayload; a reversal has no invoices"),
      FIELD(is_waiting, "the bill comes from `counter settle`, and the clerk waits"),
      FIELD(wait_ms, "how long the office waits for the insurers; it allows 30000"),
      FIELD(refund_fen, "only if the clerk or the hospital's system stated it"),
      FIELD(is_wrong_person, "this reversal is of a stay that named the wrong person"),
      FIELD(paid_fen, "by the patient in all, less what the hospital paid out"),
      FIELD(is_above_bill, "the clerk confirms a payment above the bill"),
      FIELD(language, "of the letters"),
      FIELD(month, "civil month"),
      FIELD(wrong_person_paid_fen, "a wrongly named person's part of paid_fen"),
  };
};

/// What the records.export of this message must name. Only a `bill` has a version there.
std::optional<contracts::ExportedStay> exported_stay(const Message& message);

/// The bill without the records, pseudonym and salts of the hospital's chain.
Bytes travelling_bill(contracts::ClaimPayload bill, bool reads_format_4);

/// A message with its credential. Nothing in it expires for kEvidenceLifeMs.
struct Request {
  std::string message = {};
  Salt salt = {};
  std::string evidence = {};  ///< of version 2 or later, so that it names the hospital

  /// For records.export.
  Commitment commitment() const;

  FIELDS(Request){
      FIELD(message, at_most(kRequestBytesMax), "JSON text of the Message"),
      FIELD(salt, "of the commitment"),
      FIELD(evidence, at_most(kRequestBytesMax), "the evidence file of its records.export"),
  };
};

/// With a new salt, and without evidence. Returns: as read_message().
Result<Request> make_request(const Message& message);
/// Returns: Errc::bad_argument if it lacks what its kind needs; the errors of the JSON form.
Result<Message> read_message(std::string_view text);

/// `genesis_file`: of ledger::genesis_to_json(); empty in the source record of a bill.
std::string request_body(const Request& request, std::string_view genesis_file);
struct RequestBody {
  Request request = {};
  std::string genesis_file = {};
};
/// Returns: the errors of the JSON form.
Result<RequestBody> read_request_body(std::string_view body);

enum class Refusal : std::uint8_t {
  busy = 1,          ///< also any failure of the office; the message may have taken effect
  region_unknown,    ///< the office's directory lacks the chain, or the chain does not use PBFT
  evidence_invalid,  ///< it does not verify, or proves no export of this message to this chain
  evidence_expired,  ///< its block is too old, or from before the office's restore
  daily_limit,
  already_answered,  ///< a cover or preview came again
  bill_missing,      ///< the office lacks the version of a `leave`, or the stay of a `print`
  invoice_held,      ///< by a stay that is about to give it back
  rejected,          ///< for its content; the reason is for the clerk
};
constexpr auto enum_names(Refusal) {
  return std::to_array<std::string_view>({"", "busy", "region_unknown", "evidence_invalid",
                                          "evidence_expired", "daily_limit", "already_answered",
                                          "bill_missing", "invoice_held", "rejected"});
}

enum class Repetition : std::uint8_t {
  same_request,   ///< later; a cover or preview always needs a new operation
  new_operation,  ///< the same message, with a new salt and new evidence
  never,          ///< a person must change something; the office still takes a higher version
};
Repetition repetition_of(Refusal refusal);

struct PrintedLetter {
  ClaimId claim = {};
  std::uint16_t decision = 0;
  std::string letter = {};

  FIELDS(PrintedLetter){
      FIELD(claim, "on the home chain"),
      FIELD(decision, "its number"),
      FIELD(letter, at_most(2 << 20), "the text"),
  };
};

struct MissingLetter {
  ClaimId claim = {};
  std::string insurer_name = {};
  std::string message = {};

  FIELDS(MissingLetter){
      FIELD(claim, "on the home chain"),
      FIELD(insurer_name, at_most(1024), "as on that chain"),
      FIELD(message, at_most(4096), "why the insurer gave none"),
  };
};

/// One decision. Those of a stay in all months add up to the `to_hospital_fen` of its payers.
struct AccountRow {
  EncounterId stay = {};
  std::string stay_number = {};
  std::string insurer_name = {};
  ClaimId claim = {};
  std::uint16_t decision = 0;
  TimeMs decided_ms = {};
  std::uint64_t payout_fen = 0;
  std::int64_t difference_fen = 0;

  FIELDS(AccountRow){
      FIELD(stay, "its id on the hospital's chain; zeros if the hospital is not known"),
      FIELD(stay_number, at_most(128), "the hospital's; empty if the office has lost it"),
      FIELD(insurer_name, at_most(1024), "as on the home chain"),
      FIELD(claim, "on the home chain"),
      FIELD(decision, "its number"),
      FIELD(decided_ms, "time of the decision"),
      FIELD(payout_fen, "of the claim after this decision"),
      FIELD(difference_fen, "what the decision adds to the account"),
  };
};

/// Between an office and one hospital.
struct Account {
  std::uint16_t month = 0;
  std::int64_t sum_fen = 0;
  bool may_lack_stays = false;
  std::vector<AccountRow> rows = {};
  std::vector<AccountRow> by_bank = {};

  FIELDS(Account){
      FIELD(month, "civil month"),
      FIELD(sum_fen, "what the office owes; negative: what the hospital owes"),
      FIELD(may_lack_stays, "after a restore, the office has rows whose hospital it does not know"),
      FIELD(rows, at_most(1'000'000), "in the order of time"),
      FIELD(by_bank, at_most(1'000'000), "newest payouts of claims, if outside the sum"),
  };
};

/// With a refusal, only `reason` is set besides.
struct Answer {
  Version<1> version = {};
  TimeMs at = {};
  std::optional<Refusal> refusal = {};
  std::string reason = {};  ///< it may begin with a code: "receipt_above_bill: nothing was done"
  /// 0: the office has none, or has lost it; the hospital then sends only its newest.
  std::uint32_t bill_version = 0;
  /// For bill, leave, show and print; with the hospital's `stay`, `number` and `bill_version`. None
  /// if `bill_version` is 0, or if the office got only a reversal and so reported nothing. With
  /// `paid_is_assumed` or `at_counter` the office lacks the receipt, also after its restore.
  std::optional<Split> split = {};
  std::string note = {};
  std::optional<Cover> cover = {};
  std::optional<Preview> preview = {};
  std::vector<PrintedLetter> letters = {};
  std::vector<MissingLetter> letters_missing = {};
  std::optional<Account> account = {};

  FIELDS(Answer){
      FIELD(at, "by the office's clock"),
      FIELD(refusal, "none: the office has done it, now or before"),
      FIELD(reason, at_most(4096), "of the refusal"),
      FIELD(bill_version, "the hospital's version that the office has"),
      FIELD(split, "who pays what"),
      FIELD(note, at_most(4096), "about a bill, for the clerk"),
      FIELD(cover, "for cover"),
      FIELD(preview, "for preview"),
      FIELD(letters, at_most(256), "for print"),
      FIELD(letters_missing, at_most(256), "for print"),
      FIELD(account, "for account"),
  };
};

Answer refused(Refusal refusal, std::string_view reason);

/// The body of a response with status 200. It is the hospital's proof, and needs nothing else to be
/// checked but the directory.
struct SignedAnswer {
  Commitment commitment = {};
  std::string answer = {};
  Signature signature = {};

  FIELDS(SignedAnswer){
      FIELD(commitment, "to the message that it answers"),
      FIELD(answer, at_most(kAnswerBytesMax), "JSON text of the Answer"),
      FIELD(signature, "by the office's key, over both and the home's chain id"),
  };
};

net::HttpResponse signed_response(const Answer& answer, const Commitment& commitment,
                                  const ChainId& home, const crypto::Signer& key);
/// An error of the API for a request that the office has not admitted. Its code is the refusal.
net::HttpResponse refusal_response(Refusal refusal, std::string_view reason);

/// Any other status than 200 gives an Answer with a refusal. All lengths of the result are within
/// their limits, so it can be encoded. The caller checks that it has the member for its kind, and
/// the right stay. Returns: Errc::bad_signature; the errors of the JSON form.
Result<Answer> read_response(const net::HttpResponse& response, const Region& home,
                             const Commitment& commitment);

}  // namespace baolian::node::regions
