/// Routes of attestors and of nodes that need an attestation (docs/spec/contracts.md): one-time
/// codes, the bureau's lists, persons' keys, confirmation of policies, cover that starts in the
/// past.
#pragma once

#include <vector>

#include "node/persons/attestation/attestation_client.h"
#include "node/runtime/api/api_route.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

class AttestationApi {
 public:
  /// Both must outlive the routes.
  AttestationApi(const Services& services, AttestationClient& client)
      : services_(services), client_(client) {}

  std::vector<ApiRoute> routes();
  std::vector<ApiRoute> enrolment_routes();

 private:
  const Services& services_;
  AttestationClient& client_;
};

}  // namespace baolian::node
