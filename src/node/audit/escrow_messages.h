/// Messages by which the regulator's node asks the insurer or the reporter for the escrow of a
/// decision. The escrow is sealed to the regulator, so the reply needs no encryption of its own.
#pragma once

#include <string>

#include "core/codec.h"
#include "core/ids.h"
#include "replica/message_kind.h"

namespace baolian::node {

struct EscrowRequest {
  Version<kEscrowRequest> version;
  RequestId request;
  Commitment decision;  ///< as on the chain

  FIELDS(EscrowRequest){
      FIELD(request, "names the reply"),
      FIELD(decision, "commitment to the decision"),
  };
};

struct EscrowReply {
  Version<kEscrowReply> version;
  RequestId request;
  Bytes escrow;  ///< empty: not available

  FIELDS(EscrowReply){
      FIELD(request, "of the request"),
      FIELD(escrow, at_most(5 * 1024 * 1024), "sealed escrow; empty = not there"),
  };
};

}  // namespace baolian::node
