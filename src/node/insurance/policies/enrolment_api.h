/// The routes that enrol persons (docs/integrate/api.md). The handlers check the values of a line,
/// so that a bad one does not stop the others.
#pragma once

#include "node/persons/consents/enrolment_answer.h"
#include "node/runtime/api/write_receipt.h"

namespace baolian::node::v1 {

struct EnrolLineInput {
  std::optional<PersonInput> person = {};
  std::optional<std::string> form = {};
  std::optional<std::string> premium_class = {};
  std::optional<std::string> from = {};
  std::optional<std::string> to = {};
  std::optional<std::string> code = {};
  std::optional<std::string> premium_source = {};
  std::optional<std::string> guardian = {};
  std::optional<std::string> payer = {};
  std::string county = {};
  std::optional<std::string> birth = {};
  std::string family = {};

  FIELDS(EnrolLineInput){
      INPUT(person, "the insured person"),
      INPUT(form, "number of the form that the person signed"),
      NAMED_INPUT("class", premium_class,
                  "id or name; default: the only one that fits the age, or adult"),
      INPUT(from, "first day of cover"),
      INPUT(to, "last one"),
      INPUT(code, "the person's one-time code"),
      INPUT(premium_source, "default: policyholder if a holder may pay, otherwise cash"),
      INPUT(guardian, "number of the adult who consents for a child"),
      INPUT(payer, "number of the person whose account pays"),
      INPUT(county, "for statistics; 128 bytes at most"),
      INPUT(birth, "day of birth, if the number has none"),
      INPUT(family, "number of the family that shares a deductible; it never changes"),
  };
};

RECORD(EnrolmentChoices,
    (std::optional<std::uint64_t>, version,
     "of the product; default: the newest that has the first days"),
    (std::optional<std::string>, consent_to,
     "last day of the consents; default: two years after the cover"),
    (std::string, holder, "the employer or school that takes out the policies"),
    (std::optional<bool>, again,
     "in a list, insures after an early end; otherwise after a wrongly recorded death"),
    (bool, new_policy_year,
     "refuses to continue the year of an ended policy; in a list, implies `again`"));

RECORD(EnrolmentInput,
    (std::optional<std::string>, product, "its id"),
    (Inline<EnrolmentChoices>, choices, ""),
    (std::vector<std::string>, purposes, "of the consents"),
    (std::vector<std::string>, classes, "of the records that the consents cover"),
    (std::optional<std::uint64_t>, level_max, "of these records, 1 to 5; default 3"),
    (bool, skip_enrolled, "leaves out persons who have such a policy already"),
    (std::optional<bool>, attest, "has the consents confirmed; default: true"),
    (std::vector<EnrolLineInput>, lines, "1 to 1,000 persons"));

RECORD(RefusedPerson,
    (std::uint64_t, line, "its place in `lines`, from 1"),
    (std::string, code, "of the reason"),
    (std::string, reason, "why it is refused"));

struct Enrol {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies",
      /// If a person already has the product for some of these days, the node answers
      /// `already_exists` and stores nothing, unless `skip_enrolled` or `refuse_lines` is set. With
      /// `refuse_lines`, the node makes the request id from the lines. A product without classes
      /// has `adult` and `minor`, whose ages count only with `refuse_lines`. The source
      /// `lineal_account` needs `payer`. The node writes the policies first, and then asks the
      /// bureau to confirm the consents. [Confirm](#post-v1policiesconfirm) explains each line's
      /// `state`.
      .summary = "Enrols persons in a product.",
      .roles = {Role::claims_adjuster, Role::data_officer},
      .retry = Retry::by_operation,
      .allows_token = true,
  };
  RECORD(In,
      (Inline<EnrolmentInput>, enrolment, ""),
      (bool, refuse_lines, "for a list: leaves out bad lines and enrols the others"));
  RECORD(Out,
      (Inline<std::optional<WriteReceipt>>, written, ""),
      (Height, height, "of its block; the newest one if nobody was enrolled"),
      (std::uint64_t, certified_ms, "how long the request took"),
      (bool, attested, "all consents are confirmed"),
      (std::uint64_t, skipped_enrolled, "persons who had such a policy or are listed twice"),
      (Inline<EnrolledIds>, ids, ""),
      (Omitted<std::vector<EnrolmentLine>>, lines, "the attestor's answer for each policy"),
      (std::uint64_t, pending, "policies that wait for the bureau's debit"),
      (Omitted<std::vector<RefusedPerson>>, refused, "with `refuse_lines`: the bad lines"),
      (Omitted<std::vector<std::uint64_t>>, skipped,
       "with `refuse_lines`: the places of the skipped persons, from 1"),
      (Omitted<std::uint64_t>, skipped_without_consent,
       "with `refuse_lines`: those whose consent has no effect"));
};

struct PreparePastCover {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/past",
      .summary = "Prepares an enrolment whose cover starts in the past.",
      .roles = {Role::claims_adjuster, Role::data_officer},
      .retry = Retry::by_operation,
  };
  using In = EnrolmentInput;
  RECORD(Out,
      (RequestId, request_id, "under which to send it"),
      (std::string, chain_id, "of this network"),
      (InstitutionId, institution, "the insurer"),
      (std::string, institution_name, "its name"),
      (std::uint64_t, persons, "how many it enrols"),
      (std::string, content_base64, "the prepared operation"),
      (std::string, forms_base64, "its forms, sealed to the bureau"),
      (Omitted<std::string>, repeated_base64, "for an added number: the old one, sealed too"));
};

struct AddNumber {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/policies/numbers",
      /// Each part is signed and sent like cover in the past. The old policies stay in force. A new
      /// one shares the year of its old one, needs its own consent, and earns no premium.
      .summary = "Prepares the repetition of a person's policies under a new number.",
      .roles = {Role::claims_adjuster, Role::data_officer},
      .retry = Retry::by_operation,
  };
  RECORD(In,
      (PersonInput, person, "the number under which the person is insured", .is_required = true),
      (PersonInput, new_person, "the new number", .is_required = true));
  RECORD(Out, 
      (std::vector<PreparePastCover::Out>, parts, "one for each policy"),
      (Omitted<std::uint64_t>, restored, "links that a restore had lost; nothing to sign"));
};

}  // namespace baolian::node::v1
