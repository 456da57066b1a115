// A system's checkers as a table: when each runs, and how an [[expect]] configures it.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/scenario/checker.h"
#include "harness/scenario/choice.h"
#include "scenarios/common/plan/kafka_plan.h"

namespace logquake::scenario {

/// `Parsed` is what the system has read beside the plan.
template <class... Parsed>
struct CheckerRowWith {
  std::string_view name;   // as in `checker = "..."`, and the factory's
  std::string_view about;  // the rules that it checks, and the invariant in one sentence
  /// Whether it runs without an [[expect]], and how it is made then; both null if it never does.
  bool (*applies)(const KafkaPlan&, const Parsed&...) = nullptr;
  CheckerFactory (*make)(const KafkaPlan&, const Parsed&...) = nullptr;
  /// The other keys of its [[expect]], and their reader. Without a reader `make` is used.
  std::vector<KeyChoice> (*keys)() = nullptr;
  CheckerFactory (*read)(TableReader& parameters, KafkaPlan& plan, const Parsed&...) = nullptr;
};
using CheckerRow = CheckerRowWith<>;

/// Adapts a factory without parameters to CheckerRow::make or CheckerRow::read.
template <CheckerFactory (*factory)(), class... Ignored>
CheckerFactory without_arguments(Ignored&...) {
  return factory();
}

template <class... Parsed>
struct CheckerTableWith {
  std::span<const CheckerRowWith<Parsed...>> rows;  // findings are reported in this order

  std::vector<Choice> list() const {
    std::vector<Choice> choices;
    for (const auto& row : rows) {
      choices.push_back({std::string(row.name), std::string(row.about),
                         row.keys == nullptr ? std::vector<KeyChoice>{} : row.keys()});
    }
    return choices;
  }

  void add_defaults(const KafkaPlan& plan, std::vector<CheckerFactory>& factories,
                    const Parsed&... parsed) const {
    for (const auto& row : rows) {
      if (row.applies != nullptr && row.applies(plan, parsed...))
        factories.push_back(row.make(plan, parsed...));
    }
  }

  /// Nothing where the table has no such checker, or the plan nothing for it to check.
  std::optional<CheckerFactory> read(std::string_view name, TableReader& parameters,
                                     KafkaPlan& plan, const Parsed&... parsed) const {
    for (const auto& row : rows) {
      if (row.name != name) continue;
      if (row.read != nullptr) return row.read(parameters, plan, parsed...);
      if (row.applies(plan, parsed...)) return row.make(plan, parsed...);
    }
    return std::nullopt;
  }
};
using CheckerTable = CheckerTableWith<>;

}  // namespace logquake::scenario
