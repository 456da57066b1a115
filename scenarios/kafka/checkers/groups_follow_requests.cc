// Gives each request, record and trace event of a group coordinator to the expected state of its group:
// ExpectedClassicGroup (K-API-8, K-GRP-18), ExpectedConsumerGroup (K-GRP-45, K-GRP-47) and
// ExpectedOffsets (K-TXN-58). These start from the coordinator's own disk, so lost records need no excuse.
#include "harness/scenario/step_checker.h"
#include "models/broker/facts.h"
#include "models/broker/storage_facts.h"
#include "models/protocol/group_deletion.h"
#include "models/protocol/internal_topics.h"
#include "models/protocol/metadata.h"
#include "models/protocol/request_steps.h"
#include "models/protocol/transactions.h"
#include "models/protocol/wire/transaction_marker.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/common/disk_damage.h"
#include "scenarios/kafka/checkers/expected_classic_group.h"
#include "scenarios/kafka/checkers/expected_consumer_group.h"
#include "scenarios/kafka/checkers/expected_offsets.h"
#include "scenarios/kafka/checkers/request_checkers.h"
#include "scenarios/kafka/checkers/stored_batches.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class GroupsFollowRequests : public StepChecker {
 public:
  explicit GroupsFollowRequests(std::int32_t partitions) : partitions_(partitions) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<kafka::RequestTaken, kafka::RequestHandled, kafka::BatchAppended,
                       kafka::HighWatermarkAdvanced, kafka::LogLoaded, kafka::BecameLeader,
                       kafka::BecameFollower, kafka::ReplicaDeleted, kafka::LogCleaned,
                       kafka::GroupsLoaded, kafka::GroupsUnloaded, kafka::GroupMemberJoined,
                       kafka::GroupMemberReplaced, kafka::GroupMemberRemoved,
                       kafka::GroupStateChanged, kafka::GroupConverted, kafka::ConsumerGroupUpdated,
                       kafka::OffsetExpired, kafka::OffsetDeleted, kafka::LeaderElected,
                       kafka::TopicDeleted, kafka::DeletionOrdered, kafka::LogDirectoryFailed,
                       kafka::LogsClosed, sim::NodeStarted, sim::FaultStruck>();
    if (is_off_) return;
    if (const auto* appended = event.as<kafka::BatchAppended>()) {
      if (auto* shard = shard_of(appended->partition, event)) append(*shard, *appended);
    } else if (const auto* advanced = event.as<kafka::HighWatermarkAdvanced>()) {
      if (auto* shard = shard_of(advanced->partition, event))
        shard->high_watermark = advanced->offset;
    } else if (const auto* taken = event.as<kafka::RequestTaken>()) {
      if (taken->request.api_key != kafka::ApiKey::produce)
        take(taken->request.body, event, findings);
    } else if (const auto* handled = event.as<kafka::RequestHandled>()) {
      if (handled->request.api_key != kafka::ApiKey::produce)
        answer(handled->request.body, handled->response, event, findings);
    } else {
      follow_cluster(event);
      follow_shard(event, findings);
      follow_group(event, findings);
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    if (responses_ > 0)
      findings.promise(
          "K-GRP-18",
          Phrase("{} responses of group coordinators, each as its requests and log imply",
                 responses_));
  }

 private:
  struct Group {
    ExpectedClassicGroup classic;
    ExpectedConsumerGroup consumers;
    ExpectedOffsets offsets;
    bool was_converted = false;

    bool is_classic() const { return !was_converted && classic.is_known(); }
  };
  /// From a load to the next unload.
  struct Term {
    std::map<std::string, Group> groups;
    std::map<std::string, kafka::ConsumerGroupValues> values;
    std::map<const sim::Payload*, kafka::Offset> open;  // requests, with the log end when they came
  };
  /// One broker's replica of a partition of __consumer_offsets.
  struct Shard {
    std::string folder;
    kafka::Offset log_end{};
    kafka::Offset high_watermark{};
    bool is_steady = false;  // unchanged since its election: a load has read what the disk has
    bool is_loaded = false;
    bool has_followed = false;   // since the load
    std::unique_ptr<Term> term;  // null if unknown
  };

  template <class Request, class... Others>
  static const std::string* group_id_among(const sim::Payload& request) {
    if (const auto* body = request.as<Request>()) return &body->group_id;
    if constexpr (sizeof...(Others) > 0) return group_id_among<Others...>(request);
    return nullptr;
  }
  static const std::string* group_id_in(const sim::Payload& request) {
    return group_id_among<
        kafka::HeartbeatRequest, kafka::OffsetCommitRequest, kafka::ConsumerGroupHeartbeatRequest,
        kafka::TxnOffsetCommitRequest, kafka::JoinGroupRequest, kafka::SyncGroupRequest,
        kafka::LeaveGroupRequest, kafka::OffsetFetchRequest, kafka::OffsetDeleteRequest>(request);
  }

  Shard* shard_of(const kafka::TopicPartition& partition, const sim::TraceEvent& event) {
    if (partition.topic != kafka::offsets_topic) return nullptr;
    return &shards_[event.node][partition.partition];
  }
  Shard& home_of(const std::string& group, const sim::TraceEvent& event) {
    return shards_[event.node][kafka::partition_of_group(group, partitions_)];
  }
  Group* find(const std::string& group, const sim::TraceEvent& event) {
    const auto& term = home_of(group, event).term;
    return term && !is_off_ ? &term->groups[group] : nullptr;
  }

  // ---- requests ----

  void take(const sim::Payload& request, const sim::TraceEvent& event, Findings& findings) {
    if (const auto* markers = request.as<kafka::WriteTxnMarkersRequest>()) {
      for (const auto& topic : markers->markers.front().topics) {
        if (topic.name != kafka::offsets_topic) continue;
        for (const auto number : topic.partition_indexes) {
          if (auto& shard = shards_[event.node][number]; shard.term)
            shard.term->open[&request] = shard.log_end;
        }
      }
    } else if (const auto* deletion = request.as<kafka::DeleteGroupsRequest>()) {
      for (const auto& name : deletion->groups_names) {
        if (auto* group = find(name, event)) group->offsets.allow_cancelled_commits();
      }
    }
    const auto* id = group_id_in(request);
    if (id == nullptr) return;
    is_off_ = std::ssize(created_) != partitions_;  // the groups hash to other partitions
    auto& shard = home_of(*id, event);
    if (!shard.term || is_off_) return;
    shard.term->open[&request] = shard.log_end;
    auto& group = shard.term->groups[*id];
    if (has_deleted_topics_ || request.as<kafka::OffsetDeleteRequest>() != nullptr)
      group.offsets.allow_cancelled_commits();
    if (request.as<kafka::ConsumerGroupHeartbeatRequest>() != nullptr) group.was_converted = true;
    const Preconditions step{event, findings, "group", *id};
    if (group.is_classic()) group.classic.on_request(request, step);
    group.consumers.on_request(request, step);
  }

  void answer(const sim::Payload& request, const sim::Payload& response,
              const sim::TraceEvent& event, Findings& findings) {
    if (const auto* metadata = response.as<kafka::MetadataResponse>();
        metadata != nullptr && !has_deleted_topics_) {
      for (const auto& topic : metadata->topics) names_.try_emplace(topic.topic_id, topic.name);
    } else if (const auto* markers = response.as<kafka::WriteTxnMarkersResponse>()) {
      apply_marker(request, markers->markers.front(), event, findings);
    }
    const auto* id = group_id_in(request);
    if (id == nullptr) return;
    auto& shard = home_of(*id, event);
    const Preconditions step{event, findings, "group", *id};
    if (const auto* fetched = response.as<kafka::OffsetFetchResponse>())
      step.require(shard.is_loaded || fetched->error_code != kafka::ErrorCode::none, "K-OFS-6",
                   "OffsetFetch succeeds although the group is not loaded");
    if (!shard.term) return;
    const auto open = shard.term->open.extract(&request);
    if (open.empty()) return;
    ++responses_;
    auto& group = shard.term->groups[*id];
    if (group.is_classic())
      group.classic.on_response(request, response, shard.high_watermark, step);
    group.consumers.on_response(request, response, shard.high_watermark, names_, step);
    group.offsets.on_response(request, response, open.mapped(), shard.high_watermark, step);
    if (shard.term->open.empty() && open.mapped() != shard.log_end)
      group.offsets.prune(shard.log_end);
  }

  void apply_marker(const sim::Payload& request, const kafka::WrittenTxnMarker& marker,
                    const sim::TraceEvent& event, Findings& findings) {
    for (const auto& topic : marker.topics) {
      if (topic.name != kafka::offsets_topic) continue;
      for (const auto& [number, error] : topic.partitions) {
        auto& shard = shards_[event.node][number];
        if (!shard.term) continue;
        const auto open = shard.term->open.extract(&request);
        if (open.empty() || error != kafka::ErrorCode::none) continue;
        Preconditions{event, findings, "topic", topic.name}.require(
            shard.high_watermark > open.mapped(), "K-TXN-58",
            "a marker is acknowledged before it is replicated");
        for (auto& [id, group] : shard.term->groups)
          group.offsets.apply_marker(marker.producer_id, open.mapped());
      }
    }
  }

  // ---- the log ----

  static void append(Shard& shard, const kafka::BatchAppended& fact) {
    shard.is_steady = false;
    shard.has_followed = shard.has_followed || !fact.as_leader;
    if (std::exchange(shard.log_end, fact.last_offset + 1) != fact.base_offset || !fact.as_leader)
      shard.term.reset();
    if (!shard.term) return;
    const auto batch = kafka::wire::decode(fact.bytes);
    if (batch && replay(*shard.term, *batch, std::nullopt)) note_consumer_groups(shard);
  }

  /// Returns whether the batch has records of a KIP-848 group.
  static bool replay(Term& term, const kafka::wire::RecordBatch& batch,
                     std::optional<Instant> loaded_at) {
    const auto& header = batch.header;
    if (const auto marker = kafka::wire::marker_in(batch)) {
      for (auto& [id, group] : term.groups) {
        group.offsets.on_marker(header.producer_id, marker->commits);
        if (!loaded_at) continue;
        group.offsets.apply_marker(header.producer_id, header.base_offset);
        group.offsets.prune(header.base_offset);
      }
      return false;
    }
    bool has_consumers = false;
    for (const auto& [delta, record] : batch.records) {
      const auto entry = kafka::read_group_record(record);
      if (!entry) continue;
      if (const auto* offset = std::get_if<kafka::OffsetEntry>(&*entry)) {
        term.groups[offset->key.group].offsets.on_record(*offset, header.base_offset + delta,
                                                         header.producer_id, loaded_at.has_value());
      } else if (const auto* stored = std::get_if<kafka::GroupRecordEntry>(&*entry)) {
        auto& classic = term.groups[stored->group].classic;
        if (loaded_at) {
          classic.load(stored->value.value_or(kafka::StoredGroup{}).snapshot, *loaded_at);
        } else if (stored->value) {
          classic.on_record(stored->value->snapshot, header.base_offset + delta);
        }
      } else {
        kafka::replay_consumer_record(record, term.values);
        has_consumers = true;
      }
    }
    return has_consumers;
  }

  static void note_consumer_groups(Shard& shard) {
    for (const auto& [id, values] : shard.term->values)
      shard.term->groups[id].consumers.on_stored(values, shard.log_end - 1);
  }

  static void load(Shard& shard, const Preconditions& step) {
    shard.is_loaded = true;
    shard.has_followed = false;
    shard.term = shard.is_steady ? std::make_unique<Term>() : nullptr;
    if (!shard.term || shard.log_end == kafka::Offset{0}) return;
    const auto batches = stored_batches(step.event.machine, shard.folder);
    if (!batches || batches->empty() || batches->back().header.last_offset() >= shard.log_end)
      return shard.term.reset();
    for (const auto& batch : *batches) replay(*shard.term, batch, step.now());
    note_consumer_groups(shard);
  }

  // ---- trace events ----

  void follow_cluster(const sim::TraceEvent& event) {
    const auto deleting = TopicIncarnation::deleting_at(event);
    if (const auto topic = deleting ? deleting : TopicIncarnation::ended_at(event)) {
      has_deleted_topics_ = true;
      names_.clear();
      is_off_ = topic->name() == kafka::offsets_topic;
      for (auto& [node, shards] : shards_) {
        for (auto& [number, shard] : shards) {
          if (!shard.term) continue;
          for (auto& [id, group] : shard.term->groups) group.offsets.allow_cancelled_commits();
        }
      }
    } else if (const auto* elected = event.as<kafka::LeaderElected>()) {
      if (elected->partition.topic == kafka::offsets_topic) created_.insert(elected->partition);
    } else if (const auto* struck = event.as<sim::FaultStruck>()) {
      is_off_ = DiskDamage::is_lie(*struck);
    } else if (event.as<sim::NodeStarted>() != nullptr) {
      shards_.erase(event.node);
    } else if (event.as<kafka::LogDirectoryFailed>() != nullptr ||
               event.as<kafka::LogsClosed>() != nullptr) {
      for (auto& [number, shard] : shards_[event.node])
        shard.folder.clear();  // a load can read nothing
    }
  }

  void follow_shard(const sim::TraceEvent& event, Findings& findings) {
    const auto unsteady = [&](const auto* fact) {
      if (auto* shard = fact == nullptr ? nullptr : shard_of(fact->partition, event))
        shard->is_steady = false;
    };
    unsteady(event.as<kafka::BecameFollower>());
    unsteady(event.as<kafka::ReplicaDeleted>());
    unsteady(event.as<kafka::LogCleaned>());
    if (const auto* opened = event.as<kafka::LogLoaded>()) {
      if (auto* shard = shard_of(opened->partition, event)) shard->folder = opened->folder;
    } else if (const auto* leads = event.as<kafka::BecameLeader>()) {
      auto* shard = shard_of(leads->partition, event);
      if (shard == nullptr) return;
      Preconditions{event, findings, "partition", leads->partition}.require(
          !shard->is_loaded || !shard->has_followed, "K-GRP-17",
          "its groups were not unloaded while another broker led it");
      shard->is_steady = true;
      if (!shard->is_loaded) shard->log_end = leads->epoch_start;
      shard->high_watermark = leads->high_watermark;
    } else if (const auto* loaded = event.as<kafka::GroupsLoaded>()) {
      if (auto* shard = shard_of(loaded->partition, event))
        load(*shard, {event, findings, "partition", loaded->partition});
    } else if (const auto* unloaded = event.as<kafka::GroupsUnloaded>()) {
      if (auto* shard = shard_of(unloaded->partition, event)) {
        shard->is_loaded = false;
        shard->term.reset();
      }
    }
  }

  void follow_group(const sim::TraceEvent& event, Findings& findings) {
    const auto on = [&](const auto* fact, auto handle) {
      if (auto* group = fact == nullptr ? nullptr : find(fact->group, event))
        handle(*fact, *group, Preconditions{event, findings, "group", fact->group});
    };
    on(event.as<kafka::GroupMemberJoined>(), [](const auto& fact, Group& group, const auto& step) {
      if (group.is_classic()) group.classic.on_joined(fact.member, step);
    });
    on(event.as<kafka::GroupMemberReplaced>(),
       [](const auto& fact, Group& group, const auto& step) {
         if (group.is_classic()) group.classic.on_replaced(fact, step);
       });
    on(event.as<kafka::GroupMemberRemoved>(), [](const auto& fact, Group& group, const auto& step) {
      if (group.is_classic()) group.classic.on_removed(fact, step);
      group.consumers.on_removed(fact, step);
    });
    on(event.as<kafka::GroupStateChanged>(), [&](const auto& fact, Group& group, const auto& step) {
      if (group.is_classic())
        group.classic.on_state(fact, home_of(fact.group, event).high_watermark, step);
      if (fact.to != "Dead") return;
      group.classic = {};
      group.consumers.end();
    });
    on(event.as<kafka::GroupConverted>(),
       [](const auto&, Group& group, const auto&) { group.consumers.end(); });
    on(event.as<kafka::ConsumerGroupUpdated>(),
       [](const auto& fact, Group& group, const auto& step) {
         group.was_converted = true;
         group.consumers.on_update(fact, step);
       });
    const auto remove = [](const auto& fact, Group& group, const auto&) {
      group.offsets.remove(fact.partition);
    };
    on(event.as<kafka::OffsetExpired>(), [&](const auto& fact, Group& group, const auto& step) {
      for (const auto& open : home_of(fact.group, event).term->open) {
        const sim::Payload& request = *open.first;
        const auto* commit = request.as<kafka::OffsetCommitRequest>();
        if (commit != nullptr && commit->group_id == fact.group)
          group.offsets.check_expiry(fact.partition, *commit, step);
      }
      remove(fact, group, step);
    });
    on(event.as<kafka::OffsetDeleted>(), remove);
  }

  std::int32_t partitions_;
  std::set<kafka::TopicPartition> created_;  // of them
  std::map<sim::NodeId, std::map<std::int32_t, Shard>> shards_;
  ExpectedConsumerGroup::TopicNames names_;  // empty once a name may mean two topics
  bool has_deleted_topics_ = false;
  bool is_off_ = false;
  std::int64_t responses_ = 0;
};

}  // namespace

CheckerFactory groups_follow_requests(std::int32_t partitions) {
  return factory_of<GroupsFollowRequests>("groups-follow-requests", partitions);
}

}  // namespace logquake::scenario
