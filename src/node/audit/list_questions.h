/// Audit questions that need no person's name and are answered from complete logs and the state:
/// readings of a record, denials, missed deadlines, an insurer's payments, the members in a period,
/// and whether a saved checkpoint is still part of the chain.
#pragma once

#include <vector>

#include "node/api/api_route.h"
#include "node/audit/list_rights.h"
#include "node/audit/member_history.h"
#include "node/base/services.h"

namespace baolian::node {

class ListQuestions {
 public:
  /// Both must outlive this object.
  ListQuestions(const Services& services, ListRights& rights)
      : services_(services), rights_(rights), history_(services.chain, services.store) {}

  std::vector<ApiRoute> routes();

 private:
  Result<std::string> record(const ApiCall& call);
  Result<std::string> denials(const ApiCall& call);
  Result<std::string> overdue(const ApiCall& call);
  Result<std::string> payouts(const ApiCall& call);
  Result<std::string> members(const ApiCall& call);
  Result<std::string> checkpoint(const ApiCall& call);

  const Services& services_;
  ListRights& rights_;
  MemberHistory history_;
};

}  // namespace baolian::node
