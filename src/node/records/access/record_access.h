/// Access to the medical records that this institution holds. Each access is first recorded on the
/// chain in the name of the member who reads. Nothing is shown before the block of that entry is
/// certified. No other part of the node decrypts records.
///
/// Questions about persons are recorded before they are answered as well.
#pragma once

#include <map>
#include <mutex>
#include <optional>
#include <string_view>
#include <vector>

#include "contracts/codes.h"
#include "contracts/events.h"
#include "contracts/operations.h"
#include "contracts/rules.h"
#include "contracts/state.h"
#include "crypto/secret.h"
#include "ledger/chain/chain.h"
#include "ledger/genesis.h"
#include "node/runtime/base/node_keys.h"
#include "node/runtime/base/staff_log.h"
#include "node/runtime/store/audit_questions.h"
#include "node/runtime/submit/submitter.h"
#include "vault/record_store.h"

namespace baolian::node {

/// When a consent expires or was revoked, whichever is first: an expired one can still be revoked.
TimeMs end_of(const contracts::ConsentState& consent);

/// A member that is a program is recorded as automatic access.
contracts::ReadMode mode_of(const contracts::MemberState& member);

/// Result of reading a record.
struct RecordReading {
  OperationOutcome outcome;                 ///< the entry on the chain
  std::optional<contracts::Denied> denied;  ///< the chain refused the access and recorded that
};

/// Which claims a member may see.
struct ClaimView {
  Height height;                            ///< height of the last entry on the chain
  std::map<ClaimId, std::uint16_t> denied;  ///< claims not to be shown, and the code

  bool shows(const ClaimId& claim) const { return !denied.contains(claim); }
};

class RecordAccess {
 public:
  /// All members outlive this object.
  struct Parts {
    const ledger::Genesis& genesis;
    const ledger::Chain& chain;
    Submitter& submitter;
    const vault::RecordStore& records;
    const NodeKeys& keys;
    InstitutionId self;
    MemberId vault_member;
    const LocalStore& store;
    StaffLog& staff_log;
  };
  explicit RecordAccess(const Parts& parts) : parts_(parts) {}

  /// Records the access, and waits until it is certified. A refusal is
  /// returned as `denied` if the chain records refusals (protocol version 2), otherwise as
  /// Errc::rejected. Returns also: Errc::not_certified while another call with this request id is
  /// running; the errors of the submitter.
  Result<RecordReading> read(const contracts::RecordsRead& content, const RequestId& id) const;
  /// The same without waiting. `done` runs as Submitter::Done does, and must not block.
  void read(const contracts::RecordsRead& content, const RequestId& id,
            std::function<void(Result<RecordReading>)> done) const;
  /// Decrypts the record of such an access. Returns: the errors of the vault.
  Result<crypto::Secret> open_read(const contracts::RecordRef& record,
                                   const OperationOutcome& read) const;

  /// Decrypts a record that was delivered under a grant. The confirmation of the delivery serves as
  /// the recorded access. Returns: Errc::not_certified if the chain has none since `granted_at`.
  Result<crypto::Secret> open_received(const GrantId& grant, const contracts::RecordRef& record,
                                       TimeMs granted_at) const;

  /// Decrypts records of a claim, in the given order. `person` is the member who reads; nullptr
  /// means the node's own program. The program records one access per record and may use it again
  /// until the claim is decided, a person for ten seconds of that time. A person who names the
  /// access_height() as `look` goes on with that look for 15 minutes. Returns: Errc::not_found
  /// if a record has not been received; Errc::rejected if the chain refuses the access.
  Result<std::vector<crypto::Secret>> open_claim(const ClaimId& claim,
                                                 const std::vector<contracts::RecordRef>& records,
                                                 const contracts::MemberState* person,
                                                 Height look = {});

  /// The program's access for the first decision of a claim, to be sent with the receipt of the
  /// bill. open_claim() uses it if the chain has just allowed it. nullopt: it was sent before.
  std::optional<ledger::Operation> first_reading(const ClaimId& claim,
                                                 const contracts::RecordRef& bill) const;

  /// Returns: Errc::not_found, with the day of the erasure, if this node has destroyed its copy.
  Result<void> check_not_destroyed(const contracts::RecordRef& record) const;
  /// The same if the custodian has stated that it destroyed the original.
  Result<void> check_original_exists(const RecordId& record) const;
  /// The same if the claim's insurer has destroyed the bill too, so that nobody could review it.
  Result<void> check_reviewable(const contracts::ClaimState& claim) const;

  /// Block of the access with which this adjuster has just opened the claim; 0: there is none.
  Height access_height(const ClaimId& claim, const MemberId& member) const;

  /// Records that a person views facts derived from the bills of these claims, such as decisions
  /// and amounts. `question` describes the request; only a commitment to it is public.
  Result<ClaimView> view_claims(const contracts::MemberState& person,
                                const std::vector<ClaimId>& claims,
                                std::string_view question) const;

  /// The same for the payouts of an account, at its insurer or its hospital. `bills`: the version
  /// on which each claim was decided. Requires: this institution has the same side in all claims.
  Result<ClaimView> view_payouts(const contracts::MemberState& person,
                                 const std::map<ClaimId, contracts::RecordRef>& bills) const;

  /// Records that a member asks about persons, before the answer. The chain records auditing roles
  /// (records.list, from protocol version 2 on), the staff log all others. From version 3 on the
  /// chain records clinicians, adjusters and gateways too. `question`: the command, such as
  /// "consent list". Returns: the block of the entry, 0 for the staff log; the errors of
  /// the submitter; Errc::io_failed.
  Result<Height> record_question(const contracts::MemberState& member, std::string question,
                                 std::string about) const;
  /// Records that a member reads a letter, which has facts from the bill of its claim. At the
  /// claim's hospital the member reads the hospital's own record because the patient asked. At the
  /// insurer the node's program reads the bill for the member, as for auditors. A bureau holds no
  /// bill, so its entry is a question about the claim. Returns: the block of the entry, 0 if the
  /// chain cannot have one for this member; Errc::rejected if the chain refuses the access.
  Result<Height> record_letter(const contracts::MemberState& member, const ClaimId& claim) const;
  StaffLog& staff_log() const { return parts_.staff_log; }

  /// Whether this chain records refused accesses.
  bool records_denials() const;

 private:
  using Accesses = std::map<contracts::RecordRef, vault::CertifiedOperation>;
  using Outcomes = std::vector<OperationOutcome>;
  struct AccessKey {
    ClaimId claim;
    contracts::RecordRef record;
    MemberId member;
    friend auto operator<=>(const AccessKey&, const AccessKey&) = default;
  };
  /// An access to a bill or paper of a claim. Usable until the decision of this number.
  struct KeptAccess {
    std::uint16_t decision = 0;
    vault::CertifiedOperation operation;
  };
  struct ClaimRecord {
    ClaimId claim;
    contracts::RecordRef record;
  };

  Result<MemberId> program() const;
  RequestId first_reading_id(const ClaimId& claim, const contracts::RecordRef& bill) const;
  void keep_first_reading(const ClaimId& claim, const contracts::RecordRef& bill,
                          const MemberId& agent);
  TimeMs consent_end(const ClaimId& id, TimeMs now) const;
  Result<ledger::Operation> question_operation(const contracts::MemberState& member,
                                               std::string question, std::string about) const;
  Result<Outcomes> record_readings(const contracts::MemberState* person, bool by_program,
                                   const std::vector<ClaimRecord>& records,
                                   std::string_view question) const;
  static ClaimView view_of(const std::vector<ClaimRecord>& records, const Outcomes& outcomes);
  Result<Outcomes> record(std::string_view sender, std::vector<ledger::Operation> entries) const;
  Result<void> record_claim(const ClaimId& claim, const std::vector<contracts::RecordRef>& records,
                            const contracts::MemberState* person, Accesses& accesses) const;
  Result<crypto::Secret> decrypt(const contracts::RecordRef& record,
                                 const vault::CertifiedOperation& access) const;
  /// Number of the decision that the claim is waiting for; nullopt if none is due.
  std::optional<std::uint16_t> open_decision(const ClaimId& claim) const;
  Accesses kept_accesses(const ClaimId& claim, const MemberId& member, std::uint16_t decision,
                         TimeMs since) const;
  void keep(const ClaimId& claim, const MemberId& member, std::uint16_t decision,
            const Accesses& accesses);

  const Parts parts_;
  mutable std::mutex mutex_;  // guards the members below
  std::map<AccessKey, KeptAccess> kept_;
  std::size_t forget_at_ = 1'024;  ///< size of kept_ at which entries of decided claims are removed
};

}  // namespace baolian::node
