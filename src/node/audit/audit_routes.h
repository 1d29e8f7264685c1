/// All parts behind the command `baolian audit`, as one object for the node to create.
#pragma once

#include <memory>

#include "node/audit/claim_questions.h"
#include "node/audit/list_questions.h"
#include "node/audit/list_rights.h"
#include "node/audit/person_questions.h"

namespace baolian::node {

class AuditRoutes {
 public:
  /// All parameters must outlive this object.
  AuditRoutes(const Services& services, DeliveryReceiver& reading, const PublicContents& contents);

  /// API routes. This object must outlive them.
  std::vector<ApiRoute> routes();
  /// Decides who may see complete lists and evidence.
  ListRights& rights() { return rights_; }
  /// Handles the messages kEscrowRequest and kEscrowReply of other nodes.
  EscrowExchange& escrows() { return escrows_; }

 private:
  ListRights rights_;
  EscrowExchange escrows_;
  ListQuestions lists_;
  PersonQuestions persons_;
  ClaimQuestions claims_;
};

}  // namespace baolian::node
