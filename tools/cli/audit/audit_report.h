/// Prints what checks of files found (ledger/audit/report.h), for people and programs.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>

#include "cli/runtime/client.h"
#include "ledger/audit/report.h"

namespace baolian::cli {

/// Returns a callback that draws a progress bar. The callback is empty with --json or without a
/// terminal.
ledger::AuditReport::Progress progress_bar(const Context& context);
void clear_bar(const Context& context);

nlohmann::json height_or_null(const std::optional<Height>& height);
nlohmann::json checks_json(const ledger::AuditReport& report);
nlohmann::json findings_json(const ledger::AuditReport& report);

void print_checks(const ledger::AuditReport& report);
void print_findings(const ledger::AuditReport& report);
/// How to repair a node's data, once for each kind of damage.
void print_remedies(const ledger::AuditReport& report);
void print_remarks(const ledger::AuditReport& report);

}  // namespace baolian::cli
