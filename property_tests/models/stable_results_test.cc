// The result of a drawn pipeline is final, and its causes are the real ones.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/document/document.h"
#include "harness/run/runner.h"
#include "harness/scenario/run_facts.h"
#include "harness/testing/drawn_case.h"
#include "models/broker/topic_facts.h"
#include "property_tests/gen/careless_pipelines.h"
#include "property_tests/models/ledger_oracle.h"
#include "scenarios/kits/services_kit.h"
#include "scenarios/platform/kafka_kit.h"

namespace logquake::property {
namespace {

/// By the flow's ends: "topic orders -> group billing".
using FlowTexts = std::map<std::string, std::string>;

bool has_part(const std::string& text, std::string_view part) {
  return text.find(part) != std::string::npos;
}

/// Without the flows to `ignored` targets. Compaction never ends, so its records count as stored,
/// and as missed by a reader that never got them.
FlowTexts flow_counts_of(const report::RunReport& report, const std::set<std::string>& ignored) {
  FlowTexts counts;
  for (auto flow : report.flows) {
    const auto target = flow.to == format("group {}", odd_group) ? "group billing" : flow.to;
    if (ignored.contains(target)) continue;
    if (target == "topic orders") flow.delivered += std::exchange(flow.removed, 0);
    if (flow.from == "topic orders") flow.lost += std::exchange(flow.removed, 0);
    counts[format("{} -> {}", flow.from, target)] =
        format("{}: {} once, {} duplicated, {} lost, {} stale, {} pending, {} removed", flow.total,
               flow.delivered, flow.duplicated, flow.lost, flow.stale, flow.pending, flow.removed);
  }
  return counts;
}

/// A bulk source sends its table again for as long as the run lasts.
std::set<std::string> endless_targets(const std::string& text) {
  if (!has_part(text, "\"bulk\"")) return {};
  return {"topic items", "dwh", "table copy.items"};
}

/// Any other traffic shifts the races between writes and a poll, a snapshot, a joining member or
/// an operator who stops a replica. So the number of versions that a connector sees varies, and so
/// does the size of these harms.
void even_out_races(report::RunReport& report) {
  const std::set<std::string> races{"auto.offset.reset=latest",
                                    "at-least-once offset commits",
                                    "mode=incrementing",
                                    "a polling JDBC source",
                                    "insert.mode=insert",
                                    "a snapshot",
                                    "STOP SLAVE"};
  for (auto& flow : report.flows) {
    for (const auto& cause : flow.causes) {
      if (!races.contains(cause.allowed_by) || cause.harm == report::Harm::filtering) continue;
      auto& column = cause.harm == report::Harm::loss         ? flow.lost
                     : cause.harm == report::Harm::duplicates ? flow.duplicated
                                                              : flow.stale;
      column -= cause.count;
      flow.delivered += cause.count;
    }
  }
}

/// Replaces each `from` by `to`. False if the text has none.
bool replace_in(std::string& text, std::string_view from, std::string_view to) {
  const bool has_any = has_part(text, from);
  for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
    text.replace(at, from.size(), to);
  return has_any;
}

std::string without_faults(std::uint64_t number, PipelineVariant variant = {}) {
  variant.has_faults = false;
  auto text = careless_pipeline(number, variant);
  replace_in(text, "stay = \"5s\"", "");  // such members may vanish as if they had crashed
  return text;
}

/// How a user corrects a cause in a drawn pipeline. All entries that apply are taken.
struct Correction {
  std::string_view cause;  // a part of the name in the verdict
  std::string_view from;
  std::string_view to;
};

const std::vector<Correction> corrections{
    {"acks=1", "acks=1", "acks=all"},
    {"acks=0", "acks=0", "acks=all"},
    {"enable.idempotence=false", "enable.idempotence=false", "enable.idempotence=true"},
    {"unclean.leader.election.enable", "unclean.leader.election.enable=true", ""},
    {"auto.offset.reset=latest", "auto.offset.reset=latest", "auto.offset.reset=earliest"},
    {"auto.offset.reset=latest", "heartbeat.interval.ms=1000",
     "heartbeat.interval.ms=1000\nauto.offset.reset=earliest"},
    {"cleanup.policy=compact", "cleanup.policy=compact", "cleanup.policy=delete"},
    {"insert.mode=insert", R"("insert.mode": "insert")",
     R"("insert.mode": "upsert", "pk.mode": "record_value", "pk.fields": "id")"},
    {"a null key or value", "keys = 0", "keys = 5"},
    {"a polling JDBC source", "delete from items where", "select * from items where"},
    {"transforms.unwrap", "delete from items where", "select * from items where"},
    {"a newer value", "update items set amount = amount + 100 where", "select * from items where"},
    {"a newer value", "delete from items where", "select * from items where"},
    {"mode=bulk", "\"bulk\"", "\"timestamp+incrementing\""},
    {"mode=incrementing", "\"incrementing\"", "\"timestamp+incrementing\""},
    {"no dead_letter_exchange", "name = \"mails\"",
     "name = \"mails\"\ndead_letter_exchange = \"amq.fanout\""},
    {"dead_letter_exchange=amq.fanout", "requeue = false", "requeue = true"},
    {"a listener without a dead letter topic", "attempts = 2", "attempts = 2\ndead_letters = true"},
    {"mandatory=false", "ordre.*", "order.*"},
    {"STOP SLAVE", "STOP SLAVE", "select 1"},
    {"replication that stopped", "delete from shop.items where id = 1", "select 1"},
    {"replication that stopped", "binlog_format=ROW", "binlog_format=ROW\nsync_binlog=1"},
    {"sync_binlog=0", "binlog_format=ROW", "binlog_format=ROW\nsync_binlog=1"},
    {"min.insync.replicas=1", "brokers = 3\nproperties = '''",
     "brokers = 3\nproperties = '''\nmin.insync.replicas=2"},
    {"a replica that diverged", "binlog_format=ROW", "binlog_format=ROW\nsync_binlog=1"},
    {"a replica that diverged", "delete from shop.items where id = 1", "select 1"},
    {"enable.idempotence=false", "acks=1", "acks=all"},  // which switches idempotence off
    {"a snapshot", R"("topic.prefix": "cdc")",
     R"("topic.prefix": "cdc", "snapshot.mode": "no_data")"},
    {"enable.idempotence=false", "[connect]\nproperties = \"",
     "[connect]\nproperties = \"producer.enable.idempotence=true\\n"},
    {"pk.fields=owner", R"("pk.fields": "owner")", R"("pk.fields": "id")"},
};

class StableResults : public ::testing::TestWithParam<std::uint64_t> {
 protected:
  StableResults() { catalog_.add(scenario::kafka_kit()).add(scenario::services_kit()); }

  /// Two halves, for two cores. LOGQUAKE_PROPERTY_SIZE=30 makes it 3,000 pipelines.
  static std::vector<std::uint64_t> numbers() {
    const char* size = std::getenv("LOGQUAKE_PROPERTY_SIZE");
    const auto last = 100 * (size == nullptr ? 1 : std::strtoull(size, nullptr, 10));
    std::vector<std::uint64_t> all;
    for (auto number = GetParam(); number <= last; number += 2) all.push_back(number);
    return all;
  }

  static std::string trace_of(std::uint64_t number, const std::string& text) {
    return format("pipeline {}; run it with --seed {}:\n{}", number, number, text);
  }

  report::RunReport run_text(const std::string& text, const scenario::RunRequest& request) const {
    scenario::Problems problems("drawn.toml");
    return run(scenario::scenario_of(parse_document(text, problems).value(), catalog_), request)
        .report;
  }

  scenario::Catalog catalog_;
};

TEST_P(StableResults, StayTheSameForTenMoreMinutes) {
  int lost_flows = 0;
  auto all = numbers();
  if (GetParam() == 1) all.push_back(183);  // only its leader has compacted a duplicate away
  for (const auto number : all) {
    const auto text = careless_pipeline(number);
    SCOPED_TRACE(trace_of(number, text));
    LedgerOracle at_the_end;
    LedgerOracle later;

    const auto first = run_text(
        text, {.seed = number, .watch = [&](sim::Simulation& run) { at_the_end.watch(run); }});
    const auto second = run_text(text, {.seed = number,
                                        .watch = [&](sim::Simulation& run) { later.watch(run); },
                                        .linger = Duration(std::chrono::minutes(10))});

    EXPECT_EQ(first.verdict, second.verdict) << first.stop << "\n" << second.stop;
    const auto ignored = endless_targets(text);
    EXPECT_EQ(flow_counts_of(first, ignored), flow_counts_of(second, ignored));
    for (const auto& flow : first.flows) {
      if (flow.kind == report::PipelineStage::route || ignored.contains(flow.to) ||
          (flow.to == "topic orders" && has_part(text, "compact")) || !flow.not_checked.empty() ||
          !later.counts().contains(flow.to) || !at_the_end.counts().contains(flow.to))
        continue;
      // What arrives later was pending, whatever the ledger's rules say.
      EXPECT_LE(at_the_end.counts().at(flow.to).missing - later.counts().at(flow.to).missing,
                flow.pending)
          << flow.to;
      lost_flows += flow.lost > 0 ? 1 : 0;
    }
  }
  EXPECT_GT(lost_flows, 0);
}

TEST_P(StableResults, DoNotDependOnTextOrOnAnUnrelatedTopic) {
  for (const auto number : numbers()) {
    using Text = PipelineVariant::Text;
    auto plain = run_text(without_faults(number, {.text = Text::plain}), {.seed = number});
    const auto text = without_faults(number, {.text = Text::odd, .has_bystander = true});
    SCOPED_TRACE(trace_of(number, text));

    auto odd = run_text(text, {.seed = number});

    EXPECT_EQ(plain.verdict, odd.verdict) << plain.stop << "\n" << odd.stop;
    even_out_races(plain);
    even_out_races(odd);
    auto ignored = endless_targets(text);
    ignored.insert({"topic audit", "group auditors", "topic items", "dwh"});
    EXPECT_EQ(flow_counts_of(plain, ignored), flow_counts_of(odd, ignored));
  }
}

TEST_P(StableResults, StartWithTheDeclaredTopics) {
  int connect_topics = 0;
  for (const auto number : numbers()) {
    auto text = careless_pipeline(number, {.has_faults = false, .declares_connect_topics = true});
    replace_in(text, "length = \"12s\"", "length = \"1s\"");
    SCOPED_TRACE(trace_of(number, text));
    std::map<std::string, kafka::TopicCreated> created;
    bool has_started = false;
    const auto hear = [&](const sim::TraceEvent& event) {
      const auto* began = event.as<scenario::PhaseBegan>();
      has_started = has_started || (began != nullptr && began->phase == "load");
      const auto* topic = event.as<kafka::TopicCreated>();
      if (topic != nullptr && !has_started) created[topic->topic] = *topic;
    };

    run_text(text,
             {.seed = number, .watch = [&](sim::Simulation& run) { run.trace().subscribe(hear); }});

    scenario::Problems problems("drawn.toml");
    const auto document = parse_document(text, problems).value();
    const auto* topics = document.find("topic");
    if (topics == nullptr) continue;
    for (const auto& topic : topics->elements()) {
      const auto& name = topic.find("name")->text();
      ASSERT_TRUE(created.contains(name)) << name;
      if (const auto* partitions = topic.find("partitions")) {
        EXPECT_EQ(created[name].partitions, partitions->integer()) << name;
      }
      const auto* properties = topic.find("properties");
      std::istringstream lines(properties == nullptr ? "" : properties->text());
      for (std::string line; std::getline(lines, line);)
        EXPECT_NE(created[name].configs.find(line), std::string::npos) << name << ": " << line;
      connect_topics += name == "connect-offsets" ? 1 : 0;
    }
  }
  EXPECT_GT(connect_topics, 0);
}

TEST_P(StableResults, NameCausesWhoseRemovalHelps) {
  std::map<std::string, int> tested;
  for (const auto number : numbers()) {
    const auto text = careless_pipeline(number);
    SCOPED_TRACE(trace_of(number, text));
    const auto first = run_text(text, {.seed = number});
    std::set<std::string> causes;
    for (const auto& flow : first.flows) {
      for (const auto& cause : flow.causes) {
        // Pending data has a reason, such as a failed task, but no setting allows it.
        if (cause.harm != report::Harm::outage) causes.insert(cause.allowed_by);
      }
    }
    for (const auto& cause : causes) {
      // A cause that is no setting of the pipeline is a fault.
      auto corrected = text;
      bool is_setting = false;
      for (const auto& each : corrections)
        is_setting = (has_part(cause, each.cause) && replace_in(corrected, each.from, each.to)) ||
                     is_setting;
      if (!is_setting) corrected = without_faults(number);

      const auto second = run_text(corrected, {.seed = number});

      ++tested[is_setting ? cause : cause + ", without faults"];
      for (const auto& flow : second.flows) {
        EXPECT_TRUE(std::ranges::none_of(
            flow.causes, [&](const report::FlowCause& each) { return each.allowed_by == cause; }))
            << "the cause stays: " << cause << ", in " << flow.to << " of\n"
            << corrected;
      }
    }
  }
  for (const auto& [cause, count] : tested) std::cout << count << " times: " << cause << '\n';
  EXPECT_GT(tested.size(), 10U);
}

INSTANTIATE_TEST_SUITE_P(Pipelines, StableResults, ::testing::Values(1, 2));

}  // namespace
}  // namespace logquake::property
