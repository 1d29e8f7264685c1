#include "node/claims/accounts/account_exchange.h"

#include <algorithm>

#include "contracts/accounts/accounts.h"
#include "contracts/calendar.h"
#include "contracts/operations.h"
#include "crypto/commitment.h"
#include "crypto/hash.h"
#include "crypto/random.h"
#include "crypto/sealed_box.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/store/local_store.h"
#include "node/runtime/store/tables.h"

namespace baolian::node {
namespace {

constexpr std::uint64_t kAccountSignatureMs = 5 * 60'000;

Commitment reference_commitment(const BankReference& reference) {
  return crypto::commit(crypto::domain::kSalted, reference.salt, as_bytes(reference.text));
}

Hash receipt_key(const contracts::AccountId& account) { return crypto::digest(encode(account)); }

template <typename Content>
Result<Bytes> seal_for_side(const Services& services, const InstitutionId& whom,
                            const Content& content) {
  const auto vault = vault_key_of(services.members(), whom);
  if (!vault) {
    return fail(Errc::rejected, institution_name(services.state(), whom) + " has no vault");
  }
  return crypto::seal(*vault, encode(content));
}

template <typename Content>
Result<Content> open_from_side(const Services& services, BytesView sealed) {
  TRY(const crypto::Secret opened, crypto::open_sealed(services.keys.vault_encryption(), sealed));
  return decode<Content>(opened.view());
}

/// The other side may ask, and a regulator.
bool may_ask_for_account(const Services& services, const InstitutionId& from,
                         const contracts::AccountId& account) {
  if (services.self != account.insurer && services.self != account.reporter) return false;
  if (from == (services.self == account.insurer ? account.reporter : account.insurer)) return true;
  const auto asker = contracts::find_institution(services.state(), from);
  return asker && asker->is(ledger::InstitutionKind::regulator);
}

}  // namespace

Result<void> check_account_is_due(const Services& services,
                                  const contracts::AccountState& account) {
  if (account.settled_at != TimeMs{}) {
    return refuse(Errc::rejected, contracts::Code::account_settled,
                  institution_name(services.state(), account.settled_by) +
                      " has confirmed this account already");
  }
  if (account_time(services) >= end_of_account(services, account.account)) return ok();
  const std::uint32_t first = contracts::first_day_of_month(account.account.month + 1U);
  return refuse(
      Errc::rejected, contracts::Code::month_not_over,
      "payouts can still be added; the next month begins on " + contracts::civil_date_text(first));
}

AccountExchange::AccountExchange(const Services& services, AccountSums& sums)
    : services_(services), sums_(sums) {
  services.peers.serve(kAccountCall, std::bind_front(&AccountExchange::serve, this));
}

void AccountExchange::note(const contracts::AccountId& account, const BankReference& reference) {
  if (reference.text.empty()) return;
  const MutexLock lock(receipts_mutex_);
  const Hash key = receipt_key(account);
  AccountReceipt receipt =
      or_throw(services_.store.get(kAccountReceipts, key)).value_or(AccountReceipt{});
  std::vector<BankReference>& all = receipt.references;
  if (std::ranges::count(all, reference) > 0) return;
  if (all.size() == AccountReceipt::kReferencesMax) all.erase(all.begin());
  all.push_back(reference);
  services_.store.put(kAccountReceipts, key, receipt);
}

std::optional<std::string> AccountExchange::reference_of(
    const contracts::AccountState& account) const {
  if (account.settled_at == TimeMs{}) return std::nullopt;
  const auto receipt =
      or_throw(services_.store.get(kAccountReceipts, receipt_key(account.account)));
  if (!receipt || receipt->references.empty()) return std::nullopt;
  std::optional<Commitment> posted;
  const auto is_settlement = [&](const ledger::LogEntry&, const ledger::Operation& operation) {
    const auto content = contracts::content_of<contracts::AccountsSettle>(operation);
    if (content && content->account == account.account) posted = content->reference;
    return posted.has_value();
  };
  find_entry(
      services_.chain,
      {ledger::LogKind::reports_of_institution, contracts::id_cast<Hash>(account.account.reporter)},
      contracts::AccountsSettle::kKind, is_settlement, account.settled_at, account.settled_at + 1);
  // If the block is in the archive, the reference is known only if all attempts had the same.
  const std::string& last = receipt->references.back().text;
  bool is_same = true;
  for (const BankReference& one : receipt->references) {
    if (posted == reference_commitment(one)) return one.text;
    is_same = is_same && one.text == last;
  }
  return !posted && is_same ? std::optional(last) : std::nullopt;
}

Result<AccountReply> AccountExchange::countersign(const InstitutionId& from,
                                                  const AccountRequest& request) {
  const contracts::AccountsSettle& content = request.content;
  if (!may_ask_for_account(services_, from, content.account)) {
    return refuse(Errc::rejected, contracts::Code::not_a_party,
                  "the account is not one between these institutions");
  }
  TRY(const auto details, open_from_side<AccountDetails>(services_, request.sealed));
  if (reference_commitment(details.reference) != content.reference) {
    return fail(Errc::bad_commitment, "the reference does not match its commitment");
  }
  const auto row = contracts::find_account(services_.state(), content.account);
  if (!row || row->sum != content.sum) {
    return refuse(Errc::rejected, contracts::Code::account_sum_differs,
                  "the chain has no account with this sum");
  }
  TRY(check_account_is_due(services_, *row));
  note(content.account, details.reference);
  std::optional<AccountOpening> sum = details.sum;
  if (sum && opens_account(row->sum, *sum)) {
    sums_.keep(row->sum, *sum);
  } else {
    TRY(const OpenedAccount opened, sums_.open(content.account));
    sum = opened.row.sum == row->sum ? opened.sum : std::nullopt;
  }
  if (!sum) return fail(Errc::not_found, "it lacks the amount of a payout, and so the sum");
  if (!is_payer(content.account, sum->amount, services_.self)) {
    return fail(Errc::not_authorized, "it receives the money, and only the payer countersigns");
  }
  AccountReply out;
  TRY(out.sealed, seal_for_side(services_, from, *sum));
  out.cosignature = ledger::cosign(contracts::make_operation(content, RequestId{}),
                                   ledger::Capacity::countersigner, from, Nonce{},
                                   account_time(services_) + kAccountSignatureMs,
                                   services_.chain.chain_id(), services_.agent_key());
  return out;
}

Served<AccountReply> AccountExchange::serve(const InstitutionId& from,
                                            const AccountRequest& request) {
  if (request.height > services_.chain.certified_height()) return request.height;
  auto answer = countersign(from, request);
  if (answer) return *std::move(answer);
  AccountReply refusal;
  refusal.reason = reason_text(answer.error());
  return refusal;
}

Result<AccountReply> AccountExchange::reply_of(const InstitutionId& payer,
                                               const AccountRequest& request) {
  // An institution that insures its own patients is both sides.
  if (payer == services_.self) return countersign(payer, request);
  const std::string name = institution_name(services_.state(), payer);
  auto reply = services_.peers.call(kAccountCall, payer, request);
  if (!reply) {
    return fail(Errc::timed_out, "the payer must countersign, and the node of " + name +
                                     " does not answer; confirm again when it is back");
  }
  if (!reply->cosignature) {
    return refusal_from_text(Errc::rejected, name + " does not countersign: " + reply->reason);
  }
  return *std::move(reply);
}

Result<AccountExchange::Countersigned> AccountExchange::ask(const Confirmation& confirmation) {
  const contracts::AccountState& row = confirmation.account.row;
  const AccountDetails details{
      {},
      {confirmation.reference, services_.keys.salt_of("account-reference", confirmation.request)},
      confirmation.account.sum};
  AccountRequest request;
  request.request = crypto::random_id<RequestId>();
  request.height = services_.chain.certified_height();
  request.content = {
      {}, row.account, row.sum, reference_commitment(details.reference), confirmation.employee};
  TRY(request.sealed, seal_for_side(services_, confirmation.payer, details));
  TRY(const AccountReply reply, reply_of(confirmation.payer, request));
  const auto sum = open_from_side<AccountOpening>(services_, reply.sealed);
  if (!sum || !opens_account(row.sum, *sum) ||
      !is_payer(row.account, sum->amount, confirmation.payer)) {
    return fail(Errc::rejected, institution_name(services_.state(), confirmation.payer) +
                                    " has not shown that it is the payer of this account");
  }
  const InstitutionId& receiver =
      confirmation.payer == row.account.insurer ? row.account.reporter : row.account.insurer;
  if (receiver == services_.self || confirmation.payer == services_.self) {
    sums_.keep(row.sum, *sum);
    note(row.account, details.reference);
  } else if (auto sealed = seal_for_side(services_, receiver, details)) {
    // A silent receiver learns the reference in this way, if its node runs.
    request.sealed = *std::move(sealed);
    services_.send(receiver, encode(request));
  }
  Countersigned out{contracts::make_operation(request.content, confirmation.request), sum->amount};
  out.operation.cosignatures.push_back(*reply.cosignature);
  return out;
}

}  // namespace baolian::node
