/// What the headings and values of a list of persons mean, according to synonyms.txt.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace baolian::input {

/// A set of the kinds of values in synonyms.txt.
using Says = std::uint32_t;
namespace says {
inline constexpr Says kJoins = 1U << 0;
inline constexpr Says kStays = 1U << 1;
inline constexpr Says kNothing = 1U << 2;
inline constexpr Says kLeaves = 1U << 3;
inline constexpr Says kQuits = 1U << 4;
inline constexpr Says kRetires = 1U << 5;
inline constexpr Says kDies = 1U << 6;
inline constexpr Says kYes = 1U << 7;
inline constexpr Says kAgreed = 1U << 8;
inline constexpr Says kPaid = 1U << 9;
inline constexpr Says kNo = 1U << 10;
inline constexpr Says kNotAgreed = 1U << 11;
inline constexpr Says kNotPaid = 1U << 12;
inline constexpr Says kMoney = 1U << 13;
inline constexpr Says kOwnAccount = 1U << 14;
inline constexpr Says kRelativeAccount = 1U << 15;
inline constexpr Says kTotal = 1U << 16;
inline constexpr Says kHkMacaoPermit = 1U << 17;
inline constexpr Says kTaiwanPermit = 1U << 18;
inline constexpr Says kBirthCertificate = 1U << 19;
inline constexpr Says kPassport = 1U << 20;
}  // namespace says

/// Such as "number"; empty for an unknown heading. "身份证号（监护人）" is read as 监护人身份证号.
std::string_view kind_of_heading(std::string_view title);

/// Of a whole cell; 0 if it is not known. A note in brackets must be a known value too, so
/// "同意（已撤回）" says both, and "同意（待核实）" is not known.
Says value_of_cell(std::string_view cell);

/// The words of several characters within a text. One inside a longer one does not count, as 授权 in
/// 未授权.
Says values_in_text(std::string_view text);

/// Whether the cell has brackets with a text in them.
bool has_note_in_brackets(std::string_view cell);

std::string_view synonyms_text();

}  // namespace baolian::input
