#include "node/claims/insurer/payments/payment_service.h"

#include <spdlog/spdlog.h>

#include <algorithm>

#include "core/decimal.h"
#include "core/file.h"
#include "core/text.h"
#include "crypto/random.h"
#include "formats/fhir/person_number.h"
#include "ledger/json.h"
#include "node/runtime/tables/plain_file_tables.h"
#include "node/runtime/upgrade/plain_files.h"

namespace baolian::node {
namespace {

constexpr std::string_view kRefuseFile = "/refuse";
constexpr std::string_view kDelayFile = "/delay_ms";
constexpr std::string_view kReferenceStart = "EP-";
constexpr std::uint64_t kDelayMsMax = 86'400'000;
constexpr ledger::JsonBounds kFileBounds{.bytes_max = 16 * 1024, .depth_max = 4, .values_max = 64};
using ReferenceBytes = FixedBytes<struct ReferenceTag, 8>;

Result<EmbeddedPayment> read_payment(std::string_view text) {
  TRY(const ledger::Json parsed, ledger::parse_json_text(text, kFileBounds));
  return ledger::from_json_form<EmbeddedPayment>(parsed);
}

PaymentAnswer answer_of(const EmbeddedPayment& payment) {
  return {PaymentOutcome::paid, payment.reference, "", payment.paid_at};
}

/// A damaged file becomes a row too, so that its decision is not paid again. A backup's copy of the
/// file replaces that row.
Result<bool> rows_of_payment_file(const LocalStore& store, const std::string& name,
                                  const std::string& text, Changes& rows) {
  const auto decision = Hash::from_hex_text(name);
  if (!decision) return false;
  TRY(const auto known, store.get(kEmbeddedPayments, *decision));
  if (!known || !read_payment(*known)) rows.put(kEmbeddedPayments, *decision, text);
  return true;
}

}  // namespace

Result<void> check_instruction(const PaymentInstruction& instruction) {
  if (!is_text_within(instruction.payee, PaymentInstruction::kPayeeBytesMax)) {
    return fail(Errc::bad_argument, "a payment needs a payee of 1 to 128 bytes of UTF-8");
  }
  if (!is_text_within(instruction.currency, PaymentInstruction::kCurrencyBytesMax)) {
    return fail(Errc::bad_argument, "a payment needs a currency code of 1 to 8 bytes");
  }
  if (instruction.amount == 0) {
    return fail(Errc::bad_argument, "a payment of nothing: close the claim without one");
  }
  return ok();
}

bool is_embedded_reference(std::string_view reference) {
  return reference.starts_with(kReferenceStart) &&
         ReferenceBytes::from_hex_text(reference.substr(kReferenceStart.size()));
}

EmbeddedPaymentService::EmbeddedPaymentService(Reconciler& reconciler, const LocalStore& store,
                                               std::string directory, std::function<TimeMs()> clock)
    : store_(store),
      directory_(std::move(directory)),
      clock_(std::move(clock)),
      task_(reconciler, {.name = "payment_service", .from = StartPhase::started},
            [this] { return run_once(); }) {}

Result<std::unique_ptr<EmbeddedPaymentService>> EmbeddedPaymentService::open(
    Reconciler& reconciler, const LocalStore& store, std::string directory,
    std::function<TimeMs()> clock) {
  TRY(files::make_directory(directory));
  TRY(move_plain_files(directory, ".json", store,
                       std::bind_front(rows_of_payment_file, std::cref(store))));
  return std::unique_ptr<EmbeddedPaymentService>(
      new EmbeddedPaymentService(reconciler, store, std::move(directory), std::move(clock)));
}

void EmbeddedPaymentService::instruct(const PaymentInstruction& instruction, Done done) {
  {
    const std::lock_guard lock(mutex_);
    if (requests_.size() + late_.size() >= kWaitingMax) return;  // the outbox asks again later
    requests_.push_back({instruction, std::move(done)});
  }
  task_.wake();
}

void EmbeddedPaymentService::recall(const Hash& decision, const Done& done) {
  {
    const std::lock_guard lock(mutex_);
    if (requests_.size() + late_.size() >= kWaitingMax) return;
    requests_.push_back({{decision, PayeeKind::person, "", 0, ""}, done, /*is_recall=*/true});
  }
  task_.wake();
}

bool EmbeddedPaymentService::serves(std::string_view payee) const {
  return fhir::is_test_person(payee);
}

std::optional<PaymentAnswer> EmbeddedPaymentService::look_up(const Hash& decision) const {
  const auto row = store_.get(kEmbeddedPayments, decision);
  if (!row) return std::nullopt;
  if (!*row) return refusal("not paid");
  const auto known = read_payment(**row);
  return known ? std::optional(answer_of(*known)) : std::nullopt;
}

Next EmbeddedPaymentService::run_once() {
  std::unique_lock lock(mutex_);
  std::deque<Request> requests = std::exchange(requests_, {});
  lock.unlock();
  std::vector<LateAnswer> answers;
  for (Request& one : requests) {
    auto answer = one.is_recall ? look_up(one.instruction.decision) : carry_out(one.instruction);
    if (answer) answers.push_back({*std::move(answer), std::move(one.done)});
  }
  if (!answers.empty()) store_.commit({});
  const Instant now = std::chrono::steady_clock::now();
  const Instant due = answers.empty() ? now : now + delay();
  lock.lock();
  for (LateAnswer& one : answers) late_.emplace(due, std::move(one));
  while (!late_.empty() && late_.begin()->first <= now) {
    const LateAnswer late = std::move(late_.extract(late_.begin()).mapped());
    lock.unlock();
    late.done(late.answer);
    lock.lock();
  }
  if (late_.empty()) return Next::done();
  const auto left = std::chrono::ceil<std::chrono::milliseconds>(late_.begin()->first - now);
  return Next::within(static_cast<std::uint64_t>(left.count()));
}

std::optional<PaymentAnswer> EmbeddedPaymentService::carry_out(
    const PaymentInstruction& instruction) {
  if (auto checked = check_instruction(instruction); !checked) {
    return refusal(checked.error().context);
  }
  Result<PaymentAnswer> answer = pay(instruction);
  if (answer) return *std::move(answer);
  // Give no answer, so that the instruction is repeated.
  spdlog::warn("payment service: decision {} stays unanswered: {}", instruction.decision.hex(),
               errc_name(answer.error().code));
  return std::nullopt;
}

Result<PaymentAnswer> EmbeddedPaymentService::pay(const PaymentInstruction& instruction) const {
  TRY(const auto known, store_.get(kEmbeddedPayments, instruction.decision));
  if (known) return answer_known(instruction, *known);

  const std::string refuse = directory_ + std::string(kRefuseFile);
  if (const auto reason = files::read_file(refuse)) {
    TRY(files::remove_file(refuse));
    return refusal(std::string(trimmed(as_text(*reason))));
  }
  const EmbeddedPayment payment{
      {},
      instruction,
      std::string(kReferenceStart) + crypto::random_id<ReferenceBytes>().hex(),
      clock_()};
  Changes changes;
  changes.put(kEmbeddedPayments, instruction.decision,
              ledger::json_text(ledger::to_json_form(payment)));
  store_.commit_later(std::move(changes));  // run_once() syncs
  return answer_of(payment);
}

PaymentAnswer EmbeddedPaymentService::answer_known(const PaymentInstruction& instruction,
                                                   std::string_view row) const {
  const auto known = read_payment(row);
  if (!known || known->instruction.decision != instruction.decision) {
    return refusal("the file of an earlier payment of this decision cannot be read; restore it");
  }
  if (known->instruction != instruction) {
    return refusal("this decision was paid with another payee, amount or currency");
  }
  return answer_of(*known);
}

std::chrono::milliseconds EmbeddedPaymentService::delay() const {
  const auto file = files::read_file(directory_ + std::string(kDelayFile));
  if (!file) return {};
  const std::uint64_t ms = parse_number(trimmed(as_text(*file))).value_or(0);
  return std::chrono::milliseconds(std::min(ms, kDelayMsMax));
}

PaymentAnswer EmbeddedPaymentService::refusal(std::string reason) const {
  if (!is_text_within(reason, PaymentAnswer::kReasonBytesMax)) reason = "refused";
  return {PaymentOutcome::refused, "", std::move(reason), clock_()};
}

}  // namespace baolian::node
