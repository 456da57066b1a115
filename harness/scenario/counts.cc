#include <algorithm>
#include <set>
#include <utility>

#include "harness/scenario/common_checkers.h"
#include "harness/scenario/run_facts.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

class Counts : public Checker {
 public:
  explicit Counts(CountsPromise promise)
      : promise_(std::move(promise)), picker_(promise_.fact, promise_.distinct) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    if (const auto* phase = event.as<PhaseBegan>(); phase && phase->phase == "load")
      is_load_there_ = true;
    if (!is_load_there_ || !picker_.picks(event, findings) || !is_new(event)) return;
    ++count_;
    if (promise_.most && count_ == *promise_.most + 1)
      findings.violation("", Phrase("more than {} {}", *promise_.most, what()));
  }

  void at_end(const Ending& ending, Findings& findings) override {
    const auto told = Phrase("{}: {}", what(), count_).spelt(format("{} {}", count_, what()));
    if (promise_.least && count_ < *promise_.least) {
      const auto short_of = Phrase("{}, expected at least {}", told, *promise_.least);
      // What has to come in the end is owed only by those who could.
      if (!ending.healed) return findings.doubt(report::DoubtKind::not_checked, short_of);
      return findings.violation("", short_of);
    }
    findings.promise("", told);
  }

 private:
  bool is_new(const sim::TraceEvent& event) {
    if (promise_.distinct.empty()) return true;
    std::vector<std::string> values;
    for (const auto& field : promise_.distinct)
      values.push_back(field_or_node(event, field).value_or(""));
    return seen_.insert(std::move(values)).second;
  }

  Phrase what() const {
    if (!promise_.called.empty()) return Phrase::translatable(promise_.called);
    const auto fact = to_string(promise_.fact);
    if (promise_.distinct.empty()) return fact;
    if (promise_.distinct == std::vector<std::string>{"node"}) return Phrase("nodes with {}", fact);
    return Phrase("distinct values of {} in {}", joined(promise_.distinct), fact);
  }

  CountsPromise promise_;
  FactPicker picker_;
  bool is_load_there_ = false;
  std::int64_t count_ = 0;
  std::set<std::vector<std::string>> seen_;
};

}  // namespace

CheckerFactory counts(CountsPromise promise) {
  return {"counts", [promise = std::move(promise)] { return std::make_unique<Counts>(promise); }};
}

}  // namespace logquake::scenario
