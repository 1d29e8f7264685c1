/// Answers an authority that asks all institutions about a person.
#pragma once

#include "node/audit/person/question_index.h"

namespace baolian::node {

class ClaimIndex;

class InquiryDesk {
 public:
  /// Both arguments outlive this object.
  InquiryDesk(const Services& services, const ClaimIndex& index);

 private:
  template <typename Request, typename Reply>
  void serve(const Call<Request, Reply>& call);
  Result<PersonListReply> answer(const InstitutionId& from, const PersonListRequest& request);
  Result<PersonAnswerReply> answer(const InstitutionId& from, const PersonAnswerRequest& request);

  const Services& services_;
  const ClaimIndex& index_;
  QuestionIndex questions_{services_};
};

}  // namespace baolian::node
