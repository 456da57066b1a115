#include "app/service_test/failed_inputs.h"

#include <gtest/gtest.h>

namespace logquake::scenario::service_test::failed_inputs_test {
namespace {

using effects::EffectPlace;
using effects::Observation;

EffectPlace topic(const std::string& name) { return {EffectPlace::Kind::topic, name}; }

/// One input, which a consumer reads from `orders` and passes on with that value.
Observation passed_on(const std::string& name, const std::string& value) {
  return {.sent = {{.number = 1, .input = 0, .at = 10s, .is_acknowledged = true}},
          .first_input = 10s,
          .items = {{.place = topic("orders"),
                     .key = "0",
                     .versions = {{10s, {{"value", "7319001"}}}},
                     .deliveries = 1},
                    {.place = topic(name), .key = "0", .versions = {{11s, {{"value", value}}}}}}};
}

bool is_dead_letter(const std::string& name, const std::string& value, bool gets_malformed,
                    const std::string& first_fetched = "orders") {
  const effects::Input input{.sample = {.topic = "orders"}, .effects = {{.place = topic(name)}}};
  auto calm = passed_on(name, value);
  calm.steps.push_back({.kind = effects::Step::Kind::fetch, .topic = first_fetched});
  auto malformed = calm;
  if (gets_malformed)
    malformed.items.push_back(
        {.place = topic(name), .key = "1", .versions = {{12s, {{"value", "{"}}}}});
  return dead_letter_place_of(input, calm, malformed) == topic(name);
}

TEST(FailedInputs, ADeadLetterTopicNeedsTwoSigns) {
  EXPECT_TRUE(is_dead_letter("orders.DLT", "7319001", false));
  EXPECT_TRUE(is_dead_letter("orders.DLT", "invalid order 7319001", true));
  EXPECT_FALSE(is_dead_letter("orders.DLT", "invoice 7319001", false));
  EXPECT_FALSE(is_dead_letter("orders.DLT", "invalid order 7319001", true, "orders.DLT"));
  EXPECT_FALSE(is_dead_letter("archive", "7319001", true));
}

TEST(FailedInputs, AFailedStatusCountsUnlessTheSampleHasIt) {
  effects::Input input{.effects = {{.place = topic("out"), .with = {{"state", "PaymentFailed"}}}}};
  EXPECT_EQ(failure_value_of(input).value_or(report::Difference()).field, "state");
  input.sample.body = R"({"state": "PaymentFailed"})";
  EXPECT_FALSE(failure_value_of(input));
}

}  // namespace
}  // namespace logquake::scenario::service_test::failed_inputs_test
