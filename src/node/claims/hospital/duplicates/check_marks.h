/// The marks by which earlier releases knew a fact, such as the charges of a bill. A mark is a
/// keyed hash. That still confirms a guess, so each has an owner and goes with an erasure.
#pragma once

#include <string>
#include <string_view>

#include "contracts/claims/payload.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/bill_checks.h"

namespace baolian::node {

template <typename Owner, typename Value>
struct CheckMark {
  Table<std::pair<Owner, Salt>, Value> table;
  Owner owner;
  Salt fact;

  bool is_in(const LocalStore& store) const {
    return store.has(table, {owner, fact}) || store.has(kSuperseded, fact);
  }
};
using StayMark = CheckMark<EncounterId, Mark>;
using FileMark = CheckMark<Salt, MarkedFile>;

/// Stands for a stay number in keys that count under every number of the person's stays.
std::string patient_as_number(const std::string& person);

/// The mark of `fact` under `number`, which is the bill's stay number or its patient_as_number().
FileMark file_mark(const Services& services, const FileMarks& table, std::string_view number,
                   const Salt& fact);
/// The usual one: name_of() the text under the bill's stay number.
FileMark file_mark(const Services& services, const FileMarks& table,
                   const contracts::ClaimPayload& bill, const std::string& text);

/// Deletes the marks and the inbox of the stay, and the marks of files with its number, its person
/// and one of its days. Returns: the errors of the local store.
Result<void> forget_check_marks(const Services& services, const EncounterId& stay);

}  // namespace baolian::node
