#include "scenarios/queue/system.h"

#include "harness/scenario/thread_reader.h"
#include "models/queue/defects.h"
#include "models/queue/facts.h"
#include "scenarios/common/section.h"
#include "scenarios/queue/excuses.h"
#include "scenarios/queue/queue_subsystem.h"

namespace logquake::scenario {
namespace {

std::vector<Choice> queue_keys() {
  return {
      {"rabbitmq",
       "[rabbitmq]: a RabbitMQ cluster; without it, a [[queue]] gets a single node",
       {{"nodes", "a whole number from 1 to 7", "1", "number of nodes, named rabbit-1 and so on"},
        {"consumer_timeout", "a duration", "30m",
         "time after which a channel with an unacknowledged delivery is closed"},
        {"net_ticktime", "a duration", "60s",
         "time after which an unresponsive node is considered down"}}},
      {"exchange",
       "[[exchange]]: a RabbitMQ exchange",
       {{"name", "a text", "required", "the name that publishers and bindings use"},
        {"type", "a word", "direct", "direct, fanout, topic or headers"},
        {"alternate", "an exchange", "", "receives the messages that match no binding"}}},
      {"queue",
       "[[queue]]: a RabbitMQ queue",
       {{"name", "a text", "required",
         "the queue's name, and its routing key at the default exchange"},
        {"type", "a word", "classic", "classic or quorum"},
        {"node", "a node", "rabbit-1", "the node that hosts a classic queue"},
        {"durable", "true or false", "true", "whether the queue is stored on disk"},
        {"bindings", "a list of tables", "",
         "the queue's bindings, each with exchange, key and arguments"},
        {"message_ttl", "a duration", "", "x-message-ttl"},
        {"max_length", "a whole number", "", "x-max-length"},
        {"overflow", "a word", "drop-head", "drop-head or reject-publish"},
        {"dead_letter_exchange", "an exchange", "",
         "receives messages that are rejected, expire or exceed a limit"},
        {"dead_letter_routing_key", "a text", "",
         "replaces the routing key of a dead-lettered message"},
        {"max_priority", "a whole number to 255", "0", "x-max-priority"},
        {"delivery_limit", "a whole number", "", "x-delivery-limit"},
        {"single_active_consumer", "true or false", "false", "x-single-active-consumer"}}}};
}

std::vector<Choice> queue_workloads() {
  return {
      {"publish",
       "publishes to RabbitMQ, and resends unconfirmed messages after a lost connection; its nodes "
       "are named publisher-1 and so on",
       {{"after", "a duration", "0s", "delay before the first send"},
        {"every", "a duration", "100ms", "time between sends"},
        {"count", "a whole number", "0", "how many to send; 0: until the workload phase ends"},
        {"exchange", "an exchange", "the default one", "the exchange to publish to"},
        {"routing_key", "a text", "", "the routing key; may contain {n} and {n % 3}"},
        {"headers", "a table of texts", "", "message headers, for a headers exchange"},
        {"persistent", "true or false", "true", "whether messages have delivery mode 2"},
        {"priority", "a whole number to 255", "0", "set on every message"},
        {"expiration", "a duration", "", "set on every message"},
        {"confirms", "true or false", "true", "whether publisher confirms are enabled"},
        {"mandatory", "true or false", "false", "whether unroutable messages are returned"},
        {"node", "a node", "any", "the RabbitMQ node to connect to"},
        {"heartbeat", "a duration", "60s", "the connection's heartbeat timeout"}}},
      {"receive",
       "consumes a RabbitMQ queue; its nodes are named receiver-1 and so on",
       {{"queue", "a queue", "required", "the queue to consume"},
        {"members", "a whole number from 1 to 50", "1", "number of competing consumers"},
        {"after", "a duration", "0s", "delay before the consumers connect"},
        {"ack", "a word", "manual", "manual or auto"},
        {"prefetch", "a whole number", "0",
         "maximum unacknowledged messages per consumer; 0: no limit"},
        {"processing", "a duration", "10ms", "processing time per message"},
        {"rejects", "a ratio", "0", "the fraction of deliveries that are nacked"},
        {"requeue", "true or false", "true", "whether nacked messages are requeued"},
        {"node", "a node", "any", "the RabbitMQ node to connect to"},
        {"heartbeat", "a duration", "60s", "the connection's heartbeat timeout"}}}};
}

std::vector<Choice> queue_checkers() {
  return {
      {"confirmed-messages-survive",
       "S-INV-30, S-INV-33: a confirmed message stays in each of its queues until it is consumed "
       "or removed"},
      {"deliveries-are-orderly",
       "S-INV-31, S-INV-32, S-INV-34, S-INV-35: a message is delivered to one consumer at a time, "
       "in order, and not again once acknowledged"},
      {"queue-against-log",
       "S-INV-36: a queue's messages are divided among its consumers, while each consumer group "
       "gets every record of a topic",
       {{"queue", "a queue", "required", "the queue to compare"},
        {"topic", "a topic", "required", "the topic to compare it with"}}}};
}

constexpr std::string_view queue_threads = R"(
[message]
"queue.published"            = ["serial"]
"queue.missed"               = ["serial"]
"queue.answered"             = ["serial"]
"queue.moved"                = ["serial"]
"queue.received"             = ["serial"]
"workload.message-processed" = ["serial"]
)";

std::vector<Remedy> queue_remedies(const Value& document, const Pipeline& /*pipeline*/,
                                   const Symptom& symptom) {
  std::vector<Remedy> all;
  const auto treat = [&](CauseEntry cause, const char* table, const char* only_with,
                         const char* key, const char* toml) {
    if (remedies::has_cause(symptom, {cause}))
      remedies::set_keys(all, document, table, only_with, key, toml);
  };
  treat(causes::no_confirms, "workload", "confirms", "confirms", "true");
  treat(causes::not_mandatory, "workload", "routing_key", "mandatory", "true");
  treat(causes::auto_ack, "workload", "ack", "ack", "\"manual\"");
  treat(causes::classic_queue, "workload", "persistent", "persistent", "true");
  treat(causes::classic_queue, "queue", "durable", "durable", "true");
  treat(causes::classic_queue, "queue", "name", "type", "\"quorum\"");
  return all;
}

const char* queue_explanation(const Symptom& symptom) {
  if (remedies::has_cause(symptom, {excuses::requeued_message, causes::unconfirmed_publish,
                                    causes::at_least_once_acks}))
    return remedies::make_idempotent;
  return nullptr;
}

}  // namespace

System queue_system() {
  const auto read = [](TableReader& root, SharedSetup& setup) {
    setup.node_names.insert({"publisher", "rabbit", "receiver"});
    return queue_family(root);
  };
  return {.read = read,
          .keys = queue_keys(),
          .workloads = queue_workloads(),
          .checkers = queue_checkers(),
          .roles = {{"queue-leader", "the RabbitMQ node that leads the quorum queues"}},
          .shrinkable = {{"queue.*", Shrinkable::Way::absent}, {"rabbitmq.nodes"}},
          .excuses = list_of(excuses::of_queue),
          .causes = list_of(causes::of_queue),
          .defects = list_of(queue::queue_defects),
          .facts = sim::shapes_of<queue::QueueFacts>,
          .threads = [](report::Threads& all) { add_threads(all, threads_in(queue_threads)); },
          .remedies = queue_remedies,
          .explanation = queue_explanation};
}

}  // namespace logquake::scenario
