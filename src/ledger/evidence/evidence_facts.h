/// Facts of evidence files: those that the ledger reads from a proved operation, and those that a
/// FactReader (contracts/facts.h) adds for the operation kinds it knows.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/result.h"
#include "ledger/evidence/evidence_file.h"
#include "ledger/genesis.h"

namespace baolian::ledger {

/// Makes an Errc::evidence_invalid.
Error invalid_evidence(std::string what);

/// True for UTF-8 without ASCII control characters, so that the text cannot add lines to an
/// evidence.
bool is_one_line(std::string_view text);

/// The form in which facts are written.
struct FactForm {
  std::uint16_t texts = 1;
  std::int16_t utc_offset_minutes = 0;  ///< of the chain; used since texts version 2
  std::uint16_t protocol_version = 1;   ///< rules under which the operation was executed
};

/// What evidence needs from the contracts, because the ledger does not know their operations and
/// state. Pure functions.
struct FactReader {
  /// Reads the facts of one operation from its leaf alone. The result is part of the file format:
  /// every later build must return the same facts in the same order for the same leaf and form. An
  /// unknown kind has no facts. Names match [a-z0-9_.]{1,64}; values and `by` are one line of
  /// UTF-8.
  std::function<Result<std::vector<Fact>>(const OperationLeaf&, const FactForm&)> facts;
  /// The state key of an institution's row, and the name in that row's value; nullopt for a
  /// malformed value.
  std::function<Bytes(const InstitutionId&)> institution_key;
  std::function<std::optional<std::string>(BytesView)> institution_name;
  /// The state key of a member's row, whose value is a MemberRow, and a member's present key.
  std::function<Bytes(const PublicKey&)> member_key;
  std::function<std::optional<PublicKey>(const StateReader&, const InstitutionId&, const MemberId&)>
      signing_key;
  /// Whether the leaf is a member's question that the chain has recorded.
  std::function<bool(const OperationLeaf&)> is_question;
};

/// A transaction can have the questions of several members, each followed by the readings for it.
/// A reading shows its question by the first bytes of its request id, so that evidence needs none
/// of the readings in between, which are about other persons.
inline constexpr std::size_t kSharedIdBytes = 12;
/// The request id of a reading for this question. `number` counts from 1.
RequestId reading_request_id(RequestId question, std::uint32_t number);
/// Whether the reading directly follows the question, or follows it and has such a request id.
bool is_tied_to_question(const OperationLeaf& reading, const OperationLeaf& question);

/// A reader that knows no kind, so that evidence shows only the facts that the ledger reads.
FactReader no_facts();

/// The fact groups of an evidence, from its question, proofs and header alone: one group for each
/// entry of a window, one for an operation, none for a state value. Requires: verified proofs of
/// the question's kind, and the epochs of the trail. Returns: Errc::evidence_invalid if an
/// operation or receipt does not decode, a leaf contradicts itself, or the reader returns a fact
/// that breaks the rules above; the errors of the reader.
Result<std::vector<FactGroup>> collect_facts(const Evidence& evidence, const Genesis& genesis,
                                             const FactReader& reader);

/// Whether the value of a fact with this name is the id of an institution.
bool is_institution_fact(std::string_view name);

/// Ids of institutions that facts or members mention and the genesis does not have, ascending.
std::vector<InstitutionId> unnamed_institutions(const Evidence& evidence, const Genesis& genesis);

}  // namespace baolian::ledger
