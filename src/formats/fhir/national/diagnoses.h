/// The diagnoses of a stay, from all its calls that have `diseinfo`. Internal to fhir/.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "formats/fhir/national/calls.h"

namespace baolian::fhir {

/// The platform takes only the insurance edition of ICD-10 (医保疾病诊断代码).
inline constexpr const char* kPlatformDiagnoses =
    "https://baolian.example/fhir/CodeSystem/icd-10-insurance";
/// The `version` of these codings. It tells comparable_bill() that they come from calls.
inline constexpr const char* kPlatformEdition = "national-interface";

struct NationalDiagnosis {
  std::string code;
  const char* type = "";  ///< of Claim.diagnosis
};

class StayDiagnoses {
 public:
  /// A row replaces those of earlier calls with its stage and number, and is otherwise added.
  /// `notes` gets the rows whose code is not of ICD-10.
  void take(const NationalCall& call, std::vector<std::string>& notes);
  void cancel_discharge() { rows_.erase(Stage::discharge); }

  /// The principal one first.
  std::vector<NationalDiagnosis> in_order() const;

 private:
  /// In the order of the bill.
  enum class Stage : std::uint8_t { discharge, admission, visit, list };

  struct Row {
    std::string code;
    std::string number;  ///< the code if it has none
    bool is_further = false;
    std::uint64_t rank = 0;
  };

  std::map<Stage, std::vector<Row>> rows_;
};

}  // namespace baolian::fhir
