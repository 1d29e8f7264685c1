/// Routes of attestors and of nodes that need an attestation (docs/spec/contracts.md): one-time
/// codes, the bureau's lists, persons' keys, confirmation of policies, cover that starts in the
/// past.
#pragma once

#include <string>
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
  // api_attestation.cpp: at the attestor
  Result<std::string> authorize(const ApiCall& call);
  Result<std::string> take_list(const ApiCall& call);
  Result<std::string> list_keys(const ApiCall& call);
  Result<std::string> remove_key(const ApiCall& call);

  const Services& services_;
  AttestationClient& client_;
};

/// The "consents" of a person, and how many are left out.
/// `sees_insurers`: whether the caller may know the person's insurers.
Result<nlohmann::json> consents_json(const ApiCall& call, const std::string& person,
                                     const std::optional<InstitutionId>& grantee,
                                     bool sees_insurers);

}  // namespace baolian::node
