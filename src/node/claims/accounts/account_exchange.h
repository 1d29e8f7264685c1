/// Both ends of the payer's countersignature under accounts.settle, and the bank's references that
/// come with it. Validators cannot see who pays, so a node signs only if it is the payer: otherwise
/// the side that owes could close the account.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "node/claims/accounts/account_sums.h"

namespace baolian::node {

/// The references with which somebody tried to settle an account. The chain tells which one counts.
struct AccountReceipt {
  static constexpr std::uint32_t kReferencesMax = 16;

  Version<1> version;
  std::vector<BankReference> references;

  FIELDS(AccountReceipt){FIELD(references, at_most(kReferencesMax), "the newest last")};
};

/// Returns: Errc::rejected if the account is settled, or if its month still runs.
Result<void> check_account_is_due(const Services& services, const contracts::AccountState& account);

/// Threads: safe for concurrent use.
class AccountExchange {
 public:
  /// All arguments outlive this object.
  AccountExchange(const Services& services, AccountSums& sums);

  struct Confirmation {
    OpenedAccount account;
    InstitutionId payer;
    std::string reference;
    std::optional<contracts::Originator> employee;
    RequestId request;
  };
  struct Countersigned {
    ledger::Operation operation;
    std::int64_t sum = 0;  ///< checked against the chain
  };
  /// Waits some seconds for the payer's node. Returns: Errc::timed_out if it is away;
  /// Errc::rejected with its reason.
  Result<Countersigned> ask(const Confirmation& confirmation);

  /// The bank's reference of a settled account; nullopt if it has none, or if none arrived here.
  std::optional<std::string> reference_of(const contracts::AccountState& account) const;

 private:
  Served<AccountReply> serve(const InstitutionId& from, const AccountRequest& request);
  Result<AccountReply> countersign(const InstitutionId& from, const AccountRequest& request);
  Result<AccountReply> reply_of(const InstitutionId& payer, const AccountRequest& request);
  void note(const contracts::AccountId& account, const BankReference& reference);

  const Services& services_;
  AccountSums& sums_;
  Mutex receipts_mutex_;  // held from reading a receipt to writing it
};

}  // namespace baolian::node
