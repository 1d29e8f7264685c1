/// Collects the bills of FHIR files and tables. What cannot be read is counted and named, and the
/// reading goes on. A doubt about the meaning of a table ends it.
#pragma once

#include <cstddef>
#include <iosfwd>
#include <map>
#include <string>
#include <vector>

#include "formats/fhir/fhir.h"
#include "formats/input/sheet.h"
#include "node/insurance/pricing/bill.h"
#include "node/runtime/scheduling/workers.h"

namespace baolian::node::pricing {

/// The end of a file's name tells its kind. All functions return Errc::bad_argument for another
/// end, and Errc::limit_exceeded above `bills_max`, which includes the unreadable ones.
class BillReader {
 public:
  BillReader(fhir::FhirOptions options, Workers workers, const input::TableChoices& choices,
             std::size_t bills_max = SIZE_MAX);

  /// For callers that need items: a table then counts as unreadable.
  void refuse_tables() { takes_tables_ = false; }
  /// A file, or a folder with its subfolders. Returns: also Errc::io_failed.
  Result<void> add_path(const std::string& path);
  Result<void> add_bytes(const std::string& name, std::string_view bytes);
  /// Returns: Errc::bad_argument if no bill could be read.
  Result<Bills> finish() &&;

 private:
  struct Bundle {
    std::string place;
    std::string text;
  };

  Result<void> add_file(const std::string& path);
  Result<void> add_table(const std::string& name, Result<input::Sheet> sheet);
  Result<void> cancel_refunded();
  Result<void> add_lines(const std::string& name, std::istream& lines);
  Result<void> add_bundle_file(const std::string& name, std::string bytes);
  Result<void> add_bundle(Bundle bundle);
  Result<void> read_waiting();
  /// Counts the bill, or names it as unreadable.
  Result<void> take(const std::string& place, Result<Bill> bill);

  fhir::FhirOptions options_;
  Workers workers_;
  std::size_t bills_max_;
  std::vector<Bundle> waiting_;  ///< until there are enough for all threads
  std::size_t waiting_bytes_ = 0;
  std::map<std::string, Bundle> exports_;  ///< by folder: its files with one type of resource each
  bool takes_tables_ = true;
  input::TableRules table_rules_;
  std::multimap<std::pair<std::string, Bytes>, std::string>
      refunds_;  ///< places, by person and bill
  Bills out_;
};

}  // namespace baolian::node::pricing
