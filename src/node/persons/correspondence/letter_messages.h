/// Messages about one letter between the node of a counter and the insurer's node. The counter
/// first requests the letter and then returns its receipt. They are sent in the class `sync` like
/// those of institution_messages.h. Their content is sealed to the receiver's vault.
#pragma once

#include <string>

#include "node/persons/correspondence/letter_store.h"
#include "node/runtime/mesh/institution_messages.h"
#include "node/runtime/mesh/peers.h"
#include "replica/message_kind.h"

namespace baolian::node {

/// Confirms that the letter arrived at the counter. The person gets it once this is recorded.
struct LetterReceipt {
  Hash text;         ///< hash of the letter that arrived
  MemberId member;   ///< the clerk at the counter
  std::string form;  ///< number of the form that the person signed

  FIELDS(LetterReceipt){
      FIELD(text, "hash of the letter that arrived"),
      FIELD(member, "who stands at the counter"),
      FIELD(form, at_most(128), "paper that the person signed"),
  };
};

struct LetterQuestion {
  Version<1> version;
  ClaimId claim;
  std::uint16_t number = 0;  ///< of the decision; 0: the first that waits, else the newest
  contracts::Language language{contracts::Language::zh};
  std::optional<LetterReceipt> receipt;  ///< nullopt: requests the letter

  FIELDS(LetterQuestion){
      FIELD(claim, "claim"),
      FIELD(number, "of the decision; 0 = as it stands"),
      FIELD(language, "of the text"),
      FIELD(receipt, "none: the letter is asked for"),
  };
};

struct LetterAnswer {
  Version<1> version;
  std::uint16_t number = 0;
  std::uint16_t more = 0;  ///< number of other letters of the claim that wait
  std::string text;        ///< empty in the answer to a receipt
  Height height;           ///< block of the recorded access or receipt

  FIELDS(LetterAnswer){
      FIELD(number, "of the decision"),
      FIELD(more, "other letters of the claim that wait"),
      FIELD(text, at_most(Letter::kTextBytesMax), "the letter; empty in the answer to a receipt"),
      FIELD(height, "where the receipt stands"),
  };
};

struct LetterRequest {
  Version<kLetterRequest> version;
  RequestId request;
  Bytes sealed;

  FIELDS(LetterRequest){
      FIELD(request, "names the reply"),
      FIELD(sealed, at_most(4096), "LetterQuestion for the insurer's vault"),
  };
};

struct LetterReply {
  Version<kLetterReply> version;
  RequestId request;
  Bytes sealed;        ///< LetterAnswer, to the requesting vault; empty: refused
  std::string reason;  ///< of a refusal; no personal data

  FIELDS(LetterReply){
      FIELD(request, "of the request"),
      FIELD(sealed, at_most(2 * 1024 * 1024), "LetterAnswer for the asking vault; empty = refused"),
      FIELD(reason, at_most(512), "of a refusal"),
  };
};

inline constexpr Call<LetterRequest, LetterReply> kLetterCall{{.callers = active_institution,
                                                               .timeout_ms = 30'000,
                                                               .queued_max = 64,
                                                               .needs_only_connection = true}};

}  // namespace baolian::node
