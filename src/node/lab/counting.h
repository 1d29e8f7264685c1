/// Counts the persons of a table of bills. Results and errors are only for the file's owner.
#pragma once

#include <functional>

#include "formats/input/table_choices.h"
#include "node/lab/doubts.h"

namespace baolian::node::lab {

/// Of the whole year, whatever the question selects.
struct FileSums {
  std::uint64_t lines = 0;
  std::uint64_t unreadable = 0;
  std::uint64_t of_other_years = 0;
  std::uint64_t repeated = 0;
  std::uint64_t persons = 0;
  std::uint64_t total_fen = 0;
  std::uint64_t paid_by_basic_fen = 0;
  std::uint64_t class_c_fen = 0;
  std::string first_left_out{};
  std::string notes{};

  FIELDS(FileSums){
      FIELD(lines, "with data"),
      FIELD(unreadable, "lines"),
      FIELD(of_other_years, "lines"),
      FIELD(repeated, "lines that equal another one, and are left out"),
      FIELD(persons, "with a bill"),
      FIELD(total_fen, "without cancelled bills"),
      FIELD(paid_by_basic_fen, "likewise"),
      FIELD(class_c_fen, "likewise"),
      FIELD(first_left_out, v1::kAnyLength, "its line and the reason"),
      FIELD(notes, v1::kAnyLength, "what was used of the table"),
  };
};

struct ExactCounts {
  Counts counts{};  ///< the last dimension changes fastest
  FileSums file{};
  Doubts doubts{};
  bool has_equal_persons = false;  ///< one line can then outweigh the noise
};

/// Its error ends the reading.
using ReadingProgress = std::function<Result<void>(unsigned percent)>;

std::vector<std::string_view> column_meanings();

/// "2025.choices.json" for "2025.csv".
std::string choices_path(const std::string& path);

/// Reads the file once, and keeps 64 bytes of each bill. Requires: check_question().
/// For each empty choice, it takes that of the file at choices_path().
/// Returns: the errors of input::Sheet; Errc::bad_argument if the counts could be wrong.
Result<ExactCounts> count_persons(const Question& question, const std::string& path,
                                  input::TableChoices choices = {},
                                  const ReadingProgress& progress = {});

}  // namespace baolian::node::lab
