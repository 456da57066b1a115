// A consumer's partitions, positions and requests, against the responses that it has had.
// Source: K-CON-3 to K-CON-8, K-CON-11, K-CON-12, K-CON-16, K-CON-19, K-INV-69, K-INV-95.
#include <map>
#include <set>

#include "harness/scenario/step_checker.h"
#include "models/client/consumer_steps.h"
#include "models/client/facts.h"
#include "models/protocol/consumer_protocol.h"
#include "models/protocol/fetch.h"
#include "models/protocol/group_membership.h"
#include "models/protocol/group_offsets.h"
#include "models/protocol/offset_for_leader_epoch.h"
#include "models/protocol/request_steps.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/kafka/checkers/precondition.h"
#include "scenarios/kafka/checkers/request_checkers.h"
#include "sim/base/cached_map.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

namespace client = kafka::client;

class ConsumersFollowResponses : public StepChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<client::RecordDelivered, kafka::RequestIssued, kafka::ResponseTaken,
                       client::PositionSet, client::PartitionsAssigned, client::PartitionsRevoked,
                       client::OffsetCommitted, client::OffsetCommitFailed, client::ConsumerCalled,
                       client::PollFailed, sim::NodeStarted>();
    const auto on = [&](const auto* fact) {
      if (fact == nullptr) return false;
      auto& consumer = consumers_.of(event.node, fact->client);
      if (consumer.is_followed)
        this->follow(consumer, *fact, {event, findings, "consumer", fact->client});
      return true;
    };
    if (on(event.as<client::RecordDelivered>()) || on(event.as<kafka::RequestIssued>()) ||
        on(event.as<kafka::ResponseTaken>()) || on(event.as<client::OffsetCommitted>()) ||
        on(event.as<client::OffsetCommitFailed>()) || on(event.as<client::PositionSet>()) ||
        on(event.as<client::PartitionsAssigned>()) || on(event.as<client::PartitionsRevoked>()))
      return;
    if (const auto* called = event.as<client::ConsumerCalled>()) {
      call(consumers_.of(event.node, called->config.client.client_id), *called);
    } else if (const auto* failed = event.as<client::PollFailed>()) {
      Preconditions{event, findings, "consumer", failed->client}.require(
          !is_retriable(failed->error) || failed->error == kafka::ErrorCode::corrupt_message,
          "K-CON-4", "poll() fails with an error that it must retry", name_of(failed->error));
    } else if (event.as<sim::NodeStarted>() != nullptr) {
      erase_if(consumers_, [&](const auto& each) { return each.first.first == event.node; });
    }
  }

  void at_end(const Ending& /*ending*/, Findings& findings) override {
    if (positions_ > 0)
      findings.promise("K-INV-69",
                       Phrase("{} consumer positions, each from a response or a seek", positions_));
  }

 private:
  struct Partition {
    std::optional<kafka::Offset> position{};  // at least: markers and gaps move it further
    std::optional<kafka::Offset> offered{};   // by the latest OffsetFetch
    std::optional<kafka::Offset> committing{};
    bool may_reset = false;
    bool has_delivered = false;  // since its position was set, which therefore has a leader epoch
    kafka::LeaderEpoch fetched_in = kafka::no_leader_epoch;  // with such a position
    kafka::LeaderEpoch validated_in = kafka::no_leader_epoch;
  };
  struct Consumer {
    int instances = 0;
    bool is_followed = false;  // false if several share the client.id
    bool commits_automatically = false;
    bool is_classic = true;
    bool is_manual = false;
    bool seeks_by_policy = false;
    bool has_new_assignment = false;
    std::string member{};
    std::set<kafka::TopicPartition> owned{};
    CachedMap<kafka::TopicPartition, Partition> partitions{};
    std::map<std::pair<const void*, kafka::CorrelationId>, sim::Payload> open{};
    std::map<std::string, Bytes> assignments{};  // by member id
    std::map<std::string, kafka::Generation>
        generations{};  // likewise; -1 after a refused heartbeat
  };

  static void call(Consumer& consumer, const client::ConsumerCalled& called) {
    using Call = client::ConsumerCalled::Call;
    if (called.call == Call::open) {
      consumer = {.instances = consumer.instances + 1,
                  .is_followed = consumer.instances == 0,
                  .commits_automatically = called.config.enable_auto_commit,
                  .is_classic = !called.config.uses_consumer_protocol};
    } else if (called.call == Call::close) {
      consumer = {.instances = consumer.instances - 1};
    } else if (called.call == Call::assign) {
      consumer.is_manual = true;
      consumer.partitions.clear();
    } else {
      consumer.seeks_by_policy = true;
    }
  }

  // ---- messages ----

  static void follow(Consumer& consumer, const kafka::RequestIssued& issued,
                     const Preconditions& step) {
    const auto& request = issued.request;
    if (const auto* fetch = request.as<kafka::FetchRequest>()) {
      for (const auto& topic : fetch->topics) {
        for (const auto& each : topic.partitions)
          check_fetch(consumer, {topic.topic, each.partition}, each, step);
      }
      return;
    }
    if (const auto* join = request.as<kafka::JoinGroupRequest>()) {
      if (join->member_id != consumer.member || join->protocols.empty()) return;
      const auto subscription = kafka::decode_subscription(join->protocols.front().metadata);
      for (const auto& each : consumer.owned)
        step.require(
            subscription && std::ranges::count(subscription->owned_partitions, each) > 0, "K-CON-3",
            "it joins with a partition that it has neither revoked nor reported", to_string(each));
      return;
    }
    if (const auto* heartbeat = request.as<kafka::HeartbeatRequest>()) {
      const auto known = consumer.generations.find(heartbeat->member_id);
      step.require(
          known == consumer.generations.end() || heartbeat->generation_id == kafka::no_generation ||
              known->second == heartbeat->generation_id,
          "K-CON-4", "it sends heartbeats for a generation that it has lost or never joined");
    } else if (request.as<kafka::SyncGroupRequest>() == nullptr &&
               request.as<kafka::OffsetForLeaderEpochRequest>() == nullptr) {
      return;
    }
    consumer.open[{issued.channel, issued.id}] = request;
  }

  static void check_fetch(Consumer& consumer, const kafka::TopicPartition& name,
                          const kafka::FetchPartition& fetch, const Preconditions& step) {
    auto& partition = consumer.partitions[name];
    if (!partition.has_delivered || partition.may_reset || consumer.seeks_by_policy) return;
    const auto before = std::exchange(partition.fetched_in, fetch.current_leader_epoch);
    if (before != kafka::no_leader_epoch &&
        fetch.current_leader_epoch > std::max(before, partition.validated_in))
      step.fail("K-CON-7", "it fetches in a new leader epoch before its position is validated",
                to_string(name));
  }

  static void follow(Consumer& consumer, const kafka::ResponseTaken& taken,
                     const Preconditions& /*step*/) {
    using kafka::ErrorCode;
    const auto& response = taken.response;
    if (const auto open = consumer.open.extract({taken.channel, taken.id}))
      take_answer(consumer, open.mapped(), response);
    if (const auto* joined = response.as<kafka::JoinGroupResponse>()) {
      if (joined->error_code == ErrorCode::none)
        consumer.generations[joined->member_id] = joined->generation_id;
    } else if (const auto* committed = response.as<kafka::OffsetFetchResponse>()) {
      for (const auto& topic : committed->topics) {
        for (const auto& each : topic.partitions) {
          auto& partition = consumer.partitions[{topic.name, each.partition_index}];
          partition.offered = each.committed_offset;
          if (each.error_code == ErrorCode::none && each.committed_offset.value() < 0)
            partition.may_reset = true;
        }
      }
    } else if (const auto* fetched = response.as<kafka::FetchResponse>()) {
      for (const auto& topic : fetched->responses) {
        for (const auto& each : topic.partitions) {
          if (each.error_code == ErrorCode::offset_out_of_range)
            consumer.partitions[{topic.topic, each.partition_index}].may_reset = true;
        }
      }
    }
  }

  static void take_answer(Consumer& consumer, const sim::Payload& request,
                          const sim::Payload& response) {
    using kafka::ErrorCode;
    const auto* heartbeat = request.as<kafka::HeartbeatRequest>();
    if (const auto* answer = response.as<kafka::HeartbeatResponse>();
        answer != nullptr && heartbeat != nullptr) {
      if (answer->error_code == ErrorCode::illegal_generation ||
          answer->error_code == ErrorCode::unknown_member_id ||
          answer->error_code == ErrorCode::fenced_instance_id)
        consumer.generations[heartbeat->member_id] = kafka::no_generation;
    }
    const auto* sync = request.as<kafka::SyncGroupRequest>();
    if (const auto* answer = response.as<kafka::SyncGroupResponse>();
        answer != nullptr && sync != nullptr && answer->error_code == ErrorCode::none) {
      consumer.assignments[sync->member_id] = answer->assignment;
      consumer.has_new_assignment = true;
    }
    const auto* validation = request.as<kafka::OffsetForLeaderEpochRequest>();
    const auto* ends = response.as<kafka::OffsetForLeaderEpochResponse>();
    if (validation == nullptr || ends == nullptr) return;
    for (const auto& topic : ends->topics) {
      const auto asked =
          std::ranges::find(validation->topics, topic.topic, &kafka::OffsetForLeaderTopic::topic);
      if (asked == validation->topics.end()) continue;
      for (const auto& each : topic.partitions) {
        const auto question = std::ranges::find(asked->partitions, each.partition,
                                                &kafka::OffsetForLeaderPartition::partition);
        if (each.error_code != ErrorCode::none || question == asked->partitions.end()) continue;
        auto& partition = consumer.partitions[{topic.topic, each.partition}];
        if (each.leader_epoch == kafka::no_leader_epoch || each.end_offset == kafka::no_offset)
          partition.may_reset = true;
        if (each.end_offset >= partition.position)
          partition.validated_in = std::max(partition.validated_in, question->current_leader_epoch);
      }
    }
  }

  // ---- the application's view ----

  void follow(Consumer& consumer, const client::PositionSet& fact, const Preconditions& step) {
    ++positions_;
    auto& partition = consumer.partitions[fact.partition];
    const bool is_reset = fact.is_reset();
    // A manual assignment does not say which partitions are new, and may have no group.
    const bool has_start = consumer.is_manual ? partition.position.has_value()
                                              : consumer.owned.contains(fact.partition);
    step.require(!is_reset || !has_start || partition.may_reset || consumer.seeks_by_policy,
                 "K-INV-69", "it resets a position that is neither missing nor out of range",
                 fact.partition);
    step.require(
        fact.why != "committed" || (partition.offered == fact.offset && !partition.position),
        "K-CON-6",
        "it starts at another offset than OffsetFetch has returned, or drops its position for it",
        fact.partition);
    partition = {.position = fact.offset};
  }

  static void follow(Consumer& consumer, const client::RecordDelivered& fact,
                     const Preconditions& step) {
    auto& partition = consumer.partitions[fact.partition];
    if (!partition.has_delivered && !consumer.is_manual && !consumer.owned.contains(fact.partition))
      step.fail("K-CON-11", "poll() returns a record of a partition that it does not own",
                fact.partition);
    if (fact.offset < partition.position && !consumer.seeks_by_policy)
      step.fail("K-CON-12", "poll() returns a record below its position", fact.partition);
    partition.position = fact.offset + 1;
    partition.has_delivered = true;
  }

  static void follow(Consumer& consumer, const client::OffsetCommitted& fact,
                     const Preconditions& /*step*/) {
    note_commit(consumer.partitions[fact.partition], fact.offset);
  }
  static void follow(Consumer& consumer, const client::OffsetCommitFailed& fact,
                     const Preconditions& /*step*/) {
    note_commit(consumer.partitions[fact.partition], fact.offset);
  }
  static void note_commit(Partition& partition, kafka::Offset offset) {
    if (partition.committing < offset) partition.committing = offset;
  }

  static void follow(Consumer& consumer, const client::PartitionsAssigned& fact,
                     const Preconditions& step) {
    const auto before =
        std::exchange(consumer.owned, {fact.partitions.begin(), fact.partitions.end()});
    consumer.member = fact.member;
    consumer.has_new_assignment = false;
    step.require(std::ranges::includes(consumer.owned, before), "K-CON-16",
                 "it drops a partition without revoking it");
    if (!consumer.is_classic || fact.generation == kafka::no_generation) return;
    const auto given = kafka::decode_assignment(consumer.assignments[fact.member]);
    step.require(given && given->partitions == fact.partitions, "K-CON-3",
                 "it takes other partitions than its last SyncGroup has returned");
  }

  static void follow(Consumer& consumer, const client::PartitionsRevoked& fact,
                     const Preconditions& step) {
    // A cooperative member commits before it joins, and not again when the assignment comes.
    const bool must_commit = consumer.commits_automatically && !fact.is_lost &&
                             !consumer.has_new_assignment &&
                             fact.generation != kafka::no_generation && !consumer.seeks_by_policy;
    for (const auto& name : fact.partitions) {
      const auto partition = std::exchange(consumer.partitions[name], {});
      consumer.owned.erase(name);
      step.require(!must_commit || !partition.has_delivered || partition.may_reset ||
                       partition.committing >= partition.position,
                   "K-CON-8", "it revokes a partition before it has tried to commit its position",
                   to_string(name));
    }
  }

  CachedMap<std::pair<sim::NodeId, std::string>, Consumer> consumers_;
  std::int64_t positions_ = 0;
};

}  // namespace

CheckerFactory consumers_follow_responses() {
  return factory_of<ConsumersFollowResponses>("consumers-follow-responses");
}

}  // namespace logquake::scenario
