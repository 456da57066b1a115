#include "scenarios/real_kafka/world/observer.h"

#include <algorithm>
#include <utility>

#include "models/broker/facts.h"
#include "models/connect/api/http.h"
#include "models/connect/data/json.h"
#include "models/connect/worker/worker.h"
#include "models/protocol/channel.h"
#include "models/protocol/describe_quorum.h"
#include "models/protocol/fetch.h"
#include "models/protocol/group_admin.h"
#include "models/protocol/transaction_admin.h"
#include "scenarios/common/nodes.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/real_kafka/plan/launches.h"
#include "sim/base/phrase.h"
#include "sim/base/properties_text.h"

namespace logquake::scenario::real {
namespace {

constexpr Duration metadata_round = 600ms;  // in which each broker is asked once
constexpr Duration observer_patience = 2s;

class Observer {
 public:
  Observer(sim::Node& node, RealPlan real, const KafkaPlan& plan,
           const PlannedConnectors& connectors, std::set<std::string> internal,
           std::shared_ptr<Observations> seen)
      : node_(node),
        real_(std::move(real)),
        cluster_(plan.cluster),
        operations_(plan.operations),
        connectors_(connectors),
        worker_group_(plan.worker_settings.contains("group.id")
                          ? plan.worker_settings.at("group.id")
                          : "connect-cluster"),
        internal_(std::move(internal)),
        seen_(std::move(seen)) {
    operations_.admin["client.id"] = "observer";
    operations_.admin["request.timeout.ms"] = "2000";
    operations_.admin["default.api.timeout.ms"] = "5000";
  }

  [[noreturn]] void run() {
    const auto brokers = cluster_.settings().brokers;
    for (int number = 1; number <= brokers; ++number) {
      node_.spawn("metadata", [this, number, brokers] {
        node_.sleep_for(metadata_round * number / brokers);
        watch_broker(kafka::BrokerId(number));
      });
    }
    auto admin = kafka::Admin::create(node_, operations_.admin).value();
    place_topics(admin);
    if (!operations_.names.empty()) node_.spawn("connectors", [this] { watch_connectors(); });
    // Each reading costs real brokers CPU time, so a long wait gets fewer.
    constexpr int quick_readings = 40;
    for (int readings = 0;;
         node_.sleep_for(readings < quick_readings || real_.replays_old_journal ? 500ms : 3s)) {
      const bool reads_back = seen_->may_read_back();
      read_configs(admin, reads_back && seen_->end.read_at == Instant());
      if (!reads_back) continue;
      read_back(admin);
      ++readings;
    }
  }

 private:
  kafka::Channel::Options address_of(kafka::BrokerId broker) const {
    return {.address = {broker_node(broker), client_port},
            .client_id = "observer",
            .connect_timeout = observer_patience,
            .reconnect_backoff_max = 50ms};
  }

  [[noreturn]] void watch_broker(kafka::BrokerId broker) {
    kafka::Channel channel(node_, address_of(broker));
    for (;; node_.sleep_for(metadata_round)) {
      const auto metadata = channel.call(kafka::MetadataRequest{.allow_auto_topic_creation = false},
                                         observer_patience);
      if (!metadata) continue;
      seen_->cluster.learn(node_, broker, *metadata);
      if (!real_.has_real_brokers) continue;
      // The broker forwards this one, so a lost quorum would delay the next Metadata request.
      if (!std::exchange(is_asking_quorum_, true))
        node_.spawn("quorum", [this, broker] { ask_quorum(broker); });
    }
  }

  void ask_quorum(kafka::BrokerId broker) {
    kafka::Channel channel(node_, address_of(broker));
    const auto answer = channel.call(kafka::DescribeQuorumRequest{{{"__cluster_metadata", {{0}}}}},
                                     observer_patience);
    if (answer && !answer->topics.empty() && !answer->topics.front().partitions.empty()) {
      const auto& quorum = answer->topics.front().partitions.front();
      if (quorum.error_code == kafka::ErrorCode::none && quorum.leader_epoch > quorum_epoch_) {
        quorum_epoch_ = quorum.leader_epoch;
        node_.record(
            kafka::ControllerElected{quorum.leader_id, kafka::ControllerEpoch(quorum_epoch_)});
      }
    }
    channel.close();
    node_.sleep_for(1s);
    is_asking_quorum_ = false;
  }

  void place_topics(kafka::Admin& admin) {
    while (std::ssize(seen_->cluster.last_serving) < cluster_.settings().brokers)
      node_.sleep_for(100ms);
    for (const auto& [topic, replicas] : real_.placement) {
      auto created = admin.create_topic(topic, replicas);
      while (!created && kafka::is_retriable(created.error().code))
        created = admin.create_topic(topic, replicas);
      if (!created && !created.is(kafka::ErrorCode::topic_already_exists))
        seen_->refusal = format("create topic {}: {}", topic.name, to_string(created.error()));
    }
    seen_->has_placed_topics = true;
  }

  void read_configs(kafka::Admin& admin, bool again) {
    for (const auto& [name, topic] : std::map(seen_->cluster.topics)) {
      if (!topic.configs.empty() && !again) continue;
      auto configs = admin.describe_topic_configs(name);
      if (configs && seen_->cluster.topics.contains(name))
        seen_->cluster.topics.at(name).configs = std::move(*configs);
    }
  }

  void read_back(kafka::Admin& admin) {
    auto& end = seen_->end;
    const auto began = node_.simulation().now();
    const auto listed = admin.metadata_of(std::nullopt);
    end.trouble = listed ? "" : to_string(listed.error());
    if (!listed) return;
    seen_->cluster.keep_only({.topics = *listed});
    std::erase_if(end.logs, [this](const auto& each) {
      return !seen_->cluster.partitions.contains(each.first);
    });
    for (const auto& topic : *listed) {
      if (topic.name.starts_with("__") || internal_.contains(topic.name)) continue;
      for (const auto& partition : topic.partitions) {
        const auto trouble = read_log(topic.name, partition);
        if (!trouble.empty())
          end.trouble = Phrase("{}-{}: {}", topic.name, partition.partition_index, trouble);
      }
    }
    for (const auto& connector : connectors_.declared) {
      if (connector.value("topics").empty() && connector.value("topics.regex").empty()) continue;
      const auto own = connector.value("consumer.override.group.id");
      const auto id = own.empty() ? "connect-" + connector.name : own;
      const auto group = admin.describe_group(id);
      const auto offsets = admin.group_offsets(id);
      end.sink_groups[id].is_stable = group && group->group_state == "Stable";
      if (offsets) end.sink_groups[id].committed = *offsets;
    }
    if (!end.trouble.empty()) return;
    end.read_at = began;
    find_open_transactions();
    const auto is_overdue = [began](const auto& each) { return began > each.second.since + 2s; };
    if (!real_.replays_old_journal && std::ranges::any_of(end.open_transactions, is_overdue))
      ask_coordinators();
  }

  void find_open_transactions() {
    auto& end = seen_->end;
    const auto before = std::exchange(end.open_transactions, {});
    for (const auto& [partition, log] : end.logs) {
      const auto first =
          std::ranges::find(log.entries, FinalLog::Visibility::open, &FinalLog::Entry::visibility);
      if (first == log.entries.end()) continue;
      const std::pair where(partition, first->offset);
      end.open_transactions[where] =
          before.contains(where) ? before.at(where)
                                 : FinalState::OpenTransaction{first->producer, end.read_at};
    }
  }

  void ask_coordinators() {
    std::map<std::int64_t, std::string> states;  // by producer id
    for (int number = 1; number <= cluster_.settings().brokers; ++number) {
      const kafka::BrokerId broker(number);
      auto& channel = readers_.try_emplace(broker, node_, address_of(broker)).first->second;
      const auto listed =
          channel.call(kafka::ListTransactionsRequest{{"CompleteCommit", "CompleteAbort", "Empty"}},
                       observer_patience);
      if (!listed) continue;
      for (const auto& each : listed->transaction_states) {
        states[each.producer_id.value()] = each.transaction_state;
      }
    }
    // It must hold in every round, because a deposed coordinator may list an old state for a moment.
    for (auto& [where, open] : seen_->end.open_transactions) {
      open.state = states[open.producer];
      open.ended = open.state.empty()
                       ? std::nullopt
                       : std::optional(open.ended.value_or(node_.simulation().now()));
    }
  }

  /// Goes on where the last reading ended, unless the leader has changed. Returns what went wrong.
  Phrase read_log(const std::string& topic, const kafka::MetadataPartition& partition) {
    if (partition.leader_id == kafka::no_broker) return Phrase("it has no leader");
    auto& known = seen_->end.logs[{topic, partition.partition_index}];
    auto log =
        known.epoch == partition.leader_epoch ? known : FinalLog{.epoch = partition.leader_epoch};
    log.first_read = std::min(log.first_read, node_.simulation().now());
    auto& channel =
        readers_.try_emplace(partition.leader_id, node_, address_of(partition.leader_id))
            .first->second;
    for (;;) {
      const kafka::FetchPartition from{.partition = partition.partition_index,
                                       .current_leader_epoch = partition.leader_epoch,
                                       .fetch_offset = kafka::Offset(log.end),
                                       .partition_max_bytes = 4 << 20};
      const auto response =
          channel.call(kafka::FetchRequest{.topics = {{topic, {from}}}}, 5 * observer_patience);
      if (!response) return response.error().message;
      if (response->responses.empty()) return std::string(name_of(response->error_code));
      const auto& result = response->responses.front().partitions.front();
      if (result.error_code == kafka::ErrorCode::offset_out_of_range)
        return restart_reading(topic, partition, known);
      if (result.error_code != kafka::ErrorCode::none)
        return std::string(name_of(result.error_code));
      const auto before = log.end;
      if (!log.add(result.records.view())) return Phrase("a batch cannot be decoded");
      log.start = result.log_start_offset.value();
      if (log.end >= result.high_watermark.value()) break;
      if (log.end == before) return Phrase("the leader returns nothing below its high watermark");
    }
    known = std::move(log);
    return {};
  }

  Phrase restart_reading(const std::string& topic, const kafka::MetadataPartition& partition,
                         FinalLog& log) {
    constexpr std::int64_t earliest = -2;
    const auto start = kafka::Admin::create(node_, operations_.admin)
                           ->offset_at({topic, partition.partition_index}, earliest);
    if (start)
      log = {.start = start->value(), .end = start->value(), .epoch = partition.leader_epoch};
    return Phrase("its first records were deleted");
  }

  [[noreturn]] void watch_connectors() {
    const auto workers = cluster_.connect_nodes();
    for (std::size_t turn = 0;; ++turn) {
      node_.sleep_for(2s);
      const auto began = node_.simulation().now();
      const sim::Address worker{workers[turn % workers.size()], operations_.connect.port};
      for (const auto& name : operations_.names) {
        const auto answer = connect::call_rest(
            node_, worker, {"GET", format("/connectors/{}/status", name), {}}, observer_patience);
        if (answer) note_status(seen_->connectors[name], began, read_status(name, *answer));
      }
      if (workers.size() > 1) find_connect_leader();
    }
  }

  static void note_status(ConnectorState& state, Instant at, const Phrase& trouble) {
    state.at = at;
    state.trouble = trouble;
    if (trouble.empty()) state.last_running = at;
    if (!trouble.text().starts_with("FAILED") && !trouble.text().starts_with("RESTARTING: "))
      return;
    if (state.error.empty() || at - state.last_error > ConnectorState::restart_cycle)
      state.first_error = at;
    state.error = trouble;
    state.last_error = at;
  }

  /// What is wrong with the connector; empty if nothing is.
  Phrase read_status(const std::string& name, const connect::HttpResponse& answer) {
    const auto status = connect::json_or_null(answer.body);
    const auto* own = status.find("connector");
    const auto* tasks = status.find("tasks");
    if (own == nullptr || tasks == nullptr || tasks->array() == nullptr)
      return format("HTTP {} {}", answer.status, answer.body);
    if (connect::text_member(*own, "state") == "RUNNING" && tasks->array()->empty())
      return Phrase("it has no tasks");
    auto parts = *tasks->array();
    for (const auto& task : parts) {
      const auto worker = connect::text_member(task, "worker_id");
      seen_->workers[format("{}-{}", name, &task - parts.data())] =
          worker.substr(0, worker.find(':'));
    }
    parts.push_back(*own);
    for (const auto& part : parts) {
      const auto state = connect::text_member(part, "state");
      if (state == "RUNNING" || state == "PAUSED" || state == "STOPPED") continue;
      // The last cause in a stack trace is the one that a user can act on.
      auto trace = connect::text_member(part, "trace");
      if (const auto cause = trace.rfind("\nCaused by: "); cause != std::string::npos)
        trace.erase(0, cause + 12);
      return trace.empty() ? state : format("{}: {}", state, trace.substr(0, trace.find('\n')));
    }
    return {};
  }

  void find_connect_leader() {
    const auto group =
        kafka::Admin::create(node_, operations_.admin)->describe_group(worker_group_);
    if (!group || group->group_state != "Stable" || group->members.empty()) return;
    // Connect's assignment begins with a version, an error, the leader's member id and its URL.
    const auto assignment = logquake::text_of(group->members.front().member_assignment);
    for (const auto& worker : cluster_.connect_nodes()) {
      if (assignment.find(format("://{}:", worker)) != std::string_view::npos)
        seen_->connect_leader = worker;
    }
  }

  sim::Node& node_;
  RealPlan real_;
  Cluster cluster_;
  OperatorPlan operations_;
  const PlannedConnectors& connectors_;
  std::string worker_group_;
  std::set<std::string> internal_;
  std::shared_ptr<Observations> seen_;
  std::map<kafka::BrokerId, kafka::Channel> readers_;
  std::int32_t quorum_epoch_ = 0;
  bool is_asking_quorum_ = false;
};

}  // namespace

sim::Program observer(const RealPlan& real, const KafkaPlan& plan,
                      const PlannedConnectors& connectors, std::set<std::string> internal_topics,
                      std::shared_ptr<Observations> seen) {
  return [real, &plan, &connectors, internal = std::move(internal_topics), seen = std::move(seen)](
             sim::Node& node) { Observer(node, real, plan, connectors, internal, seen).run(); };
}

}  // namespace logquake::scenario::real
