#include "app/service_test/chains.h"

#include <gtest/gtest.h>

#include "app/service_test/markers.h"

namespace logquake::scenario::service_test::chains_test {
namespace {

using effects::Sample;

Sample post(const std::string& path, const std::string& body = "") {
  return {.method = "POST", .path = path, .body = body};
}

std::string shown(const effects::Input& input) {
  std::string text;
  for (const auto& each : input.preparation) text += each.path + each.body + " > ";
  return text + input.sample.path + input.sample.body;
}

TEST(Chains, HaveOnlyTheRequestsWhoseAnswersAreUsed) {
  auto cart = post("/carts");
  cart.values = {{"cart", "body.id"}};
  auto order = post("/orders", "${cart}");
  order.values = {{"order", "body.id"}};
  const auto cancel = post("/orders/${order}/cancel");

  EXPECT_EQ(
      shown({.sample = cancel, .preparation = providers_of(cancel, {cart, post("/other"), order})}),
      "/carts > /orders${cart} > /orders/${order}/cancel");
}

TEST(Chains, AreGuessedFromThePathAndThenWithTheStepsBetween) {
  const auto chains = guessed_chains(
      post("/orders/1/ship"), {post("/orders", "{}"), post("/payments", R"({"order_id":1})")});

  ASSERT_GE(chains.size(), 2U);
  EXPECT_EQ(shown(chains[0]), "/orders{} > /orders/${id}/ship");
  EXPECT_EQ(shown(chains[1]), R"(/orders{} > /payments{"order_id":${id}} > /orders/${id}/ship)");
  EXPECT_TRUE(guessed_chains(post("/stock/1"), {post("/orders", R"({"quantity":1})")}).empty());
}

TEST(Chains, HaveTheMarkerWhereverAValueRecurs) {
  const auto chains = guessed_chains(post("/clubs/kim/leave", R"({"why":"moved","eventId":"e1"})"),
                                     {post("/members", R"({"name":"kim"})")});

  EXPECT_EQ(
      shown(marked_variants(chains.at(0)).front()),
      R"(/members{"name":"kim{marker}"} > /clubs/kim{marker}/leave{"why":"moved","eventId":"e{marker}"})");
}

}  // namespace
}  // namespace logquake::scenario::service_test::chains_test
