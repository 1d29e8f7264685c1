/// Finds files that a node must have according to the chain and does not have.
///
/// The state names the records that an institution registered or received, the stays that it
/// reported, its claims, decisions and consents. Each of them needs files in the node's data
/// directory, which were durable before the chain learned of them.
///
/// Not derived: prepared keys of open grants, one-time codes, notices, questions, lists of persons
/// who agreed, and decisions that are not on the chain yet.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "core/ids.h"
#include "ledger/audit/report.h"
#include "ledger/storage/audit_store.h"
#include "ledger/storage/row_store.h"
#include "ledger/storage/state_view.h"

namespace baolian::node {

/// One kind of required files.
struct RequiredFiles {
  static constexpr std::size_t kNamedMax = 5;
  std::string part;       ///< for example "records registered here"
  std::string directory;  ///< below the data directory
  std::uint64_t required = 0;
  std::uint64_t missing = 0;
  std::vector<std::string> first_missing;  ///< names without ending, at most kNamedMax
};

/// What encrypted files contain. Some files have names that do not follow from the chain.
struct LocalData {
  bool were_opened = false;                 ///< false without the node's key
  std::map<Commitment, bool> decisions;     ///< with their openings; true: money is paid
  std::set<Commitment> forms;               ///< of consents
  std::unique_ptr<ledger::RowStore> local;  ///< null if there is none
};

/// Compares the state with the files. Adds a check for each kind of files, and a finding for each
/// kind of which some are missing. `self`: the node's institution.
std::vector<RequiredFiles> verify_required(const std::string& data_directory,
                                           const ledger::AuditStore& chain,
                                           const InstitutionId& self, const LocalData& books,
                                           ledger::AuditReport& report);

/// A quick check once a node has caught up: looks for the files of at most 20,000 records of the
/// chain, which takes less than a second. Returns a warning if some of them are missing, unless
/// other systems of the institution may have them. Earlier versions and replaced records do not
/// count, because a bill that is sent again cannot bring them back.
std::optional<std::string> missing_records_warning(
    const std::string& data_directory, const ledger::StateReader& state, const InstitutionId& self,
    const std::function<bool(const RecordId&)>& is_replaced = {});

}  // namespace baolian::node
