#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "logquake/platform.h"
#include "logquake/test.h"

using namespace logquake;

RC_GTEST_PROP(Billing, BillsOnce, ()) {
  const auto billing = [](services::Work& work) -> Status {
    if (auto begun = work.begin(); !begun) return begun;
    const auto seen = work.sql("insert ignore into seen values (?)", {work.fields["id"]});
    if (!seen) return seen.error();
    if (seen->affected_rows > 0) {
      const auto billed = work.sql("insert into ledger(id) values (?)", {work.fields["id"]});
      if (!billed) return billed.error();
    }
    if (auto committed = work.commit(); !committed) return committed;
    work.acknowledge();
    return {};
  };
  const auto catalog = scenario::catalog_with({.handlers = {{"billing", billing}}});
  scenario::expect_steps_pass(scenario::open_scenario("billing-service.toml", catalog));
}
