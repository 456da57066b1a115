#include "scenarios/kafka/plan/pipeline.h"

#include <algorithm>

#include "models/broker/config_table.h"
#include "models/client/config_table.h"
#include "scenarios/common/zookeeper_settings.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/kafka/plan/client_profile.h"
#include "scenarios/kafka/plan/planned_brokers.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

std::string client_value(const kafka::Config& config, std::string_view name,
                         const char* otherwise) {
  const auto found = config.find(name);
  return found == config.end() ? otherwise : lower_case(trimmed_value(found->second));
}

void add_client_setting(Link& link, const char* name, std::string value,
                        std::vector<SettingPlace> levels, const std::string& library) {
  for (auto& level : levels) level.name += name;
  link.settings.push_back({name, std::move(value), std::move(levels), library});
}

Link group_link(const ConsumerGroupPlan& group, const std::string& java) {
  const auto& workload = group.workload;
  const auto& library = workload.library.empty() ? java : workload.library;
  Link link{Link::Kind::consumer, Phrase("group {}", workload.config.at("group.id"))};
  for (const auto& topic : workload.topics) link.read_topic(topic);
  add_consumer(link, workload.config, {{group.table, "properties"}}, library);
  if (workload.library.empty()) link.settings[0].real_default = "latest";
  if (!workload.to.empty()) {
    link.settings[1].library = "a workload with `to`";
    link.write_topic(workload.to);
    add_producer(link, workload.producer, {{group.table, "producer_properties"}}, library);
  }
  const bool commits = !workload.to.empty() || workload.commits_after_each_poll ||
                       client_value(workload.config, "enable.auto.commit", "") != "false";
  const bool commits_unprocessed =
      workload.commits_received ||
      workload.after_failure == ConsumeWorkload::AfterFailure::commit_and_close;
  link.consumption = {
      .commits_early = commits_unprocessed                ? causes::auto_commit
                       : !workload.in_background          ? causes::none
                       : workload.commits_after_each_poll ? causes::early_commit
                                                          : causes::auto_commit,
      .is_awaited = group.is_awaited && commits,
      .is_transactional = workload.producer.contains("transactional.id"),
      .reads_committed = client_value(workload.config, "isolation.level", "") == "read_committed"};
  return link;
}

}  // namespace

void add_producer(Link& link, const kafka::Config& config, const std::vector<SettingPlace>& levels,
                  const std::string& library) {
  link.producers.push_back({levels});
  // Other settings, such as acks=1, switch idempotence off.
  const auto parsed = kafka::parse_producer_config(config);
  auto effective = config;
  if (parsed) effective["enable.idempotence"] = format("{}", parsed->enable_idempotence);
  link.components.push_back(
      {levels, with_values(typed_settings(kafka::producer_settings()), effective)});

  add_client_setting(link, "acks", client_value(config, "acks", "all"), levels, library);
  if (parsed)
    add_client_setting(
        link, "enable.idempotence", format("{}", parsed->enable_idempotence), levels,
        library + (parsed->enable_idempotence || config.contains("enable.idempotence")
                       ? ""
                       : " with these acks and retries"));
}

void add_consumer(Link& link, const kafka::Config& config, const std::vector<SettingPlace>& levels,
                  const std::string& library) {
  link.components.push_back(
      {levels, with_values(typed_settings(kafka::consumer_settings()), config)});
  link.consumers.push_back({levels, config.contains("group.id") ? config.at("group.id") : ""});
  for (const auto& [name, usual] : {std::pair("auto.offset.reset", "latest"),
                                    {"enable.auto.commit", "true"},
                                    {"isolation.level", "read_uncommitted"}})
    add_client_setting(link, name, client_value(config, name, usual), levels, library);
}

void describe_workloads(const KafkaPlan& plan, Pipeline& pipeline) {
  pipeline.internal_topics.insert(
      {"__consumer_offsets", "__transaction_state", "__share_group_state", "_schemas"});
  const auto library = java_client(plan.cluster.release).library;
  std::map<std::string, int> producers;
  for (const auto& workload : plan.produce) {
    const int number = ++producers[workload.topic];
    Link link{Link::Kind::producer,
              Phrase("producer{} of {}", number > 1 ? format(" {}", number) : "", workload.topic)};
    link.write_topic(workload.topic);
    add_producer(link, workload.config, {{workload.table, "properties"}},
                 workload.library.empty() ? library : workload.library);
    pipeline.add(std::move(link));
  }
  for (const auto& group : plan.consume) pipeline.add(group_link(group, library));
}

void describe_topics(const KafkaPlan& plan, Pipeline& pipeline) {
  for (std::size_t at = 0; at < plan.operations.topics.size(); ++at) {
    const auto& topic = plan.operations.topics[at];
    const auto table = format("topic.{}", at);
    // It exists before a connector could create it.
    auto& store = pipeline.stores[topic_id(topic.name)] = {.is_declared = true};
    if (topic.replication > 0)
      store.settings.push_back(
          {"replication.factor", std::to_string(topic.replication), {{table, "", "replicas"}}});
    for (const auto& [name, value] : topic.configs)
      store.settings.push_back({name, value, {{table, "properties", name}}});

    // What the topic does not set is changed at the brokers.
    auto own = with_values(typed_settings(kafka::topic_settings()), topic.configs);
    std::erase_if(own, [](const TypedSetting& each) { return each.value.empty(); });
    store.components.push_back({{{table, "properties"}}, std::move(own)});
    if (topic.replication > 0)
      store.components.push_back({{{table, ""}},
                                  {{.name = "replicas",
                                    .type = TypedSetting::Type::count,
                                    .value = std::to_string(topic.replication)}}});
  }
  pipeline.hosts.insert(
      {"cluster",
       {{{"cluster", "properties"}},
        with_values(typed_settings(kafka::broker_settings()), plan.broker_settings)}});
  for (const auto& [number, table] : plan.broker_tables) {
    auto own = with_values(typed_settings(kafka::broker_settings()),
                           plan.own_broker_texts.at(number).values());
    std::erase_if(own, [](const TypedSetting& each) { return each.value.empty(); });
    pipeline.hosts.insert({"cluster", {{{table, "properties"}}, std::move(own)}});
  }
  if (const auto servers = zookeeper::parse_zoo_cfg(plan.cluster.zoo_cfg);
      servers && !plan.cluster.release.features.kraft)
    pipeline.hosts.insert({"cluster", {{{"cluster", "zoo_cfg"}}, typed_zoo_cfg(*servers)}});
  const auto brokers = brokers_of(plan);
  const auto of_brokers = [&plan](const std::string& name, const auto& value,
                                  const char* prefix = "") {
    return EffectiveSetting{name,
                            format("{}", value),
                            {{"cluster", "properties", prefix + name}},
                            "Kafka " + plan.cluster.release.name};
  };
  const std::array defaults{
      of_brokers("replication.factor", brokers.default_replication_factor, "default."),
      of_brokers("min.insync.replicas", brokers.topic_defaults.min_insync_replicas),
      of_brokers("unclean.leader.election.enable",
                 brokers.topic_defaults.unclean_leader_election_enable)};
  for (auto& [id, store] : pipeline.stores) {
    if (id.kind != StoreId::Kind::topic) continue;
    store.host = "cluster";
    for (const auto& each : defaults) {
      if (std::ranges::count(store.settings, each.name, &EffectiveSetting::name) == 0)
        store.settings.push_back(each);
    }
  }
}

}  // namespace logquake::scenario
