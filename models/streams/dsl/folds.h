// count() and reduce() as aggregations.
#pragma once

#include <cstdint>
#include <string>

#include "models/streams/dsl/blueprint.h"
#include "sim/base/text.h"

namespace logquake::streams {

inline Aggregation counting() {
  const auto number = [](const Data& text) {
    return parse_number<std::int64_t>(text.value_or("")).value_or(0);
  };
  const auto by = [number](int step) {
    return [number, step](const Data&, const Data&, const Data& count) -> Data {
      return std::to_string(number(count) + step);
    };
  };
  return {.initial = "0",
          .add = by(1),
          .subtract = by(-1),
          .merge = [number](const Data&, const Data& other, const Data& count) -> Data {
            return std::to_string(number(count) + number(other));
          }};
}

inline Aggregation reducing(const Reducer& reducer) {
  const auto add = [reducer](const Data&, const Data& value, const Data& aggregate) {
    return aggregate ? reducer(aggregate, value) : value;
  };
  return {.add = add, .merge = add};
}

}  // namespace logquake::streams
