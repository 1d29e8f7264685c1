/// The routes that change policies (docs/integrate/api.md). The handlers check the values of a
/// line, so that a bad one does not stop the others.
#pragma once

#include "node/runtime/api/typed_route.h"
#include "node/runtime/api/write_receipt.h"

namespace baolian::node::v1 {

struct NamedPolicy {
  std::optional<std::string> policy = {};
  std::optional<PersonInput> person = {};

  FIELDS(NamedPolicy){
      INPUT(policy, "its id"),
      INPUT(person, "in place of `policy`"),
  };
};

struct ListPeriod {
  std::optional<std::string> begins_by = {};
  std::optional<std::string> lasts_until = {};

  FIELDS(ListPeriod){
      INPUT(begins_by, "only policies that begin on this day or earlier"),
      INPUT(lasts_until, "only policies that last until this day or longer"),
  };
};

struct RefusedLine {
  std::uint64_t index = 0;
  std::string reason = {};

  FIELDS(RefusedLine){
      FIELD(index, "its place in `lines`, from 0"),
      FIELD(reason, kAnyLength, "why it is refused"),
  };
};

struct CoverDays {
  PolicyId policy = {};
  ProductId product = {};
  std::string from = {};
  std::string to = {};

  FIELDS(CoverDays){FIELD(policy, "that a mistaken death had ended"),
                    FIELD(product, "of that policy"), FIELD(from, kAnyLength, "first day"),
                    FIELD(to, kAnyLength, "last day")};
};

struct Changed {
  std::optional<WriteReceipt> written = {};
  std::vector<PolicyId> policies = {};
  std::uint64_t unchanged = 0;
  std::vector<RefusedLine> refused = {};
  std::optional<std::vector<ClaimId>> claims_after_end = {};
  std::optional<std::vector<PolicyId>> remaining_policies = {};
  std::optional<std::vector<CoverDays>> restored_cover = {};
  std::optional<std::vector<PolicyId>> premiums_returned = {};
  std::optional<std::vector<CoverDays>> lost_cover = {};

  FIELDS(Changed){
      INLINE_FIELDS(written),
      FIELD(policies, kAnyLength, "that the operation changes"),
      FIELD(unchanged, "lines that were done before"),
      FIELD(refused, kAnyLength, "lines that were left out"),
      OMITTED_FIELD(claims_after_end, "with payouts for stays that ended after the new last day"),
      OMITTED_FIELD(remaining_policies, "of the same persons, which go on after that day"),
      OMITTED_FIELD(restored_cover, "days that the correction of a death has given back"),
      OMITTED_FIELD(premiums_returned, "restored policies whose premium must be collected again"),
      OMITTED_FIELD(lost_cover, "days that it could not give back; they need a new enrolment"),
  };
};

struct OfficerPart {
  std::string kind = {};
  RequestId request_id = {};
  InstitutionId institution = {};
  std::string content_base64 = {};
  std::string forms_base64 = {};
  std::optional<std::string> own_base64 = {};

  FIELDS(OfficerPart){
      FIELD(kind, kAnyLength, "end or balances"),
      FIELD(request_id, "under which to send it"),
      FIELD(institution, "the insurer"),
      FIELD(content_base64, kAnyLength, "the prepared operation"),
      FIELD(forms_base64, kAnyLength, "its papers, sealed to the bureau"),
      OMITTED_FIELD(own_base64, "for balances: the papers that are sealed to the insurer"),
  };
};

struct PreparedChange {
  Changed changed = {};
  std::optional<OfficerPart> for_officer = {};

  FIELDS(PreparedChange){
      INLINE_FIELDS(changed),
      OMITTED_FIELD(for_officer, "what an officer of the bureau must sign first"),
  };
};

struct PremiumInput {
  std::optional<std::string> policy = {};
  std::optional<PersonInput> person = {};
  std::optional<std::uint64_t> paid_fen = {};

  FIELDS(PremiumInput){
      INPUT(policy, "its id"),
      INPUT(person, "in place of `policy`"),
      INPUT(paid_fen, "the line is refused unless this is the premium"),
  };
};

struct ReceivePremiums {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/received",
      /// Takes 1 to 500 lines. `paid_fen`, if given, must equal the premium.
      .summary = "Gives effect to waiting policies whose premium was paid in another way.",
      .roles = {Role::data_officer},
      .retry = Retry::by_operation,
      .allows_token = true,
  };
  struct In {
    ListPeriod period = {};
    std::optional<std::string> product = {};
    std::vector<PremiumInput> lines = {};

    FIELDS(In){
        INLINE_INPUTS(period),
        INPUT(product, "only policies of this product"),
        INPUT(lines, "1 to 500", .is_required = true),
    };
  };
  using Out = Changed;
};

struct SumsInput {
  std::optional<std::uint64_t> liability = {};
  std::optional<std::uint64_t> expense_fen = {};
  std::optional<std::uint64_t> pre_existing_fen = {};
  std::optional<std::uint64_t> paid_fen = {};

  FIELDS(SumsInput){
      INPUT(liability, "its number; needed if the product has several for bills"),
      INPUT(expense_fen, "counted so far"),
      INPUT(pre_existing_fen, "the part for pre-existing diseases"),
      INPUT(paid_fen, "paid so far"),
  };
};

struct BalanceInput {
  std::optional<std::string> policy = {};
  std::optional<PersonInput> person = {};
  std::vector<SumsInput> sums = {};

  FIELDS(BalanceInput){
      INPUT(policy, "its id"),
      INPUT(person, "in place of `policy`"),
      INPUT(sums, "one for each liability"),
  };
};

struct PrepareBalances {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/balances",
      /// Takes 1 to 200 lines.
      .summary = "Prepares opening balances for an officer of the bureau.",
      .roles = {Role::data_officer},
      .retry = Retry::by_operation,
  };
  struct In {
    ListPeriod period = {};
    std::optional<std::string> product = {};
    std::vector<BalanceInput> lines = {};

    FIELDS(In){
        INLINE_INPUTS(period),
        INPUT(product, "only policies of this product"),
        INPUT(lines, "1 to 200", .is_required = true),
    };
  };
  using Out = PreparedChange;
};

struct OperationToSign {
  std::uint64_t kind = 0;
  std::string content = {};
  InstitutionId institution = {};
  std::vector<std::string> cosignatures = {};

  FIELDS(OperationToSign){
      FIELD(kind, "of the operation"),
      FIELD(content, kAnyLength, "its bytes"),
      FIELD(institution, "its sender"),
      FIELD(cosignatures, kAnyLength, "that it has so far"),
  };
};

struct ForPerson {
  RequestId request_id = {};
  OperationToSign to_sign = {};

  FIELDS(ForPerson){
      FIELD(request_id, "of the operation"),
      SHAPED_FIELD(to_sign, "ToSign", "what the person's key must sign first"),
  };
};

struct NextEnds {
  std::optional<std::string> next = {};

  FIELDS(NextEnds){
      FIELD(next, kAnyLength, "with `all`: `after` of the next page; null at the end"),
  };
};

struct EndPolicies {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/end",
      /// Takes 1 to 500 lines, or `all`. If the answer has `to_sign` or `for_officer`, nothing is
      /// written yet.
      .summary = "Ends policies early, or prepares that for a signature.",
      .roles = {Role::data_officer},
      .retry = Retry::by_operation,
      .withdraws_right = true,
  };
  struct In {
    std::string reason = {};
    std::optional<std::string> last_day = {};
    std::optional<std::string> product = {};
    std::optional<std::vector<NamedPolicy>> lines = {};
    bool all = false;
    std::optional<std::string> after = {};
    std::string form = {};
    std::string code = {};
    bool person_signs = false;
    bool officer_signs = false;

    FIELDS(In){
        INPUT(reason, "unpaid, no_consent, left, death, request, or alive after a mistaken death",
              .is_required = true),
        INPUT(last_day, "of cover; default: today, but not for a death"),
        INPUT(product, "only policies of this product"),
        INPUT(lines, "1 to 500"),
        INPUT(all, "all overdue policies, in place of `lines`"),
        INPUT(after, "`next` of the page before"),
        INPUT(form, "number of the certificate or form"),
        INPUT(code, "the person's one-time code"),
        INPUT(person_signs, "prepares the end for the person's own key"),
        INPUT(officer_signs, "prepares the end for an officer of the bureau"),
    };
  };
  struct Out {
    PreparedChange result = {};
    std::optional<ForPerson> for_person = {};
    std::optional<NextEnds> page = {};

    FIELDS(Out){
        INLINE_FIELDS(result),
        INLINE_FIELDS(for_person),
        INLINE_FIELDS(page),
    };
  };
};

struct ChangeClass {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/change-class",
      /// Repeating it completes an interrupted change. No money moves.
      .summary = "Ends a policy, and continues its year in another class.",
      .roles = {Role::data_officer},
      .retry = Retry::by_operation,
  };
  struct In {
    std::string policy = {};
    std::string premium_class = {};
    std::string from = {};
    std::string code = {};
    std::string form = {};
    std::string consent_code = {};
    bool without_consent_code = false;

    FIELDS(In){
        INPUT(policy, "its id", .is_required = true),
        NAMED_INPUT("class", premium_class, "id or name of the new class", .is_required = true),
        INPUT(from, "its first day: tomorrow or later", .is_required = true),
        INPUT(code, "the person's one-time code for an end"),
        INPUT(form, "in place of `code`: number of the form that an officer approves"),
        INPUT(consent_code, "the person's one-time code for the new policy's consent"),
        INPUT(without_consent_code, "the bureau's list has the person, or the consent follows"),
    };
  };
  struct Out {
    std::optional<PolicyId> policy = {};
    bool has_consent = false;
    std::optional<std::uint64_t> old_premium_fen = {};
    std::optional<std::uint64_t> new_premium_fen = {};
    std::optional<OfficerPart> for_officer = {};

    FIELDS(Out){
        OMITTED_FIELD(policy, "the new one"),
        FIELD(has_consent, "its consent has effect"),
        OMITTED_FIELD(old_premium_fen, "whole premium of the old class"),
        OMITTED_FIELD(new_premium_fen, "of the new one"),
        OMITTED_FIELD(for_officer, "what an officer of the bureau must sign first"),
    };
  };
};

}  // namespace baolian::node::v1
