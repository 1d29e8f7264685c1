/// The office's route, for the OpenAPI document. protocol/messages.h reads and writes its bodies.
#pragma once

#include <string>

#include "node/regions/protocol/messages.h"
#include "node/runtime/api/typed_route.h"

namespace baolian::node::v1 {

struct SendToOffice {
  static constexpr Route kRoute{
      .method = "POST",
      .path = "/v1/regions/messages",
      /// Only the node of a hospital sends it. The evidence takes the place of a signature.
      .summary = "Gives this region's clearing centre a message from another region.",
      .roles = kAnyMember,
      .retry = Retry::runs_again,
  };
  RECORD(In,
      (std::string, message, "a JSON text", .is_required = true),
      (Salt, salt, "of the commitment to the message", .is_required = true),
      (std::string, evidence, "the evidence file of its records.export", .is_required = true),
      (std::string, genesis, "the genesis file of the hospital's chain", .is_required = true));
  using Out = regions::SignedAnswer;
};

}  // namespace baolian::node::v1
