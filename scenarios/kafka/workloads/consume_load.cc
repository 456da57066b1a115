#include <string>
#include <utility>

#include "models/client/library_behaviour.h"
#include "models/client/topic_pattern.h"
#include "scenarios/common/key_choices.h"
#include "scenarios/common/limits.h"
#include "scenarios/common/settings_text.h"
#include "scenarios/kafka/plan/client_settings.h"
#include "scenarios/kafka/workloads/consume_workload.h"
#include "scenarios/kafka/workloads/workload_clients.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

std::vector<KeyChoice> consume_keys() {
  const ConsumeWorkload usual;
  return {
      {"topics", "a list of texts", std::string(needed_key),
       "the topics that the group subscribes to; with `group.protocol=consumer` also `^regex`, of "
       "whose matches only declared topics are checked"},
      text_key("group", "group-N", "the group's name, `group.id`"),
      number_key("members", 1, most_members, "1", "how many consumers the group has"),
      duration_key("processing", usual.processing,
                   "how long a consumer takes to process the records of one poll"),
      boolean_key("per_record", usual.per_record,
                  "whether `processing` is the time for each record, so that a smaller "
                  "`max.poll.records` shortens the time between polls"),
      boolean_key("commits_after_each_poll", usual.commits_after_each_poll,
                  "whether a consumer commits the processed records before it polls again; for "
                  "`enable.auto.commit=false`"),
      boolean_key("in_background", usual.in_background,
                  "whether a separate thread processes the records: the consumer keeps polling "
                  "and may commit unprocessed records"),
      number_key("fails_every", 0, most_rounds, "0",
                 "the handler throws once in this many records; 0: never. It needs `per_record`"),
      duration_key("stay", usual.stay,
                   "how long a member stays before a new one replaces it; 0: forever"),
      boolean_key("awaited", true,
                  "whether the run waits at the end until the group's consumer lag is 0"),
      boolean_key("has_offsets", false,
                  "whether the group has run before: its topics exist, and it has committed offset "
                  "0. On a settled platform every group has, unless you write false"),
      text_key("to", "", "a topic to which each record is copied before its offset is committed"),
      file_key("producer_properties",
               "producer.properties for `to`. With a `transactional.id`, to which each member "
               "appends its name, the copies and the offsets are one transaction"),
      text_key("library", "",
               "the client library, whose defaults and behaviour apply, such as `sarama` or "
               "`kafka-python 2.0.2`"),
      text_key("runtime", "model",
               "\"real\" runs the library's own code instead of its model; see `logquake setup`"),
      {"variables", "a list of texts", "",
       "files that define the constants and variables in `properties`, or `NAME=value`"},
      file_key(
          "properties",
          "consumer.properties; `auto.offset.reset` defaults to `earliest` without a `library`")};
}

/// Who switches auto-commit off is taken to commit after processing.
void apply_commit_behaviour(TableReader& parameters, const ClientProfile& profile,
                            const PropertiesText& properties, ConsumeWorkload& workload) {
  using AutoCommit = config::ClientLibrary::AutoCommit;
  const auto consumer = kafka::parse_consumer_config(workload.config);
  if (!consumer || !workload.to.empty()) return;
  if (workload.library.empty()) {
    if (!consumer->enable_auto_commit && !parameters.has("commits_after_each_poll"))
      parameters.problems().inform(
          parameters.place(),
          "this group never commits an offset, because auto-commit is off; if your consumer "
          "commits, add commits_after_each_poll = true");
    return;
  }
  if (!parameters.has("commits_after_each_poll")) {
    workload.commits_whole_fetches =
        consumer->enable_auto_commit && profile.chosen.auto_commit == AutoCommit::each_batch;
    workload.commits_after_each_poll =
        !consumer->enable_auto_commit || workload.commits_whole_fetches;
  }
  const bool commits_received = profile.chosen.auto_commit == AutoCommit::received ||
                                (profile.chosen.auto_commit == AutoCommit::unless_asked &&
                                 boolean_value(properties.values()["enable.auto.commit"]) == true);
  if (!consumer->enable_auto_commit || !commits_received ||
      boolean_value(properties.values()["enable.auto.offset.store"]) == false)
    return;
  workload.commits_received = consumer->auto_commit_interval;
  if (consumer->auto_commit_interval == Duration::zero())
    workload.config.erase("auto.commit.interval.ms");
  if (!parameters.has("processing")) workload.processing = 20ms;  // chosen: a database write
}

void read_failures(TableReader& parameters, const ClientProfile& profile,
                   ConsumeWorkload& workload) {
  using enum ConsumeWorkload::AfterFailure;
  workload.fails_every = parameters.integer("fails_every", 0, 0, most_rounds);
  if (workload.fails_every == 0) return;
  if (!workload.per_record || workload.in_background || !workload.to.empty())
    parameters.fail("fails_every",
                    Phrase("expected `per_record`, and neither `in_background` nor `to`"));
  const auto consumer = kafka::parse_consumer_config(workload.config);
  if (!consumer) return;
  const bool commits_last_poll =
      workload.commits_received ||
      (consumer->enable_auto_commit && consumer->client.library->commits_last_poll_at_close);
  workload.after_failure = profile.chosen.retries_failed_handler ? retry
                           : commits_last_poll                   ? commit_and_close
                                                                 : close;
}

void read_copying(TableReader& parameters, const ClusterSettings& cluster,
                  const ClientProfile& profile, ConsumeWorkload& workload) {
  workload.to = parameters.text("to");
  parameters.know("producer_properties");
  if (workload.to.empty()) {
    if (parameters.has("producer_properties"))
      parameters.fail("producer_properties", Phrase("expected a topic in `to`, found none"));
    return;
  }
  workload.producer = read_producer(parameters, cluster, {}, "producer_properties", &profile);
  if (boolean_value(workload.config.try_emplace("enable.auto.commit", "false").first->second) !=
      false)
    parameters.fail(
        "to",
        Phrase("a consumer that copies commits by itself: expected enable.auto.commit=false"));
  if (std::ranges::count(workload.topics, workload.to) > 0)
    parameters.fail("to", Phrase("expected a topic that the group does not read"));
  if (workload.in_background || workload.commits_after_each_poll)
    parameters.fail("to", Phrase("expected neither `in_background` nor `commits_after_each_poll`"));
}

/// The checkers follow topics by name, so the declared topics that a ^regex matches are named too.
void name_matched_topics(TableReader& parameters, KafkaPlan& plan, ConsumeWorkload& workload) {
  for (const auto& name : std::vector(workload.topics)) {
    if (!name.starts_with('^')) continue;
    const auto pattern = kafka::TopicPattern::parse(name);
    if (!pattern) return parameters.fail("topics", pattern.error().message);
    if (const auto config = kafka::parse_consumer_config(workload.config);
        config && !config->uses_consumer_protocol)
      return parameters.fail("topics",
                             Phrase("a regular expression needs group.protocol=consumer"));
    for (const auto& topic : plan.operations.topics) {
      if (pattern->matches(topic.name) && std::ranges::count(workload.topics, topic.name) == 0)
        workload.topics.push_back(topic.name);
    }
  }
}

void read_group(TableReader& parameters, KafkaPlan& plan, DatabaseUsers&) {
  ConsumerGroupPlan group{.table = parameters.path()};
  const auto properties = read_properties(settings_text(parameters, "properties").text);
  const auto* written = properties.find("group.id");
  const auto usual =
      written == nullptr ? format("group-{}", plan.consume.size() + 1) : written->value;
  const auto name = parameters.text("group", usual);
  if (written != nullptr && written->value != name) {
    parameters.fail("group", Phrase("the group is \"{}\" here and \"{}\" in the properties", name,
                                    written->value));
  }
  group.members = static_cast<int>(parameters.integer("members", 1, 1, most_members));
  group.is_awaited = parameters.boolean("awaited", true);
  auto& workload = group.workload;
  workload.topics = parameters.texts("topics");
  if (workload.topics.empty()) parameters.fail("topics", Phrase("expected at least one topic"));
  workload.processing = parameters.duration("processing", workload.processing);
  workload.commits_after_each_poll = parameters.boolean("commits_after_each_poll", false);
  workload.in_background = parameters.boolean("in_background", false);
  if (workload.in_background && workload.processing <= Duration::zero())
    parameters.fail("in_background", Phrase("expected a `processing` time above 0, found none"));
  workload.per_record = parameters.boolean("per_record", false);
  if (workload.per_record && workload.processing <= Duration::zero())
    parameters.fail("per_record", Phrase("expected a `processing` time above 0, found none"));
  workload.stay = parameters.duration("stay", workload.stay);
  auto profile = read_profile(parameters, plan.cluster);
  profile.consumer_defaults.try_emplace("auto.offset.reset", "earliest");
  // Without `per_record`, `processing` is the time for all records that have arrived together.
  if (!workload.per_record) profile.consumer_defaults.erase("max.poll.records");
  workload.library = parameters.text("library");
  workload.config =
      read_consumer(parameters, plan.cluster, {{"group.id", name}}, &profile, &properties);
  name_matched_topics(parameters, plan, workload);
  // A group cannot have offsets on a cluster that cannot create their topic.
  const auto replicas = plan.broker_settings.find("offsets.topic.replication.factor");
  const bool can_store_offsets =
      (replicas == plan.broker_settings.end()
           ? 3
           : whole_number_value(replicas->second).value_or(1)) <= plan.cluster.brokers;
  group.is_new = !parameters.boolean("has_offsets", true);
  if (parameters.boolean("has_offsets", false) && can_store_offsets) {
    for (const auto& topic : workload.topics) {
      if (!topic.starts_with('^')) plan.operations.known_groups[name].insert(topic);
    }
  }
  read_copying(parameters, plan.cluster, profile, workload);
  apply_commit_behaviour(parameters, profile, properties, workload);
  read_failures(parameters, profile, workload);
  workload.real = read_real_library(parameters, profile);
  if (const auto why = why_never_real(workload); workload.real && !why.empty())
    parameters.fail("runtime", why);
  if (group.members > 1 && workload.config.contains("group.instance.id")) {
    parameters.fail(
        "members",
        Phrase("members with the same group.instance.id fence each other forever: expected "
               "one member, or a [[workload]] for each"));
  }
  plan.consume.push_back(std::move(group));
}

std::vector<LoadClient> members(const KafkaPlan& plan) {
  std::vector<LoadClient> clients;
  for (const auto& group : plan.consume) {
    for (int member = 0; member < group.members; ++member) {
      clients.emplace_back([&group](std::shared_ptr<Progress> progress) {
        return consume_client(group.workload, std::move(progress));
      });
    }
  }
  return clients;
}

}  // namespace

WorkloadType consume_load() {
  return {.name = "consume",
          .about = "the members of a consumer group read topics",
          .keys = consume_keys(),
          .client = "consumer",
          .counts = "records read",
          .is_awaited = false,
          .read = read_group,
          .clients = members};
}

}  // namespace logquake::scenario
