/// The questions that this institution's auditors asked. The chain has only a salted commitment to
/// each question (records.list) or order (records.request by law), so that other members do not
/// learn who is investigated. The local store keeps the openings, for the institution's supervisors
/// and for courts. Each is written before its operation is sent.
#pragma once

#include <string>

#include "contracts/types.h"
#include "core/codec.h"
#include "node/runtime/store/local_store.h"

namespace baolian::node {

/// The commitment is commit("salted", salt, canonical AuditQuestion).
struct AuditQuestion {
  static constexpr std::uint32_t kReasonBytesMax = 512;
  Version<1> version;
  std::string question;  ///< such as "person"
  std::string about;     ///< a person id, an invoice or a claim
  std::string reason;    ///< given by the auditor; may be empty

  FIELDS(AuditQuestion){
      FIELD(question, at_most(32), "which question"),
      FIELD(about, at_most(512), "person, invoice or claim"),
      FIELD(reason, at_most(kReasonBytesMax), "why it was asked"),
  };
};

struct KeptQuestion {
  Version<1> version;
  AuditQuestion question;
  Salt salt;

  FIELDS(KeptQuestion){FIELD(question, "what was asked"), FIELD(salt, "opens its commitment")};
};

/// The order under which the bill of a claim is requested. The basis id of the request is
/// commit("salted", salt, reference).
struct KeptOrder {
  static constexpr std::uint32_t kReferenceBytesMax = 128;
  Version<1> version;
  ClaimId claim;
  std::string reference;  ///< of the court's or authority's order
  Salt salt;
  TimeMs prepared;

  FIELDS(KeptOrder){
      FIELD(claim, "whose bill is requested"),
      FIELD(reference, between(1, kReferenceBytesMax), "of the order"),
      FIELD(salt, "opens its commitment"),
      FIELD(prepared, "when it was prepared, ms"),
  };
};

Commitment commitment_of(const KeptQuestion& question);
Hash order_id(const Salt& salt, std::string_view reference);

/// Returns: Errc::not_found for a question asked at another node; the errors of LocalStore::get().
Result<KeptQuestion> question_of(const LocalStore& store, const Commitment& commitment);

}  // namespace baolian::node
