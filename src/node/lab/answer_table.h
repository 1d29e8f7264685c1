/// An answer as a table, and as bills for a simulation.
#pragma once

#include "node/lab/cells.h"

namespace baolian::node::lab {

struct TableAxis {
  Label title{};
  std::vector<Label> cells{};

  FIELDS(TableAxis){FIELD(title, "its key is the dimension"),
                    FIELD(cells, v1::kAnyLength, "in order")};
};

struct AnswerTable {
  std::vector<TableAxis> axes{};
  Counts counts{};
  std::uint32_t deviation_hundredths = 0;

  /// The cell on each axis.
  std::vector<std::size_t> place_of(std::size_t index) const;
  /// The heading, and a row for each count.
  std::vector<std::vector<std::string>> rows(bool is_chinese) const;
  std::string csv(bool is_chinese) const;

  FIELDS(AnswerTable){
      FIELD(axes, v1::kAnyLength, "one for each dimension"),
      FIELD(counts, v1::kAnyLength,
            "persons with noise, also below 0; the last axis changes fastest"),
      FIELD(deviation_hundredths, "standard deviation of the noise in one count"),
  };
};

/// Requires: a count for each cell.
AnswerTable table_of(const Question& question, Counts counts);

struct AnswerBills {
  std::string csv{};
  std::uint64_t persons = 0;
  std::uint64_t sum_fen = 0;
  std::uint64_t noise_fen = 0;
  bool suits_pricing = false;

  FIELDS(AnswerBills){
      FIELD(csv, v1::kAnyLength, "a table of bills for a simulation; its name must end in .csv"),
      FIELD(persons, "for whom its lines stand"),
      FIELD(sum_fen, "of their amounts"),
      FIELD(noise_fen, "standard deviation of the noise in that sum"),
      FIELD(suits_pricing, "false if the noise exceeds 1 % of the sum, or below 50,000 persons"),
  };
};

/// Requires: as table_of().
/// Returns: Errc::bad_argument unless the question is by an amount, with or without age.
Result<AnswerBills> bills_of(const Question& question, const Counts& counts);

}  // namespace baolian::node::lab
