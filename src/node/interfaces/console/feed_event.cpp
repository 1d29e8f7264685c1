#include "node/interfaces/console/feed_event.h"

#include <fmt/format.h>

#include <algorithm>

#include "contracts/calendar.h"
#include "contracts/events.h"
#include "contracts/policies/life.h"
#include "contracts/products/figures.h"
#include "core/decimal.h"

namespace baolian::node {
namespace {

using contracts::event_as;

/// Translates the events of one operation. Their number depends only on the receipt, never on the
/// state or the institution, so each has the same id on every node and at any time.
class FeedTranslator {
 public:
  FeedTranslator(const Services& services, bool sees_all, const ledger::OperationLeaf& leaf,
                 FeedPlace first, std::vector<FeedEvent>& out)
      : services_(services), sees_all_(sees_all), leaf_(leaf), next_(first), out_(out) {}

  void take(const ledger::Event& event) {
    take_stay(event);
    take_claim(event);
    take_access(event);
    take_erasure(event);
    take_account(event);
    take_policies(event);
    take_other(event);
  }

 private:
  /// Returns nullptr if the event does not concern this institution.
  FeedEvent* add(FeedEvent event, bool concerns_us = false) {
    event.place = next_;
    ++next_.event;
    const std::array parties = {event.reporter,  event.insurer, event.reader,
                                event.custodian, event.grantee, event.holder};
    if (!sees_all_ && !concerns_us && std::ranges::count(parties, services_.self) == 0) {
      return nullptr;
    }
    if (!event.stay.is_zero()) {
      const auto stay = contracts::find_encounter(services_.state(), event.stay);
      if (stay) event.reported = stay->reported_at;
    }
    return &out_.emplace_back(event);
  }

  void add_claim(FeedType type, const ClaimId& id, std::string_view code = {},
                 bool is_repeated = false) {
    const auto claim =
        contracts::find_claim(services_.state(), id).value_or(contracts::ClaimState{});
    add({.type = type,
         .claim = id,
         .stay = claim.encounter,
         .reporter = claim.reporter,
         .insurer = claim.insurer(),
         .code = code,
         .is_repeated = is_repeated});
  }

  bool replaces(const ClaimId& id, std::uint16_t number) const {
    const auto decision = contracts::find_decision(services_.state(), id, number);
    return decision && decision->settled && decision->settled->replaces != 0;
  }

  void add_correction(const auto& amended) {
    add({.type = FeedType::stay_corrected, .stay = amended.encounter, .reporter = amended.reporter},
        std::ranges::count(amended.claims, services_.self, &contracts::WithdrawnClaim::insurer) >
            0);
  }

  void add_consent(FeedType type, const ConsentId& id, const InstitutionId& grantee) {
    const auto sender = member_of_key(services_.state(), leaf_.sender);
    add({.type = type, .consent = id, .grantee = grantee},
        sender && sender->institution == services_.self);
  }

  FeedEvent* add_access(FeedType type, const auto& access, const InstitutionId& custodian) {
    FeedEvent* added = add({.type = type,
                            .record = access.record.record,
                            .reader = access.reader,
                            .custodian = custodian});
    if (added != nullptr) added->request = request_of_leaf();
    return added;
  }

  std::optional<FeedEvent::Request> request_of_leaf() const {
    const auto request_of = [](const auto& one) {
      return FeedEvent::Request{one.originator.member, one.purpose, one.basis, one.mode};
    };
    const auto operation = decode<ledger::Operation>(leaf_.operation);
    if (!operation) return std::nullopt;
    if (const auto read = contracts::content_of<contracts::RecordsRead>(*operation)) {
      return request_of(*read);
    }
    if (const auto asked = contracts::content_of<contracts::RecordsRequest>(*operation)) {
      return request_of(*asked);
    }
    const auto receive = contracts::content_of<contracts::RecordsReceive>(*operation);
    if (!receive) return std::nullopt;
    const auto grant = contracts::find_grant(services_.state(), receive->grant);
    return grant ? std::optional(request_of(*grant)) : std::nullopt;
  }

  void take_stay(const ledger::Event& event) {
    if (const auto report = event_as<contracts::Reported>(event)) {
      add({.type = FeedType::stay_reported,
           .stay = report->encounter,
           .reporter = report->reporter});
    } else if (const auto filed = event_as<contracts::Filed>(event)) {
      for (const auto& one : filed->claims) add_claim(FeedType::claim_filed, one.claim);
    } else if (const auto next_bill = event_as<contracts::EncounterAmended>(event)) {
      add_correction(*next_bill);
    } else if (const auto amended = event_as<contracts::DischargeAmended>(event)) {
      add_correction(*amended);
      if (!amended->taken_back) return;
      for (const auto& one : amended->claims) add_claim(FeedType::claim_void, one.claim);
    }
  }

  void take_decision(const contracts::ClaimDecided& decided) {
    if (decided.outcome == contracts::Outcome::needs_person) {
      return add_claim(FeedType::claim_needs_person, decided.claim);
    }
    const bool needs_paper = decided.outcome == contracts::Outcome::needs_paper;
    const bool is_repeated = decided.settled && decided.settled->replaces != 0;
    add_claim(needs_paper ? FeedType::claim_needs_paper : FeedType::claim_decided, decided.claim,
              {}, is_repeated);
    if (needs_paper || decided.withheld != contracts::Withheld::none) {
      add_claim(FeedType::letter_waits, decided.claim);
    }
    // The monthly account has the money, and no claims.pay follows.
    if (!decided.settled || decided.settled->payee != contracts::PayeeKind::institution) return;
    add_claim(FeedType::claim_paid, decided.claim, {}, is_repeated);
    if (decided.withheld != contracts::Withheld::provisional) {
      add_claim(FeedType::claim_closed, decided.claim);
    }
  }

  void take_claim(const ledger::Event& event) {
    if (const auto opened = event_as<contracts::ClaimOpened>(event)) {
      add_claim(FeedType::claim_received, opened->claim, {}, opened->payload_version > 1);
    } else if (const auto reopened = event_as<contracts::ClaimReopened>(event)) {
      for (const auto& one : reopened->claims) {
        add_claim(FeedType::claim_received, one.claim, {}, /*is_repeated=*/true);
      }
    } else if (const auto decided = event_as<contracts::ClaimDecided>(event)) {
      take_decision(*decided);
    } else if (const auto review = event_as<contracts::ReviewRequested>(event)) {
      add_claim(FeedType::claim_needs_person, review->claim);
    } else if (const auto voided = event_as<contracts::DecisionVoided>(event)) {
      add_claim(FeedType::claim_needs_person, voided->claim);
    } else if (const auto paid = event_as<contracts::ClaimPaid>(event)) {
      add_claim(FeedType::claim_paid, paid->claim, {}, replaces(paid->claim, paid->number));
      if (paid->closed) add_claim(FeedType::claim_closed, paid->claim);
    } else if (const auto explained = event_as<contracts::ClaimExplained>(event)) {
      if (explained->closed) add_claim(FeedType::claim_closed, explained->claim);
    } else if (const auto withdrawn = event_as<contracts::ClaimWithdrawn>(event)) {
      add_claim(FeedType::claim_withdrawn, withdrawn->claim);
    } else if (const auto ended = event_as<contracts::ClaimsWithdrawn>(event)) {
      for (const auto& one : ended->claims) add_claim(FeedType::claim_withdrawn, one.claim);
    } else if (const auto missed = event_as<contracts::AlarmsRaised>(event)) {
      for (const auto& one : missed->alarms) {
        add_claim(FeedType::deadline_missed, one.claim, enum_name(one.kind));
      }
    }
  }

  void take_access(const ledger::Event& event) {
    if (const auto read = event_as<contracts::RecordWasRead>(event)) {
      add_access(FeedType::record_read, *read, read->custodian);
    } else if (const auto received = event_as<contracts::Received>(event)) {
      if (received->result != contracts::ReceiveResult::ok) return;
      add_access(FeedType::record_received, *received, received->custodian);
    } else if (const auto denied = event_as<contracts::Denied>(event)) {
      const auto record = contracts::find_record(services_.state(), denied->record.record);
      FeedEvent* added = add_access(FeedType::record_denied, *denied,
                                    record ? record->custodian : InstitutionId{});
      if (added != nullptr) added->code = contracts::code_name(denied->code);
    }
  }

  /// A holder learns of an erasure too, because its own systems may have saved the record.
  void take_erasure(const ledger::Event& event) {
    if (const auto erased = event_as<contracts::RecordErased>(event)) {
      const Bytes prefix = contracts::keys::holders_of_record(erased->record.record);
      const bool is_holder = std::ranges::any_of(
          services_.state().scan(prefix, prefix, SIZE_MAX), [&](const ledger::KeyValue& row) {
            return contracts::keys::last_id<InstitutionId>(row.key) == services_.self;
          });
      add({.type = FeedType::record_erased,
           .record = erased->record.record,
           .custodian = erased->custodian},
          is_holder);
    } else if (const auto answer = event_as<contracts::ErasureAnswered>(event)) {
      const auto operation = decode<ledger::Operation>(leaf_.operation);
      if (!operation) return;
      const auto content = contracts::content_of<contracts::RecordsEraseReceipt>(*operation);
      if (!content) return;
      add({.type = content->kept_until ? FeedType::record_kept : FeedType::record_destroyed,
           .record = answer->record.record,
           .custodian = answer->custodian,
           .holder = answer->holder});
    }
  }

  void take_account(const ledger::Event& event) {
    const auto add_account = [this](FeedType type, const contracts::AccountId& id) {
      add({.type = type, .reporter = id.reporter, .insurer = id.insurer, .month = id.month});
    };
    if (const auto settled = event_as<contracts::AccountSettled>(event)) {
      add_account(FeedType::account_settled, settled->account);
    } else if (const auto missed = event_as<contracts::AccountsOverdue>(event)) {
      for (const auto& one : missed->alarms) add_account(FeedType::account_overdue, one.account);
    }
  }

  void take_policies(const ledger::Event& event) {
    const auto add_policies = [this](FeedType type, const auto& lines, std::string_view code) {
      add({.type = type, .insurer = lines.insurer, .policies = lines.lines, .code = code});
    };
    if (const auto premiums = event_as<contracts::PremiumsAnswered>(event)) {
      add_policies(FeedType::policies_premium, *premiums, enum_name(premiums->answer));
    } else if (const auto ended = event_as<contracts::PoliciesEnded>(event)) {
      add_policies(FeedType::policies_ended, *ended, {});
    } else if (const auto balances = event_as<contracts::BalancesSet>(event)) {
      add_policies(FeedType::policies_balances, *balances, {});
    } else if (const auto report = event_as<contracts::ProductReported>(event)) {
      add({.type = FeedType::product_reported,
           .insurer = report->insurer,
           .product = report->product},
          api::is_own_kind(services_, ledger::InstitutionKind::insurer));
    }
  }

  void take_other(const ledger::Event& event) {
    if (const auto given = event_as<contracts::ConsentGiven>(event)) {
      add_consent(FeedType::consent_given, given->consent, given->grantee);
    } else if (const auto revoked = event_as<contracts::ConsentRevoked>(event)) {
      add_consent(FeedType::consent_revoked, revoked->consent, revoked->grantee);
    } else if (const auto proposed = event_as<contracts::Proposed>(event)) {
      add({.type = FeedType::proposal_opened,
           .proposal = contracts::id_cast<Hash>(proposed->proposal)},
          true);
    } else if (const auto closed = event_as<contracts::ProposalClosed>(event)) {
      if (closed->outcome != contracts::ProposalOutcome::applied) return;
      add({.type = FeedType::proposal_applied,
           .proposal = contracts::id_cast<Hash>(closed->proposal)},
          true);
    }
  }

  const Services& services_;
  const bool sees_all_;
  const ledger::OperationLeaf& leaf_;
  FeedPlace next_;
  std::vector<FeedEvent>& out_;
};

}  // namespace

std::optional<FeedPlace> FeedPlace::parse(std::string_view text) {
  const std::size_t first = text.find('.');
  const std::size_t last = text.rfind('.');
  const auto block = parse_number(text.substr(0, first));
  if (!block || *block == kEnd) return std::nullopt;
  if (first == std::string_view::npos) return FeedPlace{Height{*block}};
  if (first == last || *block == 0) return std::nullopt;
  const auto leaf = parse_number(text.substr(first + 1, last - first - 1));
  const auto number = parse_number(text.substr(last + 1));
  if (!leaf || !number) return std::nullopt;
  return FeedPlace{Height{*block}, *leaf, *number};
}

std::string FeedPlace::text() const {
  if (operation == kEnd) return std::to_string(height.value);
  return fmt::format("{}.{}.{}", height.value, operation, event);
}

Result<std::vector<FeedEvent>> feed_events_of(const Services& services, Height height) {
  ledger::SharedLeaves leaves = services.chain.shared_leaves(height);
  if (leaves == nullptr) TRY(services.chain.read_leaves(height));  // for the reason
  const auto header = services.chain.header(height);
  if (leaves == nullptr || !header) {
    return fail(Errc::io_failed, fmt::format("block {} cannot be read", height.value));
  }
  const bool sees_all = api::is_own_kind(services, ledger::InstitutionKind::regulator) ||
                        api::is_own_kind(services, ledger::InstitutionKind::medical_insurance);
  std::vector<FeedEvent> out;
  for (std::size_t i = 0; i < leaves->size(); ++i) {
    TRY(auto receipt, decode<ledger::Receipt>((*leaves)[i].receipt));
    // The contract names a stay after its claims; clients expect the stay first.
    std::stable_partition(
        receipt.events.begin(), receipt.events.end(), [](const ledger::Event& event) {
          return event.kind == static_cast<std::uint16_t>(contracts::EventKind::reported);
        });
    FeedTranslator translator(services, sees_all, (*leaves)[i], {height, i, 0}, out);
    for (const ledger::Event& event : receipt.events) translator.take(event);
  }
  for (FeedEvent& event : out) {
    event.time = header->timestamp;
    if (event.reported > event.time) event.reported = {};  // the stay was reported anew
  }
  return out;
}

v1::ShownFeedEvent shown_feed_event(const ledger::StateReader& state, const FeedEvent& event) {
  v1::ShownFeedEvent out{
      .id = event.place.text(), .type = std::string(enum_name(event.type)), .time_ms = event.time};
  const auto put_id = [](auto& to, const auto& id) {
    if (!id.is_zero()) to = id;
  };
  const auto put_institution = [&](auto& to, auto& name, const InstitutionId& id) {
    put_id(to, id);
    if (!id.is_zero()) name = institution_name(state, id);
  };
  put_id(out.claim, event.claim);
  put_id(out.stay, event.stay);
  put_id(out.record, event.record);
  put_id(out.consent, event.consent);
  put_id(out.proposal, event.proposal);
  put_id(out.product, event.product);
  put_institution(out.reporter, out.reporter_name, event.reporter);
  put_institution(out.insurer, out.insurer_name, event.insurer);
  put_institution(out.reader, out.reader_name, event.reader);
  put_institution(out.custodian, out.custodian_name, event.custodian);
  put_institution(out.holder, out.holder_name, event.holder);
  put_institution(out.grantee, out.grantee_name, event.grantee);
  if (event.reported != TimeMs{}) out.reported_ms = event.reported;
  if (event.policies > 0) out.policies = event.policies;
  if (event.month) out.month = contracts::civil_month_text(*event.month);
  if (!event.code.empty()) out.code = event.code;
  if (!event.request) return out;
  const auto member = member_by_id(state, event.reader, event.request->member);
  if (member) out.roles = member->member.roles;
  out.read_by = event.request->mode == contracts::ReadMode::human ? "person" : "program";
  out.purpose = event.request->purpose;
  out.basis = enum_name(event.request->basis.kind);
  put_id(out.basis_id, event.request->basis.id);
  return out;
}

}  // namespace baolian::node
