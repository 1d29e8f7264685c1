/// All parts behind the command `baolian audit`, as one object for the node to create.
#pragma once

#include <vector>

#include "node/audit/escrow_exchange.h"
#include "node/audit/list_rights.h"
#include "node/audit/member_history.h"
#include "node/runtime/api/api_route.h"

namespace baolian::node {

class DeliveryReceiver;
class KeptLogs;
class PublicContents;
struct CaseFile;
namespace v1 {
struct CaseBill;
}

/// A bill as pages show it. The claims desk defines this form.
using BillAnswer = v1::CaseBill (*)(const CaseFile&);

// Each file has the routes of one subject. Parameters must outlive the routes.
std::vector<ApiRoute> list_question_routes(ListRights& rights, MemberHistory& history);
std::vector<ApiRoute> person_question_routes(ListRights& rights);
std::vector<ApiRoute> claim_question_routes(const PublicContents& contents, EscrowExchange& escrows,
                                            BillAnswer show_bill);
std::vector<ApiRoute> pseudonym_routes();
std::vector<ApiRoute> counter_time_routes();
std::vector<ApiRoute> bill_order_routes(DeliveryReceiver& reading);
std::vector<ApiRoute> staff_log_routes();
std::vector<ApiRoute> employee_access_routes(const KeptLogs& logs);
std::vector<ApiRoute> act_routes();
std::vector<ApiRoute> kept_line_routes(KeptLogs& logs);

class AuditRoutes {
 public:
  /// All parameters must outlive this object.
  AuditRoutes(const Services& services, DeliveryReceiver& reading, const PublicContents& contents)
      : reading_(reading),
        contents_(contents),
        rights_(services),
        escrows_(services),
        history_(services.chain, services.store) {}

  /// API routes. This object must outlive them.
  std::vector<ApiRoute> routes(BillAnswer show_bill) {
    return joined({list_question_routes(rights_, history_), person_question_routes(rights_),
                   claim_question_routes(contents_, escrows_, show_bill), pseudonym_routes(),
                   bill_order_routes(reading_), staff_log_routes(), counter_time_routes()});
  }
  /// Decides who may see complete lists and evidence.
  ListRights& rights() { return rights_; }
  /// Handles the messages kEscrowRequest and kEscrowReply of other nodes.
  EscrowExchange& escrows() { return escrows_; }

 private:
  DeliveryReceiver& reading_;
  const PublicContents& contents_;
  ListRights rights_;
  EscrowExchange escrows_;
  MemberHistory history_;
};

std::vector<ApiRoute> emergency_count_routes();

}  // namespace baolian::node
