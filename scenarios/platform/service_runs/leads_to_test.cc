// `leads-to` holds for a correct service, and breaks for each way to get it wrong.
#include <gtest/gtest.h>

#include <string>

#include "scenarios/platform/service_runs/pipelines_testing.h"

namespace logquake::scenario::runs {
namespace {

const std::string store_order = "insert into orders values ({id})";

/// A listener does `steps` for each of twenty orders. Its table has no key.
Played storing(const std::string& steps, std::string_view keys = "", std::string_view faults = "") {
  return Played(one_broker + twenty_orders +
                format(R"toml(
[[database]]
name = "shop"
sql = "create table orders(id int)"
[[service]]
name = "store"
database = "shop"
[[service.listener]]
topics = ["orders"]
properties = "auto.offset.reset=earliest\nsession.timeout.ms=6000"
do = '''
{}
'''
[[expect]]
checker = "leads-to"
from = "orders"
{}
{}
)toml",
                       steps,
                       keys.starts_with("to")
                           ? std::string(keys)
                           : format("to = \"shop.orders\"\nmatch = \"value.id:id\"\n{}", keys),
                       faults));
}

TEST(LeadsTo, HoldsWhereEveryRecordBecomesARow) {
  const auto run = storing(store_order, "times = \"once\"\nwithin = \"1s\"\nin_order = true");

  EXPECT_EQ(run.trouble(), "");
  EXPECT_EQ(columns_to(run, "table shop.orders"), "20: 20 once");
}

TEST(LeadsTo, BreaksForAMissingRow) {
  const auto steps = store_order + "\ndelete from orders where id = 13";

  EXPECT_TRUE(has(storing(steps).trouble(),
                  "1 of 20 acknowledged records of topic orders never reached table shop.orders; "
                  "for example \"13\""));
  EXPECT_EQ(storing(steps, "times = \"at-most-once\"").trouble(), "");
}

TEST(LeadsTo, BreaksForASecondRowOnlyUnderOnce) {
  const auto twice = store_order + "\n" + store_order;

  EXPECT_EQ(storing(twice).trouble(), "");
  EXPECT_TRUE(has(storing(twice, "times = \"once\"").trouble(), "20 of 20 acknowledged records"));
}

TEST(LeadsTo, NamesTheRedeliveryBehindADuplicate) {
  const auto run = storing(store_order + "\nwork 190ms", "times = \"once\"",
                           "[[fault]]\non = { fact = \"database.row-inserted\", occurrence = 5 "
                           "}\nprocess_crash = { node = \"store-1\" }");

  EXPECT_TRUE(has(run.trouble(), "read again from its last committed offset")) << run.trouble();
}

TEST(LeadsTo, BreaksForARowWithoutAnInput) {
  EXPECT_TRUE(has(storing(store_order + "\ninsert into orders values (99)").trouble(),
                  "that no input of topic orders matches; for example \"99\""));
}

TEST(LeadsTo, BreaksForALateRow) {
  EXPECT_TRUE(has(storing("work 500ms\n" + store_order, "within = \"1s\"").trouble(),
                  "took longer than 1s"));
}

TEST(LeadsTo, DoesNotPassAMisspeltName) {
  const auto trouble_of = [](std::string_view keys) {
    return storing(store_order, keys).trouble();
  };

  EXPECT_TRUE(has(trouble_of("to = \"shop.ordres\""), "there is no table shop.ordres"));
  EXPECT_TRUE(has(trouble_of("to = \"shop.orders\"\nmatch = \"value.id:di\""), "has no column di"));
  EXPECT_TRUE(has(trouble_of("to = \"shop.orders\"\nmatch = \"value.di:id\""), "has \"value.di\""));
  EXPECT_TRUE(
      has(trouble_of("to = \"shop.orders\"\nmatch = \"id:id\""), "expected \"key\", \"value\""));
}

TEST(LeadsTo, SelectsInputsWithWhere) {
  const auto steps = store_order + "\ndelete from orders where id > 9";
  const auto with = [&steps](std::string_view where) {
    return storing(steps, format("where = {}", where));
  };

  EXPECT_EQ(columns_to(with("'value.id < 10'"), "table shop.orders"),
            "20: 9 once, 11 removed (match)");
  EXPECT_EQ(with(R"(['key ~ ^\d$', 'header.kind != "a b"', 'value.id >= 0.5'])").trouble(), "");
  EXPECT_TRUE(has(with("'value.id <= 10'").trouble(), "1 of 20 acknowledged records"));
  EXPECT_TRUE(has(with("{ value.id = 3 }").trouble(), "its input does not have value.id = 3"));
  EXPECT_TRUE(has(with("'value.di = 3'").trouble(), "no input of topic orders has value.di = 3"));
}

TEST(LeadsTo, SelectsOutputsWithOutputWhere) {
  const auto steps = store_order + "\ninsert into orders values (99)";

  EXPECT_EQ(storing(steps, "output_where = 'id != 99'").trouble(), "");
  EXPECT_TRUE(has(storing(steps, "output_where = 'di != 99'").trouble(), "has no column di"));
}

TEST(LeadsTo, FollowsATableIntoATopic) {
  const Played run(one_broker + ten_items() + capture_of_items() +
                   "[[expect]]\nchecker = \"leads-to\"\nfrom = \"shop.items\"\n"
                   "to = \"cdc.shop.items\"\nmatch = \"id:key.payload.id\"\ntimes = \"once\"\n");

  EXPECT_EQ(run.trouble(), "");
  EXPECT_EQ(run.report.flows.at(0).kind, report::PipelineStage::leads_to);
  EXPECT_EQ(run.report.flows.at(0).delivered, 10);
}

}  // namespace
}  // namespace logquake::scenario::runs
