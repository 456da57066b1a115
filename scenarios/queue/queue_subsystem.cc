#include "scenarios/queue/queue_subsystem.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/scenario/attack.h"
#include "models/queue/facts.h"
#include "scenarios/queue/checkers/checkers.h"
#include "scenarios/queue/plan/queue_settings.h"
#include "scenarios/queue/world/queue_world.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/suggested.h"

namespace logquake::scenario {
namespace {

template <class Map>
std::vector<std::string> names_in(const Map& map) {
  std::vector<std::string> names;
  for (const auto& [name, value] : map) names.push_back(name);
  return names;
}

std::map<std::string, std::string> texts_by_name(TableReader& table, std::string_view key) {
  std::map<std::string, std::string> texts;
  if (auto inner = table.table(key)) {
    for (const auto& name : inner->keys()) texts[name] = inner->text(name);
  }
  return texts;
}

class QueuePart : public Part {
 public:
  explicit QueuePart(TableReader& root) {
    auto& cluster = plan_.cluster;
    std::int64_t nodes = root.has("queue") || root.has("exchange") ? 1 : 0;
    if (auto table = root.table("rabbitmq")) {
      nodes = table->integer("nodes", 1, 1, 7);
      cluster.consumer_timeout = table->duration("consumer_timeout", cluster.consumer_timeout, 1s);
      cluster.net_ticktime = table->duration("net_ticktime", cluster.net_ticktime, 5s);
    }
    for (std::int64_t number = 1; number <= nodes; ++number)
      cluster.nodes.push_back(format("rabbit-{}", number));
    auto exchanges = root.tables("exchange");
    for (auto& table : exchanges) read_exchange(table);
    for (auto& table : exchanges) exchange_in(table, "alternate");
    for (auto& table : root.tables("queue")) read_queue(table);
  }

  bool add_workload(const std::string& type, TableReader& parameters) override {
    if (type != "publish" && type != "receive") return false;
    if (plan_.cluster.nodes.empty())
      parameters.fail("type", Phrase("this workload needs a [[queue]]"));
    QueueClient client{.nodes = plan_.cluster.nodes, .table = parameters.path()};
    if (const auto node = parameters.choice("node", client.nodes, ""); !node.empty())
      client.nodes = {node};
    client.heartbeat = parameters.duration("heartbeat", client.heartbeat, 1s);
    type == "publish" ? read_publisher(parameters, client) : read_receivers(parameters, client);
    return true;
  }

  bool add_checker(const std::string& name, TableReader& parameters,
                   std::optional<CheckerFactory>& made) override {
    if (name != "queue-against-log") return false;
    auto queue = queue_in(parameters);
    made = queue_against_log(std::move(queue), parameters.required_text("topic"));
    return true;
  }

  std::vector<CheckerFactory> checkers() const override {
    if (plan_.cluster.nodes.empty()) return {};
    return {confirmed_messages_survive(plan_.cluster.definitions),
            deliveries_are_orderly(plan_.cluster.definitions)};
  }

  void add_targets(FaultTargets& targets) const override {
    // A node whose disk fails exits; one that loses it would have to be taken out of the cluster.
    for (const auto& node : plan_.cluster.nodes)
      targets.nodes.push_back({node, "rabbit", {"disk", "damage", "wipe_disk"}});
    add_bystanders(targets, "publisher", plan_.publishers.size());
    add_bystanders(targets, "receiver", plan_.receivers.size());
    for (std::size_t number = 1; number <= plan_.receivers.size(); ++number)
      targets.clients.push_back(format("receiver-{}", number));
    if (plan_.cluster.nodes.empty()) return;
    targets.roles.emplace_back("queue-leader");
    targets.leader_roles.emplace_back("queue-leader");
    targets.attacks.push_back(kill_at({{"queue.moved", "rabbit"}}, Kill::power));
    if (!plan_.receivers.empty())
      targets.attacks.push_back(
          kill_at({{"queue.received", "receiver"}, {"workload.message-processed", "receiver"}}));
    for (const auto fact :
         {queue::LeaderElected::kind, queue::MessageMoved::kind, queue::NodeServes::kind})
      targets.moments.push_back({std::string(fact), "rabbit"});
  }

  // Heartbeats tell a client that its node is gone, and the node that a client is.
  Duration further_settle() const override {
    Duration longest{};
    for (const auto& each : plan_.publishers) longest = std::max(longest, each.client.heartbeat);
    for (const auto& each : plan_.receivers) longest = std::max(longest, each.client.heartbeat);
    return plan_.cluster.nodes.empty() ? Duration() : 3 * longest + plan_.cluster.net_ticktime;
  }

  void describe(Pipeline& pipeline) const override {
    using Kind = StoreId::Kind;
    const auto& definitions = plan_.cluster.definitions;
    if (plan_.cluster.nodes.empty()) return;
    // The members of one workload share a table, whose settings are tried once.
    std::set<std::string> described;
    const auto components = [&described](const std::string& table, const auto& part) {
      std::vector<ComponentSettings> all;
      if (described.insert(table).second) all.push_back({{{table, ""}}, rabbit_settings(part)});
      return all;
    };
    pipeline.hosts.emplace("rabbitmq", components("rabbitmq", plan_.cluster).front());
    for (const auto& [name, queue] : definitions.queues)
      pipeline.stores[{Kind::queue, name}] = {
          .host = "rabbitmq",
          .is_declared = true,
          .components = components(queue_tables_.at(name), queue.spec)};
    for (const auto& load : plan_.publishers) {
      const auto& exchange = load.message.exchange;
      const auto store = exchange.empty() ? StoreId{Kind::queue, load.message.routing_key}
                                          : StoreId{Kind::exchange, exchange};
      pipeline.add(
          {.kind = Link::Kind::producer,
           .title = Phrase("publishers to {}", store.name),
           .writes = {{store, exchange.empty() ? "the default exchange" : store.title(), "queues"}},
           .components = components(load.client.table, load)});
    }
    for (const auto& binding : definitions.bindings)
      pipeline.add({.title = Phrase("bindings of {}", binding.exchange),
                    .reads = {{{Kind::exchange, binding.exchange}}},
                    .writes = {{{Kind::queue, binding.queue}}}});
    for (const auto& load : plan_.receivers)
      pipeline.add({.kind = Link::Kind::consumer,
                    .title = Phrase("consumer of {}", load.queue),
                    .reads = {{{Kind::queue, load.queue}, "queue " + load.queue, "its consumers"}},
                    .components = components(load.client.table, load)});
  }

  std::unique_ptr<World> build(Platform& platform) const override {
    return plan_.cluster.nodes.empty() ? nullptr : queue_world(plan_, platform);
  }

 private:
  queue::Definitions& definitions() { return plan_.cluster.definitions; }

  std::string exchange_in(TableReader& table, std::string_view key) {
    auto name = table.text(key);
    if (!definitions().has_exchange(name))
      table.fail(key, Phrase("unknown exchange \"{}\"{}", name,
                             suggested(name, names_in(definitions().exchanges))));
    return name;
  }

  std::string queue_in(TableReader& table) {
    auto name = table.required_text("queue");
    if (table.has("queue") && !definitions().queues.contains(name))
      table.fail("queue", Phrase("unknown queue \"{}\"{}", name,
                                 suggested(name, names_in(definitions().queues))));
    return name;
  }

  void read_exchange(TableReader& table) {
    const std::vector<std::string> types{"direct", "fanout", "topic", "headers"};
    queue::ExchangeSpec spec{table.required_text("name")};
    const auto type = std::ranges::find(types, table.choice("type", types, types[0]));
    if (type != types.end()) spec.type = static_cast<queue::ExchangeType>(type - types.begin());
    spec.alternate = table.text("alternate");
    if (!definitions().exchanges.try_emplace(spec.name, spec).second)
      table.fail("name", Phrase("an exchange with that name already exists"));
  }

  void read_queue(TableReader& table) {
    queue::QueueSpec spec{table.required_text("name")};
    queue_tables_[spec.name] = table.path();
    spec.is_quorum = table.choice("type", {"classic", "quorum"}, "classic") == "quorum";
    spec.is_durable = table.boolean("durable", true);
    spec.message_ttl = table.optional_duration("message_ttl");
    spec.max_length = table.optional_integer("max_length", 0);
    spec.rejects_publishes =
        table.choice("overflow", {"drop-head", "reject-publish"}, "drop-head") == "reject-publish";
    if (auto name = exchange_in(table, "dead_letter_exchange"); table.has("dead_letter_exchange"))
      spec.dead_letter_exchange = std::move(name);
    spec.dead_letter_routing_key = table.optional_text("dead_letter_routing_key");
    spec.max_priority = table.integer("max_priority", 0, 0, 255);
    spec.delivery_limit = table.optional_integer("delivery_limit", 0);
    spec.has_single_active_consumer = table.boolean("single_active_consumer", false);
    if (const auto refusal = spec.refusal(); !refusal.empty()) table.fail("type", refusal);
    const auto home = table.choice("node", plan_.cluster.nodes, plan_.cluster.nodes.front());
    if (spec.is_quorum && table.has("node"))
      table.fail("node", Phrase("a quorum queue is replicated on all nodes"));
    if (!definitions()
             .queues.try_emplace(spec.name, queue::DeclaredQueue{spec, spec.is_quorum ? "" : home})
             .second)
      table.fail("name", Phrase("a queue with that name already exists"));
    for (auto& bound : table.tables("bindings")) {
      queue::Binding binding{exchange_in(bound, "exchange"), spec.name};
      if (binding.exchange.empty())
        bound.fail("exchange",
                   Phrase("expected an exchange: the default exchange cannot have bindings"));
      binding.key = bound.text("key");
      binding.arguments = texts_by_name(bound, "arguments");
      definitions().bindings.push_back(std::move(binding));
    }
  }

  void read_publisher(TableReader& parameters, const QueueClient& client) {
    PublishWorkload load{client, Rhythm::read(parameters)};
    load.message.exchange = exchange_in(parameters, "exchange");
    load.message.routing_key = parameters.text("routing_key");
    load.message.headers = texts_by_name(parameters, "headers");
    load.message.is_persistent = parameters.boolean("persistent", true);
    load.message.priority = parameters.integer("priority", 0, 0, 255);
    load.message.expiration = parameters.optional_duration("expiration");
    load.has_confirms = parameters.boolean("confirms", true);
    load.is_mandatory = parameters.boolean("mandatory", false);
    plan_.publishers.push_back(std::move(load));
  }

  void read_receivers(TableReader& parameters, const QueueClient& client) {
    ReceiveWorkload load{client, queue_in(parameters)};
    load.consumer.is_auto_ack = parameters.choice("ack", {"manual", "auto"}, "manual") == "auto";
    load.consumer.prefetch = parameters.integer("prefetch", 0, 0, 65'535);
    load.after = parameters.duration("after", load.after);
    load.processing = parameters.duration("processing", load.processing, 1us);
    load.rejects = parameters.ratio("rejects", load.rejects);
    load.requeues = parameters.boolean("requeue", true);
    if (load.consumer.is_auto_ack && load.rejects > Ratio{})
      parameters.fail("rejects", Phrase("needs ack = \"manual\""));
    for (auto members = parameters.integer("members", 1, 1, 50); members > 0; --members)
      plan_.receivers.push_back(load);
  }

  QueuePlan plan_;
  std::map<std::string, std::string> queue_tables_;  // by name: "queue.0"
};

}  // namespace

std::unique_ptr<Part> queue_family(TableReader& root) { return std::make_unique<QueuePart>(root); }

}  // namespace logquake::scenario
