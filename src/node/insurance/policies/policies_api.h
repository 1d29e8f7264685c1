/// The routes of policies (docs/integrate/api.md).
#pragma once

#include "contracts/adjudication/product.h"
#include "node/insurance/policies/life_api.h"
#include "node/persons/consents/enrolment_answer.h"
#include "node/runtime/api/typed_route.h"
#include "node/runtime/api/write_receipt.h"
#include "node/runtime/store/consent_forms.h"

namespace baolian::node::v1 {

struct PersonPolicy {
  PolicyId policy;
  ProductId product;
  std::uint32_t product_version = 0;
  std::optional<contracts::BothLanguages> product_name;
  std::string from;
  std::string to;
  std::string state;
  std::string consent;
  bool manual_review = false;

  FIELDS(PersonPolicy){
      FIELD(policy, "its id"),
      FIELD(product, "its product"),
      FIELD(product_version, "by which it pays"),
      FIELD(product_name, "null for a product without content"),
      FIELD(from, at_most(16), "first day of cover"),
      FIELD(to, at_most(16), "last one"),
      FIELD(state, at_most(16), "as in the list of all policies"),
      FIELD(consent, at_most(32), "confirmed, revoked, not_asked, or the attestor's last answer"),
      FIELD(manual_review, "whether persons decide all its claims"),
  };
};

struct PersonPolicies {
  std::vector<PersonPolicy> policies;
  std::optional<Height> access_height;

  FIELDS(PersonPolicies){
      FIELD(policies, at_most(UINT32_MAX), "with this insurer; the latest cover first"),
      FIELD(access_height, "null if the question is recorded in the node's staff log"),
  };
};

struct FindPolicies {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/query",
      /// `consent` can also be a [state of the confirmation](#post-v1policiesconfirm). A consent
      /// from a counter counts as `confirmed`, unless it is for one stay.
      .summary = "The policies of a person. The question is recorded.",
      .roles = {Role::claims_adjuster, Role::compliance, Role::data_officer},
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  RECORD(In, (PersonInput, person, "the insured person", .is_required = true));
  using Out = PersonPolicies;
};

RECORD(PolicyRow,
    (PolicyId, policy, "its id"),
    (ProductId, product, "its product"),
    (std::uint64_t, product_version, "by which it pays"),
    (std::uint64_t, premium_class, "its number"),
    (std::optional<contracts::BothLanguages>, class_name,
     "null if this node lacks the product's terms"),
    (std::string, premium_source, "how the premium is paid"),
    (std::string, from, "first day of cover"),
    (std::string, to, "last one"),
    (std::string, state, "active, pending, ended, lapsed, refund_due or refunded"),
    (std::string, holder, "as given at the enrolment"),
    (std::string, county, "as given at the enrolment"),
    (bool, by_guardian, "a guardian gave the consent"),
    (TimeMs, enrolled_ms, "when it was enrolled"),
    (std::optional<TimeMs>, waits_since_ms, "null unless it is pending"),
    (std::optional<TimeMs>, ended_ms, "null unless it was ended"),
    (Omitted<std::string>, premium_refusal, "why its premium was not collected"),
    (Omitted<std::string>, pay_by, "the last day to pay after such a refusal"));

RECORD(PolicySum,
    (std::uint64_t, id, "of the accumulator"),
    (std::uint64_t, amount_fen, "its value"));

struct ListPolicies {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/policies",
      /// `limit` is 100 by default. Only `next` tells whether more follow.
      .summary = "The policies of this insurer, without their persons.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  struct In {
    std::string holder = {};
    std::string state = {};
    std::string product = {};
    std::uint64_t limit = 100;
    std::optional<PolicyId> after = {};

    FIELDS(In){
        INPUT(holder, "only the policies of this holder"),
        INPUT(state, "active, pending, ended, lapsed, refund_due or refunded"),
        INPUT(product, "id of a product"),
        INPUT(limit, "rows of a page; default 100, at most 1000", .is_positive = true),
        INPUT(after, "`next` of the page before"),
    };
  };
  RECORD(Out,
      (std::vector<PolicyRow>, policies, "of this page"),
      (std::optional<PolicyId>, next, "`after` of the next page; null at the end"));
};

RECORD(YearAmounts,
    (std::vector<PolicyId>, policies, "that share deductibles and limits, the earliest first"),
    (Omitted<std::vector<PolicyId>>, family, "of relatives whose bills share a deductible"),
    (std::uint64_t, granted_fen, "what the terms give for the year's decided bills"),
    (std::uint64_t, paid_fen, "for these bills, less what came back"),
    (std::uint64_t, unpaid_fen, "decided, but the bank has not paid it"),
    (std::uint64_t, set_off_fen, "approved, but withheld for overpayments on other bills"),
    (std::uint64_t, overpayment_fen, "paid and unpaid, less approved"),
    (std::uint64_t, limit_used_fen,
     "of the total limit: the approved benefits and the opening balances"));

struct ShowPolicy {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/policies/*",
      /// `lapsed`, `refund_due` and `refunded` mean that the policy never began. The node records
      /// no access before the first decision. If the chain refuses the access, the sums are
      /// missing.
      .summary = "A policy with its claims and sums.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .records_access = true,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  RECORD(In, (PolicyId, policy, "id of the policy", .place = Place::path));
  RECORD(Out,
      (Inline<PolicyRow>, row, ""),
      (std::string, currency, "ISO 4217"),
      (Omitted<std::string>, payee, "the masked number"),
      (Omitted<std::string>, proposed_payee, "the same, until a second user confirms it"),
      (Omitted<Height>, access_height, "the block that records the access"),
      (Inline<std::optional<AccessDenial>>, denial, ""),
      (Omitted<std::uint64_t>, paid_fen, "the total of its payouts that are paid"),
      (Omitted<std::uint64_t>, unpaid_fen, "decided, but the bank has not paid it"),
      (Omitted<std::vector<PolicySum>>, accumulators, "what it has used up"),
      (Omitted<YearAmounts>, year, "absent if this node lacks a decision"));
};

struct SetPayee {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/*/payee",
      .summary = "Proposes or confirms who gets the payouts of a policy's person.",
      .roles = {Role::claims_adjuster, Role::compliance, Role::data_officer},
      .retry = Retry::kept_answer,
      .is_known_by_content = true,
      .withdraws_right = true,
  };
  RECORD(In,
      (PolicyId, policy, "id of the policy", .place = Place::path),
      (PersonInput, person, "the payee", .is_required = true),
      (std::string, form, "number of the form that names the payee; for a proposal",
       .max = ConsentForm::kReferenceBytesMax));
  RECORD(Out,
      (PolicyId, policy, "its id"),
      (std::vector<PolicyId>, policies, "all to which the payee applies"),
      (OneOf<"proposed|set">, state, "set: a second user has confirmed it"),
      (std::string, payee, "the masked number"),
      (std::uint64_t, orders_changed, "bank orders that go to the new payee"));
};

RECORD(ShownCover,
    (std::string, person, "the person's number"),
    (std::string, from, "first day of cover"),
    (std::string, to, "last one"),
    (Omitted<std::string>, old_person, "the number of the policy that it repeats"));

RECORD(OpeningSum,
    (std::uint64_t, id, "of the accumulator"),
    (std::string, name, "what it counts"),
    (std::uint64_t, amount_fen, "its value"));

RECORD(ChangeLine,
    (PolicyId, policy, "its id"),
    (Inline<ShownCover>, cover, ""),
    (Omitted<std::string>, reason, "of an end"),
    (Omitted<std::string>, form, "the document of an end"),
    (Omitted<std::string>, last_day, "of cover after an end"),
    (Omitted<std::string>, died_on,
     "a date, or `alive`. Whoever signs enters it with `POST /v1/deaths`"),
    (Omitted<std::uint64_t>, paid_fen, "of an opening balance"),
    (Omitted<std::vector<OpeningSum>>, sums, "of an opening balance"));

struct CheckChange {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/changes/check",
      .summary = "Shows ends or opening balances to the officer who signs them.",
      .roles = {Role::attestor},
      .retry = Retry::runs_again,
  };
  RECORD(In,
      (std::string, kind, "end or balances", .is_required = true),
      (InstitutionId, institution, "the insurer", .is_required = true),
      (std::optional<std::string>, content_base64, "the prepared operation", .is_required = true),
      (std::optional<std::string>, forms_base64, "its sealed documents", .is_required = true));
  RECORD(Out,
      (std::string, institution_name, "of the insurer"),
      (std::string, currency, "ISO 4217"),
      (std::uint64_t, signature_ms, "how long a signature is valid"),
      (std::vector<ChangeLine>, lines, "one for each policy"));
};

struct SendChange {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/changes/send",
      .summary = "Sends ends or opening balances that the officer has signed.",
      .roles = {Role::data_officer},
      .retry = Retry::by_operation,
      .withdraws_right = true,
  };
  RECORD(In,
      (std::string, kind, "end or balances", .is_required = true),
      (std::optional<std::string>, content_base64, "the prepared operation", .is_required = true),
      (std::optional<std::string>, own_base64,
       "for balances: the documents that are sealed to the insurer"),
      (std::optional<std::string>, cosignature, "the officer's; hexadecimal", .is_required = true));
  using Out = Changed;
};

RECORD(CodeInput,
    (std::optional<PersonInput>, person, "the insured person"),
    (std::optional<std::string>, code, "the person's one-time code"));

struct ConfirmPolicies {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/confirm",
      /// Takes at most 1,000 policies. Without any, it goes through all unconfirmed ones, in pages.
      /// Only a consent with the `state` `confirmed` has effect. `no_evidence`, `beyond_evidence`
      /// and `revoked_since` mean that evidence is missing, covers less, or was ended by a
      /// revocation. `needs_guardian` and `no_person_number` concern the person. `code_wrong`,
      /// `code_used`, `code_expired` and `codes_blocked` concern the one-time code. `form_differs`,
      /// `consent_unknown` and `consent_over` mean that the form does not fit, or that the consent
      /// is unknown or has ended. After `not_answered` or `not_written`, try again.
      .summary = "Has the consents of policies confirmed.",
      .roles = {Role::claims_adjuster, Role::data_officer},
      .retry = Retry::runs_again,  // goes on with what is still open
      .allows_token = true,
  };
  RECORD(In,
      (std::vector<std::string>, policies, "at most 1,000 ids; default: all with an open consent"),
      (std::optional<std::vector<CodeInput>>, codes, "that persons have given"),
      (std::string, after, "`next` of the page before"));
  RECORD(Out,
      (std::vector<EnrolmentLine>, lines, "one for each policy"),
      (std::uint64_t, confirmed, "how many of them"),
      (std::optional<std::string>, next, "`after` of the next page; null at the end"));
};

struct CheckPastCover {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/past/check",
      .summary = "Shows such an enrolment to the officer who signs it.",
      .roles = {Role::attestor},
      .retry = Retry::runs_again,
  };
  RECORD(In,
      (InstitutionId, institution, "the insurer", .is_required = true),
      (std::optional<std::string>, content_base64, "the prepared operation", .is_required = true),
      (std::optional<std::string>, forms_base64, "its sealed forms", .is_required = true),
      (std::optional<std::string>, repeated_base64, "if the file has it"));
  RECORD(Out,
      (std::string, institution_name, "of the insurer"),
      (ProductId, product, "its id"),
      (std::uint64_t, signature_ms, "how long a signature is valid"),
      (std::vector<ShownCover>, lines, "one for each person"));
};

struct SendPastCover {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/past/send",
      .summary = "Sends an enrolment that the officer has signed.",
      .roles = {Role::claims_adjuster, Role::data_officer},
      .retry = Retry::by_operation,
  };
  RECORD(In,
      (std::optional<std::string>, content_base64, "the prepared operation", .is_required = true),
      (std::optional<std::string>, forms_base64, "its sealed forms", .is_required = true),
      (std::optional<std::string>, repeated_base64, "if the file has it"),
      (std::optional<std::string>, cosignature, "the officer's; hexadecimal"));
  RECORD(Out,
      (Inline<WriteReceipt>, written, ""),
      (Inline<Attestations>, states, ""),
      (Inline<EnrolledIds>, ids, ""));
};

}  // namespace baolian::node::v1
