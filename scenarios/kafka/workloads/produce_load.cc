#include <string>
#include <utility>

#include "scenarios/common/key_choices.h"
#include "scenarios/common/limits.h"
#include "scenarios/kafka/plan/client_settings.h"
#include "scenarios/kafka/workloads/produce_workload.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

std::vector<KeyChoice> produce_keys() {
  const ProduceWorkload usual;
  return {
      text_key("topic", needed_key, "where the records go"),
      number_key("count", 0, most_rounds, "0", "how many rounds; 0: until the length is over"),
      duration_key("every", usual.every, "from one round to the next"),
      duration_key("after", usual.after, "how long after the load begins the first record comes"),
      number_key("keys", 0, most_keys, format("{}", usual.keys),
                 "how many different keys the records have in turn; 0: none has a key"),
      number_key("value_bytes", 0, most_value_bytes, "0", "how long a value is at least, in bytes"),
      {"values", "a list of texts", "",
       "what each round sends instead of values of its own; `{n}` is the round's number, \"null\" "
       "a "
       "tombstone"},
      text_key("key", "", "the key of those `values`"),
      number_key("burst", 0, most_rounds, "0",
                 "after how many rounds the application rests; 0: never"),
      duration_key("pause", usual.pause, "how long it rests then"),
      duration_key(
          "life", usual.life,
          "how long a producer is used before the application takes a new one; 0: for ever"),
      file_key("properties", "producer.properties, such as `acks=1`")};
}

// A list of texts in which commas are no separators.
std::vector<std::string> list_in(TableReader& parameters, std::string_view key) {
  std::vector<std::string> texts;
  const auto* list = parameters.value(key);
  if (list == nullptr) return texts;
  for (const auto& element : list->elements()) {
    if (element.is(Value::Kind::text)) texts.push_back(element.text());
  }
  if (!list->is(Value::Kind::list) || texts.size() != list->elements().size() || texts.empty())
    parameters.fail_expected(key, "a list of texts");
  return texts;
}

void read_produce(TableReader& parameters, const ClusterDraft& plan, DatabaseUsers&) {
  ProduceWorkload workload;
  workload.topic = parameters.required_text("topic");
  workload.after = parameters.duration("after", workload.after);
  workload.every = parameters.duration("every", workload.every, 1us);
  workload.count = parameters.integer("count", 0, 0, most_rounds);
  workload.keys = parameters.integer("keys", workload.keys, 0, most_keys);
  workload.key = parameters.text("key");
  workload.values = list_in(parameters, "values");
  workload.value_bytes = parameters.integer("value_bytes", 0, 0, most_value_bytes);
  workload.burst = parameters.integer("burst", 0, 0, most_rounds);
  workload.pause = parameters.duration("pause", workload.pause);
  workload.life = parameters.duration("life", workload.life);
  workload.config =
      read_client_settings(parameters, plan.cluster, kafka::check_producer_settings,
                           {{"client.id", format("producer-{}", plan.produce.size() + 1)}});
  plan.produce.push_back(std::move(workload));
}

std::vector<LoadClient> producers(const ClusterPlan& plan) {
  std::vector<LoadClient> clients;
  for (const auto& workload : plan.produce) {
    clients.emplace_back([&workload](std::shared_ptr<Progress> progress) {
      return produce_client(workload, std::move(progress));
    });
  }
  return clients;
}

}  // namespace

WorkloadSpec<ClusterPlan, const ClusterDraft> produce_workload_spec() {
  return {
      .name = "produce",
      .about = "an application sends records with unique values to a topic, one `every` so often",
      .keys = produce_keys(),
      .client = "producer",
      .counts = "records acknowledged",
      .read = read_produce,
      .clients = producers};
}

}  // namespace logquake::scenario
