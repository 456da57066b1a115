#include "harness/testing/test_tally.h"

#include <gtest/gtest.h>

#include <iostream>
#include <utility>

#include "reports/plain_text.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

class TallyListener : public ::testing::EmptyTestEventListener {
 public:
  void add(const CaseSummary& summary) { tally_.add(summary); }
  void clear() { tally_ = {}; }

  void OnTestEnd(const ::testing::TestInfo& test) override {
    const auto tally = std::exchange(tally_, {});
    if (tally.is_empty() || test.result()->Failed()) return;
    ::testing::Test::RecordProperty("logquake", tally.text());
    if (!tally.has_passed()) {
      ADD_FAILURE() << tally.text();
    } else {
      std::cout << tally.text() << '\n';
    }
  }

 private:
  PropertyTally tally_;
};

TallyListener& tally_listener() {
  static auto* const listener = [] {
    auto* made = new TallyListener;  // GoogleTest owns its listeners
    ::testing::UnitTest::GetInstance()->listeners().Append(made);
    return made;
  }();
  return *listener;
}

}  // namespace

void count_for_current_test(const CaseSummary& summary) { tally_listener().add(summary); }

void forget_counts_of_current_test() { tally_listener().clear(); }

}  // namespace logquake::scenario
