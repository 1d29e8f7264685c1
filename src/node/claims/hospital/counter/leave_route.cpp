/// Counter: reads the facts of `counter leave`, and writes what its rule returns.
#include "crypto/random.h"
#include "node/claims/hospital/counter/leave.h"
#include "node/claims/hospital/counter/looks.h"
#include "node/claims/hospital/discharges/bill_versions.h"
#include "node/claims/hospital/outlets/outlet_stays.h"
#include "node/runtime/api/log_action.h"
#include "node/runtime/base/refusal.h"
#include "node/runtime/tasks/staff_tasks.h"

namespace baolian::node {
namespace {

/// What is left of the five seconds that `leave` may take.
constexpr auto kReasonsWaitAtLeaving = std::chrono::milliseconds(150);

/// The signed amount of two inputs; nullopt if both are missing.
std::optional<std::int64_t> net_amount(std::optional<std::uint64_t> paid,
                                       std::optional<std::uint64_t> paid_out) {
  if (!paid && !paid_out) return std::nullopt;
  return static_cast<std::int64_t>(paid.value_or(0)) -
         static_cast<std::int64_t>(paid_out.value_or(0));
}

LeaveRequest leave_request(const ApiCall& call, const v1::Leave::In& in) {
  const RequestId request = call.request_id.value_or(RequestId{});
  const MemberId& member = call.member.member.id;
  const std::string name = member.hex() + request.hex();
  return {.id = request.is_zero()
                    ? crypto::random_id<Hash>()
                    : as_subject(call.services.keys.keyed_hash("leave", as_bytes(name))),
          .member = member,
          .at = call.services.clock(),
          .total = net_amount(in.paid_fen, in.paid_out_fen),
          .wrong_person_paid = net_amount(in.wrong_person_paid_fen, in.wrong_person_paid_out_fen),
          .tag = in.receipt_tag,
          .is_above_bill = in.above_bill,
          .is_refund_confirmed = in.confirm_refund};
}

/// Returns whether anything was new. Requires: `held` is of this stay.
Result<bool> record_leaving(const StayLedger::Held& /*held*/, const SplitReader& splits,
                            const ApiCall& call, const v1::Leave::In& in) {
  const Services& services = call.services;
  const JournalLock locked = lock_stay_journal(in.stay);
  TRY(const Split split, splits.read(in.stay));
  TRY(const claims::StayMoney money, read_stay_money(services, in.stay));
  if (money.is_handed_in) {
    return fail(Errc::bad_argument,
                "this invoice was handed in, so the clearing centre collects and refunds nothing");
  }
  if (money.versions.back().number != split.bill_version)
    return fail(Errc::busy, "nothing was done: the bill has just changed");
  TRY(const StayJournal journal, read_stay_journal(services, in.stay));
  TRY(const std::string author, author_of_total(services, journal));
  const LeaveFacts facts{money,  journal,
                         split,  receipt_tag_of(services, journal),
                         author, regions::is_checked_elsewhere(services, split.number)};
  TRY(const Leaving leaving, leave_counter(facts, leave_request(call, in)));
  Changes changes = changes_of_journal(locked, services, leaving.journal);
  if (leaving.stop) {
    TRY(Changes answer, services.tasks.confirm(call, leaving.task, in.accept, *leaving.stop));
    changes.add(std::move(answer));
  }
  TRY(call.begin_change(split.bill_version));
  changes.put(kCounterStays, in.stay, Mark());
  services.store.commit(std::move(changes));
  return leaving.is_new;
}

}  // namespace

Result<v1::Leave::Out> Counter::leave(const ApiCall& call, const v1::Leave::In& in) {
  const EncounterId& stay = in.stay;
  const ExportSender sender{.clerk = call.member.member.id, .since = call.services.clock()};
  TRY(const auto locked, lock_export(stay));
  // Also without the network the patient must be able to leave.
  const Result<void> recorded = record_looks(*this, call, {stay});
  if (!recorded && recorded.error().code == Errc::not_found) return recorded.error();
  const Result<bool> is_new = record_leaving(stays_.hold(stay), splits_, call, in);
  // The stay is this hospital's, so it is amounts that were not found.
  if (!is_new && is_new.error().code == Errc::not_found)
    return rewrap(is_new.error(), Errc::busy, is_new.error().context);
  if (!is_new) return is_new.error();
  TRY(api::log_action(call.services, call.member, "counter leave", as_subject(stay), ""));
  if (locked) TRY(homes_.exchange(*locked, stay, sender));
  Result<Split> split = recorded ? splits_.read(stay) : Result<Split>(recorded.error());
  if (!split) {
    return rewrap(split.error(), split.error().code,
                  "the patient has checked out, but the breakdown cannot be shown: " +
                      cause_of(split.error()));
  }
  add_reasons(*split, std::chrono::steady_clock::now() + kReasonsWaitAtLeaving);
  return v1::Leave::Out{*std::move(split), *is_new ? std::nullopt : std::optional(true)};
}

}  // namespace baolian::node
