#include "harness/scenario/content_hash.h"

#include <gtest/gtest.h>

#include "harness/document/document.h"

namespace logquake::scenario {
namespace {

TEST(ContentHash, OfARewordedScenarioIsTheReleasedOne) {
  Problems problems("lesson");
  auto document =
      read_document(LOGQUAKE_SOURCE_DIR + "/scenarios/lessons/07-leader-said-yes.toml", problems)
          .value_or(Value());
  document.remove("lesson");
  ASSERT_EQ(assign(document, "workload.0.properties/acks", "all"), "");
  constexpr std::uint64_t released = 0xfd5c33f8b86287a8;  // conformance/released/stored/student

  EXPECT_EQ(content_hash_of(document), released);
  document.set("about", Value::of_text("What the producer was told is stored stays stored."));
  EXPECT_EQ(content_hash_of(document), released);
  document.set("about", Value::of_text("No acknowledged message"));
  EXPECT_NE(content_hash_of(document), released);
}

}  // namespace
}  // namespace logquake::scenario
