/// The picture of an answer: a bar for each cell of the first dimension, and its noise.
#pragma once

#include "node/lab/answer_table.h"

namespace baolian::node::lab {

struct ChartChoices {
  std::string select{};
  bool logarithmic = false;

  FIELDS(ChartChoices){
      INPUT(select,
            "keys of further dimensions for the chart, as age=18-44,sex=male; default: sums",
            .max = 256),
      INPUT(logarithmic, "the chart's axis of persons"),
  };
};

/// Returns: Errc::bad_argument for a selection that the table does not have.
Result<std::string> answer_svg(const Question& question, const AnswerTable& table,
                               const ChartChoices& choices, bool is_chinese);

}  // namespace baolian::node::lab
