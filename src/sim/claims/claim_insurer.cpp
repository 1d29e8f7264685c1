#include <algorithm>

#include "contracts/events.h"
#include "contracts/parameters.h"
#include "crypto/commitment.h"
#include "sim/claims/claim_acts.h"
#include "sim/claims/claim_parties.h"

namespace baolian::sim {

using claims::StepKind;
using contracts::Code;

namespace {

constexpr std::uint64_t kOpeningsAgainMs = 300;

}  // namespace

Insurer::Insurer(ClaimScene& scene, Hospital& hospital, std::size_t index, Prng prng)
    : scene_(scene),
      hospital_(hospital),
      index_(index),
      own_(scene.world.insurers[index]),
      prng_(prng),
      wire_(scene, own_.seat.agent, prng_.fork(1)) {}

void Insurer::start() { insure_persons(scene_, wire_, index_, prng_); }

void Insurer::step() {
  wire_.step();
  for (; read_ < scene_.feed.entries().size(); ++read_) read(scene_.feed.entries()[read_]);
  for (auto& [id, work] : works_) advance(work);
}

bool Insurer::waits_for_freeze(const ClaimWork& work) const {
  return work.bill->strategy == ClaimStrategy::silent_hospital && work.bill->culprit != index_ &&
         !work.bill->alone;
}

bool Insurer::idle() const {
  if (!wire_.idle()) return false;
  const TimeMs now = scene_.events.wall();
  return std::all_of(works_.begin(), works_.end(), [&](const auto& entry) {
    const ClaimWork& work = entry.second;
    if (work.is_parked) return !work.wakes || *work.wakes > now;
    const bool all_told = !work.bill->alone || work.bill->freed;
    if (work.read_at && !work.step) return all_told;
    return work.step == StepKind::decide && waits_for_freeze(work);
  });
}

std::string Insurer::busy_text() const {
  std::string out = wire_.idle() ? "busy" : "busy sending";
  for (const auto& [id, work] : works_) {
    if (!work.step || work.is_parked) continue;
    out += " " + std::string(enum_name(work.bill->strategy)) + "@" +
           std::string(enum_name(*work.step));
  }
  return out;
}

std::optional<TimeMs> Insurer::wakes() const {
  std::optional<TimeMs> out;
  for (const auto& [id, work] : works_) {
    if (work.is_parked && work.wakes && (!out || *work.wakes < *out)) out = work.wakes;
  }
  return out;
}

bool Insurer::park(ClaimWork& work, ClaimStrategy strategy) {
  if (!plays(work, strategy)) return false;
  work.is_parked = true;
  scene_.fired(strategy);
  return true;
}

void Insurer::read(const Certified& entry) {
  if (!entry.applied() || entry.whole) return;
  if (const auto filed = contracts::find_event<contracts::Filed>(entry.receipt)) file(*filed);
  if (const auto released = contracts::find_event<contracts::Released>(entry.receipt)) {
    for (auto& [id, work] : works_) work.is_released |= work.grant == released->grant;
  }
  if (const auto decided = contracts::find_event<contracts::ClaimDecided>(entry.receipt)) {
    const auto found = works_.find(decided->claim);
    if (found != works_.end() &&
        decided->countersigning == contracts::Countersigning::uncountersigned) {
      found->second.bill->alone = true;
    }
  }
}

void Insurer::file(const contracts::Filed& filed) {
  for (const contracts::FiledClaim& one : filed.claims) {
    if (one.insurer != own_.seat.institution) continue;
    ClaimWork work;
    work.claim = one.claim;
    work.bill = scene_.script.find(filed.encounter);
    work.policy = one.policy;
    works_.emplace(one.claim, std::move(work));
  }
}

/// Asks the function that nodes ask. Payment service and letter program answer at once here, and no
/// insurer waits for an earlier payer, so that decisions compete. Returns false while no running
/// node has all certified operations.
bool Insurer::find_step(ClaimWork& work) {
  const auto& certified = scene_.feed.entries();
  if (work.read_at == certified.size() || (work.read_at && !work.step)) return true;
  const auto node = std::ranges::find_if(scene_.stage.nodes, [&](const auto& one) {
    return one->is_up() && one->chain().height() >= certified.back().height;
  });
  if (node == scene_.stage.nodes.end()) return false;
  const auto rows =
      claims::read_claim((*node)->chain().state(), scene_.world.world.genesis.epoch, work.claim);
  claims::LocalFacts facts;
  facts.self = own_.seat.institution;
  facts.has_person = true;
  facts.records.resize(rows->records.size(), claims::RecordFact::here);
  for (const claims::DecisionRow& one : rows->decisions) {
    const bool is_paid = one.payable->paid_at != TimeMs{};
    facts.decisions[one.number] = {
        .payout = 1,
        .payment = is_paid ? claims::PaymentFact::finished : claims::PaymentFact::paid,
        .letter = one.payable->owes_explanation() ? claims::LetterFact::sent
                                                  : claims::LetterFact::finished};
  }
  work.step.reset();
  for (const claims::Step& step : claims::next_steps(*rows, facts, scene_.events.wall())) {
    if (step.kind != StepKind::send_openings) work.step = step.kind;  // the script times those
  }
  work.opened_at = rows->claim.opened_at;
  work.read_at = certified.size();
  return true;
}

void Insurer::advance(ClaimWork& work) {
  if (work.is_parked) {
    if (!work.wakes || scene_.events.wall() < *work.wakes) return;
    work.is_parked = false;
  }
  if (work.bill->alone && plays(work, ClaimStrategy::silent_hospital)) send_openings(work);
  if (work.sent > 0 || !find_step(work) || !work.step) return;
  switch (*work.step) {
    case StepKind::request_record:
      if (work.is_released) return receive(work);
      // A grant is void if the key does not arrive in time.
      if (scene_.events.wall() > work.grant_expires + 2000) request(work);
      return;
    case StepKind::decide:
      if (!work.attempt) return open(work);
      return work.attempt->signature ? hold_or_decide(work) : ask(work);
    case StepKind::post_payment:
      return pay(work);
    case StepKind::post_letter:
      return explain(work);
    default:
      return scene_.checker.violation("a step without cause: " +
                                      std::string(enum_name(*work.step)));
  }
}

void Insurer::request(ClaimWork& work) {
  if (park(work, ClaimStrategy::overdue_request)) return;
  const auto content = bill_request(own_.seat, work.claim, {work.bill->report.payload.record, 1});
  submit(work, content, [this, &work](const Certified& entry) {
    const auto granted = contracts::find_event<contracts::Granted>(entry.receipt);
    if (!granted) return scene_.checker.violation("an insurer was denied the payload of its claim");
    work.grant = granted->grant;
    work.grant_expires = granted->expires_at;
    park(work, ClaimStrategy::overdue_release);
  });
}

void Insurer::receive(ClaimWork& work) {
  const auto content = bill_receipt(own_.seat, work.grant, *work.bill);
  submit(work, content, [this](const Certified& entry) {
    if (!contracts::find_event<contracts::ClaimOpened>(entry.receipt)) {
      return scene_.violation("a received payload did not open its claim", entry);
    }
  });
}

// ------------------------------------------------------------------ payment and explanation

contracts::ClaimsPay Insurer::payment(const ClaimWork& work) {
  contracts::ClaimsPay content;
  content.claim = work.claim;
  content.number = static_cast<std::uint16_t>(work.number - 1);
  content.reference = crypto::commit(crypto::domain::kSalted, draw_id<Salt>(prng_), {});
  return content;
}

void Insurer::pay_too_early(ClaimWork& work) {
  contracts::ClaimsPay content = payment(work);
  content.number = work.number;
  submit(work, content, [this, &work](const Certified& entry) {
    on_forbidden(work, ClaimStrategy::paid_early, Code::claim_state, entry);
  });
}

void Insurer::pay(ClaimWork& work) {
  if (park(work, ClaimStrategy::overdue_payment)) return;
  if (acts(work, ClaimStrategy::replayed_signature)) return replay(work);
  if (acts(work, ClaimStrategy::paid_twice)) return pay_twice(work);
  submit(work, payment(work), [this](const Certified& entry) {
    if (!entry.applied()) scene_.violation("a payment was refused", entry);
  });
}

void Insurer::pay_twice(ClaimWork& work) {
  work.twins_applied = 0;
  for (int i = 0; i < 2; ++i) {
    submit(work, payment(work), [this, &work](const Certified& entry) {
      if (entry.applied()) ++work.twins_applied;
      if (!entry.applied() && entry.code() != Code::decision_already_paid) {
        return scene_.checker.violation("a second payment was refused for another reason");
      }
      if (work.sent > 0) return;
      if (work.twins_applied != 1) {
        return scene_.checker.violation("of two payments of one decision not exactly one counted");
      }
      work.has_acted = true;
      scene_.fired(ClaimStrategy::paid_twice);
    });
  }
}

void Insurer::explain(ClaimWork& work) {
  if (park(work, ClaimStrategy::overdue_explanation)) return;
  contracts::ClaimsExplained content;
  content.claim = work.claim;
  content.number = static_cast<std::uint16_t>(work.number - 1);
  content.explanation = crypto::commit(crypto::domain::kSalted, draw_id<Salt>(prng_), {});
  submit(work, content, [this](const Certified& entry) {
    if (!entry.applied()) return scene_.checker.violation("an explanation was refused");
  });
}

void Insurer::send_openings(ClaimWork& work) {
  const bool is_due = work.bill->probed && !work.bill->freed && work.attempt && work.number > 1 &&
                      work.query_at <= scene_.events.now();
  if (!is_due) return;
  work.query_at = scene_.events.now() + kOpeningsAgainMs;
  scene_.channel.send([this, content = work.attempt->content, payouts = work.attempt->payouts] {
    hospital_.on_openings(content, payouts);
  });
}

}  // namespace baolian::sim
