#include "cli/records/record_reading.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "cli/claims/bill_view.h"
#include "cli/persons/person_file.h"
#include "cli/records/emergency_access.h"
#include "cli/runtime/output.h"
#include "contracts/adjudication/bill.h"
#include "crypto/base64.h"
#include "crypto/random.h"
#include "formats/input/supplement_json.h"
#include "formats/input/table.h"
#include "node/records/access/delivery_parts.h"

namespace baolian::cli {
namespace {

using nlohmann::json;

/// "read, recorded at height 812".
std::string heading(const json& answer) {
  std::string out = text_at(answer, "outcome");
  if (answer.value("outcome", "") == "denied") out += " (" + text_at(answer, "code") + ")";
  return out + fmt::format(", recorded at height {}\n", number_at(answer, "height"));
}

/// Whether a terminal can show it: UTF-8 without control characters but line ends and tabs.
bool is_text(std::string_view content) {
  std::string shown(content);
  std::erase_if(shown, [](char c) { return c == '\n' || c == '\r' || c == '\t'; });
  return input::printable(shown) == shown;
}

/// Lines as they are; no control character reaches the terminal.
std::string lines_text(std::string_view content) {
  std::string out;
  while (!content.empty()) {
    const std::size_t end = std::min(content.find('\n'), content.size());
    std::string line(content.substr(0, end));
    std::erase(line, '\r');
    std::replace(line.begin(), line.end(), '\t', ' ');
    out += input::printable(line) + "\n";
    content.remove_prefix(std::min(end + 1, content.size()));
  }
  return out;
}

std::string content_text(const Context& context, BytesView content, const std::string& language) {
  if (const auto bill = read_bill(content)) {
    return bill_text(*bill, bill_money(context), language);
  }
  if (const auto paper = decode<contracts::BillSupplement>(content)) {
    return input::write_supplement_json(*paper, bill_money(context).minor_digits) + "\n";
  }
  if (is_text(as_text(content))) return lines_text(as_text(content));
  return fmt::format("{} bytes that are no text; store them with --output FILE\n", content.size());
}

void print_papers(const json& answer) {
  for (const auto& paper : answer.value("papers", json::array())) {
    print_filled(paper, "supporting document brought to the claim: record {record}\n");
  }
}

void print_content(const Context& context, const json& answer, BytesView content,
                   const ReadOptions& options) {
  const bool is_terminal = ::isatty(STDOUT_FILENO) != 0;
  if (is_terminal || options.as_text) {
    fmt::print("{}{}", heading(answer), content_text(context, content, options.language));
    print_papers(answer);
    return;
  }
  // The stored bytes and nothing else, so that a pipe or a file gets the document itself.
  fmt::print(stderr, "{}", heading(answer));
  std::fwrite(content.data(), 1, content.size(), stdout);
}

/// Sends the request again while parts of a large record arrive.
Result<json> ask(const Context& context, ApiClient& client, const std::string& target, json body) {
  body["request_id"] =
      context.request_id.empty() ? crypto::random_id<RequestId>().hex() : context.request_id;
  while (true) {
    auto answer = client.request_json("POST", target, body);
    if (answer || answer.error().code != Errc::busy) return answer;
    const std::string& text = answer.error().context;
    const std::size_t begin = text.find(node::kGranted);
    const std::size_t end = text.find(node::kPartsArrived);
    if (begin == std::string::npos || end == std::string::npos) return answer;
    fmt::print(stderr, "{}\n", text.substr(begin, end + node::kPartsArrived.size() - begin));
  }
}

}  // namespace

Result<void> read_record(Context& context, ApiClient& client, const ReadOptions& options) {
  const std::string target =
      "/v1/records/" + options.record + (options.request ? "/request" : "/read");
  json body = {{"purpose", options.purpose}};
  if (!options.registration.empty()) body["registration"] = options.registration;
  if (options.emergency) {
    TRY(const std::string number, read_one_person(context, options.person, options.person_file));
    body["person"] = {{"value", number}};
    body["emergency"] = *options.emergency;
  }
  TRY(json answer, ask(context, client, target, body));
  if (answer.value("outcome", "") == "denied") context.exit = Exit::refused;
  const bool is_treatment = answer.contains("treatment");
  if (!is_treatment && !answer.contains("content_base64")) {
    show(context, answer, [](const json& shown) {
      fmt::print("{}", heading(shown));
      if (shown.contains("advice")) print_filled(shown, "{advice}\n");
    });
    return ok();
  }
  Bytes content;
  if (is_treatment) {
    content = to_bytes(as_bytes(treatment_text(answer["treatment"], options.language)));
  } else {
    TRY(content, crypto::base64_decode(exact_text_at(answer, "content_base64")));
  }
  if (!options.output.empty()) {
    TRY(write_text_file(options.output, as_text(content), Readers::owner));
    answer["written_to"] = options.output;
    answer.erase("content_base64");
    show(context, answer, [](const json& shown) {
      fmt::print("{}written to {}\n", heading(shown), text_at(shown, "written_to"));
    });
    return ok();
  }
  if (const auto bill = context.json ? read_bill(content) : std::nullopt) {
    answer["bill"] = bill_json(*bill, bill_money(context));
  }
  show(context, std::move(answer),
       [&](const json& shown) { print_content(context, shown, content, options); });
  return ok();
}

}  // namespace baolian::cli
