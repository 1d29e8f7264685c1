#include "node/claims/accounts/account_routes.h"

#include <algorithm>
#include <cstdlib>
#include <map>
#include <tuple>

#include "contracts/accounts/accounts.h"
#include "contracts/calendar.h"
#include "core/clock.h"
#include "core/decimal.h"
#include "formats/input/table.h"
#include "node/claims/accounts/account_agent.h"
#include "node/claims/accounts/accounts_api.h"
#include "node/claims/hospital/discharges/reported_stays.h"
#include "node/persons/consents/consent_request.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/monitoring/monitor.h"
#include "node/runtime/store/commitment_openings.h"

namespace baolian::node {
namespace {

using contracts::AccountId;
using contracts::AccountState;

const char* account_phase(const Services& services, const AccountState& account) {
  if (account.settled_at != TimeMs{}) return "settled";
  const TimeMs now = account_time(services);
  if (now < end_of_account(services, account.account)) return "open";
  return now <= account.due ? "due" : "overdue";
}

const InstitutionId& other_side(const Services& services, const AccountId& id) {
  return id.insurer == services.self ? id.reporter : id.insurer;
}

Result<v1::MonthlyAccount> monthly_account(AccountAgent& accounts, const Services& services,
                                           const AccountId& id) {
  TRY(const OpenedAccount opened, accounts.sums().open(id));
  const AccountState& row = opened.row;
  const InstitutionId& other = other_side(services, id);
  const std::int64_t sum = opened.sum ? opened.sum->amount : 0;
  v1::MonthlyAccount out{.institution = other,
                         .institution_name = institution_name(services.state(), other),
                         .month = contracts::civil_month_text(id.month),
                         .side = id.insurer == services.self ? "insurer" : "hospital",
                         .sum_fen = opened.sum ? std::optional(sum) : std::nullopt,
                         .entries = row.entries,
                         .we_receive = sum != 0 && is_payer(id, sum, other),
                         .state = account_phase(services, row),
                         .due_ms = row.due,
                         .reference = accounts.exchange().reference_of(row)};
  if (row.settled_at != TimeMs{}) {
    out.settled_ms = row.settled_at;
    out.settled_by_name = institution_name(services.state(), row.settled_by);
  }
  return out;
}

Result<v1::ListAccounts::Out> list_accounts(AccountAgent& accounts, const ApiCall& call,
                                            const v1::ListAccounts::In& in) {
  const Services& services = call.services;
  std::optional<std::uint16_t> month;
  if (in.month) {
    TRY(month, read_month(*in.month));
  }
  const std::uint32_t present = contracts::civil_month(
      contracts::civil_day(account_time(services), services.genesis.utc_offset_minutes));
  std::vector<AccountState> rows = accounts_of(services.state(), services.self);
  std::erase_if(rows, [&](const AccountState& one) {
    if (month) return one.account.month != *month;
    return one.settled_at != TimeMs{} && one.account.month + 1U < present;
  });
  v1::ListAccounts::Out out{.currency = services.genesis.currency};
  for (const AccountState& row : rows) {
    TRY(out.accounts.emplace_back(), monthly_account(accounts, services, row.account));
  }
  std::ranges::stable_sort(out.accounts, [](const auto& a, const auto& b) {
    return std::tie(b.month, a.institution_name) < std::tie(a.month, b.institution_name);
  });
  return out;
}

/// The account between `own` and the institution of the path. Two institutions that are both
/// insurer and hospital can have two in a month; then `side` says what `own` is.
Result<AccountId> named_account(const ApiCall& call, const InstitutionId& own,
                                const v1::AccountInput& in) {
  const InstitutionId& other = in.institution;
  const std::string& side = in.side;
  TRY(const std::uint16_t month, read_month(in.month));
  if (!side.empty() && side != "insurer" && side != "hospital") {
    return api::bad_body("'side' must be insurer or hospital");
  }
  const ledger::StateReader& state = call.services.state();
  const AccountId as_insurer{own, other, month};
  const AccountId as_hospital{other, own, month};
  const bool is_insurer = side != "hospital" && contracts::find_account(state, as_insurer);
  const bool is_hospital = side != "insurer" && contracts::find_account(state, as_hospital);
  if (is_insurer && is_hospital && own != other) {
    return api::bad_body("each of the two is the insurer of one account: name the 'side'");
  }
  if (is_insurer || is_hospital) return is_insurer ? as_insurer : as_hospital;
  return refuse(Errc::not_found, contracts::Code::account_unknown,
                institution_name(state, own) + " and " + institution_name(state, other) +
                    " have no account of " + contracts::civil_month_text(month));
}

/// One more than `limit`, if there are more.
Result<std::vector<contracts::DecisionRef>> entries_page(const ApiCall& call, const AccountId& id,
                                                         const std::optional<std::string>& after,
                                                         std::size_t limit) {
  const Bytes prefix = contracts::keys::account_entries(id);
  Bytes from;
  if (after) {
    const std::size_t dot = after->find('.');
    const auto claim = ClaimId::from_hex_text(after->substr(0, dot));
    const auto number =
        dot == std::string::npos ? std::nullopt : parse_number(after->substr(dot + 1));
    if (!claim || !number || *number > UINT16_MAX) {
      return api::bad_body("'after' must be 'next' of an answer");
    }
    from = contracts::keys::account_entry(id, *claim, static_cast<std::uint16_t>(*number));
    from.push_back(0);
  }
  std::vector<contracts::DecisionRef> out;
  for (const ledger::KeyValue& row : call.services.state().scan(prefix, from, limit + 1)) {
    const BytesView rest = BytesView(row.key).subspan(prefix.size());
    out.push_back({ClaimId::from(rest.first(ClaimId::kSize)),
                   static_cast<std::uint16_t>(read_big_endian(rest.subspan(ClaimId::kSize)))});
  }
  return out;
}

struct AccountEntry {
  contracts::DecisionRef ref;
  contracts::DecisionState decision;
  contracts::ClaimState claim;
};

v1::PayoutOfAccount payout_of_account(const Services& services, const AccountEntry& entry) {
  const auto amounts =
      services.openings.amounts(services.state(), entry.ref.claim, entry.ref.number);
  const auto stay = entry.claim.reporter == services.self
                        ? contracts::find_encounter(services.state(), entry.claim.encounter)
                        : std::nullopt;
  const std::string number =
      stay ? stay_number(services, entry.claim.encounter, stay->record_list) : "";
  return {.claim = entry.ref.claim,
          .decision = entry.ref.number,
          .decided_ms = entry.decision.decided_at,
          .stay_number = number.empty() ? std::nullopt : std::optional(number),
          .bill_version = entry.decision.payload_version,
          .payout_fen = amounts ? std::optional(amounts->payout) : std::nullopt,
          .difference_fen = amounts ? std::optional(amounts->difference) : std::nullopt};
}

Result<v1::ShowAccount::Out> show_account(AccountAgent& accounts, const ApiCall& call,
                                          const v1::ShowAccount::In& in) {
  const Services& services = call.services;
  TRY(const AccountId id, named_account(call, services.self, in.account));
  const auto limit = std::min<std::size_t>(in.limit.value_or(api::kPageMax), api::kPageMax);
  v1::ShowAccount::Out out{.currency = services.genesis.currency};
  TRY(out.account, monthly_account(accounts, services, id));
  TRY(std::vector<contracts::DecisionRef> page, entries_page(call, id, in.after, limit));
  if (page.size() > limit) {
    page.pop_back();
    out.next = page.back().claim.hex() + "." + std::to_string(page.back().number);
  }
  std::vector<AccountEntry> entries;
  std::map<ClaimId, contracts::RecordRef> bills;
  for (const contracts::DecisionRef& one : page) {
    auto decision = contracts::find_decision(services.state(), one.claim, one.number);
    auto claim = contracts::find_claim(services.state(), one.claim);
    if (!decision || !claim) return fail(Errc::internal, "a decision of the account is missing");
    bills[one.claim] = {claim->payload.record, decision->payload_version};
    entries.push_back({one, *std::move(decision), *std::move(claim)});
  }
  TRY(call.node.monitor.expect_blocks());
  TRY(const ClaimView view, services.access.view_payouts(call.member, bills));
  for (const AccountEntry& entry : entries) {
    if (view.shows(entry.ref.claim)) out.payouts.push_back(payout_of_account(services, entry));
  }
  out.refused = entries.size() - out.payouts.size();
  return out;
}

/// The caller's institution received the money.
Result<OpenedAccount> account_as_receiver(AccountAgent& accounts, const ApiCall& call,
                                          const v1::ConfirmAccount::In& in) {
  const Services& services = call.services;
  const auto id = named_account(call, services.self, in.account);
  if (!id && id.error().code == Errc::not_found &&
      api::is_own_kind(services, ledger::InstitutionKind::regulator)) {
    return api::bad_body("a regulator names the payer, and the silent receiver in 'with' (--with)");
  }
  if (!id) return id.error();
  TRY(OpenedAccount out, accounts.sums().open(*id));
  TRY(check_account_is_due(services, out.row));
  const InstitutionId& other = other_side(services, *id);
  if (out.sum && !is_payer(*id, out.sum->amount, other)) {
    return refuse(Errc::rejected, contracts::Code::not_a_party,
                  "you are the payer of this account; " +
                      institution_name(services.state(), other) +
                      " confirms it when the money has arrived");
  }
  if (!out.sum && !in.amount_fen) {
    return api::bad_body(
        "this node lacks the amount of a payout and cannot tell the sum; state the amount that "
        "arrived in 'amount_fen' (--amount)");
  }
  return out;
}

/// A regulator's officer signs for the receiver that `with` names.
Result<OpenedAccount> account_as_officer(const ApiCall& call, const v1::AccountInput& account,
                                         const std::string& with) {
  const Services& services = call.services;
  if (!api::is_own_kind(services, ledger::InstitutionKind::regulator) ||
      !call.member.has(Role::compliance)) {
    return fail(Errc::not_authorized,
                "only a regulator's compliance officer confirms for another institution");
  }
  TRY(const auto receiver, api::id_from<InstitutionId>(with, "'with'"));
  TRY(const AccountId id, named_account(call, receiver, account));
  OpenedAccount out{contracts::find_account(services.state(), id).value_or(AccountState{}),
                    std::nullopt};
  TRY(check_account_is_due(services, out.row));
  const TimeMs from = end_of_account(services, id) + contracts::kReceiverTimeMs;
  if (account_time(services) >= from) return out;
  const std::uint32_t day = contracts::civil_day(from, services.genesis.utc_offset_minutes);
  return refuse(
      Errc::rejected, contracts::Code::receiver_has_time,
      "a regulator signs for the receiver from " + contracts::civil_date_text(day) + " on");
}

Result<v1::WrittenOrToSign> confirm_account(AccountAgent& accounts, const ApiCall& call,
                                            const v1::ConfirmAccount::In& in) {
  const Services& services = call.services;
  const Stopwatch watch;
  AccountExchange::Confirmation asked;
  TRY(asked.request, api::request_id(call, call.body));
  TRY(const auto before, api::written_before<contracts::AccountsSettle>(services, asked.request));
  if (before) return v1::nothing_to_sign(api::receipt_of(*before, watch.ms()));
  asked.reference = in.reference;
  if (asked.reference.find_first_not_of(' ') == std::string::npos ||
      asked.reference.size() > BankReference::kBytesMax ||
      input::printable(asked.reference) != asked.reference) {
    return api::bad_body("'reference' is the bank's number of the payment: one line, at most " +
                         std::to_string(BankReference::kBytesMax) + " bytes");
  }
  TRY(asked.account, in.with ? account_as_officer(call, in.account, *in.with)
                             : account_as_receiver(accounts, call, in));
  asked.payer = in.account.institution;
  const bool signs = in.employee_signs || in.with;
  asked.employee =
      contracts::Originator{services.self, call.member.member.id,
                            signs ? contracts::SignedBy::member : contracts::SignedBy::institution};
  const api::StaffAction action{call, "account confirm",
                                contracts::civil_month_text(asked.account.row.account.month)};
  TRY(call.node.monitor.expect_blocks());
  TRY(AccountExchange::Countersigned answer, accounts.exchange().ask(asked));
  if (in.amount_fen && *in.amount_fen != static_cast<std::uint64_t>(std::abs(answer.sum))) {
    return refuse(Errc::rejected, contracts::Code::account_sum_differs,
                  "the payer owes another amount than the one that you state");
  }
  TRY(action.log(asked.reference));
  if (signs) return api::for_employee(call, answer.operation);
  TRY(const OperationOutcome outcome,
      action.step(api::send(services, std::move(answer.operation))));
  return v1::nothing_to_sign(v1::receipt_of(outcome, watch.ms()));
}

}  // namespace

Result<std::uint16_t> read_month(const std::string& text) {
  const auto day = v1::day_of(text + "-01", "month");
  if (!day || contracts::civil_month(*day) >= UINT16_MAX) {
    return api::bad_body("'month' must be a month such as 2027-03");
  }
  return static_cast<std::uint16_t>(contracts::civil_month(*day));
}

std::vector<ApiRoute> account_routes(AccountAgent& accounts) {
  return {
      v1::route<v1::ListAccounts>(std::bind_front(list_accounts, std::ref(accounts))),
      v1::route<v1::ShowAccount>(std::bind_front(show_account, std::ref(accounts))),
      v1::route<v1::ConfirmAccount>(std::bind_front(confirm_account, std::ref(accounts))),
  };
}

}  // namespace baolian::node
