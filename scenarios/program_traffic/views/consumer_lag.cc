#include "scenarios/program_traffic/views/consumer_lag.h"

#include <algorithm>

#include "models/broker/storage_facts.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/user_programs/workloads/start_up_facts.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::traffic {

Phrase Lag::line() const {
  return Phrase("program {}{} is at offset {} of {} in {} (consumer lag {})", program,
                group.empty() ? "" : Phrase(" (group {})", group), offset, end, partition,
                end - offset);
}

bool ConsumerLag::Subscription::covers(const kafka::TopicPartition& partition) const {
  return partitions.contains(partition) || topics.contains(partition.topic);
}

void ConsumerLag::on_fact(const sim::TraceEvent& event) {
  processes_.on_fact(event);
  cluster_.on_fact(event);
  now_ = event.at;
  if (event.node_name == test_client_node) return;  // a command may read a topic in part
  if (const auto* joining = event.as<Joining>()) {
    subscriptions_[joining->program][joining->group].topics.insert(joining->topics.begin(),
                                                                   joining->topics.end());
  } else if (const auto* changed = event.as<kafka::GroupStateChanged>()) {
    empty_since_.erase(changed->group);
    if (changed->to == "Empty") empty_since_[changed->group] = event.at;
  } else if (const auto* commit = event.as<CommitSent>()) {
    auto& subscription = subscriptions_[commit->program][commit->group];
    subscription.partitions.insert(commit->partition);
    subscription.commits = true;
  } else if (const auto* started = event.as<FetchStarted>()) {
    subscriptions_[started->program][""].partitions.insert(started->partition);
    if (const auto* process = processes_->on(event.node_name))
      fetchers_[started->partition][process->number].push_back(started->while_open);
  } else if (const auto* sent = event.as<ProduceSent>()) {
    written_.emplace(sent->program, sent->partition.topic);
  } else if (const auto* failed = event.as<CommitFailed>()) {
    const auto* process = processes_->on(event.node_name);
    if (process != nullptr && failed->error == injected_error)
      rejected_[{process->number, failed->partition}] = failed->offset;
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
            (group.empty() &&
             (std::ranges::count_if(groups, reads) > 1 || has_only_restored(program, partition))))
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

std::vector<Lag> ConsumerLag::behind(Instant until, const MissingOutputs& outputs) const {
  auto lags = behind(until);
  std::erase_if(lags, [&](const Lag& lag) {
    const auto reads = [&lag](const auto& each) {
      return !each.first.empty() && each.second.covers(lag.partition);
    };
    const auto has_fetched_all = [&lag](const Process& process) {
      const auto reading = process.readings.find(lag.partition);
      return process.program == lag.program && process.is_running() &&
             reading != process.readings.end() && reading->second.next >= lag.end;
    };
    // With two groups it is not known which of them `leads-to` is about.
    return outputs.complete_inputs.contains({lag.program, lag.partition.topic}) &&
           std::ranges::count_if(subscriptions_.at(lag.program), reads) == 1 &&
           std::ranges::any_of(processes_->all(), has_fetched_all);
  });
  return lags;
}

// Clients prefetch, so a hung handler looks like one that commits in batches, until its client gives up.
Phrase ConsumerLag::why_stuck(const Lag& lag) const {
  constexpr Duration rejoin = 20s;  // chosen: a consumer that polls is back much sooner
  if (const auto empty = empty_since_.find(lag.group);
      empty != empty_since_.end() && now_ - empty->second > rejoin)
    return Phrase(
        "it has left its group, as a consumer does that stops polling for max.poll.interval.ms");
  return {};
}

// Kafka Streams reads a changelog once and then writes it. Others load a table at their start, and
// close that consumer.
bool ConsumerLag::has_only_restored(const std::string& program,
                                    const kafka::TopicPartition& partition) const {
  if (written_.contains({program, partition.topic})) return true;
  const auto fetchers = fetchers_.find(partition);
  if (fetchers == fetchers_.end()) return false;
  bool has_closed = false;
  for (const auto& [number, connections] : fetchers->second) {
    const auto& process = processes_->all()[number];
    if (process.program != program || !process.is_running()) continue;
    if (!std::ranges::all_of(connections, &std::weak_ptr<const void>::expired)) return false;
    has_closed = true;
  }
  return has_closed;
}

std::int64_t ConsumerLag::consumed(const Lag& lag, bool commits) const {
  auto offset = processes_->committed(lag.group, lag.partition);
  // A program need not repeat a failed commit: its next one covers it, if another record comes.
  for (const auto& [key, rejected] : rejected_) {
    const auto& process = processes_->all()[key.first];
    if (key.second == lag.partition && process.program == lag.program && process.is_running())
      offset = std::max(offset, rejected);
  }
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
