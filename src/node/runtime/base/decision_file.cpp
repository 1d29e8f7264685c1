#include "node/runtime/base/decision_file.h"

#include "contracts/claims/decision_operations.h"
#include "crypto/commitment.h"
#include "crypto/hash.h"

namespace baolian::node {
namespace {

bool has_entries(const DecisionFile& file) {
  return file.ruling && file.ruling->entries != contracts::RulingEntries{};
}

Result<void> add_entries(DecisionFile& file, contracts::RulingEntries entries) {
  if (!file.ruling) return fail(Errc::bad_argument, "a decision without ruling has entries of one");
  file.ruling->entries = std::move(entries);
  return ok();
}

contracts::RulingEntries entries_of(const DecisionFile& file) {
  return file.ruling ? file.ruling->entries : contracts::RulingEntries{};
}

bool has_settlement_part(BytesView bytes) {
  return !bytes.empty() && bytes.front() >= Version<3>::kValue;
}

std::optional<GrantFile> grant_of(const SettlementFile& file) {
  if (!file.facts.grant) return std::nullopt;
  return GrantFile{*file.facts.grant, file.overpayment};
}

/// In version 5 only if the file has something that needs it.
template <typename Version5, typename Version3, typename Version1>
Bytes encode_settled(const Version1& first, const DecisionFile& file) {
  const Version3 third{{}, first, entries_of(file), *file.settlement, grant_of(*file.settlement)};
  const ConditionFile conditions{third.entries.facts,
                                 third.grant ? third.grant->facts.family : std::vector<PolicyId>()};
  return conditions == ConditionFile{} ? encode(third) : encode(Version5{{}, third, conditions});
}

template <typename Version5, typename Version3>
Result<Version5> decode_settled(BytesView bytes) {
  if (bytes.front() >= Version<5>::kValue) return decode<Version5>(bytes);
  TRY(Version3 third, decode<Version3>(bytes));
  return Version5{{}, std::move(third), {}};
}

template <typename Version3>
Result<void> add_settlement(DecisionFile& file, Version3& read, ConditionFile conditions) {
  file.settlement = std::move(read.settlement);
  if (read.grant) {
    read.grant->facts.family = std::move(conditions.family);
    file.settlement->facts.grant = std::move(read.grant->facts);
    file.settlement->overpayment = read.grant->overpayment;
  }
  read.entries.facts = std::move(conditions.facts);
  if (read.entries == contracts::RulingEntries{}) return ok();
  return add_entries(file, std::move(read.entries));
}

}  // namespace

Bytes encode_decision_file(const DecisionFile& file) {
  if (file.settlement) return encode_settled<DecisionFile5, DecisionFile3>(file, file);
  if (!has_entries(file)) return encode(file);
  return encode(DecisionFile2{{}, file, file.ruling->entries});
}

Result<DecisionFile> decode_decision_file(BytesView bytes) {
  if (has_settlement_part(bytes)) {
    TRY(DecisionFile5 read, (decode_settled<DecisionFile5, DecisionFile3>(bytes)));
    TRY(add_settlement(read.file.file, read.file, std::move(read.conditions)));
    return std::move(read.file.file);
  }
  if (bytes.empty() || bytes.front() != Version<2>::kValue) return decode<DecisionFile>(bytes);
  TRY(DecisionFile2 read, decode<DecisionFile2>(bytes));
  TRY(add_entries(read.file, std::move(read.entries)));
  return std::move(read.file);
}

Hash escrow_hash(BytesView sealed) {
  return crypto::hash_in_domain(crypto::domain::kEscrow, {sealed});
}

Commitment accumulator_commitment(const PolicyId& policy, const AccumulatorOpening& opening) {
  return crypto::commit(
      crypto::domain::kAccumulator, opening.salt,
      encode(contracts::AccumulatorAmount{{}, policy, opening.id, opening.amount}));
}

Commitment decision_commitment(const Salt& salt, BytesView decision) {
  return crypto::commit(crypto::domain::kDecision, salt, decision);
}

Bytes KeptDecision::stored() const {
  if (file.settlement) return encode_settled<KeptDecision5, KeptDecision3>(*this, file);
  return has_entries(file) ? encode(KeptDecision2{{}, *this, file.ruling->entries}) : encode(*this);
}

Result<KeptDecision> KeptDecision::from_stored(BytesView bytes) {
  if (has_settlement_part(bytes)) {
    TRY(KeptDecision5 read, (decode_settled<KeptDecision5, KeptDecision3>(bytes)));
    TRY(add_settlement(read.kept.kept.file, read.kept, std::move(read.conditions)));
    return std::move(read.kept.kept);
  }
  if (bytes.empty() || bytes.front() != Version<2>::kValue) return decode<KeptDecision>(bytes);
  TRY(KeptDecision2 read, decode<KeptDecision2>(bytes));
  TRY(add_entries(read.kept.file, std::move(read.entries)));
  return std::move(read.kept);
}

}  // namespace baolian::node
