#include "contracts/policies/policies.h"

#include <algorithm>

#include "contracts/calendar.h"
#include "contracts/consent/consent.h"
#include "contracts/membership/membership.h"
#include "contracts/products/products.h"
#include "core/seeded_bug.h"
#include "crypto/hash.h"

namespace baolian::contracts {
namespace {

using ledger::InstitutionKind;
using ledger::LogKind;
using ledger::Role;

/// The values that all lines of an enrolment share.
struct Batch {
  const PoliciesEnrol& content;
  const ProductState& product;
  InstitutionId insurer;
  AttestedBy attested;
  bool has_bureau = false;
  bool has_officer = false;  ///< signed by a person of the bureau
  std::uint32_t today = 0;
};

/// Checks that protocol version 2 adds for a cover.
Code check_cover(const OperationContext& context, const Batch& batch, const EnrolLine& line) {
  const std::uint32_t days = line.to_day - line.from_day + 1;
  if (days > kCoverDaysMax) return Code::cover_too_long;
  if (days < context.parameter(ParameterId::cover_days_min)) return Code::cover_too_short;
  // The cover could be bought after the stay that it pays for, so a person must approve it.
  const bool is_past = line.from_day < batch.today;
  return is_past && !batch.has_officer ? Code::officer_signature_needed : Code::applied;
}

/// Whether the subject may have another policy.
Code check_count(const OperationContext& context, const Batch& batch, const EnrolLine& line) {
  // If the new cover starts in the past, policies that ended since then count too. Otherwise a stay
  // in that time could have too many policies.
  const std::uint32_t since = std::min(batch.today, line.from_day);
  if (context.rules().manages_policies) return check_places(context, line.subject, since);
  const auto live =
      context.state.scan(keys::subject_policies(line.subject),
                         keys::subject_policies_from(line.subject, since), kPoliciesPerSubjectMax);
  return live.size() < kPoliciesPerSubjectMax ? Code::applied : Code::too_many_policies;
}

Code check_line(const OperationContext& context, const Batch& batch, const EnrolLine& line) {
  if (line.subject.audience != batch.insurer) return Code::audience_wrong;
  if (line.from_day > line.to_day) return Code::cover_period_empty;
  if (context.rules().checks_cover) {
    TRY_CODE(check_cover(context, batch, line));
  }
  if (line.from_day < batch.product.from_day || line.from_day > batch.product.to_day) {
    return Code::cover_outside_validity;
  }
  const auto& sources = batch.product.premium_sources;
  if (!std::binary_search(sources.begin(), sources.end(), line.premium_source)) {
    return Code::premium_source_not_allowed;
  }
  if (line.consent_to <= context.now()) return Code::consent_period_empty;
  const bool is_managed = context.rules().manages_policies;
  const bool needs_bureau = line.from_day < batch.today ||
                            (!is_managed && line.premium_source == PremiumSource::lineal_account);
  if (needs_bureau && !batch.has_bureau) return Code::bureau_attestation_needed;
  return check_count(context, batch, line);
}

EnrolmentConsent new_consent(const OperationContext& context, const Batch& batch,
                             const EnrolLine& line) {
  const bool has_effect = batch.attested.attestation != Attestation::grantee_attested;
  return {.purposes = batch.content.purposes,
          .classes = batch.content.classes,
          .level_ceiling = batch.content.level_ceiling,
          .automatic = batch.content.automatic,
          .text_version = batch.content.text_version,
          .to = line.consent_to,
          .evidence = line.evidence,
          .attestation = batch.attested.attestation,
          .attested_by = batch.attested.institution,
          .attested_at = has_effect ? context.now() : TimeMs{},
          .revoked_at = {}};
}

Code enrol_line(OperationContext& context, const Batch& batch, const EnrolLine& line,
                std::size_t index) {
  TRY_CODE(check_line(context, batch, line));
  const PolicyId id = policy_id(line);
  Bytes key = keys::policy(id);
  // This also refuses a line that occurs twice in the operation.
  if (context.state.read(key)) return Code::policy_exists;
  if (context.state.read(keys::consent(enrolment_consent(id)))) {
    return Code::consent_exists;
  }
  const bool is_managed = context.rules().manages_policies;
  if (is_managed && find_overlap(context.state, batch.content.product, line)) {
    return Code::policy_overlaps;
  }
  const bool is_pending = is_managed && is_account(line.premium_source);
  const PolicyState policy{.version = {},
                           .subject = line.subject,
                           .product = batch.content.product,
                           .product_version = batch.content.product_version,
                           .premium_class = line.premium_class,
                           .premium_source = line.premium_source,
                           .from_day = line.from_day,
                           .to_day = line.to_day,
                           .consent = new_consent(context, batch, line),
                           .enrolled_at = context.now(),
                           .phase = is_pending ? PolicyPhase::pending : PolicyPhase::active,
                           .life = {std::ranges::binary_search(batch.content.by_guardian, index)}};
  if (is_managed) {
    // Also for a pending policy: the day's row tells policies.end that it is of this version.
    count_persons(context, policy.product, policy.product_version,
                  {line.premium_class, is_pending ? 0U : 1U});
  }
  context.state.write_as(std::move(key), policy);
  context.state.write_as(keys::subject_policy(line.subject, line.to_day, id), Marker{});
  context.log(LogKind::consents_of_subject, line.subject, index);
  return Code::applied;
}

}  // namespace

PolicyId policy_id(const SubjectId& subject, const Commitment& evidence) {
  const Hash hash =
      crypto::hash_in_domain(crypto::domain::kPolicy, {encode(subject), evidence.view()});
  return id_cast<PolicyId>(hash);
}

std::optional<PolicyId> find_overlap(const ledger::StateReader& state, const ProductId& product,
                                     const EnrolLine& line) {
  const auto rows =
      state.scan(keys::subject_policies(line.subject),
                 keys::subject_policies_from(line.subject, line.from_day), kPoliciesPerSubjectMax);
  for (const ledger::KeyValue& row : rows) {
    const auto id = keys::last_id<PolicyId>(row.key);
    const auto other = find_policy(state, id);
    if (seeded_bug(Bug::policy_overlaps_pending) && other->phase != PolicyPhase::active) continue;
    if (other && other->product == product && other->holds_its_days() &&
        other->from_day <= line.to_day) {
      return id;
    }
  }
  return std::nullopt;
}

Code check_places(const OperationContext& context, const SubjectId& subject, std::uint32_t since,
                  const PolicyId& except) {
  const std::uint64_t shortest = context.parameter(ParameterId::cover_days_min);
  const auto first = static_cast<std::uint32_t>(since - std::min<std::uint64_t>(since, shortest));
  const auto rows =
      context.state.scan(keys::subject_policies(subject),
                         keys::subject_policies_from(subject, first), kPoliciesScannedMax);
  std::size_t taken = 0;
  for (const ledger::KeyValue& row : rows) {
    const auto id = keys::last_id<PolicyId>(row.key);
    const auto policy = find_policy(context.state, id);
    ASSERT(policy.has_value());
    if (id != except && takes_place(*policy, since, shortest)) ++taken;
  }
  return taken < kPoliciesPerSubjectMax && rows.size() < kPoliciesScannedMax
             ? Code::applied
             : Code::too_many_policies;
}

bool takes_place(const PolicyState& policy, std::uint32_t since, std::uint64_t cover_days_min) {
  const bool is_ended = policy.life.ended_at != TimeMs{};
  return policy.to_day >= since || (is_ended && policy.from_day + cover_days_min > since);
}

bool serves_policy(const ledger::StateReader& state, const ConsentState& consent,
                   const PolicyId& id, const PolicyState& policy) {
  if (consent.terms.id == enrolment_consent(id)) return true;
  return policy.enrolled_at <= consent.given_at &&
         state.read(keys::consent(consent.terms.id)).has_value();
}

bool is_group_product(const ledger::StateReader& state, const PolicyState& policy) {
  const auto product = find_product(state, policy.product, policy.product_version);
  return product && product->premium_sources == std::vector{PremiumSource::policyholder};
}

ConsentState consent_of(const PolicyId& id, const PolicyState& policy) {
  const EnrolmentConsent& consent = policy.consent;
  ConsentState out;
  out.terms.id = enrolment_consent(id);
  out.terms.subject = policy.subject;
  out.terms.giver = policy.life.is_by_guardian ? Giver::guardian : Giver::self;
  out.terms.grantee = policy.insurer();
  out.terms.purposes = consent.purposes;
  out.terms.classes = consent.classes;
  out.terms.level_ceiling = consent.level_ceiling;
  out.terms.to = consent.to;
  out.terms.text_version = consent.text_version;
  out.terms.evidence = consent.evidence;
  out.terms.automatic = consent.automatic;
  out.submitted_by = policy.insurer();
  out.given_at = policy.enrolled_at;
  out.attestation = consent.attestation;
  out.attested_by = consent.attested_by;
  out.attested_at = consent.attested_at;
  out.revoked_at = consent.revoked_at;
  return out;
}

Code enrol_policies(OperationContext& context, const PoliciesEnrol& content) {
  TRY_CODE(require_role(context, {Role::gateway, Role::agent}));
  TRY_CODE(require_kind(context, {InstitutionKind::insurer}));
  if (context.rules().has_governance &&
      standing_of(context.state, context.sender.institution) == Standing::leaving) {
    return Code::institution_leaving;
  }
  const InstitutionId insurer = context.sender.institution;
  const auto product = find_product(context.state, content.product, content.product_version);
  if (!product) return Code::product_unknown;
  if (product->insurer != insurer) return Code::product_not_yours;
  if (!content.by_guardian.empty() && content.by_guardian.back() >= content.lines.size()) {
    return Code::content_malformed;
  }
  for (const Cosigner& cosigner : context.cosigners) {
    if (cosigner.member.institution == insurer) return Code::cosigner_is_grantee;
  }
  const auto attestors = attestors_of(context);
  const auto has_bureau = [&](bool as_person) {
    return std::ranges::any_of(attestors, [&](const AttestorRef& attestor) {
      return attestor.is_bureau && attestor.institution != insurer &&
             (attestor.is_person || !as_person);
    });
  };
  const Batch batch{.content = content,
                    .product = *product,
                    .insurer = insurer,
                    .attested = context.rules().confirms_each_consent
                                    ? AttestedBy{}
                                    : attestation_for(context, insurer),
                    .has_bureau = has_bureau(/*as_person=*/false),
                    .has_officer = has_bureau(/*as_person=*/true),
                    .today = civil_day(context.now(), context.block.genesis.utc_offset_minutes)};
  for (std::size_t i = 0; i < content.lines.size(); ++i) {
    TRY_CODE(enrol_line(context, batch, content.lines[i], i));
  }
  context.emit(Enrolled{.version = {},
                        .insurer = insurer,
                        .lines = static_cast<std::uint32_t>(content.lines.size()),
                        .attestation = batch.attested.attestation,
                        .attested_by = batch.attested.institution});
  return Code::applied;
}

}  // namespace baolian::contracts
