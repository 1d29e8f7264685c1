/// Messages between the nodes of institutions that do not belong to consensus: deliveries of
/// records and attestation. They are sent in the class `sync`. TLS identifies the sending node and
/// thereby its institution. The first byte distinguishes them from messages of consensus (1) and of
/// the pool (0xC1..0xC3).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "attestation/attestation_decision.h"
#include "core/codec.h"
#include "core/ids.h"
#include "ledger/transaction.h"
#include "replica/message_kind.h"

namespace baolian::node {

/// Further first bytes, from 0x40 to 0xBF. Released nodes would give them to their replica, so the
/// mesh wraps these messages in a LongMessagePart that those nodes ignore.
enum WrappedMessageKind : std::uint8_t {
  kPersonListRequest = 0x40,
  kPersonListReply = 0x41,
  kPersonAnswerRequest = 0x42,
  kPersonAnswerReply = 0x43,
  // 0x44 to 0x47: release 0.4 sends warnings of deaths with these.
  kMisreportedRequest = 0x48,
  kMisreportedReply = 0x49,
  kFormQuestion = 0x4A,
  kFormAnswer = 0x4B,
  kDeathFileQuestion = 0x4C,
  kDeathFileAnswer = 0x4D,
  kDebtQuestion = 0x4E,
  kDebtAnswer = 0x4F,
  kDeathsQuestion = 0x50,
  kDeathsAnswer = 0x51,
  kDeathsChanged = 0x52,
  kDeathsChangedReply = 0x53,
  kDeathReports = 0x54,
  kDeathReportsTaken = 0x55,
  kInvoiceSubmission = 0x58,
  kInvoiceTaken = 0x59,
  kInvoicesQuestion = 0x5A,
  kInvoicesAnswer = 0x5B,
  kNameOfBill = 0x70,
};
constexpr bool is_wrapped_kind(std::uint8_t kind) { return kind >= 0x40 && kind <= 0xBF; }

/// A part of a canonical vault::Delivery, which can be larger than a frame.
struct DeliveryPart {
  static constexpr std::uint32_t kPartBytesMax = 1024 * 1024;
  static constexpr std::uint16_t kPartsMax = 80;
  Version<kDeliveryPart> version;
  GrantId grant;
  std::uint16_t index = 0;
  std::uint16_t count = 0;
  Bytes bytes;

  FIELDS(DeliveryPart){
      FIELD(grant, "grant of the delivery"),
      FIELD(index, "from 0"),
      FIELD(count, "number of parts, 1 to 80"),
      FIELD(bytes, at_most(kPartBytesMax), "the piece"),
  };
};

/// A piece of a message that is larger than a frame. The pieces follow each other on one
/// connection.
struct LongMessagePart {
  static constexpr std::uint32_t kPartBytesMax = 1024 * 1024;
  static constexpr std::uint16_t kPartsMax = 8;
  /// The index of a whole wrapped message. With 0, a node would drop the pieces that it collects.
  static constexpr std::uint16_t kWhole = 0xFFFF;
  Version<kLongMessagePart> version;
  std::uint64_t number = 0;  ///< of the message, on this connection
  std::uint16_t index = 0;
  std::uint16_t count = 0;
  Bytes bytes;

  FIELDS(LongMessagePart){
      FIELD(number, "tells messages apart"),
      FIELD(index, "from 0"),
      FIELD(count, "number of pieces, 1 to 8"),
      FIELD(bytes, at_most(kPartBytesMax), "the piece"),
  };
};

/// Asks for parts of a delivery.
struct PartsWanted {
  Version<kPartsWanted> version;
  GrantId grant;
  std::vector<std::uint16_t> parts;

  FIELDS(PartsWanted){
      FIELD(grant, "grant of the delivery"),
      FIELD(parts, at_most(DeliveryPart::kPartsMax), "indexes of the parts to send"),
  };
};

/// Asks an attestor to cosign an operation that the requesting institution will submit.
struct AttestRequest {
  Version<kAttestRequest> version;
  RequestId request;
  std::uint16_t kind = 0;  ///< policies.enrol or consent.give
  Bytes content;
  /// KeptForms or ShownForms (consent_forms.h), sealed to the attestor institution's vault key
  Bytes evidence;

  FIELDS(AttestRequest){
      FIELD(request, "names the reply"),
      FIELD(kind, "operation kind"),
      FIELD(content, at_most(ledger::kOperationContentBytesMax), "canonical content"),
      FIELD(evidence, at_most(3 * 1024 * 1024), "sealed KeptForms or ShownForms"),
  };
};

struct AttestReply {
  Version<kAttestReply> version;
  RequestId request;
  std::optional<ledger::Cosignature> cosignature;  ///< nullopt: refused
  std::string reason;                              ///< of a refusal; no personal data

  FIELDS(AttestReply){
      FIELD(request, "of the request"),
      FIELD(cosignature, "none: refused"),
      FIELD(reason, at_most(512), "of a refusal"),
  };
};

/// Tells a validator why this node ignores its votes.
struct VotesIgnored {
  Version<kVotesIgnored> version;
  std::string reason;

  FIELDS(VotesIgnored){FIELD(reason, at_most(512), "for the operator")};
};

/// Tells a validator the newest vote of its own that this node holds.
struct NewestVote {
  Version<kNewestVote> version;
  Bytes vote;

  FIELDS(NewestVote){
      FIELD(vote, at_most(512), "message with the newest signed vote, as received; empty if none"),
  };
};

/// Asks an attestor to confirm consents on the chain for which it has evidence.
struct ConfirmRequest {
  Version<kConfirmRequest> version;
  RequestId request;
  Height height;   ///< height at which the chain has the consents
  Bytes evidence;  ///< ShownForms, sealed to the attestor institution's vault key

  FIELDS(ConfirmRequest){
      FIELD(request, "names the reply"),
      FIELD(height, "height at which the consents are there"),
      FIELD(evidence, at_most(3 * 1024 * 1024), "sealed ShownForms"),
  };
};

struct ConfirmReply {
  Version<kConfirmReply> version;
  RequestId request;
  Height height;                        ///< height of the confirmation; 0: none was written
  std::vector<AttestationState> lines;  ///< in the order of the request; empty: refused as a whole
  std::string reason;                   ///< of a refusal as a whole; no personal data

  FIELDS(ConfirmReply){
      FIELD(request, "of the request"),
      FIELD(height, "of the confirmation; 0 = none written"),
      FIELD(lines, at_most(1000), "one a form, in the same order"),
      FIELD(reason, at_most(512), "of a refusal as a whole"),
  };
};

}  // namespace baolian::node
