#include "scenarios/share/plan/share_plan.h"

#include <algorithm>

#include "models/broker/config.h"
#include "models/client/config_table.h"
#include "scenarios/common/settings_text.h"
#include "scenarios/kafka/plan/client_settings.h"

namespace logquake::scenario {
namespace {

void read_group_settings(TableReader& table, const ClusterSettings& cluster,
                         ShareWorkload& workload) {
  const auto broker = broker_config_of(cluster);
  if (!broker) return;
  const auto& shares = broker->shares;
  if (shares.state_replication_factor > cluster.brokers)
    table.fail("type",
               Phrase("no share group will ever start, because __share_group_state needs {} "
                      "brokers; set share.coordinator.state.topic.replication.factor={} and "
                      "share.coordinator.state.topic.min.isr=1 in the cluster's properties",
                      shares.state_replication_factor, cluster.brokers));
  const auto report = shares.check(read_properties(settings_text(table, "group_properties").text));
  report_settings(table, "group_properties", UnknownSetting::fails, report);
  workload.group_settings = {report.settings.begin(), report.settings.end()};
  workload.group_settings.try_emplace("share.auto.offset.reset", "earliest");
  if (const auto config = shares.of_group(workload.group_settings)) workload.group_config = *config;
}

}  // namespace

ShareWorkload read_share_workload(TableReader& table, const ClusterSettings& cluster,
                                  const std::vector<ShareWorkload>& earlier) {
  ShareWorkload workload{table.path(), table.texts("topics")};
  if (cluster.brokers == 0 || !cluster.release.features.share_groups)
    table.fail("type", Phrase("share groups need a [cluster] of Kafka 4.2 or later"));
  if (workload.topics.empty()) table.fail("topics", Phrase("expected at least one topic"));
  const auto group = table.text("group", format("share-group-{}", earlier.size() + 1));
  workload.settings = read_client_settings(
      table, cluster, kafka::check_share_consumer_settings,
      with_defaults({{"group.id", group}}, java_client(cluster.release).consumer_defaults));
  if (const auto parsed = kafka::parse_share_consumer_config(workload.settings))
    workload.consumer = *parsed;
  if (std::ranges::count(earlier, workload.group(), &ShareWorkload::group) > 0)
    table.fail("group",
               Phrase("another workload has the share group {}; raise its `members` instead",
                      workload.group()));
  read_group_settings(table, cluster, workload);

  std::size_t number = 0;
  for (const auto& each : earlier) number += each.nodes.size();
  for (auto left = table.integer("members", 2, 1, 20); left > 0; --left)
    workload.nodes.push_back(format("sharer-{}", ++number));
  if (table.choice("runtime", {"model", "real"}, "model") == "real") workload.real.emplace();
  workload.processing = table.duration("processing", 0s);
  workload.stay = table.duration("stay", 0s);
  workload.fails_every = table.integer("fails_every", 0, 0, 1'000'000);
  workload.poison_every = table.integer("poison_every", 0, 0, 1'000'000);
  workload.commits_after_each_poll = table.boolean("commits_after_each_poll", false);
  const std::vector<std::string> responses{"exit", "ignore", "release", "reject"};
  const auto response = std::ranges::find(responses, table.choice("on_failure", responses, "exit"));
  if (response != responses.end())
    workload.on_failure = static_cast<ShareWorkload::OnFailure>(response - responses.begin());
  if (workload.on_failure >= ShareWorkload::OnFailure::release && !workload.consumer.is_explicit)
    table.fail("on_failure",
               Phrase("this needs share.acknowledgement.mode=explicit in `properties`"));
  return workload;
}

Link link_of(const ShareWorkload& workload) {
  Link link{Link::Kind::consumer, Phrase("share group {}", workload.group())};
  link.share_group = workload.group();
  for (const auto& topic : workload.topics) link.read_topic(topic);
  const auto values = workload.group_config.to_properties();
  for (const std::string name : {"share.auto.offset.reset", "share.record.lock.duration.ms",
                                 "share.delivery.count.limit", "share.isolation.level"})
    link.settings.push_back(
        {name, values.at(name), {{workload.table, "group_properties", name}}, "Kafka"});
  link.settings.front().real_default = "latest";
  link.components = {
      {{{workload.table, "group_properties"}},
       with_values(typed_settings(kafka::share_group_settings()), values)},
      {{{workload.table, "properties"}}, {number_setting("max.poll.records", "500", 1, 10'000)}}};
  link.components.back().settings.front().value =
      format("{}", workload.consumer.consumer.max_poll_records);
  return link;
}

}  // namespace logquake::scenario
