/// A list of persons to be insured (docs/spec/policies.md). The file is read twice: first to find
/// repeated and rounded numbers, then part by part. So memory is 16 bytes for each person.
#pragma once

#include <deque>
#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "core/codec.h"
#include "formats/input/lists/list_line.h"

namespace baolian::input {

struct ListCounts {
  std::uint64_t insured = 0;
  std::uint64_t guardian = 0;
  std::uint64_t pending = 0;
  std::uint64_t already = 0;
  std::uint64_t repeated = 0;
  std::uint64_t refused = 0;
  std::uint64_t without_consent = 0;

  FIELDS(ListCounts){
      FIELD(insured, "new policies, besides the next two"),
      FIELD(guardian, "new policies of children whose guardians have still to consent"),
      FIELD(pending, "new policies that wait for the bureau's debit"),
      FIELD(already, "persons who had the policy"),
      FIELD(repeated, "lines of persons who are listed before"),
      FIELD(refused, "lines"),
      FIELD(without_consent, "new and earlier policies whose consent has no effect"),
  };
};

struct ListOutcome {
  ListCounts counts;
  std::string refused_workbook;       ///< empty if no line is refused
  std::vector<std::string> left_out;  ///< TableNotes::left_out()
};

class PersonList {
 public:
  /// Sees each row of the first reading. An error ends it.
  using Watch = std::function<Result<void>(const SheetRow& row, unsigned percent)>;
  /// Takes the `lines` of POST /v1/policies and returns its answer.
  using Enrol = std::function<Result<nlohmann::json>(nlohmann::json lines)>;
  /// Enrol in two steps, so that several parts can be under way.
  struct Sender {
    std::function<void(nlohmann::json lines)> send;
    std::function<Result<nlohmann::json>()> receive;  ///< waits for the oldest part's answer
    std::function<std::size_t()> parts_max;           ///< that may be under way now; at least 1
  };
  using Show = std::function<void(const ListLine& line)>;

  /// The first reading. Returns: the errors of ListReader; Errc::bad_argument if it has no
  /// person, or if the options fit no line.
  static Result<PersonList> check(OpenTable open, ListOptions options, const Watch& watch);

  /// The second reading. Without `enrol` nothing is sent. Shows every row, in order.
  Result<ListOutcome> run(const Enrol& enrol, const Show& show) const;
  /// The same. Parts that debit the same account are never under way together.
  Result<ListOutcome> run_with(const Sender& sender, const Show& show) const;

  /// What each part of a list asks of POST /v1/policies, besides product and lines.
  static nlohmann::json request_without_lines();

  const ListHeading& heading() const { return heading_; }
  const ListPreview& preview() const { return preview_; }
  std::size_t lines_to_enrol() const { return lines_to_enrol_; }

 private:
  /// A line with a valid number.
  struct Listed {
    std::uint64_t person;
    std::uint32_t line : 30;
    std::uint32_t ends_in_zeros : 1;
    std::uint32_t is_accepted : 1;
    /// First a hash of the name, 0 for none. After the first reading, the line that determines
    /// this one's result: kTwoNames and a line with another name, or the first accepted one.
    std::uint32_t other;
  };

  Result<ListReader> open() const;
  Result<void> check_first_day(const ListHeading& heading) const;
  Result<void> read(ListReader& reader, const std::function<Result<void>(ListLine)>& take) const;
  void compare_lines();
  Result<void> judge_in_list(ListLine& line) const;
  Cells refused_heading() const;

  OpenTable open_;
  ListOptions options_;
  ListHeading heading_;
  ListPreview preview_;
  std::size_t width_ = 0;
  std::deque<Listed> listed_;
  std::size_t lines_to_enrol_ = 0;
  bool refuses_zeros_ = false;
};

}  // namespace baolian::input
