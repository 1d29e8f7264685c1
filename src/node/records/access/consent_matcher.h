/// Finds out whether a record and a consent to a hospital are of one person. With a pseudonym for
/// each visit, the chain does not show it.
///
/// The custodian knows the number behind its record. It tells a reader which of its consents
/// are this person's, and it compares again before it releases the record. It has no number for a
/// record from before the evaluators; then the attestor of the consent answers in its place.
#pragma once

#include <map>
#include <set>

#include "core/mutex.h"
#include "node/persons/pseudonyms/person.h"
#include "node/runtime/base/services.h"
#include "node/runtime/mesh/peers.h"
#include "node/runtime/scheduling/controller.h"
#include "replica/message_kind.h"

namespace baolian::node {

struct SamePersonRequest {
  Version<kSamePersonRequest> version;
  RequestId request;
  Height height;
  RecordId record;
  InstitutionId grantee;

  FIELDS(SamePersonRequest){
      FIELD(request, "names the reply"),
      FIELD(height, "at which the chain has record and consents"),
      FIELD(record, "whose person is meant"),
      FIELD(grantee, "of the consents"),
  };
};

struct ConsentSubjects {
  static constexpr std::uint32_t kMax = 1'000;

  Version<1> version;
  Subjects subjects;

  FIELDS(ConsentSubjects){FIELD(subjects, at_most(kMax), "with consents to the grantee")};
};

struct SamePersonReply {
  Version<kSamePersonReply> version;
  RequestId request;
  bool knows_person = false;
  bool is_complete = true;
  ConsentSubjects found;

  FIELDS(SamePersonReply){
      FIELD(request, "of the request"),
      FIELD(knows_person, "it has the number behind the record"),
      FIELD(is_complete, "false: the evaluators did not answer"),
      FIELD(found, "the newest ones"),
  };
};

inline constexpr Call<SamePersonRequest, SamePersonReply> kSamePersonCall{
    {.callers = active_institution, .timeout_ms = 8'000, .needs_only_connection = true}};

/// Threads: safe for concurrent use.
class ConsentMatcher {
 public:
  explicit ConsentMatcher(const Services& services);

  /// For a reader: the record's pseudonym, and those that its earlier requests linked with it. All
  /// three require a record with a person.
  Subjects linked(const contracts::RecordState& record) const;
  /// Notes that a request names a consent under this pseudonym.
  void link(const contracts::RecordState& record, const contracts::SubjectId& subject) const;
  /// Adds the person's pseudonyms that have a consent in effect to `found`. Returns:
  /// Errc::timed_out if a node that may know more does not answer.
  Result<void> ask(const RecordId& id, const contracts::RecordState& record, Subjects& found);

  /// For the custodian. Does not wait. nullopt: not known yet, so call it again.
  std::optional<bool> is_same_person(const contracts::GrantState& grant);

 private:
  /// The reader, and what it wants to read under which consent.
  using Comparison = std::pair<InstitutionId, std::pair<RecordId, ConsentId>>;

  Next reconcile(const Comparison& comparison);
  SamePersonReply answer(const InstitutionId& from, const SamePersonRequest& request) const;
  std::vector<SamePersonReply> ask_each(std::set<InstitutionId> some, const RecordId& record,
                                        const InstitutionId& grantee);
  std::optional<bool> compare(const RecordId& record, const contracts::SubjectId& visit,
                              const contracts::ConsentState& consent);

  const Services& services_;
  Mutex mutex_;
  /// By reader. nullopt: being compared.
  std::map<InstitutionId, std::map<std::pair<RecordId, ConsentId>, std::optional<bool>>> verdicts_
      GUARDED_BY(mutex_);
  /// Its scan is empty: the caller of is_same_person() asks until it has a verdict.
  Controller<Comparison> comparisons_;
};

}  // namespace baolian::node
