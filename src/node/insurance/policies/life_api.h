/// The routes that change policies (docs/integrate/api.md). The handlers check the values of a
/// line, so that a bad one does not stop the others.
#pragma once

#include "node/runtime/api/typed_route.h"
#include "node/runtime/api/write_receipt.h"

namespace baolian::node::v1 {

RECORD(NamedPolicy,
    (std::optional<std::string>, policy, "its id"),
    (std::optional<PersonInput>, person, "in place of `policy`"));

RECORD(ListPeriod,
    (std::optional<std::string>, begins_by, "only policies that begin on this day or earlier"),
    (std::optional<std::string>, lasts_until, "only policies that last until this day or longer"));

RECORD(RefusedLine,
    (std::uint64_t, index, "its place in `lines`, from 0"),
    (std::string, reason, "why it is refused"));

RECORD(CoverDays,
    (PolicyId, policy, "that a mistaken death had ended"),
    (ProductId, product, "of that policy"),
    (std::string, from, "first day"),
    (std::string, to, "last day"));

RECORD(Changed,
    (Inline<std::optional<WriteReceipt>>, written, ""),
    (std::vector<PolicyId>, policies, "that the operation changes"),
    (std::uint64_t, unchanged, "lines that were done before"),
    (std::vector<RefusedLine>, refused, "lines that were left out"),
    (Omitted<std::vector<ClaimId>>, claims_after_end,
     "with payouts for stays that ended after the new last day"),
    (Omitted<std::vector<PolicyId>>, remaining_policies,
     "of the same persons, which go on after that day"),
    (Omitted<std::vector<CoverDays>>, restored_cover,
     "days that the correction of a death has given back"),
    (Omitted<std::vector<PolicyId>>, premiums_returned,
     "restored policies whose premium must be collected again"),
    (Omitted<std::vector<CoverDays>>, lost_cover,
     "days that it could not give back; they need a new enrolment"));

RECORD(OfficerPart,
    (std::string, kind, "end or balances"),
    (RequestId, request_id, "under which to send it"),
    (InstitutionId, institution, "the insurer"),
    (std::string, content_base64, "the prepared operation"),
    (std::string, forms_base64, "its documents, sealed to the bureau"),
    (Omitted<std::string>, own_base64,
     "for balances: the documents that are sealed to the insurer"));

RECORD(PreparedChange,
    (Inline<Changed>, changed, ""),
    (Omitted<OfficerPart>, for_officer, "what an officer of the bureau must sign first"));

RECORD(PremiumInput,
    (std::optional<std::string>, policy, "its id"),
    (std::optional<PersonInput>, person, "in place of `policy`"),
    (std::optional<std::uint64_t>, paid_fen, "the line is refused unless this is the premium"));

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
  RECORD(In,
      (Inline<ListPeriod>, period, ""),
      (std::optional<std::string>, product, "only policies of this product"),
      (std::vector<PremiumInput>, lines, "1 to 500", .is_required = true));
  using Out = Changed;
};

RECORD(SumsInput,
    (std::optional<std::uint64_t>, liability,
     "its number; needed if the product has several for bills"),
    (std::optional<std::uint64_t>, expense_fen, "counted so far"),
    (std::optional<std::uint64_t>, pre_existing_fen, "the part for pre-existing diseases"),
    (std::optional<std::uint64_t>, paid_fen, "paid so far"));

RECORD(BalanceInput,
    (std::optional<std::string>, policy, "its id"),
    (std::optional<PersonInput>, person, "in place of `policy`"),
    (std::vector<SumsInput>, sums, "one for each coverage"));

struct PrepareBalances {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/balances",
      /// Takes 1 to 200 lines.
      .summary = "Prepares opening balances for an officer of the bureau.",
      .roles = {Role::data_officer},
      .retry = Retry::by_operation,
  };
  RECORD(In,
      (Inline<ListPeriod>, period, ""),
      (std::optional<std::string>, product, "only policies of this product"),
      (std::vector<BalanceInput>, lines, "1 to 200", .is_required = true));
  using Out = PreparedChange;
};

RECORD(ForPerson,
    (RequestId, request_id, "of the operation"),
    (ToSign, to_sign, "what the person's key must sign first"));

RECORD(NextEnds,
    (std::optional<std::string>, next, "with `all`: `after` of the next page; null at the end"));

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
  RECORD(In,
      (std::string, reason,
       "unpaid, no_consent, left, death, request, or alive after a mistaken death",
       .is_required = true),
      (std::optional<std::string>, last_day, "of cover; default: today, but not for a death"),
      (std::optional<std::string>, product, "only policies of this product"),
      (std::optional<std::vector<NamedPolicy>>, lines, "1 to 500"),
      (bool, all, "all overdue policies, in place of `lines`"),
      (std::optional<std::string>, after, "`next` of the page before"),
      (std::string, form, "number of the certificate or form"),
      (std::string, code, "the person's one-time code"),
      (bool, person_signs, "prepares the end for the person's own key"),
      (bool, officer_signs, "prepares the end for an officer of the bureau"));
  RECORD(Out,
      (Inline<PreparedChange>, result, ""),
      (Inline<std::optional<ForPerson>>, for_person, ""),
      (Inline<std::optional<NextEnds>>, page, ""));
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
  RECORD(Out,
      (Omitted<PolicyId>, policy, "the new one"),
      (bool, has_consent, "its consent has effect"),
      (Omitted<bool>, has_other_number, "the new policy lacks it; add the number again"),
      (Omitted<std::uint64_t>, old_premium_fen, "whole premium of the old class"),
      (Omitted<std::uint64_t>, new_premium_fen, "of the new one"),
      (Omitted<OfficerPart>, for_officer, "what an officer of the bureau must sign first"));
};

}  // namespace baolian::node::v1
