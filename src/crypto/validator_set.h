/// The validators and parameters of an epoch, and the sizes of its quorums (RULES.md Q1, E1).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/codec.h"
#include "core/ids.h"
#include "core/seeded_bug.h"

namespace baolian::crypto {

enum class ConsensusKind : std::uint8_t { pbft = 1, raft = 2 };
constexpr auto enum_names(ConsensusKind) {
  return std::array<std::string_view, 3>{"", "pbft", "raft"};
}

/// A numbered parameter of the chain (docs/spec/formats.md, section 17). Numbers are never reused.
struct Parameter {
  std::uint16_t id = 0;
  std::uint64_t value = 0;

  friend auto operator<=>(const Parameter&, const Parameter&) = default;
  FIELDS(Parameter){
      FIELD(id, "number of the parameter"),
      FIELD(value, "its value, in the parameter's unit"),
  };
};

/// The newest version of the contracts' rules that this program executes. The differences between
/// the versions: docs/spec/contracts.md, "Protocol versions".
inline constexpr std::uint16_t kProtocolVersionMax = 4;
/// The newest version whose rules are fixed. New networks get it; later ones are for trials.
inline constexpr std::uint16_t kProtocolVersionReleased = 4;

/// EPOCH: everything that the validity of an epoch's messages and blocks depends on.
/// validators_hash = H("epoch" || canonical record).
struct EpochRecord {
  Version<1> version;
  Epoch epoch;
  Height first_height;              ///< first height of this epoch (1 for epoch 0)
  std::uint16_t log_window = 16;    ///< L: heights above h that may be voted on
  std::uint16_t in_flight_max = 8;  ///< W: proposals that the primary may have open
  std::uint16_t protocol_version = 1;
  ConsensusKind consensus_kind = ConsensusKind::pbft;
  std::vector<Parameter> parameters;  ///< ascending by id
  std::vector<PublicKey> validators;  ///< ascending; 1..127; the position is the ValidatorIndex

  FIELDS(EpochRecord){
      FIELD(epoch, "number of the epoch, from 0"),
      FIELD(first_height, "first height of the epoch"),
      FIELD(log_window, "L: heights above h that may be voted on"),
      FIELD(in_flight_max, "W: proposals the primary keeps open"),
      FIELD(protocol_version,
            "version of the contracts' rules; a program that lacks it refuses to start"),
      FIELD(consensus_kind, "trust model of the certificates"),
      FIELD(parameters, set_of(256), "deadlines, limits, weights"),
      FIELD(validators, Limits{.max = 127, .min = 1, .ascending = true},
            "consensus keys; the position is the validator index"),
  };
};

/// The value of validators_hash in a header.
Hash validators_hash(const EpochRecord& record);

/// Sizes of quorums for n validators with one vote each (Q1). The formula 2F + 1 is unsafe: with n
/// = 6, two such quorums may have no member in common.
struct Quorum {
  std::size_t validator_count = 0;

  std::size_t faulty_max() const { return (validator_count - 1) / 3; }
  /// Q: any two quorums have a correct validator in common. Under Raft, where validators only
  /// crash, a majority suffices.
  std::size_t quorum(ConsensusKind kind = ConsensusKind::pbft) const {
    if (kind == ConsensusKind::raft) return validator_count / 2 + 1;
    if (seeded_bug(Bug::quorum_two_f_plus_one)) return 2 * faulty_max() + 1;
    if (seeded_bug(Bug::quorum_one_less)) return (validator_count + faulty_max()) / 2;
    return (validator_count + faulty_max()) / 2 + 1;
  }
  /// F + 1: at least one of them is correct.
  std::size_t weak_quorum() const { return faulty_max() + 1; }
  /// Number of validators that may fail while the others make progress. Under PBFT this number
  /// includes dishonest validators.
  std::size_t crashed_max(ConsensusKind kind) const {
    return kind == ConsensusKind::raft ? (validator_count - 1) / 2 : faulty_max();
  }
  /// Number of validators, including the leader, that may be dishonest. Under Raft none.
  std::size_t lying_max(ConsensusKind kind) const {
    return kind == ConsensusKind::raft ? 0 : faulty_max();
  }
};

/// The fault model of an epoch in one sentence for operators: how many validators must agree, how
/// many may crash, and how many may be dishonest. Requires: at least one validator.
std::string trust_words(const EpochRecord& record);

/// The index of a key in the epoch's list; none if it is no validator.
std::optional<ValidatorIndex> validator_index(const EpochRecord& record, const PublicKey& key);

}  // namespace baolian::crypto
