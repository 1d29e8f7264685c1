/// Verified evidence as a page to print.
#pragma once

#include <string>
#include <vector>

#include "ledger/evidence/evidence_report.h"

namespace baolian::cli {

struct PageOptions {
  ledger::Language language = ledger::Language::en;
  bool with_facts = false;
  std::string file_name;              ///< of the evidence
  std::string file_hash;              ///< its SHA-256, which ties the page to it
  std::vector<std::string> opened{};  ///< what opened decisions say; stands before the evidence
};

/// Whether evidence_page() wrote this text.
bool is_evidence_page(std::string_view text);

/// One HTML file without scripts or outside parts: every row, and every fact if wanted.
std::string evidence_page(const ledger::EvidenceReport& report, const PageOptions& options);
/// The same for a file with several parts.
std::string evidence_page(const std::vector<const ledger::EvidenceReport*>& reports,
                          const PageOptions& options);

}  // namespace baolian::cli
