/// Messages by which the regulator's node asks the insurer or the reporter for the escrow of a
/// decision. The escrow is sealed to the regulator, so the reply needs no encryption of its own.
#pragma once

#include <optional>
#include <string>

#include "core/codec.h"
#include "core/ids.h"
#include "node/runtime/mesh/peers.h"
#include "replica/message_kind.h"

namespace baolian::node {

struct EscrowRequest {
  Version<kEscrowRequest> version;
  RequestId request;
  /// As on the chain. Also the id of a policy, stay or claim: see
  /// EscrowExchange. An added field would change the first byte, which is the message's number.
  Commitment decision;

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

bool active_escrow_reader(const Services& services, const InstitutionId& id);
inline constexpr Call<EscrowRequest, EscrowReply> kEscrowCall{{.callers = active_escrow_reader,
                                                               .timeout_ms = 10'000,
                                                               .needs_only_connection = true,
                                                               .in_upgrade_mode = true}};

}  // namespace baolian::node
