#include "scenarios/zookeeper/checkers/asked_for.h"

#include <memory>
#include <string>
#include <utility>

#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class AskedFor : public Checker {
 public:
  explicit AskedFor(std::unique_ptr<Checker> checker) : checker_(std::move(checker)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    checker_->on_fact(event, findings);
  }
  void at_end(const Ending& ending, Findings& findings) override {
    checker_->at_end(ending, findings);
    if (findings.has_checked_any()) return;
    Phrase seen;
    for (const auto& promise : findings.promises())
      seen += (seen.empty() ? "" : ", ") + promise.summary;
    findings.unknown(Phrase("there was nothing to check: {}", seen));
  }

 private:
  std::unique_ptr<Checker> checker_;
};

}  // namespace

CheckerFactory asked_for(CheckerFactory factory) {
  return {factory.name,
          [make = std::move(factory.make)] { return std::make_unique<AskedFor>(make()); }};
}

}  // namespace logquake::scenario
