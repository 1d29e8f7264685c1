// What the codes and words of a log say about an event.
#include "core/normalized_text.h"
#include "formats/access_log/formats.h"

namespace baolian::access_log {
namespace {

bool has_one_of(std::string_view text, std::initializer_list<std::string_view> words) {
  return std::ranges::any_of(words, [&](std::string_view word) { return has_text(text, word); });
}

bool is_http_status(std::string_view text, std::string_view classes) {
  return text.size() == 3 && is_digits(text) && has_text(classes, text.substr(0, 1));
}

}  // namespace

Kind kind_of_action(std::string_view event, std::string_view action) {
  if (event == "110106") return Kind::copied;
  if (is_one_of(action, {"C", "U", "D"})) return Kind::changed;
  return action == "E" ? Kind::listed : Kind::opened;
}

/// Both ends log a transfer, one as an export and one as an import. Only the transaction, or who
/// asked for it, tells whether the reader fetched the data or stored it.
Kind kind_of_event(const EventCodes& codes) {
  for (const std::string_view type : codes.types) {
    if (is_one_of(type, {"ITI-12", "ITI-17", "ITI-39", "ITI-43", "ITI-68", "RAD-16", "RAD-55",
                         "RAD-69", "RAD-75", "RAD-107"}))
      return Kind::opened;
    if (is_one_of(type, {"ITI-14", "ITI-15", "ITI-41", "ITI-42", "ITI-57", "ITI-61", "ITI-62",
                         "ITI-65", "ITI-80", "ITI-105", "RAD-8", "RAD-68"}))
      return Kind::changed;
    if (!is_one_of(codes.action, {"", "E"}) || codes.event != "rest") continue;
    if (is_one_of(type, {"read", "vread"})) return Kind::opened;
    if (is_one_of(type, {"create", "update", "patch", "delete"})) return Kind::changed;
  }
  const bool is_fetched = codes.event == "110104" && !codes.is_asked_by_source;
  if (codes.event == "110102" || is_fetched) return Kind::opened;
  return kind_of_action(codes.event, codes.action);
}

bool is_role_of_program(std::string_view role) {
  return is_one_of(role, {"110150", "110152", kSourceRole, "110154", "110155"});
}

bool names_failure(std::string_view text) {
  return has_one_of(text, {"失败",      "拒绝",         "无权",    "没有权限", "权限不足",
                           "未授权",    "禁止",         "拦截",    "未成功",   "不成功",
                           "未通过",    "不通过",       "FAIL",    "DENIED",   "DENY",
                           "FORBIDDEN", "UNAUTHORIZED", "REFUSED", "REJECTED", "UNSUCCESSFUL"}) &&
         !has_one_of(text, {"未失败", "无失败", "未拒绝", "未被拒绝", "未拦截"});
}

Outcome outcome_of(std::string_view text) {
  const bool has_success = has_one_of(text, {"成功", "SUCCE"}) &&
                           !has_one_of(text, {"未成功", "不成功", "UNSUCCE", "NOTSUCCE"});
  if (names_failure(text)) return has_success ? Outcome::unknown : Outcome::failed;
  if (is_one_of(text, {"否", "错误", "FALSE", "NO", "N", "ERROR", "×", "4", "8", "12"}) ||
      is_http_status(text, "45"))
    return Outcome::failed;
  const bool is_success = has_success || is_http_status(text, "2") ||
                          is_one_of(text, {"", "是", "正常", "允许", "通过", "完成", "已完成",
                                           "未失败", "无失败", "未拒绝", "TRUE", "YES", "Y", "OK",
                                           "ALLOW", "ALLOWED", "GRANTED", "√", "304"});
  return is_success ? Outcome::succeeded : Outcome::unknown;
}

void apply_event(const EventCodes& codes, Line& line) {
  const Outcome outcome =
      codes.outcome == "0" ? Outcome::succeeded : outcome_of(normalized(codes.outcome));
  if (codes.event == "110114" || outcome == Outcome::failed) line.patients.clear();
  if (outcome == Outcome::unknown && !line.patients.empty())
    line.defect = "its outcome is none of 0 (success), 4, 8 and 12";
  line.kind = kind_of_event(codes);
}

Patient patient_with(const std::vector<PatientId>& ids) {
  Patient out;
  for (const PatientId& one : ids) {
    const bool is_number = one.issuer.ends_with("2.16.156.10011.1.3");
    if (is_number) out.number = one.id;
    const std::string text = (out.id.empty() ? "" : "~") + (is_number ? one.id : one.text());
    if (out.id.empty() || out.id.size() + text.size() <= kNameBytesMax) out.id += text;
  }
  return out;
}

}  // namespace baolian::access_log
