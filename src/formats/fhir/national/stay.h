/// Replays the calls of a stay, visit or sale, as the platform executed them. Internal to fhir/.
#pragma once

#include <string>
#include <vector>

#include "formats/fhir/national/calls.h"
#include "formats/fhir/national/diagnoses.h"

namespace baolian::fhir {

/// A line of costs (费用明细). Its values are checked only if a valid invoice has it.
struct FeeLine {
  const NationalCall* call = nullptr;
  std::size_t position = 0;  ///< in the call, from 1
  const JsonNode* request = nullptr;
  const JsonNode* result = nullptr;
  const JsonNode* charge = nullptr;  ///< has the day: `request`, or the line that this one returns
};

struct NationalInvoice {
  const NationalCall* call = nullptr;  ///< the 2304; in a draft also a 2303
  const JsonNode* settlement = nullptr;
  std::string setl_id;
  std::string code;
  std::string number;
  std::vector<FeeLine> lines;
  std::string batch;                      ///< of a visit: chrg_bchno
  const NationalCall* removal = nullptr;  ///< a 2205 for its batch
  bool is_interim = false;
  bool is_cancelled = false;
};

struct NationalStay {
  CallSeries series = CallSeries::stay;
  const JsonNode* consultation = nullptr;   ///< of a visit: the `mdtrtinfo` of its last 2203
  const NationalCall* admission = nullptr;  ///< the 2401, or a 2403 with another time; 2201; 2102
  const NationalCall* discharge = nullptr;
  StayDiagnoses diagnoses;
  std::vector<FeeLine> uploaded;          ///< by all calls 2301
  std::vector<NationalInvoice> invoices;  ///< at least one
  std::vector<std::string> void_numbers;  ///< of invoices that were cancelled or got a new one
  std::vector<std::string> history;       ///< as Discharge::calls
  std::size_t unbilled_lines = 0;
  std::vector<std::string> notes;
};

/// The result points into `stay`. Returns: Errc::fhir_invalid, limit_exceeded.
Result<NationalStay> replay_calls(const StayCalls& stay, bool is_draft);

}  // namespace baolian::fhir
