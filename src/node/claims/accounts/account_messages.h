/// Messages with which the payer of a monthly account is asked for its countersignature. They are
/// sent in the class `sync`; amounts and references are sealed to the receiver's vault.
#pragma once

#include <optional>
#include <string>

#include "contracts/accounts/operations.h"
#include "crypto/pedersen.h"
#include "ledger/transaction.h"
#include "node/runtime/mesh/peers.h"
#include "replica/message_kind.h"

namespace baolian::node {

/// Opens the commitment of an account.
struct AccountOpening {
  std::int64_t amount = 0;
  crypto::Scalar blinding;

  FIELDS(AccountOpening){
      FIELD(amount, "what the insurer owes the reporter, minor units"),
      FIELD(blinding, "sum of the blinding factors"),
  };
};

/// Opens AccountsSettle::reference.
struct BankReference {
  static constexpr std::uint32_t kBytesMax = 128;

  std::string text;
  Salt salt;

  FIELDS(BankReference){
      FIELD(text, at_most(kBytesMax), "of the bank; empty if no money moved"),
      FIELD(salt, "of the commitment"),
  };
};

struct AccountDetails {
  Version<1> version;
  BankReference reference;
  std::optional<AccountOpening> sum;

  FIELDS(AccountDetails){
      FIELD(reference, "opens that of the operation"),
      FIELD(sum, "for a payer that lost its openings; none if the sender does not know it"),
  };
};

struct AccountRequest {
  Version<kAccountRequest> version;
  RequestId request;
  Height height;
  contracts::AccountsSettle content;
  Bytes sealed;

  FIELDS(AccountRequest){
      FIELD(request, "names the reply"),
      FIELD(height, "a node that is behind it answers later"),
      FIELD(content, "the operation to countersign"),
      FIELD(sealed, at_most(1024), "AccountDetails for the receiver's vault"),
  };
};

struct AccountReply {
  Version<kAccountReply> version;
  RequestId request;
  std::optional<ledger::Cosignature> cosignature;
  Bytes sealed;
  std::string reason;

  FIELDS(AccountReply){
      FIELD(request, "of the request"),
      FIELD(cosignature, "none: refused"),
      FIELD(sealed, at_most(1024), "AccountOpening for the asker's vault; empty = refused"),
      FIELD(reason, at_most(512), "of a refusal"),
  };
};

inline constexpr Call<AccountRequest, AccountReply> kAccountCall{
    {.callers = active_institution, .timeout_ms = 10'000}};

}  // namespace baolian::node
