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
      .summary = "The policies of a person. The question is recorded.",
      .roles = {Role::claims_adjuster, Role::compliance, Role::data_officer},
      .retry = Retry::runs_again,
      .in_upgrade_mode = true,
  };
  struct In {
    PersonInput person = {};

    FIELDS(In){INPUT(person, "the insured person", .is_required = true)};
  };
  using Out = PersonPolicies;
};

struct PolicyRow {
  PolicyId policy = {};
  ProductId product = {};
  std::uint64_t product_version = 0;
  std::uint64_t premium_class = 0;
  std::optional<contracts::BothLanguages> class_name = {};
  std::string premium_source = {};
  std::string from = {};
  std::string to = {};
  std::string state = {};
  std::string holder = {};
  std::string county = {};
  bool by_guardian = false;
  TimeMs enrolled_ms = {};
  std::optional<TimeMs> waits_since_ms = {};
  std::optional<TimeMs> ended_ms = {};
  std::optional<std::string> premium_refusal = {};
  std::optional<std::string> pay_by = {};

  FIELDS(PolicyRow){
      FIELD(policy, "its id"),
      FIELD(product, "its product"),
      FIELD(product_version, "by which it pays"),
      FIELD(premium_class, "its number"),
      FIELD(class_name, "null if this node lacks the product's terms"),
      FIELD(premium_source, kAnyLength, "how the premium is paid"),
      FIELD(from, kAnyLength, "first day of cover"),
      FIELD(to, kAnyLength, "last one"),
      FIELD(state, kAnyLength, "active, pending, ended, lapsed, refund_due or refunded"),
      FIELD(holder, kAnyLength, "as given at the enrolment"),
      FIELD(county, kAnyLength, "as given at the enrolment"),
      FIELD(by_guardian, "a guardian gave the consent"),
      FIELD(enrolled_ms, "when it was enrolled"),
      FIELD(waits_since_ms, "null unless it is pending"),
      FIELD(ended_ms, "null unless it was ended"),
      OMITTED_FIELD(premium_refusal, "why its premium was not collected"),
      OMITTED_FIELD(pay_by, "the last day to pay after such a refusal"),
  };
};

struct PolicySum {
  std::uint64_t id = 0;
  std::uint64_t amount_fen = 0;

  FIELDS(PolicySum){
      FIELD(id, "of the accumulator"),
      FIELD(amount_fen, "its value"),
  };
};

struct ListPolicies {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/policies",
      /// `limit` is 100 by default. A page reads up to 20,000 policies, so it can be empty before
      /// the end.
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
  struct Out {
    std::vector<PolicyRow> policies = {};
    std::optional<PolicyId> next = {};

    FIELDS(Out){
        FIELD(policies, kAnyLength, "of this page"),
        FIELD(next, "`after` of the next page; null at the end"),
    };
  };
};

struct YearAmounts {
  std::vector<PolicyId> policies = {};
  std::uint64_t granted_fen = 0;
  std::uint64_t paid_fen = 0;
  std::uint64_t unpaid_fen = 0;
  std::uint64_t set_off_fen = 0;
  std::uint64_t overpayment_fen = 0;
  std::uint64_t limit_used_fen = 0;

  FIELDS(YearAmounts){
      FIELD(policies, kAnyLength, "that share deductibles and limits, the earliest first"),
      FIELD(granted_fen, "what the terms give for the year's decided bills"),
      FIELD(paid_fen, "for these bills, less what came back"),
      FIELD(unpaid_fen, "decided, but the bank has not paid it"),
      FIELD(set_off_fen, "granted, but withheld for overpayments on other bills"),
      FIELD(overpayment_fen, "paid and unpaid, less granted"),
      FIELD(limit_used_fen, "of the total limit: the grants and the opening balances"),
  };
};

struct ShowPolicy {
  static constexpr Route kRoute{
      .method = "GET",
      .path = "/v1/policies/*",
      .summary = "A policy with its claims and sums.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
      .records_access = true,
      .allows_token = true,
      .in_upgrade_mode = true,
  };
  struct In {
    PolicyId policy = {};

    FIELDS(In){INPUT(policy, "id of the policy", .place = Place::path)};
  };
  struct Out {
    PolicyRow row = {};
    std::string currency = {};
    std::optional<std::string> payee = {};
    std::optional<std::string> proposed_payee = {};
    std::optional<Height> access_height = {};
    std::optional<AccessDenial> denial = {};
    std::optional<std::uint64_t> paid_fen = {};
    std::optional<std::uint64_t> unpaid_fen = {};
    std::optional<std::vector<PolicySum>> accumulators = {};
    std::optional<YearAmounts> year = {};

    FIELDS(Out){
        INLINE_FIELDS(row),
        FIELD(currency, kAnyLength, "ISO 4217"),
        OMITTED_FIELD(payee, "the masked number"),
        OMITTED_FIELD(proposed_payee, "the same, until a second member confirms it"),
        OMITTED_FIELD(access_height, "the block that records the access"),
        INLINE_FIELDS(denial),
        OMITTED_FIELD(paid_fen, "the total of its payouts that are paid"),
        OMITTED_FIELD(unpaid_fen, "decided, but the bank has not paid it"),
        OMITTED_FIELD(accumulators, "what it has used up"),
        OMITTED_FIELD(year, "absent if this node lacks a decision"),
    };
  };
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
  struct In {
    PolicyId policy = {};
    PersonInput person = {};
    std::string form = {};

    FIELDS(In){
        INPUT(policy, "id of the policy", .place = Place::path),
        INPUT(person, "the payee", .is_required = true),
        INPUT(form, "number of the paper that names the payee; for a proposal",
              .max = ConsentForm::kReferenceBytesMax),
    };
  };
  struct Out {
    PolicyId policy = {};
    std::vector<PolicyId> policies = {};
    std::string state = {};
    std::string payee = {};
    std::uint64_t orders_changed = 0;

    FIELDS(Out){
        FIELD(policy, "its id"),
        FIELD(policies, kAnyLength, "all to which the payee applies"),
        SHAPED_FIELD(state, "'proposed'|'set'", "set: a second member has confirmed it"),
        FIELD(payee, kAnyLength, "the masked number"),
        FIELD(orders_changed, "bank orders that go to the new payee"),
    };
  };
};

struct ShownCover {
  std::string person = {};
  std::string from = {};
  std::string to = {};

  FIELDS(ShownCover){
      FIELD(person, kAnyLength, "the person's number"),
      FIELD(from, kAnyLength, "first day of cover"),
      FIELD(to, kAnyLength, "last one"),
  };
};

struct OpeningSum {
  std::uint64_t id = 0;
  std::string name = {};
  std::uint64_t amount_fen = 0;

  FIELDS(OpeningSum){
      FIELD(id, "of the accumulator"),
      FIELD(name, kAnyLength, "what it counts"),
      FIELD(amount_fen, "its value"),
  };
};

struct ChangeLine {
  PolicyId policy = {};
  ShownCover cover = {};
  std::optional<std::string> reason = {};
  std::optional<std::string> form = {};
  std::optional<std::string> last_day = {};
  std::optional<std::string> died_on = {};
  std::optional<std::uint64_t> paid_fen = {};
  std::optional<std::vector<OpeningSum>> sums = {};

  FIELDS(ChangeLine){
      FIELD(policy, "its id"),
      INLINE_FIELDS(cover),
      OMITTED_FIELD(reason, "of an end"),
      OMITTED_FIELD(form, "the paper of an end"),
      OMITTED_FIELD(last_day, "of cover after an end"),
      OMITTED_FIELD(died_on, "a date, or `alive`. Whoever signs enters it with `POST /v1/deaths`"),
      OMITTED_FIELD(paid_fen, "of an opening balance"),
      OMITTED_FIELD(sums, "of an opening balance"),
  };
};

struct CheckChange {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/changes/check",
      .summary = "Shows ends or opening balances to the officer who signs them.",
      .roles = {Role::attestor},
      .retry = Retry::runs_again,
  };
  struct In {
    std::string kind = {};
    InstitutionId institution = {};
    std::optional<std::string> content_base64 = {};
    std::optional<std::string> forms_base64 = {};

    FIELDS(In){
        INPUT(kind, "end or balances", .is_required = true),
        INPUT(institution, "the insurer", .is_required = true),
        INPUT(content_base64, "the prepared operation", .is_required = true),
        INPUT(forms_base64, "its sealed papers", .is_required = true),
    };
  };
  struct Out {
    std::string institution_name = {};
    std::string currency = {};
    std::uint64_t signature_ms = 0;
    std::vector<ChangeLine> lines = {};

    FIELDS(Out){
        FIELD(institution_name, kAnyLength, "of the insurer"),
        FIELD(currency, kAnyLength, "ISO 4217"),
        FIELD(signature_ms, "how long a signature is valid"),
        FIELD(lines, kAnyLength, "one for each policy"),
    };
  };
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
  struct In {
    std::string kind = {};
    std::optional<std::string> content_base64 = {};
    std::optional<std::string> own_base64 = {};
    std::optional<std::string> cosignature = {};

    FIELDS(In){
        INPUT(kind, "end or balances", .is_required = true),
        INPUT(content_base64, "the prepared operation", .is_required = true),
        INPUT(own_base64, "for balances: the papers that are sealed to the insurer"),
        INPUT(cosignature, "the officer's; hexadecimal", .is_required = true),
    };
  };
  using Out = Changed;
};

struct CodeInput {
  std::optional<PersonInput> person = {};
  std::optional<std::string> code = {};

  FIELDS(CodeInput){
      INPUT(person, "the insured person"),
      INPUT(code, "the person's one-time code"),
  };
};

struct ConfirmPolicies {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/confirm",
      /// Takes at most 1,000 policies. Without any, it goes through all unconfirmed ones, in pages.
      .summary = "Has the consents of policies confirmed.",
      .roles = {Role::claims_adjuster, Role::data_officer},
      .retry = Retry::runs_again,  // goes on with what is still open
      .allows_token = true,
  };
  struct In {
    std::vector<std::string> policies = {};
    std::optional<std::vector<CodeInput>> codes = {};
    std::string after = {};

    FIELDS(In){
        INPUT(policies, "at most 1,000 ids; default: all with an open consent"),
        INPUT(codes, "that persons have given"),
        INPUT(after, "`next` of the page before"),
    };
  };
  struct Out {
    std::vector<AttestedPolicy> lines = {};
    std::uint64_t confirmed = 0;
    std::optional<std::string> next = {};

    FIELDS(Out){
        SHAPED_FIELD(lines, "[EnrolmentLine]", "one for each policy"),
        FIELD(confirmed, "how many of them"),
        FIELD(next, kAnyLength, "`after` of the next page; null at the end"),
    };
  };
};

struct CheckPastCover {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/past/check",
      .summary = "Shows such an enrolment to the officer who signs it.",
      .roles = {Role::attestor},
      .retry = Retry::runs_again,
  };
  struct In {
    InstitutionId institution = {};
    std::optional<std::string> content_base64 = {};
    std::optional<std::string> forms_base64 = {};

    FIELDS(In){
        INPUT(institution, "the insurer", .is_required = true),
        INPUT(content_base64, "the prepared operation", .is_required = true),
        INPUT(forms_base64, "its sealed forms", .is_required = true),
    };
  };
  struct Out {
    std::string institution_name = {};
    ProductId product = {};
    std::uint64_t signature_ms = 0;
    std::vector<ShownCover> lines = {};

    FIELDS(Out){
        FIELD(institution_name, kAnyLength, "of the insurer"),
        FIELD(product, "its id"),
        FIELD(signature_ms, "how long a signature is valid"),
        FIELD(lines, kAnyLength, "one for each person"),
    };
  };
};

struct SendPastCover {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/past/send",
      .summary = "Sends an enrolment that the officer has signed.",
      .roles = {Role::claims_adjuster, Role::data_officer},
      .retry = Retry::by_operation,
  };
  struct In {
    std::optional<std::string> content_base64 = {};
    std::optional<std::string> forms_base64 = {};
    std::optional<std::string> cosignature = {};

    FIELDS(In){
        INPUT(content_base64, "the prepared operation", .is_required = true),
        INPUT(forms_base64, "its sealed forms", .is_required = true),
        INPUT(cosignature, "the officer's; hexadecimal"),
    };
  };
  struct Out {
    WriteReceipt written = {};
    Attestations states = {};
    EnrolledIds ids = {};

    FIELDS(Out){
        INLINE_FIELDS(written),
        INLINE_FIELDS(states),
        INLINE_FIELDS(ids),
    };
  };
};

}  // namespace baolian::node::v1
