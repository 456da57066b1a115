// A property finds four mistakes in a C++ handler, and the corrected handlers pass.
// benchmarks/properties runs these tests under many RapidCheck seeds.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "harness/run/runner.h"
#include "harness/shrink/reduction.h"
#include "logquake/platform.h"
#include "logquake/test.h"

namespace logquake::property::handlers_test {
namespace {

std::string example() {
  return LOGQUAKE_SOURCE_DIR + "/examples/property-tests/billing-service.toml";
}

enum class Bug : std::uint8_t { none, commit_first, no_deduplication, own_transaction, plain_send };

services::Handler billing(Bug bug, bool sends) {
  return [bug, sends](services::Work& work) -> Status {
    const auto id = work.fields["id"];
    if (bug == Bug::commit_first) work.acknowledge();
    if (auto begun = bug == Bug::own_transaction ? Status() : work.begin(); !begun) return begun;
    const auto seen = work.sql("insert ignore into seen values (?)", {id});
    if (!seen) return seen.error();
    const bool is_new = seen->affected_rows > 0 || bug == Bug::no_deduplication;
    if (is_new) {
      const auto billed = work.sql("insert into ledger(id) values (?)", {id});
      if (!billed) return billed.error();
    }
    if (is_new && sends && bug != Bug::plain_send) {
      if (auto sent = work.send_by_outbox("receipts", id, work.fields); !sent) return sent;
    }
    if (auto committed = work.commit(); !committed) return committed;
    if (is_new && bug == Bug::plain_send) {
      if (auto sent = work.send("receipts", id, work.fields); !sent) return sent;
    }
    if (bug != Bug::commit_first) work.acknowledge();
    return {};
  };
}

void expect_billing_passes(Bug bug, bool sends = false) {
  const auto catalog = scenario::catalog_with({.handlers = {{"billing", billing(bug, sends)}}});
  const std::vector<std::string> with_receipts{"topic.+.name=receipts", "service.0.outbox_every=1s",
                                               "expect.0.to=receipts", "expect.0.match=value.id",
                                               "expect.0.times=at-least-once"};
  scenario::expect_steps_pass(scenario::open_scenario(
      example(), catalog, sends ? with_receipts : std::vector<std::string>()));
}

void expect_found(Bug bug, const std::string& harm) {
  const auto failed = scenario::property_fails_with(
      harm, [bug] { expect_billing_passes(bug, bug == Bug::plain_send); });
  EXPECT_TRUE(failed);
  EXPECT_TRUE(std::string_view(failed.message()).contains("handlers_test.cc:")) << failed.message();
}

TEST(HandlerMistakes, CommitBeforeTheWrite) { expect_found(Bug::commit_first, "data loss"); }
TEST(HandlerMistakes, NoDeduplication) { expect_found(Bug::no_deduplication, "more than once"); }
TEST(HandlerMistakes, MarkerInItsOwnTransaction) {
  expect_found(Bug::own_transaction, "never reached");
}
TEST(HandlerMistakes, SendOutsideItsTransaction) { expect_found(Bug::plain_send, "never reached"); }

/// Without it, the records never reach the table either.
TEST(HandlerMistakes, ShrinkingKeepsTheHandler) {
  const auto catalog =
      scenario::catalog_with({.handlers = {{"billing", billing(Bug::none, false)}}});
  const auto reductions = scenario::reductions_of(scenario::open_scenario(example(), catalog));

  EXPECT_FALSE(reductions.empty());
  for (const auto& each : reductions) EXPECT_NE(each.subject, "service.0") << each.sentence;
}

/// Both handlers die in the acknowledgement of their third record, and no `leads-to` is checked.
TEST(HandlerMistakes, AnAcknowledgementIsTheEndOfTheWorkOnlyIfNothingFollowsIt) {
  for (const auto bug : {Bug::none, Bug::commit_first}) {
    const auto catalog = scenario::catalog_with({.handlers = {{"billing", billing(bug, false)}}});
    auto document =
        scenario::open_scenario(
            example(), catalog,
            {"service.0.instances=1", "length=20s", "fault.+.on.fact=broker.offset-committed",
             "fault.0.on.occurrence=3", "fault.0.process_crash.node=billing-1"})
            .document;
    document.remove("expect");
    EXPECT_EQ(scenario::run(scenario::scenario_of(document, catalog), {}).report.verdict,
              bug == Bug::none ? report::Verdict::passed : report::Verdict::violated);
  }
}

RC_GTEST_PROP(CorrectHandlers, BillOnce, ()) { expect_billing_passes(Bug::none); }
RC_GTEST_PROP(CorrectHandlers, SendEveryReceipt, ()) { expect_billing_passes(Bug::none, true); }

}  // namespace
}  // namespace logquake::property::handlers_test
