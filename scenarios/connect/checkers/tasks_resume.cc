// C-INV-26: compares what workers and source tasks start with against Connect's internal topics.
#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/broker/facts.h"
#include "models/client/facts.h"
#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/cdc/cdc_offset.h"
#include "models/connect/cdc_postgres/wal_facts.h"
#include "models/connect/cdc_postgres/wal_offset.h"
#include "models/connect/data/json.h"
#include "models/connect/facts.h"
#include "models/connect/jdbc/jdbc_facts.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/connect/checkers/checkers.h"
#include "scenarios/connect/views/source_transactions.h"
#include "scenarios/kafka/views/clean_history.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"
#include "sim/trace/kind_filter.h"

namespace logquake::scenario {
namespace {

class TasksResumeFromOffsets : public Checker {
 public:
  TasksResumeFromOffsets(std::string offsets, const std::string& configs)
      : offsets_topic_(std::move(offsets)), configs_partition_{configs, 0} {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    history_.on_fact(event);
    sources_.on_fact(event);
    kinds_.pass(event, [&] {
      event.subscribe_to<
          kafka::BatchAppended, kafka::HighWatermarkAdvanced, kafka::BecameLeader,
          kafka::BecameFollower, kafka::LogStartMoved, kafka::TopicGrown, kafka::DeletionOrdered,
          kafka::client::RecordDelivered, sim::NodeStarted, connect::WorkerStarted,
          connect::ConnectorConfigured, kafka::client::ProducerStarted, connect::QueryStarted,
          connect::SourceOffsetsCommitted, connect::SourceOffsetLoaded, connect::SnapshotTaken,
          connect::StreamingBegan, connect::CaptureInterrupted, connect::TaskCancelled,
          connect::SlotChosen>();
      if (!on_broker_fact(event) && !on_worker_fact(event, findings)) on_task_fact(event, findings);
    });
  }

  void at_end(const Ending&, Findings& findings) override {
    if (starts_ > 0)
      findings.promise(
          "C-INV-26",
          Phrase("{} starts of source tasks, each from the last stored offset", starts_));
  }

 private:
  /// Records of the offsets topic are numbered as they are appended; 0 is the absence of any.
  struct Writes {
    std::int64_t first = 0;
    std::int64_t last = 0;
  };
  struct Confirmed {
    std::int64_t number = 0;
    std::string offset = "null";
    sim::EventId fact{};
  };
  struct Source {
    std::map<std::string, Writes> offsets{{"null", {}}};
    Confirmed confirmed;
    kafka::TopicPartition partition;  // of the offsets topic
  };
  struct Connector {
    std::map<std::string, Source> sources;  // by source partition
    std::set<std::string> prefixes;         // all that it ever had, as of the next
    std::set<std::string> snapshot_modes;
    bool reads_wal = false;
  };
  struct Start {
    std::map<std::string, Confirmed> confirmed{};  // before the task asked
    std::map<std::string, std::int64_t> bounds{};  // of the first query, by table
    std::optional<database::BinlogPosition> snapshot{};
  };
  struct Worker {
    std::map<std::string, Start> tasks{};
    std::set<std::string> zombies{};  // a cancelled task's events look like its successor's
    std::optional<kafka::Offset> unread_config{};
    kafka::Offset next_config{};
  };
  struct Partition {
    std::set<sim::NodeId> leaders;  // by their own belief
    kafka::LeaderEpoch epoch;
    kafka::Offset committed;
    bool is_doubtful = false;
  };

  Partition* internal(const kafka::TopicPartition& name) {
    return name == configs_partition_ || name.topic == offsets_topic_ ? &partitions_[name]
                                                                      : nullptr;
  }

  /// Whether a reader to the end must get what was committed there.
  bool is_reliable(const kafka::TopicPartition& name) {
    return !was_administered_ && !partitions_[name].is_doubtful &&
           history_->excuse(name) == nullptr && history_->excuse_from(name, {}) == nullptr;
  }

  bool on_broker_fact(const sim::TraceEvent& event) {
    if (const auto* appended = event.as<kafka::BatchAppended>()) {
      if (appended->as_leader && appended->partition.topic == offsets_topic_) append(*appended);
    } else if (const auto* advanced = event.as<kafka::HighWatermarkAdvanced>()) {
      auto* partition =
          advanced->partition == configs_partition_ ? internal(configs_partition_) : nullptr;
      if (partition != nullptr && partition->leaders.size() == 1)
        partition->committed = advanced->offset;
    } else if (const auto* leads = event.as<kafka::BecameLeader>()) {
      if (auto* partition = internal(leads->partition)) {
        partition->leaders.insert(event.node);
        partition->is_doubtful |= std::exchange(partition->epoch, leads->epoch) > leads->epoch;
      }
    } else if (const auto* follows = event.as<kafka::BecameFollower>()) {
      if (auto* partition = internal(follows->partition)) partition->leaders.erase(event.node);
    } else if (const auto* moved = event.as<kafka::LogStartMoved>()) {
      if (auto* partition = internal(moved->partition)) partition->is_doubtful = true;
    } else if (const auto* grown = event.as<kafka::TopicGrown>()) {
      was_administered_ |= internal({grown->topic, 0}) != nullptr;
    } else if (const auto* deleted = event.as<kafka::DeletionOrdered>()) {
      was_administered_ |= internal({deleted->topic, 0}) != nullptr;
    } else {
      return false;
    }
    return true;
  }

  void append(const kafka::BatchAppended& fact) {
    const auto batch = kafka::wire::decode(fact.bytes);
    if (!batch) return;
    const auto json_in = [](const std::optional<Bytes>& bytes) {
      const auto json = connect::parse_json(bytes ? logquake::text_of(*bytes) : "null");
      return json ? *json : connect::Json();
    };
    for (const auto& each : batch->records) {
      const auto key = json_in(each.record.key);
      const auto* parts = key.array();
      if (parts == nullptr || parts->size() != 2 || parts->front().text() == nullptr) continue;
      auto& source = connectors_[*parts->front().text()].sources[to_json_text(parts->back())];
      // Only an operator's own producer puts a key into another partition.
      was_administered_ |= !source.partition.empty() && source.partition != fact.partition;
      source.partition = fact.partition;
      const auto offset = json_in(each.record.value);
      ++writes_;
      source.offsets
          .try_emplace(offset.object() == nullptr ? "null" : to_json_text(offset), Writes{writes_})
          .first->second.last = writes_;
    }
  }

  bool on_worker_fact(const sim::TraceEvent& event, Findings& findings) {
    if (const auto* read = event.as<kafka::client::RecordDelivered>()) {
      if (configs_partition_.topic != read->partition.topic) return true;
      auto& unread = workers_[event.node].unread_config;
      if (unread <= read->offset) unread.reset();
      workers_[event.node].next_config = read->offset + 1;
    } else if (event.as<sim::NodeStarted>() != nullptr) {
      auto& worker = workers_[event.node] = {};
      if (const auto end = partitions_[configs_partition_].committed; end > kafka::Offset{})
        worker.unread_config = end - 1;
    } else if (const auto* started = event.as<connect::WorkerStarted>()) {
      is_distributed_ = !started->group.empty() && partitions_.contains({offsets_topic_, 0});
      const auto& unread = workers_[event.node].unread_config;
      const auto next = history_->transactions().next_visible(configs_partition_,
                                                              workers_[event.node].next_config);
      if (is_distributed_ && unread && next <= *unread && is_reliable(configs_partition_))
        findings.violation("C-INV-26", Phrase("{} starts without having read offset {} of {}",
                                              event.node_name, *unread, configs_partition_));
    } else if (const auto* configured = event.as<connect::ConnectorConfigured>()) {
      auto config = configured->config;
      auto& connector = connectors_[configured->connector];
      connector.prefixes.insert(config["topic.prefix"]);
      connector.snapshot_modes.insert(config.try_emplace("snapshot.mode", "initial").first->second);
    } else if (const auto* producer = event.as<kafka::client::ProducerStarted>()) {
      // A source task creates its producer just before it asks for its offsets.
      constexpr std::string_view prefix = "connector-producer-";
      if (producer->client.starts_with(prefix))
        begin(event.node, producer->client.substr(prefix.size()));
    } else {
      return false;
    }
    return true;
  }

  void on_task_fact(const sim::TraceEvent& event, Findings& findings) {
    if (const auto* query = event.as<connect::QueryStarted>()) {
      check_query(*query, event, findings);
    } else if (const auto* committed = event.as<connect::SourceOffsetsCommitted>()) {
      if (is_distributed_) confirm(*committed, event.id, findings);
    } else if (const auto* loaded = event.as<connect::SourceOffsetLoaded>()) {
      if (auto* start = start_of(event, loaded->connector, loaded->task))
        check_loaded(*start, *loaded, findings);
    } else if (const auto* chosen = event.as<connect::SlotChosen>()) {
      connectors_[chosen->connector].reads_wal = true;
      if (auto* start = start_of(event, chosen->connector, 0))
        check_slot(*start, *chosen, findings);
    } else if (const auto* snapshot = event.as<connect::SnapshotTaken>()) {
      if (auto* start = start_of(event, snapshot->connector, 0))
        start->snapshot = {snapshot->file, snapshot->position};
    } else if (const auto* streams = event.as<connect::StreamingBegan>()) {
      if (auto* start = start_of(event, streams->connector, 0))
        check_stream(*start, *streams, findings);
    } else if (const auto* interrupted = event.as<connect::CaptureInterrupted>()) {
      if (start_of(event, interrupted->connector, 0) != nullptr)
        begin(event.node, interrupted->connector + "-0");
    } else if (const auto* cancelled = event.as<connect::TaskCancelled>()) {
      workers_[event.node].zombies.insert(cancelled->connector);
    }
  }

  void begin(sim::NodeId worker, const std::string& task) {
    auto& start = workers_[worker].tasks[task] = {};
    for (const auto& [name, source] : connectors_[task.substr(0, task.rfind('-'))].sources)
      start.confirmed[name] = source.confirmed;
  }

  Start* start_of(const sim::TraceEvent& event, const std::string& connector, std::int32_t task) {
    auto& worker = workers_[event.node];
    const auto start = worker.tasks.find(format("{}-{}", connector, task));
    return !is_distributed_ || start == worker.tasks.end() || worker.zombies.contains(connector)
               ? nullptr
               : &start->second;
  }

  void confirm(const connect::SourceOffsetsCommitted& fact, sim::EventId id, Findings& findings) {
    auto& source = connectors_[fact.connector].sources[fact.source_partition];
    const auto writes = source.offsets.find(fact.source_offset);
    if (writes == source.offsets.end())
      return findings.violation(
          "C-INV-26",
          Phrase("{} treats the offset {} of {} as stored, but {} does not have it", fact.connector,
                 fact.source_offset, fact.source_partition, offsets_topic_));
    // A deposed leader that has not noticed serves an older end of the topic.
    if (writes->second.first > source.confirmed.number &&
        partitions_[source.partition].leaders.size() == 1)
      source.confirmed = {writes->second.first, fact.source_offset, id};
  }

  /// Reports `what` unless the offset confirmed last, or one written after it, `explains` it.
  template <class Test>
  void require(Start& start, const std::string& connector, const std::string& partition,
               Test explains, const std::string& what, Findings& findings) {
    const auto& source = connectors_[connector].sources[partition];
    if (!is_reliable(source.partition) || sources_->why_torn(connector)) return;
    ++starts_;
    const auto& confirmed = start.confirmed[partition];
    for (const auto& [offset, writes] : source.offsets) {
      if (writes.last >= confirmed.number && explains(offset)) return;
    }
    findings.violation(
        "C-INV-26",
        Phrase("{} {}, but its stored offset for {} is {}", connector, what, partition,
               confirmed.offset),
        confirmed.number > 0 ? std::vector{confirmed.fact} : std::vector<sim::EventId>{});
  }

  void check_loaded(Start& start, const connect::SourceOffsetLoaded& fact, Findings& findings) {
    // Without an offset it falls back on one under the older form of the key (C-JSO-53).
    const bool has_older_form =
        std::ranges::any_of(connectors_[fact.connector].sources, [&](const auto& other) {
          return other.first.find(R"("protocol":)") == std::string::npos &&
                 other.second.offsets.contains(fact.source_offset);
        });
    const auto explains = [&](const std::string& offset) {
      return offset == fact.source_offset || (offset == "null" && has_older_form);
    };
    require(start, fact.connector, fact.source_partition, explains,
            "resumes from " + fact.source_offset, findings);
    const auto offset = connect::parse_json(fact.source_offset).value();
    const auto table = text_member(connect::parse_json(fact.source_partition).value(), "table");
    start.bounds.erase(table);
    if (const auto* id = offset.find("incrementing"); id != nullptr && id->integer() != nullptr)
      start.bounds[table] = *id->integer();
  }

  void check_query(const connect::QueryStarted& fact, const sim::TraceEvent& event,
                   Findings& findings) {
    auto* start = start_of(event, fact.connector, fact.task);
    if (start == nullptr) return;
    const auto bound = start->bounds.extract(fact.table);
    if (bound && fact.mode == "incrementing" && bound.mapped() != fact.after)
      findings.violation("C-INV-26",
                         Phrase("{} queries {} for ids above {}, but its stored offset is {}",
                                fact.connector, fact.table, fact.after, bound.mapped()));
  }

  void check_slot(Start& start, const connect::SlotChosen& fact, Findings& findings) {
    const auto& connector = connectors_[fact.connector];
    if (connector.prefixes.size() != 1 || connector.sources.size() != 1) return;
    const auto position = [](const std::string& text) {
      return connect::WalOffset::of(connect::json_or_null(text)).start();
    };
    const auto explains = [&](const std::string& text) {
      return position(text) == position(fact.offset);
    };
    require(start, fact.connector, connector.sources.begin()->first, explains,
            "resumes from " + fact.offset, findings);
  }

  void check_stream(Start& start, const connect::StreamingBegan& fact, Findings& findings) {
    const auto& connector = connectors_[fact.connector];
    if (connector.reads_wal) return;
    const database::BinlogPosition position{fact.file, fact.position};
    const auto what = Phrase("streams from {}:{} {} a snapshot", fact.file, fact.position,
                             start.snapshot ? "after" : "without");
    if (start.snapshot && *start.snapshot != position)
      return findings.violation("C-INV-26", Phrase("{} {} at {}:{}", fact.connector, what,
                                                   start.snapshot->file, start.snapshot->offset));
    if (connector.prefixes.size() != 1 || connector.snapshot_modes.size() != 1 ||
        connector.sources.size() != 1)
      return;
    const bool is_initial = connector.snapshot_modes.contains("initial");
    const auto explains = [&](const std::string& text) {
      const auto offset = connect::CdcOffset::of(connect::parse_json(text).value());
      const bool needs_snapshot = text == "null" || offset.is_in_snapshot;
      if (is_initial && needs_snapshot != start.snapshot.has_value()) return false;
      return offset.start == position || (start.snapshot && (text == "null" || !is_initial));
    };
    const auto partition = connector.sources.begin()->first;
    if (text_member(connect::parse_json(partition).value(), "server") ==
        *connector.prefixes.begin())
      require(start, fact.connector, partition, explains, what, findings);
  }

  std::string offsets_topic_;
  kafka::TopicPartition configs_partition_;
  sim::KindFilter kinds_;
  sim::SharedView<CleanHistory> history_;
  sim::SharedView<SourceTransactions> sources_;
  std::map<std::string, Connector> connectors_;
  std::map<sim::NodeId, Worker> workers_;
  std::map<kafka::TopicPartition, Partition> partitions_;
  bool is_distributed_ = false;  // a standalone worker does not sync its offsets file
  bool was_administered_ = false;
  std::int64_t writes_ = 0;
  std::int64_t starts_ = 0;
};

}  // namespace

CheckerFactory tasks_resume_from_offsets(std::string offsets_topic, std::string config_topic) {
  return factory_of<TasksResumeFromOffsets>("tasks-resume-from-offsets", std::move(offsets_topic),
                                            std::move(config_topic));
}

}  // namespace logquake::scenario
