#include "node/audit/audit_routes.h"

#include "node/audit/staff_log_routes.h"

namespace baolian::node {

AuditRoutes::AuditRoutes(const Services& services, DeliveryReceiver& reading,
                         const PublicContents& contents)
    : rights_(services),
      escrows_(services),
      lists_(services, rights_),
      persons_(services, rights_),
      claims_(services, {contents, escrows_, reading}) {}

std::vector<ApiRoute> AuditRoutes::routes() {
  return joined({lists_.routes(), persons_.routes(), claims_.routes(), staff_log_routes()});
}

}  // namespace baolian::node
