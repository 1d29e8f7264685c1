/// What the commands below `audit` share: periods, complete logs with or without proof, evidence
/// files, numbers that should not stand in the process list. Also for `record log`.
#pragma once

#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "cli/runtime/client.h"

namespace CLI {
class App;
}

namespace baolian::cli {

struct AuditQuery {
  std::string kind;              ///< log kind (docs/spec/formats.md)
  std::string id;                ///< whose list
  std::string from;              ///< start of the period; empty: from the beginning
  std::string to;                ///< its end, a bare date included; empty: now
  std::string prove;             ///< write evidence to this file
  std::uint64_t min_height = 0;  ///< the node must have certified this height
};

/// Adds --from, --to, --prove.
void add_period_options(CLI::App& command, AuditQuery& query);
/// The same and --min-height.
void add_window_options(CLI::App& command, AuditQuery& query);
/// Asks, prints, writes evidence; sets context.exit.
void run_audit_query(Context& context, const AuditQuery& query);

/// Times with from <= time < to.
struct Period {
  std::uint64_t from_ms = 0;
  std::uint64_t to_ms = 0;
};
/// Of --from and --to, which may be empty. Returns: Errc::bad_argument, also for a period that ends
/// before it begins.
Result<Period> typed_period(const std::string& from, const std::string& to);
/// The same, and until_now().
Result<Period> read_period(const AuditQuery& query);
/// Cuts off the part that lies in the future: nobody can say that nothing happened there.
/// Returns: Errc::bad_argument if nothing is left.
Result<Period> until_now(Period period);
/// "from_ms=..&to_ms=..&min_height=..".
std::string period_target(const Period& period, std::uint64_t min_height);
/// "from 2026-12-01 to 2026-12-31 (+08:00)" of an answer's from_ms and to_ms; with times where the
/// period does not consist of whole days.
std::string period_text(const nlohmann::json& answer);
/// "1 access", "2 accesses".
std::string counted(std::size_t count, const char* one, const char* many);

/// The evidence file of an operation or a list, which `what` names as a query.
Result<std::string> fetch_evidence(ApiClient& client, const std::string& what);
/// Writes evidence. Returns: Errc::bad_argument if that would replace a file that is no evidence.
Result<void> write_evidence_file(const std::string& path, std::string_view text, Readers readers);
/// Evidence of every list that the answer names under "lists", for its period: one list goes to
/// `file`, several go to one file each beside it. An entry with "height" and "leaf" is an operation
/// instead of a list. Their names stand in the answer's "evidence". No `file`: nothing is done.
Result<void> write_evidence(ApiClient& client, nlohmann::json& answer, const std::string& file);
/// Completes a signed statement with its parts, and writes it (docs/spec/person-answer.md).
Result<void> write_answer_file(ApiClient& client, nlohmann::json file, const std::string& path);
/// Who asked about a person, and how many institutions answered.
void print_who_asked(const nlohmann::json& answer);
/// Which files were written, and how to check them.
void print_evidence(const Context& context, const nlohmann::json& answer);
/// That the question was recorded, and where.
void print_recorded(const nlohmann::json& answer);
/// Periods of which the institution lost its list of what its staff did.
void print_lost(const nlohmann::json& answer);
/// What the node could not read, and where a long list goes on.
void print_gaps(const nlohmann::json& answer);

/// The rows "accesses" and "reported", and their gaps. `none` is what an empty list means.
void print_access_list(const nlohmann::json& answer, const char* none);
std::string staff_table(const nlohmann::json& entries);

/// A number from --number, or from a file or standard input, so that it need not stand in the
/// process list.
struct NumberOptions {
  std::string number;
  std::string file;
  void add_to(CLI::App& command, const char* what);
  bool is_given() const { return !number.empty() || !file.empty(); }
  /// One number a line. Returns: Errc::bad_argument for none, or for text that is not UTF-8.
  Result<std::vector<std::string>> read_all() const;
  Result<std::string> read_one() const;
};

// Commands below `audit`, by file.
void add_access_commands(CLI::App& audit_group, Context& context);     // audit_access.cpp
void add_list_commands(CLI::App& audit_group, Context& context);       // audit_lists.cpp
void add_invoice_command(CLI::App& audit_group, Context& context);     // audit_invoice.cpp
void add_pseudonyms_command(CLI::App& audit_group, Context& context);  // audit_pseudonyms.cpp
void add_staff_command(CLI::App& audit_group, Context& context);       // audit_staff.cpp
void add_employee_commands(CLI::App& audit_group, Context& context);   // audit_employee.cpp
void add_checkpoint_command(CLI::App& audit_group, Context& context);  // audit_checkpoint.cpp
void add_regulator_commands(CLI::App& audit_group, Context& context);  // audit_claim.cpp

}  // namespace baolian::cli
