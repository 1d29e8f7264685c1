/// Delivers a released bill through a third node if it does not reach its insurer directly.
///
/// 1. The insurer's node reports the missing delivery on the chain (delivery_receiver.h).
/// 2. The hospital's node sends the sealed bytes to the keeper: a node of a medical-insurance
///    bureau or of a regulator.
/// 3. The keeper compares them with the release, stores them, signs the deposit and delivers them
///    to the insurer. It cannot decrypt them.
///
/// Each node reads its part from the missing deliveries in the chain's state, so that nothing is
/// lost in a restart.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "core/clock.h"
#include "node/records/access/delivery_parts.h"
#include "node/records/access/record_sender.h"
#include "node/runtime/base/services.h"
#include "node/runtime/mesh/institution_messages.h"
#include "replica/message_kind.h"
#include "vault/sealed_directory.h"

namespace baolian::node {

/// A part of a canonical vault::Delivery that is sent to the keeper.
struct DepositPart {
  Version<kDepositPart> version;
  ClaimId claim;
  GrantId grant;
  std::uint16_t index = 0;
  std::uint16_t count = 0;
  Bytes bytes;

  FIELDS(DepositPart){
      FIELD(claim, "claim of the grant"),
      FIELD(grant, "grant of the delivery"),
      FIELD(index, "from 0"),
      FIELD(count, "number of parts, 1 to 80"),
      FIELD(bytes, at_most(DeliveryPart::kPartBytesMax), "the piece"),
  };
};

struct DepositAnswer {
  Version<kDepositAnswer> version;
  ClaimId claim;
  GrantId grant;
  std::optional<ledger::Cosignature> cosignature;  ///< over records.deposit; nullopt: refused
  std::string reason;                              ///< of a refusal; no personal data

  FIELDS(DepositAnswer){
      FIELD(claim, "as in the parts"),
      FIELD(grant, "as in the parts"),
      FIELD(cosignature, "over records.deposit; none: refused"),
      FIELD(reason, at_most(512), "of a refusal"),
  };
};

/// Threads: only the event loop.
class BillDeposits {
 public:
  /// `services` and `release` outlive this object. Returns: Errc::io_failed.
  static Result<std::unique_ptr<BillDeposits>> open(const Services& services, RecordSender& release,
                                                    const std::string& directory);

 private:
  struct Missing {
    ClaimId claim;
    contracts::GrantState grant;
    InstitutionId keeper;
  };

  BillDeposits(const Services& services, RecordSender& release, std::string directory,
               vault::SealedDirectory files);
  void on_part(const InstitutionId& from, DepositPart part);
  void on_answer(const InstitutionId& from, const DepositAnswer& reply);
  Next reconcile();
  std::uintmax_t kept_bytes(const InstitutionId& custodian) const;
  void look_at_chain(TimeMs now);
  void begin(const GrantId& id, const Missing& missing);
  std::optional<InstitutionId> choose_keeper(const contracts::GrantState& grant) const;
  Result<ledger::Cosignature> accept(const GrantId& id, const Missing& missing, BytesView delivery);
  ledger::Cosignature sign(const GrantId& id, const Missing& missing) const;
  void answer(const GrantId& id, const Missing& missing,
              const Result<ledger::Cosignature>& cosignature) const;

  const Services& services_;
  RecordSender& release_;
  const std::string directory_;
  vault::SealedDirectory files_;                ///< deliveries held as keeper, named by grant
  std::map<GrantId, Missing> missing_;          ///< as of the last look at the state
  std::map<GrantId, InstitutionId> receivers_;  ///< of what is being sent
  OutgoingDeliveries sending_;
  IncomingDeliveries incoming_;
  TimeMs looked_at_;
  Task task_;
};

}  // namespace baolian::node
