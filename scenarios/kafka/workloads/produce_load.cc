#include <string>
#include <utility>

#include "scenarios/common/key_choices.h"
#include "scenarios/common/limits.h"
#include "scenarios/common/rhythm.h"
#include "scenarios/kafka/plan/client_settings.h"
#include "scenarios/kafka/workloads/avro_values.h"
#include "scenarios/kafka/workloads/produce_workload.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

std::vector<KeyChoice> produce_keys() {
  const ProduceWorkload usual;
  return {
      text_key("topic", needed_key, "the topic to produce to"),
      number_key("count", 0, most_rounds, "0",
                 "number of rounds; 0: until the scenario's `length` is reached"),
      duration_key("every", usual.every, "interval between rounds"),
      duration_key("after", usual.after,
                   "delay from the start of the workload to the first record"),
      number_key("keys", 0, most_keys, format("{}", usual.keys),
                 "number of distinct keys, used in rotation; 0: records have no key"),
      number_key("value_bytes", 0, most_value_bytes, "0", "minimum size of a value, in bytes"),
      {"values", "a list of texts", "",
       "the values to send in each round instead of generated ones; `{n}` is the round's number, "
       "\"null\" a tombstone"},
      text_key("key", "", "the key of those `values`"),
      {"headers", "a table", "", "the headers of every record; `{n}` is the round's number"},
      file_key("avro_schema",
               "an Avro schema, which is registered as TOPIC-value; `values` are then written as "
               "JSON and sent as Avro"),
      number_key("burst", 0, most_rounds, "0",
                 "number of rounds after which the producer pauses; 0: never"),
      duration_key("pause", usual.pause, "length of the pause after a `burst`"),
      duration_key("life", usual.life,
                   "how long a producer is used before the application replaces it; 0: forever"),
      boolean_key("awaits_sends", usual.awaits_sends,
                  "whether the application waits for the results of a round before the next one"),
      number_key("per_transaction", 1, most_rounds, format("{}", usual.per_transaction),
                 "with a `transactional.id`: rounds in each transaction"),
      number_key("abort_every", 0, most_rounds, "0",
                 "with a `transactional.id`: every Nth transaction is aborted; 0: none"),
      text_key("library", "",
               "the client library, whose defaults and behaviour apply, such as `sarama` or "
               "`kafka-python 2.0.2`"),
      text_key("runtime", "model",
               "\"real\" runs the library's own code instead of its model; see `logquake setup`"),
      {"variables", "a list of texts", "",
       "files that define the constants and variables in `properties`, or `NAME=value`"},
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
    parameters.fail_expected(key, Phrase("a list of texts"));
  return texts;
}

void read_headers(TableReader& parameters, ProduceWorkload& workload) {
  auto headers = parameters.table("headers");
  if (!headers) return;
  for (const auto& name : headers->keys()) workload.headers.emplace_back(name, headers->text(name));
}

void read_avro_schema(TableReader& parameters, ProduceWorkload& workload) {
  workload.avro_schema = parameters.text("avro_schema");
  if (!parameters.has("avro_schema")) return;
  auto json = connect::parse_json(workload.avro_schema);
  if (!json) return parameters.fail("avro_schema", "expected JSON: " + to_string(json.error()));
  const auto schema = connect::parse_avro_schema(*std::move(json));
  if (!schema) return parameters.fail("avro_schema", schema.error().message);
  if (workload.values.empty())
    parameters.fail("avro_schema", Phrase("expected `values` to encode with it, found none"));
  for (const auto& value : workload.values) {
    const auto encoded = avro_value(statement_of(value, 1), **schema, 0);
    if (!encoded && value != "null") parameters.fail("values", encoded.error().message);
  }
}

void read_produce(TableReader& parameters, KafkaPlan& plan, DatabaseUsers&) {
  ProduceWorkload workload{.table = parameters.path()};
  workload.topic = parameters.required_text("topic");
  workload.after = parameters.duration("after", workload.after);
  workload.every = parameters.duration("every", workload.every, 1us);
  workload.count = parameters.integer("count", 0, 0, most_rounds);
  workload.keys = parameters.integer("keys", workload.keys, 0, most_keys);
  workload.key = parameters.text("key");
  workload.values = list_in(parameters, "values");
  if (!workload.key.empty() && workload.values.empty())
    parameters.problems().notice(
        parameters.place_of("key"),
        format("{}.key has no effect without `values`; `keys` sets the number of generated keys",
               parameters.path()));
  read_headers(parameters, workload);
  read_avro_schema(parameters, workload);
  plan.cluster.has_schema_registry |= !workload.avro_schema.empty();
  workload.value_bytes = parameters.integer("value_bytes", 0, 0, most_value_bytes);
  workload.burst = parameters.integer("burst", 0, 0, most_rounds);
  workload.pause = parameters.duration("pause", workload.pause);
  workload.life = parameters.duration("life", workload.life);
  workload.awaits_sends = parameters.boolean("awaits_sends", workload.awaits_sends);
  const auto profile = read_profile(parameters, plan.cluster);
  workload.library = parameters.text("library");
  workload.config = read_producer(parameters, plan.cluster,
                                  {{"client.id", format("producer-{}", plan.produce.size() + 1)}},
                                  "properties", &profile);
  workload.real = read_real_library(parameters, profile);

  workload.per_transaction =
      parameters.integer("per_transaction", workload.per_transaction, 1, most_rounds);
  workload.abort_every = parameters.integer("abort_every", 0, 0, most_rounds);
  for (const auto* key : {"per_transaction", "abort_every"}) {
    if (parameters.has(key) && !workload.config.contains("transactional.id"))
      parameters.fail(key, Phrase("expected a transactional.id in `properties`, found none"));
  }
  plan.produce.push_back(std::move(workload));
}

std::vector<LoadClient> producers(const KafkaPlan& plan) {
  std::vector<LoadClient> clients;
  for (const auto& workload : plan.produce) {
    clients.emplace_back([&workload](std::shared_ptr<Progress> progress) {
      return produce_client(workload, std::move(progress));
    });
  }
  return clients;
}

}  // namespace

WorkloadType produce_load() {
  return {.name = "produce",
          .about = "a producer sends records with unique values to a topic at a fixed interval",
          .keys = produce_keys(),
          .client = "producer",
          .counts = "records acknowledged",
          .read = read_produce,
          .clients = producers};
}

}  // namespace logquake::scenario
