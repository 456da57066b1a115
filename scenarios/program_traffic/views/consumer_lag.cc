#include "scenarios/program_traffic/views/consumer_lag.h"

#include <algorithm>

#include "models/broker/storage_facts.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/program_traffic/facts.h"

namespace logquake::scenario::traffic {

std::string Lag::line() const {
  return format("program {}{} is at offset {} of {} in {} (consumer lag {})", program,
                group.empty() ? "" : format(" (group {})", group), offset, end, partition,
                end - offset);
}

bool ConsumerLag::Subscription::covers(const std::string& partition) const {
  return partitions.contains(partition) || topics.contains(topic_of(partition));
}

void ConsumerLag::on_fact(const sim::TraceEvent& event) {
  processes_.on_fact(event);
  cluster_.on_fact(event);
  if (const auto* joining = event.as<Joining>()) {
    subscriptions_[joining->program][joining->group].topics.insert(joining->topics.begin(),
                                                                   joining->topics.end());
  } else if (const auto* commit = event.as<CommitSent>()) {
    auto& subscription = subscriptions_[commit->program][commit->group];
    subscription.partitions.insert(commit->partition);
    subscription.commits = true;
  } else if (const auto* started = event.as<FetchStarted>()) {
    subscriptions_[started->program][""].partitions.insert(started->partition);
  } else if (const auto* batch = event.as<kafka::BatchAppended>(); batch && batch->as_leader) {
    auto& times = appended_[batch->partition];
    times.erase(times.lower_bound(batch->base_offset.value()), times.end());
    times[batch->last_offset.value()] = event.at;
  }
}

std::vector<Lag> ConsumerLag::behind(Instant until) const {
  std::vector<Lag> lags;
  for (const auto& [partition, times] : appended_) {
    const auto state = cluster_.partitions().find(partition);
    if (state == cluster_.partitions().end()) continue;
    const auto reads = [&state](const auto& each) { return each.second.covers(state->first); };
    for (const auto& [program, groups] : subscriptions_) {
      for (const auto& [group, subscription] : groups) {
        if (!subscription.covers(partition) ||
            (group.empty() && std::ranges::count_if(groups, reads) > 1))
          continue;
        Lag lag{program, group, partition, 0, state->second.high_watermark.value()};
        lag.offset = std::max(consumed(lag, subscription.commits), state->second.log_start.value());
        const auto next =
            cluster_.transactions().next_visible(partition, kafka::Offset(lag.offset)).value();
        const auto oldest = times.lower_bound(next);
        if (next < lag.end && oldest != times.end() && oldest->second <= until)
          lags.push_back(std::move(lag));
      }
    }
  }
  return lags;
}

std::int64_t ConsumerLag::consumed(const Lag& lag, bool commits) const {
  auto offset = processes_->committed(lag.group, lag.partition);
  if (commits && offset >= 0) return offset;
  for (const auto& process : processes_->all()) {
    const auto reading = process.readings.find(lag.partition);
    if (process.program != lag.program || reading == process.readings.end() ||
        processes_->on(process.machine) != &process)
      continue;
    // With auto.offset.reset=latest there may never be anything to commit.
    offset = std::max(offset, commits ? reading->second.start : reading->second.next);
  }
  return offset;
}

}  // namespace logquake::scenario::traffic
