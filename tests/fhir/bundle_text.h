/// A small valid bundle as text, with single places to change: tests say only what is wrong.
#pragma once

#include <iconv.h>

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "formats/fhir/payload.h"
#include "support/catch.h"

namespace baolian::fhir {

/// Replaces the one place where `from` stands; the test fails if there is none or several.
inline std::string with(std::string text, std::string_view from, std::string_view to) {
  const std::size_t at = text.find(from);
  REQUIRE(at != std::string::npos);
  REQUIRE(text.find(from, at + 1) == std::string::npos);
  return text.replace(at, from.size(), to);
}

/// A UTF-8 text in another encoding, without a byte-order mark.
inline std::string converted(const std::string& text, const char* encoding) {
  iconv_t converter = iconv_open(encoding, "UTF-8");
  REQUIRE(converter != iconv_t(-1));
  std::string input = text;
  std::string out(text.size() * 4, '\0');
  char* from = input.data();
  std::size_t from_left = input.size();
  char* to = out.data();
  std::size_t to_left = out.size();
  REQUIRE(iconv(converter, &from, &from_left, &to, &to_left) == 0);
  iconv_close(converter);
  out.resize(out.size() - to_left);
  return out;
}

/// The problems of a bill, but for the one that all bills have which state no payment at all.
inline std::vector<Problem> further_problems(const ClaimPayload& bill) {
  std::vector<Problem> out = bill.problems;
  if (std::ranges::none_of(bill.invoices, [](const auto& one) { return one.rest.has_value(); })) {
    std::erase_if(
        out, [](const Problem& one) { return one.code == ProblemCode::payment_parts_mismatch; });
  }
  return out;
}

/// Two items, 30.00 and 70.50 CNY, total 100.50; entry 0 Patient, 1 Encounter, 2 Condition, 3
/// Claim.
inline std::string small_bundle() {
  return R"({"resourceType":"Bundle","type":"collection","entry":[
{"fullUrl":"urn:uuid:p","resource":{"resourceType":"Patient","id":"p","identifier":[
  {"system":"https://hospital.example/mrn","value":"7"},
  {"system":"urn:oid:2.16.156.10011.1.3","value":"999999198001010011"}]}},
{"fullUrl":"urn:uuid:e","resource":{"resourceType":"Encounter","id":"e","status":"finished",
  "class":{"code":"IMP"},"subject":{"reference":"urn:uuid:p"},
  "identifier":[{"value":"CANARY-STAY-1"}],
  "period":{"start":"2026-03-01T23:30:00Z","end":"2026-03-03T01:00:00Z"}}},
{"fullUrl":"urn:uuid:c","resource":{"resourceType":"Condition",
  "id":"c","subject":{"reference":"urn:uuid:p"},
  "encounter":{"reference":"urn:uuid:e"},
  "code":{"coding":[{"system":"icd","version":"1","code":"K35.8"}]}}},
{"fullUrl":"urn:uuid:b","resource":{"resourceType":"Claim","id":"b","status":"active","use":"claim",
  "type":{"coding":[{"code":"institutional"}]},"patient":{"reference":"urn:uuid:p"},
  "item":[
   {"sequence":1,"productOrService":{"coding":[{"system":"s","code":"i1"}],"text":"one"},
    "net":{"value":30,"currency":"CNY"},"encounter":[{"reference":"urn:uuid:e"}]},
   {"sequence":2,"productOrService":{"coding":[{"system":"s","code":"i2"}],"text":"two"},
    "net":{"value":70.50,"currency":"CNY"}}],
  "total":{"value":100.50,"currency":"CNY"}}}]})";
}

}  // namespace baolian::fhir
