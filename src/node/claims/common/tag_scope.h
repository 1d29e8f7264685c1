/// The secrets of the stays and invoices that one request handles.
///
///   TagScope tags(services);
///   tags.add_stay(services.self, number);
///   TRY(tags.ask());
///   stay_tag(services, number);  // cannot fail
///
/// The functions of reported_numbers.h use the scope of their thread. So a request asks the
/// evaluators once, and keeps one kind of tags also if the first keys begin while it runs.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "formats/fhir/fhir.h"
#include "node/persons/pseudonyms/evaluation.h"
#include "node/runtime/base/services.h"

namespace baolian::node {

class TagScope {
 public:
  explicit TagScope(const Services& services);
  ~TagScope();
  TagScope(const TagScope&) = delete;
  TagScope& operator=(const TagScope&) = delete;

  void add_stay(const InstitutionId& hospital, std::string_view number);
  void add_invoice(std::string_view code, std::string_view number);
  void add(const fhir::Discharge& discharge);
  /// `is_own`: the node stores the secrets, so that a correction needs no evaluators.
  /// Returns: the errors of Pseudonyms::secrets().
  Result<void> ask(bool is_own = false);

  /// nullopt: the old keys are in use. Requires: the number was added before ask().
  static std::optional<NumberSecret> of_stay(const InstitutionId& hospital,
                                             std::string_view number);
  static std::optional<NumberSecret> of_invoice(std::string_view code, std::string_view number);

 private:
  static std::optional<NumberSecret> find(const std::string& input);

  const Services& services_;
  const TagScope* const outer_;
  const bool is_evaluated_;
  std::vector<std::string> inputs_;
  std::map<std::string, NumberSecret> secrets_;
};

}  // namespace baolian::node
