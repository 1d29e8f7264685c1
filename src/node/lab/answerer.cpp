#include "node/lab/answerer.h"

#include <fmt/format.h>

#include <algorithm>

#include "contracts/state_keys.h"
#include "crypto/random.h"
#include "node/insurance/pricing/texts.h"
#include "node/lab/counting.h"
#include "node/runtime/submit/idempotent_submission.h"
#include "node/runtime/tables/lab_tables.h"

namespace baolian::node::lab {
namespace {

constexpr std::uint64_t kCatchUpLookMs = 500;
constexpr std::uint64_t kAnswerLookMs = 5'000;
constexpr const char* kAnsweredBefore =
    "the chain has an answer to this question already; if it does not appear, ask with --again";

Result<void> check_budget(const Spending& spending, const Question& question) {
  if (question.cost_hundredths() <= spending.left(question.year)) return ok();
  return fail(
      Errc::rejected,
      fmt::format(
          "the answer costs {}, but only {} of the budget for {} is left (option lab_budget){}",
          hundredths_text(question.cost_hundredths()),
          hundredths_text(spending.left(question.year)), question.year,
          spending.unknown_files > 0
              ? "; each of the bureau's files that this node lacks counts as 2"
              : ""));
}

bool are_accepted(const Doubts& doubts, const LabApproval& approval) {
  const std::vector<std::string> keys = pricing::parts_of(approval.accepted, ", ");
  return std::ranges::all_of(
      doubts, [&](const Label& one) { return std::ranges::count(keys, one.key) > 0; });
}

std::optional<contracts::CatalogState> first_version_of(const Services& services,
                                                        const CatalogId& id) {
  return ledger::read_as<contracts::CatalogState>(services.state(),
                                                  contracts::keys::catalog(id, 1));
}

/// The table reader's errors name options that an approval does not have.
Error with_choices_hint(Error error, const std::string& path) {
  if (error.context.contains("--")) {
    error.context += "\nThe node's administrator writes such choices into " + choices_path(path) +
                     R"(, as in {"columns": "total=E", "rows": "ignore=5"}.)";
  }
  return error;
}

}  // namespace

CatalogId answer_id(const Services& services, const CatalogId& question) {
  for (std::uint64_t number = 0;; ++number) {
    const std::string text = fmt::format("{}/{}", question.hex(), number);
    const auto id = CatalogId::from(services.keys.keyed_hash("lab-answer", as_bytes(text)).view());
    const auto taken = first_version_of(services, id);
    if (!taken || taken->publisher == services.self) return id;
  }
}

std::optional<contracts::CatalogState> Answerer::answer_on_chain(const CatalogId& id) const {
  const auto found = first_version_of(services_, answer_id(services_, id));
  return found && found->publisher == services_.self ? found : std::nullopt;
}

/// An approval stores these keys, so that it covers only the doubts that the officer saw.
Doubts Answerer::with_keys(const CatalogId& id, Doubts doubts) const {
  for (Label& one : doubts) {
    const std::string text = id.hex() + one.key + one.en;
    one.key = services_.keys.keyed_hash("lab-doubt", as_bytes(text)).hex().substr(0, 6);
  }
  return doubts;
}

Doubts Answerer::privacy_doubts(const CatalogId& id, const Question& question) const {
  if (!has_small_cells(question)) return {};
  const Spending spending = published_.spending(services_.self, answer_id(services_, id));
  return with_keys(id, small_cell_doubts(question, spending.on_small_cells(question.year)));
}

Result<void> Answerer::check_can_count(const CatalogId& id, const Question& question) const {
  if (services_.config.lab_folder.empty())
    return fail(Errc::rejected, "this node has no bills to count; set its option lab_folder");
  return check_budget(published_.spending(services_.self, answer_id(services_, id)), question);
}

Result<void> Answerer::approve(const CatalogId& id, const LabApproval& approval, Changes changes) {
  const MutexLock lock(mutex_);
  TRY(std::optional<LabApproval> before, services_.store.get(kLabApprovals, id));
  if (before) {
    before->answer.clear();
    if (*before == approval) return ok();
    return fail(Errc::rejected, "the node is carrying out another decision about this question");
  }
  if (answer_on_chain(id)) return fail(Errc::rejected, kAnsweredBefore);
  changes.put(kLabApprovals, id, approval);
  services_.store.commit(std::move(changes));
  progress_.erase(id);
  wake();
  return ok();
}

AnswerProgress Answerer::progress(const CatalogId& id) const {
  const MutexLock lock(mutex_);
  return progress_.contains(id) ? progress_.at(id) : AnswerProgress{};
}

Next Answerer::finish(const CatalogId& id, const std::string& error) {
  const MutexLock lock(mutex_);
  services_.store.erase(kLabApprovals, id);
  progress_[id] = {.is_published = error.empty(), .error = error, .doubts = progress_[id].doubts};
  return Next::done();
}

Result<Next> Answerer::work() {
  TRY(auto approvals, services_.store.scan(kLabApprovals, std::nullopt, LocalStore::kAllRows));
  if (approvals.empty()) return Next::done();
  if (!has_caught_up_())
    return Next::retry("the node is behind the chain", services_.clock() + kCatchUpLookMs);
  Next next = Next::done();
  for (const auto& [id, approval] : approvals) {
    if (approval.answer.empty()) continue;
    const bool is_on_chain = answer_on_chain(id).has_value();
    TRY(Next step, publish(id, approval.answer));
    if (!step.is_owed) continue;
    if (!is_on_chain) return step;  // the next draw must know what is left
    next = std::move(step);
  }
  const auto first =
      std::ranges::find_if(approvals, [](const auto& one) { return one.value.answer.empty(); });
  if (first == approvals.end()) return next;
  if (auto text = draw(first->key, first->value)) {
    first->value.answer = *std::move(text);
    services_.store.put(kLabApprovals, first->key, first->value);
  } else if (!services_.reconciler.stopping()) {
    // No retry: it could read a file that the officer has corrected only in part.
    finish(first->key, text.error().context);
  }
  return Next::within(0);
}

Result<std::string> Answerer::draw(const CatalogId& id, const LabApproval& approval) {
  const std::optional<Question> question = read_question(approval.question);
  if (!question) return fail(Errc::store_corrupt, "the approved question cannot be read");
  if (answer_on_chain(id)) return fail(Errc::rejected, kAnsweredBefore);
  Answer answer{id,
                *question,
                {},
                approval.refused,
                services_.config.lab_budget_hundredths,
                crypto::random_id<Hash>()};
  if (!approval.refused.empty()) return file_of(answer).text;
  TRY(check_can_count(id, *question));
  if (!are_accepted(privacy_doubts(id, *question), approval))
    return fail(Errc::rejected, "other answers came first, and raise a new doubt");
  const auto report = [&](unsigned percent) -> Result<void> {
    if (services_.reconciler.stopping()) return fail(Errc::closed, "the node stops");
    const MutexLock lock(mutex_);
    progress_[id].percent_read = percent;
    return ok();
  };
  TRY(report(0));
  const std::string path = fmt::format("{}/{}.csv", services_.config.lab_folder, question->year);
  auto exact = count_persons(*question, path, {}, report);
  if (!exact) return with_choices_hint(exact.error(), path);
  if (exact->has_equal_persons)
    return fail(Errc::bad_argument,
                "the year's file must not use equal_persons: the noise hides only a person who "
                "counts once");
  TRY(compare_control_totals(approval.totals, *question, exact->file, exact->doubts));
  if (Doubts doubts = with_keys(id, exact->doubts); !are_accepted(doubts, approval)) {
    const MutexLock lock(mutex_);
    progress_[id].doubts = std::move(doubts);
    return fail(Errc::rejected, "the year's file may give a wrong table");
  }
  answer.counts = with_noise(std::move(exact->counts), question->noise);
  return file_of(answer).text;
}

Result<Next> Answerer::publish(const CatalogId& id, const std::string& text) {
  const std::optional<Answer> answer = read_answer(text);
  if (!answer) return finish(id, "the counts are too large for an answer");
  const contracts::PublicFile file = file_of(*answer);
  TRY(const contracts::CatalogPublish operation, file_publication(answer_id(services_, id), file));
  const IdempotentSubmission step{"lab answer", public_hash(encode(operation))};
  // In this order, so that an operation which executes meanwhile is not taken for a failed one.
  const bool is_sent = !next_request_id(services_, step.name, step.of);
  const std::optional<ledger::Receipt> receipt = step_receipt(services_, step);
  const auto stands = first_version_of(services_, operation.catalog);
  if (stands && stands->publisher != services_.self)
    return Next::retry("another institution took the answer's id", services_.clock());
  if (stands && stands->content != operation.content) return finish(id, kAnsweredBefore);
  if (!stands && receipt) return finish(id, receipt_error(*receipt).context);
  // A restored answer, or one of the bureau's second node, was drawn without knowing the others.
  Spending spending = published_.spending(services_.self, operation.catalog,
                                          stands ? stands->published_at : TimeMs{UINT64_MAX});
  spending.budget_hundredths = std::max(spending.budget_hundredths, answer->budget_hundredths);
  const TimeMs later = services_.clock() + kAnswerLookMs;
  if (const auto fits = check_budget(spending, answer->choices); !fits && answer->refused.empty()) {
    if (stands || is_sent) return Next::retry(fits.error().context, later);
    return finish(id, fits.error().context);
  }
  if (!stands)
    return Next::retry("an answer waits for its block",
                       std::min(later, submit_once(services_, step, operation)));
  // Only now, because every node can fetch a stored content.
  TRY(contents_.put(encode(file)));
  return finish(id);
}

}  // namespace baolian::node::lab
