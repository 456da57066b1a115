// What poll() and close() do for a consumer with group.protocol=consumer. Source: K-CON-16 to K-CON-19.
#include <set>

#include "models/client/consumer_core.h"
#include "models/client/member_facts.h"
#include "models/groups/consumer_group_defects.h"

namespace logquake::kafka {

namespace {

struct ReconcilingMistakes {
  bool commits_in_background = false;
  bool takes_part_for_whole = false;
};

ReconcilingMistakes reconciling_mistakes(sim::Node& node) {
  return {.commits_in_background = node.has(background_auto_commit),
          .takes_part_for_whole = node.has(partial_assignment)};
}

}  // namespace

// As in librdkafka, a name that starts with '^' is a regular expression for the coordinator (K-GRP-53).
void ConsumerCore::extract_remote_regex() {
  for (const auto& name : std::set(topics_)) {
    if (!name.starts_with('^')) continue;
    remote_regex_ += format("{}({})", remote_regex_.empty() ? "" : "|", name);
    topics_.erase(name);
    cluster_.want_all(true);
  }
}

void ConsumerCore::run_heartbeats() {
  heartbeat_->run([this] {
    if (reconciling_mistakes(node_).commits_in_background) commit_automatically();
  });
}

Outcome<> ConsumerCore::keep_consumer_group() {
  // The callbacks may block, and the member may be fenced meanwhile.
  do {
    if (heartbeat_->is_lost()) {
      lose_partitions();
      heartbeat_->release();
    }
    if (heartbeat_->fatal()) return *heartbeat_->fatal();
    if (pattern_ && !has_matched_ && !heartbeat_->target()) return {};
    heartbeat_->on_poll(topics_, remote_regex_);
    if (heartbeat_->target()) reconcile();
  } while (heartbeat_->is_lost());
  return {};
}

// A partition whose topic name is unknown waits for metadata.
ConsumerHeartbeat::Owned ConsumerCore::named_target() {
  ConsumerHeartbeat::Owned named;
  const auto& held = heartbeat_->owned();
  for (const auto& each : *heartbeat_->target()) {
    if (held && held->contains(each)) {
      named[each] = held->at(each);
    } else if (const auto topic = cluster_.metadata().topic_name(each.topic)) {
      named[each] = {*topic, each.partition};
    } else {
      cluster_.request_refresh();
      if (reconciling_mistakes(node_).takes_part_for_whole) mistakes_.late_topic = each.topic;
    }
  }
  if (const auto late = mistakes_.late_topic; late && cluster_.metadata().topic_name(*late))
    std::erase_if(named, [&](const auto& each) { return each.first.topic != *late; });
  return named;
}

void ConsumerCore::reconcile() {
  group_metadata_ = {config_.group_id, group_->generation(), group_->member_id(),
                     config_.group_instance_id};
  auto next = named_target();
  if (heartbeat_->owned() == next) return;
  const auto held = heartbeat_->owned().value_or(ConsumerHeartbeat::Owned{});
  std::set<TopicPartition> revoked;
  for (const auto& [id, name] : held) {
    if (!next.contains(id)) revoked.insert(name);
  }
  if (!revoked.empty()) await_async_commits(config_.client.request_timeout);
  commit_before_revocation();
  if (!heartbeat_->target()) return;
  revoke({revoked.begin(), revoked.end()});
  if (!heartbeat_->target()) return;

  std::erase_if(next, [&](const auto& each) {
    return !held.contains(each.first) && !heartbeat_->target()->contains(each.first);
  });
  std::set<TopicPartition> assigned;
  std::set<TopicPartition> added;
  for (const auto& [id, name] : next) {
    assigned.insert(name);
    if (!held.contains(id)) added.insert(name);
  }
  heartbeat_->acknowledge(std::move(next));
  start_reading({assigned.begin(), assigned.end()}, {added.begin(), added.end()});
}

void ConsumerCore::leave_group(Duration timeout) {
  if (!heartbeat_) {
    prepare_leave();
    return group_->leave(timeout);
  }
  client::LeavingGroup fact{config_.client.client_id, config_.group_id, group_->member_id()};
  node_.record(fact);
  commit_before_revocation();
  if (heartbeat_->is_lost()) lose_partitions();
  revoke(owned());
  fact.has_left = heartbeat_->leave(timeout);
  heartbeat_->release();
  if (fact.has_left) node_.record(fact);
}

}  // namespace logquake::kafka
