#include "models/broker/server/fetch_session.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "sim/base/hot.h"

namespace logquake::kafka {
namespace {

bool is_before(const FetchTarget& a, const FetchTarget& b) { return a.place < b.place; }

}  // namespace

FetchTarget::FetchTarget(const std::string& topic, const FetchPartition& asked,
                         const FetchRequest& request)
    : id{topic, asked.partition} {
  ask_for(asked, request);
}

void FetchTarget::ask_for(const FetchPartition& asked, const FetchRequest& request) {
  ask = {.replica = request.replica_id,
         .current_epoch = asked.current_leader_epoch,
         .offset = asked.fetch_offset,
         .last_fetched_epoch = asked.last_fetched_epoch,
         .log_start = asked.log_start_offset,
         .isolation = request.isolation_level};
  max_bytes = asked.partition_max_bytes;
  version = answered_version = -1;
  is_idle = false;
}

void FetchTarget::note(const ReadBounds& looked, std::int64_t seen_version) {
  bounds = looked;
  version = seen_version;
  is_due = bounds.diverging.has_value() || bounds.log_end < log_end;  // or truncated meanwhile
  available = 0;
  is_idle = !is_due && ask.offset >= bounds.upper;
  if (is_due || is_idle) return;
  is_due = partition->log().is_in_older_segment(ask.offset);
  available =
      std::min<std::int64_t>(partition->log().bytes_between(ask.offset, bounds.upper), max_bytes);
}

bool FetchTarget::tell() {
  const bool is_news =
      !result.records.empty() || result.error_code != ErrorCode::none ||
      result.high_watermark != told_high_watermark || result.log_start_offset != told_log_start ||
      result.preferred_read_replica != no_broker || result.diverging_epoch.end_offset != no_offset;
  told_high_watermark = result.error_code == ErrorCode::none ? result.high_watermark : no_offset;
  told_log_start = result.log_start_offset;
  return is_news;
}

FetchSession::FetchSession(FetchTargets all) : targets(std::move(all)) {
  for (auto at = targets.begin(); at != targets.end(); ++at) enter(at);
}

FetchSession::~FetchSession() {
  for (const auto& target : resting_) {
    if (target.alarm.is_set() && target.ask.is_follower())
      target.partition->note_idle_fetches(target.ask.replica, last_look);
  }
}

void FetchSession::enter(FetchTargets::iterator target) {
  target->place = ++last_place_;
  known_[target->id] = target;
}

std::map<TopicPartition, FetchPartition> FetchSession::requested() const {
  std::map<TopicPartition, FetchPartition> all;
  for (const auto& [name, target] : known_) {
    const auto& ask = target->ask;
    all[name] = {name.partition,         ask.current_epoch, ask.offset,
                 ask.last_fetched_epoch, ask.log_start,     target->max_bytes};
  }
  return all;
}

LOGQUAKE_HOT void FetchSession::update(const FetchRequest& request) {
  const auto each_named = [&](const auto& deed) {
    for (const auto& topic : request.topics) {
      for (const auto& asked : topic.partitions) deed({topic.topic, asked.partition}, &asked);
    }
    for (const auto& topic : request.forgotten_topics) {
      for (const auto number : topic.partitions) deed({topic.topic, number}, nullptr);
    }
  };
  if (!resting_.empty())
    each_named([this](const TopicPartition& id, const FetchPartition*) {
      const auto known = known_.find(id);
      if (known == known_.end() || !known->second->alarm.is_set()) return;
      known->second->alarm.cancel();
      wake(known->second);
    });
  gather();
  each_named([&](const TopicPartition& id, const FetchPartition* asked) {
    const auto known = known_.find(id);
    if (asked == nullptr) {
      if (known == known_.end()) return;
      targets.erase(known->second);
      known_.erase(known);
    } else if (known == known_.end()) {
      targets.emplace_back(id.topic, *asked, request);
      enter(std::prev(targets.end()));
    } else {
      known->second->ask_for(*asked, request);
    }
  });
}

void FetchSession::rest() {
  for (auto at = targets.begin(); at != targets.end();) {
    const auto target = at++;
    if (!target->may_rest()) continue;
    resting_.splice(resting_.end(), targets, target);
    target->alarm.set(*target->partition, [this, target] { wake(target); });
  }
}

void FetchSession::wake(FetchTargets::iterator target) {
  // As if every request since then had looked at it, too.
  target->log_end = target->bounds.log_end;
  if (target->ask.is_follower())
    target->partition->note_idle_fetches(target->ask.replica, last_look);
  if (watch != nullptr) watch->add(*target->partition);
  woken_.splice(woken_.end(), resting_, target);
}

void FetchSession::gather(bool everybody) {
  while (everybody && !resting_.empty()) {
    resting_.front().alarm.cancel();
    wake(resting_.begin());
  }
  if (woken_.empty()) return;
  woken_.sort(is_before);
  targets.merge(woken_, is_before);
}

}  // namespace logquake::kafka
