// The two tests of an excuse: a run that it covers, and a near miss that stays red.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "sim/trace/trace.h"

namespace logquake::scenario::excuse_tests {

using Texts = std::vector<std::string>;
using Listener = std::function<void(const sim::TraceEvent&)>;

/// These shrunk runs meet a rare race in some of their seeds. After a change of the models,
/// `logquake hunt FILE --forbid CLAUSE` finds such a seed again.
inline const std::string races = "../excuse_tests/races/";

struct CoveredRun {
  std::string scenario{};  // a name in the library, or the text of a scenario
  std::uint64_t seed = 1;
  Texts sets{};
  bool fails_otherwise = false;  // what the scenario expects does not survive the excused harm
};

/// The same harm without its cause. Made by the functions below.
struct NearMiss {
  std::function<void(const sim::TraceEvent&, const Listener&)> relay{};
  Texts sets{};
  std::string defect{};
  bool runs_again = false;
  std::string scenario{};   // for that run, with seed 1; empty: the covered one
  std::string checker{};    // that must object; empty: the one that grants the excuse
  bool is_unknown = false;  // instead of violated: a failure without a fault is a bad scenario
};

/// The checkers judge the covered run again, and do not get the facts of these kinds.
template <class... Facts>
NearMiss without() {
  return {.relay = [](const sim::TraceEvent& event, const Listener& listener) {
    if (((event.as<Facts>() == nullptr) && ...)) listener(event);
  }};
}

/// Likewise, and each fact of that kind reaches them changed.
template <class Fact>
NearMiss with(void (*change)(Fact&)) {
  return {.relay = [change](const sim::TraceEvent& event, const Listener& listener) {
    if (event.as<Fact>() == nullptr) return listener(event);
    auto fact = *event.as<Fact>();
    change(fact);
    auto changed = event;
    changed.fact = &fact;
    listener(changed);
  }};
}

/// The checkers of a scenario with other settings judge the facts of the covered run.
inline NearMiss judged_as(Texts sets) { return {.sets = std::move(sets)}; }

/// Another run, with other settings or a planted defect.
inline NearMiss run_with(Texts sets, std::string defect = {}) {
  return {.sets = std::move(sets), .defect = std::move(defect), .runs_again = true};
}

inline NearMiss unknown(NearMiss near_miss) {
  near_miss.is_unknown = true;
  return near_miss;
}

inline NearMiss found_by(std::string checker, NearMiss near_miss) {
  near_miss.checker = std::move(checker);
  return near_miss;
}

/// Each consumer seems to commit a record at once, so that it must never get it again.
NearMiss committed_at_once();

struct ExcuseCase {
  std::string excuse;
  CoveredRun covered;
  NearMiss near_miss;
};

/// For a cause that no short run shows: unit tests with facts made by hand, as "Suite, Name".
struct ExcuseByUnitTests {
  std::string excuse;
  std::string covered;
  std::string near_miss;
};

std::vector<ExcuseCase> hazard_cases();
std::vector<ExcuseCase> kafka_cases();
std::vector<ExcuseCase> connect_cases();
std::vector<ExcuseCase> postgres_cdc_cases();
std::vector<ExcuseCase> service_cases();
std::vector<ExcuseCase> postgres_server_cases();

}  // namespace logquake::scenario::excuse_tests
