#include "formats/fhir/national/calls.h"

#include <algorithm>
#include <array>
#include <map>
#include <ranges>
#include <set>

#include "core/normalized_text.h"
#include "core/text.h"
#include "formats/fhir/fhir_bundle.h"

namespace baolian::fhir {
namespace {

constexpr std::size_t kCallNotesMax = 100;
/// Each call is compared with the others that have its msgid.
constexpr std::size_t kCallsOfMsgidMax = 16;
constexpr std::array<std::string_view, 9> kChangingCalls{"2301", "2302", "2304", "2305", "2401",
                                                         "2402", "2403", "2404", "2405"};
/// They change no amount at the platform, so a missing answer leaves no doubt.
constexpr std::array<std::string_view, 3> kInformingCalls{"2303", "4101", "5204"};

bool is_changing(const NationalCall& call) {
  return std::ranges::count(kChangingCalls, call.infno) > 0;
}

/// The platform makes the number of a stay in its answer to such a call.
bool begins_stay(const NationalCall& call) {
  return call.infno == "2401" || (call.series == CallSeries::sale && call.infno != "2305");
}

std::string shown_id(const std::string& id) {
  std::string out = id.substr(0, 40);
  std::ranges::replace_if(
      out, [](char c) { return c < ' ' || c > '~'; }, '?');
  return out;
}

Result<void> take_answer(const JsonNode& answer, NationalCall& call) {
  call.output = answer.find("output");
  const std::string code = field_of(&answer, "infcode");
  if (code.find_first_not_of("-.0123456789") != std::string::npos) {
    return call.refuse("infcode must be a number, and 0 for success");
  }
  call.infcode = !code.empty() && code.find_first_not_of("-.0") == std::string::npos ? "0" : code;
  return ok();
}

Result<std::vector<NationalCall>> paired_calls(const JsonNode& file) {
  std::vector<NationalCall> out;
  for (const JsonNode& one : file.items) {
    const std::string name = normalized(field_of(&one, "infno"));
    const bool is_variant = name.size() == 5 && name.back() >= 'A' && name.back() <= 'Z';
    const std::string infno = is_variant ? name.substr(0, 4) : name;
    const std::string msgid = field_of(&one, "msgid");
    const bool is_answer = one.find("input") == nullptr && one.find("infcode") != nullptr &&
                           !out.empty() && out.back().infcode.empty() &&
                           (infno.empty() || infno == out.back().infno) &&
                           (msgid.empty() || msgid == out.back().msgid);
    if (!is_answer && infno.empty()) {
      return invalid_at("call " + std::to_string(out.size() + 1),
                        "it has no infno; write each answer into its request, or right after it");
    }
    if (!is_answer) {
      out.push_back({out.size() + 1, infno, name, msgid, one.find("input"), {}, {}, false});
      out.back().provider = field_of(&one, "fixmedins_code");
    }
    TRY(take_answer(one, out.back()));
  }
  for (NationalCall& call : out) {
    if (call.infno.size() != 4) continue;
    const CallKind kind = kind_of_call(call.name);
    call.infno = kind.of_stay;
    call.series = kind.series;
  }
  return out;
}

bool is_same_node(const JsonNode* a, const JsonNode* b) {
  return a == nullptr || b == nullptr ? a == b : same_content(*a, *b);
}

/// A call that was logged twice counts once, and so does one that was sent again with success.
Result<std::vector<NationalCall>> distinct_calls(std::vector<NationalCall> calls) {
  std::vector<NationalCall> out;
  out.reserve(calls.size());
  std::map<std::string, std::vector<std::size_t>> by_msgid;
  for (NationalCall& call : calls) {
    std::vector<std::size_t>& others = by_msgid[call.msgid];
    bool is_copy = false;
    for (const std::size_t i : others) {
      NationalCall& other = out[i];
      if (other.infno != call.infno || !is_same_node(other.input, call.input)) continue;
      if (other.infcode.empty() && call.infcode == "0") other.infcode = "-1";
      is_copy = is_copy || (other.infcode == "0" &&
                            (call.infcode.empty() || is_same_node(other.output, call.output)));
    }
    if (is_copy) continue;
    if (!call.msgid.empty()) others.push_back(out.size());
    if (others.size() > kCallsOfMsgidMax) {
      return call.refuse("many calls have this msgid; give each call its own");
    }
    out.push_back(std::move(call));
  }
  return out;
}

/// A 2601 without an answer leaves open whether the call that it names counts.
Result<void> apply_revocations(std::vector<NationalCall>& calls, std::vector<std::string>& notes) {
  std::map<std::string, std::vector<NationalCall*>> by_msgid;
  const auto may_count = [](const NationalCall& one) {
    return one.infcode.empty() || one.infcode == "0";
  };
  for (NationalCall& call : calls) {
    if (call.infno != "2601") by_msgid[call.msgid].push_back(&call);
  }
  std::vector<NationalCall*> in_doubt;
  for (const NationalCall& call : calls) {
    if (call.infno != "2601" || !may_count(call)) continue;
    const std::string omsgid = field_of(member_in(call.input, "data"), "omsgid");
    if (omsgid.empty()) return call.refuse("input.data.omsgid is missing");
    const std::vector<NationalCall*>& named = by_msgid[omsgid];
    const auto is_answered = [](const NationalCall* one) { return one->infcode == "0"; };
    if (std::ranges::count_if(named, is_answered) > 1 || (named.empty() && by_msgid.contains(""))) {
      return call.refuse("omsgid may name several calls; give each call its own msgid");
    }
    if (named.empty() && notes.size() < kCallNotesMax) {
      notes.push_back(call.place() + ": omsgid names no call of the file");
    }
    for (NationalCall* one : named) {
      one->is_revoked = one->is_revoked || !call.infcode.empty();
      if (may_count(*one)) in_doubt.push_back(one);
    }
  }
  for (NationalCall* one : in_doubt) {
    if (!one->is_revoked) one->infcode.clear();
  }
  return ok();
}

/// Each kind of call has the number in another member of its request or answer.
std::map<std::string, std::string> stay_numbers(const NationalCall& call) {
  std::map<std::string, std::string> out;
  for (const JsonNode* part : {call.input, call.output}) {
    if (part == nullptr || (part == call.input && begins_stay(call))) continue;
    for (const JsonNode& member : part->items) {
      for (const JsonNode& row : rows_of(&member)) {
        const std::string number = field_of(&row, "mdtrt_id");
        if (!number.empty()) out.try_emplace(normalized(number), number);
      }
    }
  }
  // The trial of a sale may have none.
  if (out.empty() && begins_stay(call) && call.infno == "2303")
    out.try_emplace(normalized(call.msgid), call.msgid);
  return out;
}

/// The trials of sales that a later trial or sale of the customer replaces, by position.
std::set<std::size_t> outdated_trials(const std::vector<NationalCall>& calls) {
  std::set<std::size_t> out;
  std::set<std::string> customers;
  for (const NationalCall& call : calls | std::views::reverse) {
    if (call.series != CallSeries::sale || !begins_stay(call) || call.infcode != "0") continue;
    const std::string customer = field_of(member_in(call.output, "setlinfo"), "certno");
    if (!customers.insert(customer).second && call.infno == "2303") out.insert(call.position);
  }
  return out;
}

/// Many patients register and then pay nothing through the platform.
bool is_unsettled_visit(const StayCalls& stay, bool is_draft) {
  const auto is_of_bill = [&](const NationalCall& one) {
    return one.infno == "2304" || one.infno == "2305" || (is_draft && one.infno == "2303");
  };
  return stay.series > CallSeries::stay && !stay.refused &&
         std::ranges::none_of(stay.calls, is_of_bill);
}

/// Whether the first attempt counted or not, the second one leaves the same state. But each 2304
/// makes a settlement of its own.
bool is_retry(const NationalCall& first, const NationalCall& second) {
  const bool may_repeat = first.infcode.empty() ? first.infno != "2304" : first.infno == "2301";
  return may_repeat && first.infno == second.infno && !second.is_revoked &&
         is_same_node(first.input, second.input);
}

void add_to_stay(const NationalCall& call, bool names_others, StayCalls& stay) {
  if (stay.refused) return;
  if (stay.series == CallSeries::any) stay.series = call.series;
  if (stay.number.size() > kIdentifierBytesMax) {
    stay.number.clear();
    stay.refused = call.refuse("mdtrt_id is too long");
  } else if (names_others) {
    stay.refused =
        call.refuse("it has several mdtrt_id; check that the answer is that of this call");
  } else if (call.series != CallSeries::any && call.series != stay.series) {
    stay.refused = call.refuse("its mdtrt_id has calls of more than one of stay, visit and sale");
  } else if (!stay.calls.empty() && is_retry(stay.calls.back(), call)) {
    stay.calls.back() = call;
  } else {
    stay.calls.push_back(call);
  }
}

}  // namespace

std::string NationalCall::place() const {
  return "call " + std::to_string(position) + " (" + shown_id(name) +
         (msgid.empty() ? "" : ", msgid " + shown_id(msgid)) + ")";
}

std::string field_of(const JsonNode* owner, std::string_view key) {
  const JsonNode* node = member_in(owner, key);
  return std::string(node == nullptr ? "" : trimmed(node->text));
}

std::string code_of(const JsonNode* owner, std::string_view key) {
  std::string out = normalized(field_of(owner, key));
  if (out.ends_with(".0")) out.resize(out.size() - 2);
  if (!out.empty()) out.erase(0, std::min(out.find_first_not_of('0'), out.size() - 1));
  return out;
}

std::span<const JsonNode> rows_of(const JsonNode* node) {
  if (node == nullptr) return {};
  if (node->kind == JsonNode::Kind::object) return {node, 1};
  return node->items;
}

bool has_national_calls(std::string_view text) {
  return !text.contains("\"resourceType\"") && text.contains("\"infno\"");
}

Result<JsonNode> parse_national_calls(std::string_view text) {
  const std::size_t first = text.find_first_not_of(kWhiteSpace);
  if (first == std::string_view::npos || text[first] != '{') return parse_json(text);
  // The lines stay where they are, so that an error names the right one.
  std::string list = "[";
  std::ptrdiff_t depth = 0;
  bool is_quoted = false;
  bool is_escaped = false;
  for (const char c : text) {
    // Files that were joined have a byte-order mark each.
    if (depth == 0 && std::string_view(",\xEF\xBB\xBF").find(c) != std::string_view::npos) continue;
    list += c;
    if (c == '"' && !is_escaped) is_quoted = !is_quoted;
    is_escaped = c == '\\' && !is_escaped;
    if (!is_quoted && c == '{') ++depth;
    if (!is_quoted && c == '}' && --depth == 0) list += ',';
  }
  list.resize(list.find_last_not_of(kWhiteSpace) + 1);
  if (depth == 0 && list.back() == ',') list.back() = ']';
  return parse_json(list);
}

Result<std::vector<StayCalls>> calls_by_stay(const JsonNode& file, bool is_draft,
                                             std::vector<std::string>& notes) {
  TRY(std::vector<NationalCall> logged, paired_calls(file));
  TRY(std::vector<NationalCall> calls, distinct_calls(std::move(logged)));
  TRY(apply_revocations(calls, notes));
  std::vector<StayCalls> out;
  std::map<std::string, std::size_t> index;
  std::map<std::string, std::size_t> unread;
  const std::set<std::size_t> outdated = outdated_trials(calls);
  for (const NationalCall& call : calls) {
    if (call.infno == "2601" || outdated.contains(call.position)) continue;
    const bool is_known = is_changing(call) || std::ranges::count(kInformingCalls, call.infno) > 0;
    const bool is_open =
        call.infcode.empty() && !call.is_revoked && is_changing(call) && !begins_stay(call);
    if (!is_known || (call.infcode != "0" && !is_open)) {
      ++unread[shown_id(call.name) + (is_known ? " without success" : "")];
      continue;
    }
    const auto numbers = stay_numbers(call);
    if (numbers.empty()) {
      return call.refuse("mdtrt_id is missing; input and output must be JSON objects, not texts");
    }
    for (const auto& [key, number] : numbers) {
      const auto [found, is_new] = index.try_emplace(key, out.size());
      if (is_new) out.push_back({number, {}, {}});
      add_to_stay(call, numbers.size() > 1, out[found->second]);
    }
  }
  const std::size_t unsettled =
      std::erase_if(out, [&](const StayCalls& one) { return is_unsettled_visit(one, is_draft); });
  if (unsettled > 0)
    notes.push_back("visits and sales without a settlement: " + std::to_string(unsettled));
  for (const auto& [what, count] : unread) {
    if (notes.size() >= 2 * kCallNotesMax) break;
    notes.push_back("calls " + what + " are not read: " + std::to_string(count));
  }
  return out;
}

}  // namespace baolian::fhir
