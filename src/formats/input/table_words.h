/// The words by which tables say that a row counts or does not. All texts are normalized.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string_view>

namespace baolian::input {

using Words = std::initializer_list<std::string_view>;
bool has_any(std::string_view text, Words words);
bool is_any(std::string_view text, Words words);
bool ends_with_any(std::string_view text, Words words);
bool starts_with_any(std::string_view text, Words words);

/// What a cell or a title says about the rows to which it belongs.
enum class Fit : std::uint8_t { neutral, agrees, unknown, contrary };

/// What a heading asks.
enum class Asks : std::uint8_t {
  anything,     ///< 备注
  attribute,    ///< 地址, 是否党员: no answer concerns the row as a whole
  state,        ///< 交易状态
  whether,      ///< 是否同意
  whether_not,  ///< 是否作废, 失败原因
};
Asks asked_by(std::string_view heading);
bool names_status(std::string_view heading);

bool is_yes(std::string_view text);
bool is_no(std::string_view text);
/// No list of words for "no" is complete, so a status that is no known "yes" is Fit::unknown.
Fit fit_of_cell(Asks asks, std::string_view text);
Fit fit_of_title(std::string_view title);

/// "二、…", "以下人员…", "…名单"
bool has_form_of_title(std::string_view text);
/// "一年级", "第二车间": a title that only says where persons belong.
bool names_group(std::string_view title);
/// "填表说明：…"
bool is_instruction(std::string_view text);
/// The mark of a template's sample row.
bool says_example(std::string_view text);
/// "投保人", "监护人": above other headings it says whose they are.
bool names_party(std::string_view heading);
/// "（万元）", "单位：分"
bool names_other_unit(std::string_view heading);

}  // namespace baolian::input
