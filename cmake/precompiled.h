// The headers that many source files need (PrecompiledHeaders.cmake). No source file includes this one.
#pragma once

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <condition_variable>
#include <deque>
#include <filesystem>
#include <fstream>
#include <future>
#include <iostream>
#include <list>
#include <nlohmann/json.hpp>
#include <set>
#include <thread>

#include "claims/claim_rows.h"
#include "claims/stay_money.h"
#include "consensus/engine.h"
#include "consensus/messages.h"
#include "contracts/calendar.h"
#include "contracts/claims/claims.h"
#include "contracts/consent/consent.h"
#include "contracts/context.h"
#include "contracts/events.h"
#include "contracts/execute.h"
#include "contracts/membership/membership.h"
#include "contracts/membership/network.h"
#include "contracts/operations.h"
#include "contracts/policies/life.h"
#include "contracts/records/access_report.h"
#include "core/file.h"
#include "crypto/random.h"
#include "formats/fhir/fhir.h"
#include "formats/fhir/payload.h"
#include "formats/input/table.h"
#include "ledger/json.h"
#include "node/claims/common/case_file.h"
#include "node/claims/common/public_contents.h"
#include "node/persons/consents/consent_request.h"
#include "node/persons/correspondence/claimant_index.h"
#include "node/persons/pseudonyms/pseudonyms.h"
#include "node/records/access/record_access.h"
#include "node/runtime/api/api_answer.h"
#include "node/runtime/api/api_fields.h"
#include "node/runtime/api/api_json.h"
#include "node/runtime/api/api_route.h"
#include "node/runtime/api/resources.h"
#include "node/runtime/base/services.h"
#include "node/runtime/store/commitment_openings.h"
#include "node/runtime/store/payment_order.h"
#include "node/runtime/store/stored_bills.h"
#include "node/runtime/store/tables.h"
#include "replica/replica.h"
#include "replica/replica_driver.h"

namespace baolian::precompiled {

// Nothing calls this. It instantiates once what most source files would instantiate again.
inline std::string use_common_templates(const std::string& text) {
  using nlohmann::json;
  json all = json::parse(text, nullptr, false);
  all["a"] = {{"b", text}, {"c", true}, {"d", 1}, {"e", 1U}, {"f", nullptr}};
  all["a"] = {std::int64_t{1}, std::uint64_t{1}, text.size()};
  all[text].push_back(std::vector<std::string>{text});
  all.update(json::object());
  all.erase("a");
  for (const auto& item : all.items()) all[0] = item.value() == all.at(item.key());
  all = {all.value("a", text), all.value("a", ""), all.value("a", false), all.value("a", all)};
  all = {all.contains("a"), all.get<std::int64_t>(), all.get<std::uint64_t>(),
         all.get<std::string>()};
  spdlog::error("{}", text);
  spdlog::warn(text);
  return fmt::format("{}{}", all.dump(), 1);
}

}  // namespace baolian::precompiled
