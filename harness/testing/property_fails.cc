#include "harness/testing/property_fails.h"

#include <rapidcheck.h>

#include <sstream>

#include "harness/testing/test_tally.h"

namespace logquake::scenario {

::testing::AssertionResult property_fails_with(const std::string& text,
                                               const std::function<void()>& property) {
  const auto result = rc::detail::checkTestable([&property] { property(); });
  forget_counts_of_current_test();
  if (!result.is<rc::detail::FailureResult>()) {
    std::ostringstream outcome;
    rc::detail::printResultMessage(result, outcome);
    return ::testing::AssertionFailure() << "the property does not fail: " << outcome.str();
  }
  const auto& message = result.get<rc::detail::FailureResult>().description;
  if (message.find(text) != std::string::npos) return ::testing::AssertionSuccess() << message;
  return ::testing::AssertionFailure() << "it fails without \"" << text << "\":\n" << message;
}

}  // namespace logquake::scenario
