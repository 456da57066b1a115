#include "scenarios/platform/workloads/operator.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "models/client/producer.h"
#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/data/json.h"
#include "models/connect/worker/rest.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

constexpr Duration look_again = 1s;  // chosen: a person at the keyboard
constexpr Duration restart_round = 5s;
constexpr Duration call_patience =
    90s;  // for one REST call: Connect itself answers within 90 s (C-RST)
constexpr int most_idle_rounds = 6;  // chosen: a rebalance takes less
constexpr int server_error = 500;
constexpr int found = 200;
constexpr int not_found = 404;
constexpr int conflict = 409;

class Operator {
 public:
  Operator(sim::Node& node, const OperatorPlan& plan, OperatorProgress& progress)
      : node_(node), plan_(plan), progress_(progress) {}

  void work() {
    if (plan_.brokers > 0) {
      wait_for_brokers();
      for (const auto& topic : plan_.topics) create(topic);
    }
    progress_.has_created_topics = true;
    if (progress_.are_replicas_ready) {
      begin(Phrase("is waiting for the replicas"));
      while (!progress_.are_replicas_ready()) node_.sleep_for(look_again);
    }
    for (std::size_t at = 0; at < plan_.connectors.size(); ++at)
      post(plan_.connectors[at], plan_.names[at]);
    for (const auto& [group, topics] : plan_.known_groups) {
      for (const auto& topic : topics) {
        create({topic});
        if (progress_.refused.empty()) commit_first_offsets(group, topic);
      }
    }
    progress_.is_ready = progress_.refused.empty();
    for (;;) {
      node_.sleep_for(restart_round);
      if (progress_.treat_machines) progress_.treat_machines(node_);
      if (!progress_.restarts_now) continue;
      for (std::size_t at = 0; at < plan_.connectors.size(); ++at) {
        const auto began = node_.now();
        look_after(plan_.connectors[at], plan_.names[at]);
        // Workers that rebalance forever let every request time out, and need a restart first.
        if (node_.now() - began >= call_patience && progress_.treat_machines)
          progress_.treat_machines(node_);
      }
      if (progress_.silent_connectors) wake(progress_.silent_connectors());
      if (progress_.dead_sessions) {
        for (const auto& session : progress_.dead_sessions()) end(session);
      }
    }
  }

  /// `groups` has the topics for which each group gets its first offsets. Those in `missing` do not exist yet.
  void prepare_coordinators(const std::map<std::string, std::set<std::string>>& groups,
                            std::set<std::string> missing, bool has_transactions) {
    std::erase_if(missing, [this](const auto& topic) { return is_created_on_demand(topic); });
    for (const auto& [group, topics] : groups) {
      begin(Phrase("is waiting for the coordinator of group {}", group));
      ask_the_cluster([this, &name = group](kafka::Admin& admin) {
        const auto offsets = admin.group_offsets(name);
        if (!offsets) progress_.trouble = to_string(offsets.error());
        return offsets.ok();
      });
      for (const auto& topic : topics) {
        if (!missing.contains(topic)) commit_first_offsets(group, topic);
      }
    }
    begin(Phrase("is waiting for a transaction coordinator"));
    while (has_transactions && !try_transactions()) node_.sleep_for(look_again);
    progress_.is_ready = true;
  }

 private:
  /// Asks for the topic's metadata as a producer does, which creates it if the brokers allow that.
  bool is_created_on_demand(const std::string& topic) {
    begin(Phrase("is creating topic {}", topic));
    auto config = plan_.admin;
    config["max.block.ms"] = "5000";  // chosen: a healthy cluster needs less than a second
    auto producer = kafka::Producer::create(node_, config);
    LOGQUAKE_CHECK(producer.ok(), "the operator's own settings are right");
    const bool exists = producer->partitions_for(topic).ok();
    producer->close(Duration::zero());
    return exists;
  }

  bool try_transactions() {
    auto config = plan_.admin;
    config["transactional.id"] = operator_node;
    config["transaction.timeout.ms"] = "1000";  // below any broker's limit
    auto producer = kafka::Producer::create(node_, config);
    LOGQUAKE_CHECK(producer.ok(), "the operator's own settings are right");
    const auto done = producer->init_transactions();
    if (!done) progress_.trouble = to_string(done.error());
    producer->close(Duration::zero());
    return done.ok();
  }

  // Runs `ask` with an admin client until it has an answer.
  template <class Ask>
  void ask_the_cluster(Ask ask) {
    for (;;) {
      auto admin = kafka::Admin::create(node_, plan_.admin);
      LOGQUAKE_CHECK(admin.ok(), "the operator's own settings are right");
      if (ask(*admin)) return;
      node_.sleep_for(look_again);
    }
  }

  void begin(Phrase task) {
    progress_.task = std::move(task);
    progress_.trouble = {};
  }

  void wait_for_brokers() {
    begin(Phrase("is waiting for {} brokers", plan_.brokers));
    ask_the_cluster([&](kafka::Admin& admin) {
      const auto brokers = admin.brokers();
      progress_.trouble = brokers ? Phrase("{} registered so far", brokers->size())
                                  : Phrase(to_string(brokers.error()));
      return brokers && static_cast<int>(brokers->size()) >= plan_.brokers;
    });
  }

  void create(const kafka::NewTopic& topic) {
    begin(Phrase("is creating topic {}", topic.name));
    bool has_waited = false;
    ask_the_cluster([&](kafka::Admin& admin) {
      const auto created = admin.create_topic(topic);
      if (created || created.is(kafka::ErrorCode::topic_already_exists)) return true;
      progress_.trouble = to_string(created.error());
      // The latter: the controller has lost its session just then, and a person tries again.
      if (kafka::is_retriable(created.error().code) ||
          created.is(kafka::ErrorCode::stale_broker_epoch))
        return false;
      // The controller may know of the last broker later than the broker that listed it.
      if (created.is(kafka::ErrorCode::invalid_replication_factor) &&
          topic.replication <= plan_.brokers && !std::exchange(has_waited, true))
        return false;
      progress_.refused_topic = topic.name;
      progress_.refused = Phrase("create topic {}: {}", topic.name, progress_.trouble);
      return true;
    });
  }

  void commit_first_offsets(const std::string& group, const std::string& topic) {
    begin(Phrase("is committing the first offsets of group {}", group));
    ask_the_cluster([&](kafka::Admin& admin) {
      const auto described = admin.describe_topic(topic);
      if (!described) return false;
      std::map<kafka::TopicPartition, kafka::Offset> offsets;
      for (const auto& each : described->partitions)
        offsets[{topic, each.index}] = kafka::Offset(0);
      const auto committed = admin.alter_group_offsets(group, offsets);
      if (!committed) progress_.trouble = to_string(committed.error());
      return committed.ok();
    });
  }

  void post(const std::string& json, const std::string& name) {
    begin(Phrase("is posting connector {}", name));
    while (!post_once(json, name)) node_.sleep_for(look_again);
  }

  /// Whether that is the end of it. A POST may have worked although its answer did not come: 409
  /// then says so.
  bool post_once(const std::string& json, const std::string& name) {
    const auto answer =
        connect::call_rest(node_, plan_.connect,
                           {.method = "POST", .path = "/connectors", .body = json}, call_patience);
    if (answer && answer->status < 300) return true;
    if (answer && answer->status == conflict && look_at(name) == found) return true;
    progress_.trouble = answer ? Phrase("{} {}", answer->status, answer->body)
                               : Phrase("the worker does not respond");
    if (!answer || answer->status >= server_error || answer->status == conflict) return false;
    progress_.refused_topic.clear();
    progress_.refused = Phrase("POST connector {}: {}", name, progress_.trouble);
    return true;
  }

  /// The status of the answer; zero where there is none.
  int look_at(const std::string& name) {
    const auto answer = connect::call_rest(
        node_, plan_.connect, {.method = "GET", .path = "/connectors/" + name}, call_patience);
    return answer ? answer->status : 0;
  }

  // A configuration is a record in a topic: it goes where power losses took the topic's tail. Its
  // status is in another topic, and may still say that all is well.
  void look_after(const std::string& json, const std::string& name) {
    if (look_at(name) == not_found && !plan_.steered.contains(name)) {
      (void)post_once(json, name);  // what is in its way may need the rest of the round
      return;
    }
    const auto status = connect::call_rest(
        node_, plan_.connect, {.method = "GET", .path = "/connectors/" + name + "/status"},
        call_patience);
    if (!status || status->status != found) return;
    const auto says = [&status](std::string_view words) {
      return status->body.find(words) != std::string::npos;
    };
    if (!says("\"FAILED\"")) return look_for_tasks(name, status->body);
    // The status of a task outlives it.
    if (lacks_tasks(name)) look_for_tasks(name, status->body);
    if (says(connect::missing_history) || says(connect::unknown_schema))
      recover_history(json, name, says(connect::unknown_schema));
    (void)connect::call_rest(
        node_, plan_.connect,
        {.method = "POST",
         .path = "/connectors/" + name + "/restart?includeTasks=true&onlyFailed=true"},
        call_patience);
  }

  // As the connector's own message advises (C-DBZ-30, C-DBZ-57). A history that is wrong has to be
  // out of the way for that.
  void recover_history(const std::string& json, const std::string& name, bool is_wrong) {
    connect::Json config = *connect::parse_json(json).value().find("config");
    config.set("snapshot.mode", "recovery");
    for (const char* place :
         {"schema.history.internal.kafka.topic", "schema.history.internal.file.filename",
          "database.history.kafka.topic", "database.history.file.filename"}) {
      const auto* old = config.find(place);
      if (is_wrong && old != nullptr && old->text() != nullptr)
        config.set(place, *old->text() + ".recovered");
    }
    (void)connect::call_rest(node_, plan_.connect,
                             {.method = "PUT",
                              .path = "/connectors/" + name + "/config",
                              .body = connect::to_json_text(config)},
                             call_patience);
  }

  // It says RUNNING, and nothing comes: whoever sees that for a while restarts it with its tasks.
  void wake(const std::vector<std::string>& silent) {
    std::map<std::string, int> rounds;
    for (const auto& name : silent) {
      rounds[name] = silent_rounds_[name] + 1;
      if (rounds[name] <= most_idle_rounds) continue;
      rounds[name] = 0;
      (void)connect::call_rest(
          node_, plan_.connect,
          {.method = "POST", .path = "/connectors/" + name + "/restart?includeTasks=true"},
          call_patience);
    }
    silent_rounds_ = std::move(rounds);
  }

  void end(const OperatorProgress::DeadSession& session) {
    auto client = database::DatabaseClient::connect(node_, session.server);
    if (!client) return;
    (void)client->execute(client->engine().kill_statement(session.connection));
  }

  bool lacks_tasks(const std::string& name) const {
    return progress_.lacks_tasks && progress_.lacks_tasks(name);
  }

  // A connector that runs without tasks gets none by a restart, for what is stored of them is as it
  // should be (C-CFG-6, C-CFG-12): it has to go, and is posted again when it has gone.
  void look_for_tasks(const std::string& name, std::string_view status) {
    constexpr std::string_view runs = "\"RUNNING\"";
    const auto tasks = status.find("\"tasks\":");
    const bool is_told = lacks_tasks(name);
    const bool has_none = status.find(runs, tasks) == std::string_view::npos || is_told;
    // Of two workers that both ran it, the one that let go may have had the last word (C-STA-4).
    const bool is_idle = (status.find(runs) < tasks && has_none) ||
                         (status.find("\"UNASSIGNED\"") < tasks && is_told);
    int& rounds = idle_rounds_[name];
    rounds = is_idle ? rounds + 1 : 0;
    if (rounds <= most_idle_rounds) return;
    rounds = 0;
    (void)connect::call_rest(node_, plan_.connect,
                             {.method = "DELETE", .path = "/connectors/" + name}, call_patience);
  }

  sim::Node& node_;
  const OperatorPlan& plan_;
  OperatorProgress& progress_;
  std::map<std::string, int> silent_rounds_;  // by connector: in which nothing was heard of it
  std::map<std::string, int> idle_rounds_;    // by connector: in which it had no task at work
};

}  // namespace

void prepare_coordinators(sim::Node& terminal, const KafkaPlan& plan,
                          const std::shared_ptr<OperatorProgress>& progress,
                          const std::function<bool(const std::string& topic)>& exists) {
  std::map<std::string, std::set<std::string>> groups;
  std::set<std::string> missing;
  bool has_transactions = std::ranges::any_of(
      plan.produce, [](const auto& each) { return each.config.contains("transactional.id"); });
  for (const auto& group : plan.consume) {
    const auto& config = group.workload.config;
    auto& topics = groups[config.at("group.id")];
    has_transactions |= group.workload.producer.contains("transactional.id");
    if (group.is_new) continue;
    for (const auto& topic : group.workload.topics) {
      if (exists(topic)) {
        topics.insert(topic);
      } else if (std::ranges::any_of(plan.produce,
                                     [&topic](const auto& each) { return each.topic == topic; })) {
        topics.insert(topic);
        missing.insert(topic);
      }
    }
  }
  // The first group of a real client would otherwise wait until the offsets topic is created.
  const auto replicas = plan.broker_settings.find("offsets.topic.replication.factor");
  const auto needed =
      replicas == plan.broker_settings.end() ? 3 : parse_number<int>(replicas->second);
  if (plan.is_served && groups.empty() && needed <= plan.operations.brokers)
    groups[std::string(operator_node)];
  terminal.spawn("warm-up", [&terminal, &plan, progress, groups, missing, has_transactions] {
    Operator(terminal, plan.operations, *progress)
        .prepare_coordinators(groups, missing, has_transactions);
  });
}

sim::Program operator_at_work(OperatorPlan plan, std::shared_ptr<OperatorProgress> progress) {
  return [plan = std::move(plan), progress = std::move(progress)](sim::Node& node) {
    Operator(node, plan, *progress).work();
  };
}

}  // namespace logquake::scenario
