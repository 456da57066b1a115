// Streams, queues and services each bring keys, loads, checkers and machines: what the kit asks of
// the three.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/scenario/kit.h"
#include "scenarios/kafka/world/platform.h"
#include "scenarios/platform/plan/kafka_plan.h"

namespace logquake::scenario {

class Family {
 public:
  virtual ~Family() = default;

  /// Whether the type, or the checker, is one of its own.
  virtual bool add_workload(const std::string& type, TableReader& parameters) = 0;
  virtual bool add_checker(const std::string& name, TableReader& parameters,
                           std::optional<CheckerFactory>& made) = 0;
  /// Those that watch every run; each may be named in an [[expect]] as well.
  virtual std::vector<CheckerFactory> checkers() const = 0;
  virtual void add_targets(FaultTargets& targets) const = 0;
  virtual Duration further_settle() const = 0;
  /// Null where the scenario has nothing of it.
  virtual std::unique_ptr<World> build(Platform& platform) const = 0;
};

/// A name that machines are called after: letters, digits and '-'.
std::string machine_name(TableReader& table, std::string_view key);
/// Adds "GROUP-1" ... that faults of a plan may name, and swarms leave alone.
void add_bystanders(FaultTargets& targets, const std::string& group, std::size_t count);

/// When and how often a load does something.
struct Rhythm {
  Duration after{};
  Duration every = 100ms;
  std::int64_t count = 0;  // zero: until the load is over

  static Rhythm read(TableReader& parameters);
  bool goes_on(std::int64_t round, const Progress& progress) const {
    return !progress.is_stopped && (count == 0 || round <= count);
  }
};

/// The text with the round's number for {n}, and one from 1 to K in turn for {n % K}.
std::string for_round(std::string_view text, std::int64_t round);

template <class Judge, class... Arguments>
CheckerFactory factory_of(std::string name, Arguments... arguments) {
  return {std::move(name), [=] { return std::make_unique<Judge>(arguments...); }};
}

}  // namespace logquake::scenario
