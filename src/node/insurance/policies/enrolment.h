/// From the body of an enrolment to its policies.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "formats/input/lists/enrolment_rules.h"
#include "node/insurance/policies/enrolment_api.h"
#include "node/persons/pseudonyms/added_numbers.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/store/consent_forms.h"
#include "node/runtime/store/enrolled_policies.h"
#include "node/runtime/store/staff_note.h"

namespace baolian::node::api {

struct EnrolledProduct {
  ProductId id;
  std::uint32_t version = 0;
  std::optional<input::EnrolmentTerms> terms{};  ///< nullopt: this institution has no such version
  bool has_classes = false;                      ///< its own, not adult and minor
  bool has_families = false;
};
/// Reads "product" and "version". Returns: Errc::not_found if `must_exist` and it has no terms.
Result<EnrolledProduct> read_enrolled_product(const ApiCall& call, const v1::EnrolmentInput& in,
                                              bool must_exist);

struct EnrolmentRequest {
  struct Line {
    std::size_t place = 0;  ///< in the body, from 1
    std::string code{};
    EnrolledPolicy row{};
    std::optional<StaffNote> manual_review{};  ///< of the policy that it renews
    std::optional<Salt> family{};
    Salt family_number{};  ///< the key of that family with any last day
    std::optional<NumberedPolicy> repeats{};
  };
  // One item for each person, in the same order.
  contracts::PoliciesEnrol content;
  KeptForms forms;
  std::vector<Line> lines{};

  bool is_repetition = false;  ///< under an added number
  bool is_new_policy_year = false;
  std::vector<v1::RefusedPerson> refused{};
  std::vector<std::uint64_t> skipped{};  ///< places
  std::vector<PolicyId> policies_had{};  ///< by the skipped persons

  std::vector<std::string> codes() const;
};
/// The one-time code of each line; empty for lines without one.
Result<std::vector<std::string>> read_line_codes(const v1::EnrolmentInput& in);
/// With `is_list` it leaves out bad lines; without it the first one is the error.
Result<EnrolmentRequest> read_enrolment(const ApiCall& call, const v1::EnrolmentInput& in,
                                        bool is_list);
/// Whether a person of the list has a policy of this product for some of these days, or an ended
/// one whose year the line would outlast.
bool has_enrolled(const Services& services, const EnrolmentRequest& request);
/// Checks the enrolment of one person, for days that a policy of that person is about to give up.
Result<void> check_before_end(const ApiCall& call, const v1::EnrolmentInput& in);
/// The pseudonyms of its persons, also those of other years.
std::set<contracts::SubjectId> subjects_of(const Services& services,
                                           const EnrolmentRequest& request);
/// Removes persons who already have a policy of this product for some of these days, in any
/// version, and persons listed twice: a second enrolment would pay twice.
/// Returns: Errc::already_exists if there are any and the body does not allow it.
Result<void> leave_out_enrolled(const Services& services, const v1::EnrolmentInput& in,
                                bool is_list, EnrolmentRequest& request);
/// Stores the forms and the rows of the policies, durably. Call it before they are sent.
void keep_enrolment(const ApiCall& call, EnrolmentRequest& request);
/// Keeps it, and seals its forms to the bureau.
Result<v1::PreparePastCover::Out> prepare_for_officer(const ApiCall& call, const RequestId& id,
                                                      EnrolmentRequest& request);

/// The source for a second policy of the same year. An account would be debited with a whole
/// premium again, and the cover would wait for that. nullopt: the product has no other source.
std::optional<contracts::PremiumSource> source_without_debit(const Services& services,
                                                             const contracts::PolicyState& old);
/// The enrolment of this policy once more. Requires: source_without_debit() has a value.
v1::EnrolmentInput same_enrolment(const Services& services, const contracts::PolicyState& old,
                                  const EnrolledPolicy& row);

/// The answer of POST /v1/policies to a body with "refuse_lines".
/// `lines_text`: the JSON of its lines, from which all releases derive the same request id.
Result<v1::Enrol::Out> enrol_list_part(const ApiCall& call, const v1::EnrolmentInput& in,
                                       const std::string& lines_text);

/// The first part of a key in kPoliciesOfHolders.
Salt holder_key(const Services& services, std::string_view holder);
/// Whether an officer has confirmed the death of the person with this normalized number.
bool has_died(const Services& services, const std::string& person);

}  // namespace baolian::node::api
