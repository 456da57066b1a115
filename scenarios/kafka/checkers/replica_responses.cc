#include "scenarios/kafka/checkers/replica_responses.h"

#include <algorithm>

#include "models/protocol/control.h"
#include "models/protocol/delete_records.h"
#include "models/protocol/list_offsets.h"
#include "models/protocol/offset_for_leader_epoch.h"
#include "models/protocol/produce.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"

namespace logquake::kafka::checks {
namespace {

constexpr std::size_t most_sessions = 8;  // chosen: of one partition; older ones are not checked

/// K-LOG-62, for an epoch before the leader's own.
EpochEndOffset end_of_epoch(const TrackedReplica& leader, LeaderEpoch epoch) {
  EpochEndOffset found{.epoch = epoch};
  for (const auto& entry : leader.epochs) {
    found.end_offset = entry.start;
    if (entry.epoch > epoch) break;
    found.epoch = entry.epoch;
  }
  return found;
}

/// Calls `visit(topic, asked, result)`, for responses that keep the order of their requests.
template <class Request, class Response, class Visit>
void for_each_result(const Request& request, const Response& response, Visit visit) {
  for (std::size_t t = 0; t < std::min(request.topics.size(), response.topics.size()); ++t) {
    const auto& asked = request.topics[t].partitions;
    const auto& results = response.topics[t].partitions;
    for (std::size_t p = 0; p < std::min(asked.size(), results.size()); ++p) {
      if (results[p].error_code == ErrorCode::none) visit(request.topics[t], asked[p], results[p]);
    }
  }
}

/// The rules for one partition of one response.
struct ResultRules {
  const TrackedReplica& replica;
  sim::EventId taken;
  Findings& findings;

  void require(bool holds, const char* clause, const char* what) const {
    replica.require(holds, clause, what, findings);
  }
  bool kept_role() const { return replica.role_changed <= taken; }
  bool kept_start() const { return replica.start_changed <= taken; }

  /// A leader's offsets only rise.
  bool was(Offset told, Offset now, sim::EventId changed) const {
    return changed <= taken ? told == now : told <= now;
  }
  bool was_high_watermark(Offset told) const {
    return was(told, replica.high_watermark, replica.high_watermark_changed);
  }

  /// Whether it has led all the while.
  bool check_fencing(LeaderEpoch requested, bool needs_leader) const {
    if (!kept_role()) return false;
    require(requested == no_leader_epoch || requested == replica.epoch, "K-REP-11",
            "serves a request of another leader epoch");
    require(replica.leads() || !needs_leader, "K-REP-11",
            "serves a request that only the leader may serve");
    return replica.leads();
  }

  void check(const FetchPartition& asked, const FetchPartitionResult& result,
             bool is_follower) const {
    if (!check_fencing(asked.current_leader_epoch, is_follower)) return;
    require(was_high_watermark(result.high_watermark) &&
                was(result.log_start_offset, replica.start, replica.start_changed),
            "K-REP-15", "sends a wrong high watermark or log start offset in a Fetch response");
    if (!kept_start()) return;
    const bool diverges = result.diverging_epoch.end_offset != no_offset;
    const LeaderEpoch last = asked.last_fetched_epoch;
    require(asked.fetch_offset >= replica.start && (diverges || asked.fetch_offset <= replica.end),
            "K-REP-11", "serves a Fetch outside its log");
    require(!diverges || result.records.empty(), "K-REP-30",
            "sends records to a fetcher whose log diverges");
    if (last == no_leader_epoch || last >= replica.epoch) return;
    const auto end = end_of_epoch(replica, last);
    const bool must_diverge = end.epoch < last || end.end_offset < asked.fetch_offset;
    require(must_diverge ? result.diverging_epoch == end : !diverges, "K-REP-30",
            "answers a Fetch with a diverging epoch, or without one, against its leader epochs");
  }

  void check(const ListOffsetsRequest& request, const ListOffsetsPartition& asked,
             Offset told) const {
    if (!check_fencing(asked.current_leader_epoch, request.replica_id >= consumer_replica)) return;
    if (asked.timestamp == earliest_timestamp)
      return require(was(told, replica.start, replica.start_changed), "K-LOG-33",
                     "lists a wrong earliest offset");
    if (asked.timestamp != latest_timestamp) return;
    if (request.replica_id != consumer_replica)
      return require(was(told, replica.end, replica.end_changed), "K-REP-12",
                     "lists a wrong log end offset");
    require(replica.high_watermark >= replica.epoch_start, "K-REP-24",
            "lists the latest offset before its high watermark reaches the start of its epoch");
    require(request.isolation_level == IsolationLevel::read_committed
                ? told <= replica.high_watermark
                : was_high_watermark(told),
            "K-REP-12", "lists a wrong latest offset");
  }

  void check(const OffsetForLeaderPartition& asked,
             const OffsetForLeaderPartitionResult& result) const {
    if (!check_fencing(asked.current_leader_epoch, true) || !kept_start() ||
        asked.leader_epoch == no_leader_epoch || asked.leader_epoch >= replica.epoch)
      return;
    const auto end = end_of_epoch(replica, asked.leader_epoch);
    require(result.leader_epoch == end.epoch && result.end_offset == end.end_offset, "K-LOG-62",
            "names a wrong end of a leader epoch");
  }

  void check(const DeleteRecordsPartition& asked, Offset low_watermark) const {
    if (check_fencing(no_leader_epoch, true))
      require(asked.offset <= low_watermark && low_watermark <= replica.start, "K-LOG-33",
              "confirms DeleteRecords before the records are gone");
  }
};

// K-REP-14: who asks for all that the leader had at its last fetch was caught up then.
void note_caught_up(TrackedReplica& leader, const FetchPartition& asked, const FetchHandled& step) {
  if (step.taken_at == Instant{} || leader.role_changed > step.taken) return;
  for (auto& each : leader.fetches) {
    if (each.follower != step.request.replica_id || each.epoch != leader.epoch) continue;
    if (asked.fetch_offset >= each.end_at_last_response)
      each.caught_up = {each.last_taken, each.caught_up[0]};
    each.last_taken = step.taken_at;
    each.end_at_last_response = leader.end;
  }
}

FetchPartition* asked_in_session(TrackedReplica& replica, std::int32_t session) {
  for (auto& [id, asked] : replica.sessions) {
    if (id == session) return &asked;
  }
  return nullptr;
}

struct ResponseRules {
  TrackedBroker& broker;
  HandlerSpan span;
  Findings& findings;

  ResultRules of(const std::string& topic, std::int32_t index) const {
    return {broker.replica(topic, index), span.taken, findings};
  }

  template <class... Requests>
  void check_any_of(const RequestHandled& step) const {
    const auto check_as = [&]<class Request>(const Request* request) {
      const auto* response = step.response.as<typename Request::Response>();
      if (request != nullptr && response != nullptr) this->check(*request, *response);
    };
    (check_as(step.request.body.as<Requests>()), ...);
  }

  void check(const ProduceRequest& /*request*/, const ProduceResponse& response) const {
    for (const auto& topic : response.responses) {
      for (const auto& result : topic.partition_responses) {
        if (result.error_code != ErrorCode::none) continue;
        const auto rules = of(topic.name, result.index);
        rules.check_fencing(no_leader_epoch, true);
        rules.require(result.base_offset >= Offset{}, "K-REP-26",
                      "acknowledges a batch without an offset");
        for (const auto& [directory, failed] : broker.failed_directories)
          rules.require(failed > span.taken || !rules.replica.folder.starts_with(directory + '/'),
                        "K-LOG-17", "accepts a batch after its log directory has failed");
      }
    }
  }

  void check(const ListOffsetsRequest& request, const ListOffsetsResponse& response) const {
    for_each_result(
        request, response, [&](const auto& topic, const auto& asked, const auto& result) {
          this->of(topic.name, asked.partition_index).check(request, asked, result.offset);
        });
  }

  void check(const OffsetForLeaderEpochRequest& request,
             const OffsetForLeaderEpochResponse& response) const {
    for_each_result(request, response,
                    [&](const auto& topic, const auto& asked, const auto& result) {
                      this->of(topic.topic, asked.partition).check(asked, result);
                    });
  }

  void check(const DeleteRecordsRequest& request, const DeleteRecordsResponse& response) const {
    for_each_result(
        request, response, [&](const auto& topic, const auto& asked, const auto& result) {
          this->of(topic.name, asked.partition_index).check(asked, result.low_watermark);
        });
  }

  void check_accepted(BrokerEpoch broker_epoch, ControllerEpoch controller_epoch) const {
    const auto& [own, registered] = broker.broker_epoch;
    const auto& [highest, seen] = broker.controller_epoch;
    if (broker_epoch != no_broker_epoch && broker_epoch < own && registered <= span.taken)
      findings.violation(
          "K-CTL-9",
          Phrase("broker {} accepts a request for its broker epoch {}, although it is in epoch {}",
                 broker.id, broker_epoch, own));
    if (controller_epoch < highest && seen < span.taken)
      findings.violation(
          "K-CTL-9",
          Phrase("broker {} accepts a request of controller epoch {} after one of epoch {}",
                 broker.id, controller_epoch, highest));
    if (controller_epoch > highest) broker.controller_epoch = {controller_epoch, span.handled};
  }

  template <class Request, class Response, class Visit>
  void for_each_accepted(const Request& request, const Response& response, Visit visit) const {
    if (response.error_code != ErrorCode::none) return;
    check_accepted(request.broker_epoch, request.controller_epoch);
    auto result = response.partition_errors.begin();
    for (const auto& topic : request.topic_states) {
      for (const auto& state : topic.partition_states) {
        if (result == response.partition_errors.end()) return;
        if ((result++)->error_code == ErrorCode::none)
          visit(broker.replica(topic.topic_name, state.partition_index), state);
      }
    }
  }

  void check(const UpdateMetadataRequest& request, const UpdateMetadataResponse& response) const {
    if (response.error_code == ErrorCode::none)
      check_accepted(request.broker_epoch, request.controller_epoch);
  }

  void check(const LeaderAndIsrRequest& request, const LeaderAndIsrResponse& response) const {
    for_each_accepted(
        request, response, [&](const TrackedReplica& replica, const LeaderAndIsrPartition& state) {
          replica.require(
              contains(state.replicas, broker.id) && state.leader_epoch >= replica.epoch, "K-CTL-9",
              "accepts an outdated LeaderAndIsr, or one that does not assign it", findings);
        });
  }

  void check(const StopReplicaRequest& request, const StopReplicaResponse& response) const {
    for_each_accepted(
        request, response, [&](TrackedReplica& replica, const StopReplicaPartition& order) {
          if (replica.folder.empty() && replica.role_changed <= span.taken) return;  // not hosted

          replica.require(order.leader_epoch < LeaderEpoch{} ||
                              order.leader_epoch >= replica.epoch ||
                              replica.role == TrackedReplica::Role::none,
                          "K-CTL-11", "obeys a StopReplica of an earlier leader epoch", findings);
          replica.require(order.delete_partition ? replica.folder.empty()
                                                 : !replica.folder.empty() ||
                                                       replica.role == TrackedReplica::Role::none,
                          "K-CTL-11", "keeps or deletes its log against a StopReplica", findings);
          replica.role = TrackedReplica::Role::none;
          replica.role_changed = span.handled + 1;
        });
  }
};

}  // namespace

void check_fetch(TrackedBroker& broker, const FetchHandled& step, Findings& findings) {
  const auto session = step.response.session_id;
  for (const auto& topic : step.request.topics) {
    for (const auto& asked : topic.partitions) {
      auto& replica = broker.replica(topic.topic, asked.partition);
      if (auto* known = asked_in_session(replica, session)) {
        *known = asked;
        continue;
      }
      if (replica.sessions.size() == most_sessions) replica.sessions.pop_back();
      replica.sessions.emplace(replica.sessions.begin(), session, asked);
    }
  }
  for (const auto& topic : step.response.responses) {
    for (const auto& result : topic.partitions) {
      auto& replica = broker.replica(topic.topic, result.partition_index);
      const auto* asked = asked_in_session(replica, session);
      if (asked == nullptr || result.error_code != ErrorCode::none) continue;
      ResultRules{replica, step.taken, findings}.check(*asked, result,
                                                       step.request.replica_id >= BrokerId{});
      if (result.diverging_epoch.end_offset == no_offset) note_caught_up(replica, *asked, step);
    }
  }
}

bool is_about_replicas(ApiKey key) {
  constexpr std::array keys{
      ApiKey::produce,        ApiKey::list_offsets,    ApiKey::offset_for_leader_epoch,
      ApiKey::delete_records, ApiKey::update_metadata, ApiKey::leader_and_isr,
      ApiKey::stop_replica};
  return contains(keys, key);
}

void check_response(TrackedBroker& broker, const RequestHandled& step, HandlerSpan span,
                    Findings& findings) {
  ResponseRules{broker, span, findings}
      .check_any_of<ProduceRequest, ListOffsetsRequest, OffsetForLeaderEpochRequest,
                    DeleteRecordsRequest, UpdateMetadataRequest, LeaderAndIsrRequest,
                    StopReplicaRequest>(step);
}

}  // namespace logquake::kafka::checks
