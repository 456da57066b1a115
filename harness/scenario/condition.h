// What `logquake ctl wait` and the step `wait` wait for: "isr of orders-0 = 3", "leader of orders-0 != broker-1".
#pragma once

#include <string>
#include <vector>

#include "harness/endpoint/sight.h"
#include "sim/base/result.h"
#include "sim/base/time.h"

namespace logquake::scenario {

struct Condition {
  std::string column;
  std::string row;
  std::string sign;   // =, !=, <, <=, >, >=
  std::string value;  // a number is compared with a cell's number, or with how many names it has
  Duration within = 2min;  // chosen: several sessions end, one after the other

  struct Finding {
    bool holds = false;
    std::string found;  // "isr of orders-0 is broker-1, broker-3"
  };
  /// A row that is not there may yet come.
  Finding look_at(const Sight& sight) const;
};

/// Reads COLUMN of ROW SIGN VALUE [within DURATION]. Errors: invalid_argument.
Result<Condition> parse_condition(const std::string& text);
/// Errors: invalid_argument if no table of `sight` has the condition's column.
Status check_column(const Condition& condition, const Sight& sight);

}  // namespace logquake::scenario
