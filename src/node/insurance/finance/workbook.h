/// The month end as a workbook: register, summary, loss ratio and triangle.
#pragma once

#include <functional>

#include "node/insurance/finance/finance_api.h"

namespace baolian::node::finance {

/// The next rows of the register; none at its end.
using NextRows = std::function<Result<std::vector<v1::RegisterRow>>()>;

/// Returns: the errors of `next` and of input::make_workbook().
Result<std::string> month_workbook(const v1::MonthEndReport& report, bool is_chinese,
                                   const NextRows& next);

}  // namespace baolian::node::finance
