#include "scenarios/streams/views/task_lives.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/client/facts.h"
#include "models/protocol/internal_topics.h"
#include "models/streams/facts.h"
#include "scenarios/kafka/excuses.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

Watched watch_applications(const StreamsPlan& plan) {
  std::map<std::string, WatchedApplication> all;
  for (const auto& application : plan.applications) {
    auto& watched = all[application.id()];
    watched.has_cache = application.config.cache_bytes > 0;
    watched.topics = {application.id() + '-', std::string(kafka::offsets_topic)};
    watched.is_exactly_once = application.config.is_exactly_once;
    if (watched.is_exactly_once) watched.topics.emplace(kafka::transactions_topic);
    const auto topology = application.topology();
    const auto& nodes = topology.nodes();
    const bool keeps_times =
        application.config.timestamps != streams::TimestampExtractor::wall_clock;
    std::set<std::size_t> behind_stores;
    for (std::size_t at = 0; at < nodes.size(); ++at) {
      const auto& node = nodes[at];
      if (node.kind == streams::TopologyNode::Kind::source) watched.topics.insert(node.topic);
      const bool only_keeps = node.name.starts_with("KSTREAM-WINDOWED");
      if (behind_stores.contains(at) || (!node.stores.empty() && !only_keeps) ||
          node.name.starts_with("KSTREAM-PROCESS") || node.name.starts_with("KSTREAM-LEFTJOIN"))
        behind_stores.insert(node.children.begin(), node.children.end());
      if (!application.upgraded)
        watched.operators[node.name] = {node.role, !behind_stores.contains(at) && keeps_times};
    }
  }
  return std::make_shared<const std::map<std::string, WatchedApplication>>(std::move(all));
}

void TaskLives::on_fact(const sim::TraceEvent& event) {
  // An older event is a committed step, which the shared views have seen already.
  if (event.id >= latest_) {
    latest_ = event.id;
    losses_.on_fact(event);
    redeliveries_.on_fact(event);
    work_.on_fact(event);
  }
  if (const auto* taken = event.as<streams::RecordTaken>()) {
    auto& life = lives_.at(taken->life);
    life.has_worked = true;
    life.input = format("{}@{}", taken->partition, taken->offset);
    life.wall_clock = taken->wall_clock;
    auto& task = tasks_.at(life.task);
    read_partitions_.emplace(life.application, taken->partition);
    if (application(life.application).is_exactly_once) {
      // An earlier life's commit may complete after this one was assigned.
      for (const auto id : task.lives) lives_.at(id).is_first &= id == taken->life;
    } else if (task.lives.back() != taken->life) {
      task.history = History::zombie;
    }
  } else if (const auto* sent = event.as<kafka::client::RecordSent>()) {
    ++unanswered_[sent->client][sent->session];
  } else if (const auto* acknowledged = event.as<kafka::client::RecordAcknowledged>()) {
    --unanswered_[acknowledged->client][acknowledged->session];
  } else if (const auto* failed = event.as<kafka::client::RecordFailed>()) {
    auto& open = unanswered_[failed->client][failed->session];
    open = std::max<std::int64_t>(0, open - 1);
    has_had_delays_ = true;
  } else if (const auto* assigned = event.as<streams::TaskAssigned>()) {
    const auto name = format("{} of {}", assigned->task, assigned->application);
    auto& task = tasks_[name];
    task.application = assigned->application;
    if (!application(task.application).is_exactly_once) note_overlap(task);
    const bool is_first =
        std::ranges::none_of(task.lives, [this](auto id) { return life(id).has_worked; });
    lives_[assigned->life] = {assigned->application, name, assigned->instance,
                              assigned->client + "-producer", is_first};
    task.lives.push_back(assigned->life);
  } else if (const auto* set = event.as<kafka::client::PositionSet>()) {
    // What an earlier life had processed without a commit is never processed again.
    if (set->why == "latest" && read_partitions_.contains({set->group, set->partition}))
      skips_[set->group] = event.id;
  } else if (const auto* closed = event.as<streams::TaskClosed>()) {
    lives_.at(closed->life).end = closed->is_clean ? Life::End::clean : Life::End::unclean;
  } else if (const auto* struck = event.as<sim::FaultStruck>()) {
    constexpr std::array<std::string_view, 3> plain{"process_crash", "restart", "invoke"};
    has_had_delays_ = has_had_delays_ || !contains(plain, struck->fault);
  } else if (const auto lost = machine_lost(event); !lost.empty()) {
    for (auto& [id, life] : lives_) {
      if (life.instance != lost) continue;
      if (life.end == Life::End::open) life.end = Life::End::unclean;
      unanswered_.erase(life.producer);
    }
  }
}

void TaskLives::note_overlap(Task& task) {
  for (const auto id : task.lives) {
    const auto& earlier = life(id);
    if (!earlier.has_worked || earlier.end == Life::End::clean) continue;
    const bool may_write =
        earlier.end == Life::End::open || has_had_delays_ || unanswered(earlier.producer) > 0;
    task.history = std::max(task.history, may_write ? History::zombie : History::crashed);
  }
}

const WatchedOperator* TaskLives::operator_of(std::int64_t id, const std::string& node,
                                              streams::Role::Kind kind) const {
  const auto& operators = application(life(id).application).operators;
  const auto found = operators.find(node);
  return found != operators.end() && found->second.role.kind == kind ? &found->second : nullptr;
}

TaskLives::History TaskLives::history(const std::string& task) const {
  return tasks_.at(task).history;
}

TaskLives::History TaskLives::worst_history(const std::string& application) const {
  History worst = History::clean;
  for (const auto& [name, task] : tasks_) {
    if (task.application == application) worst = std::max(worst, task.history);
  }
  return worst;
}

std::int64_t TaskLives::unanswered(const std::string& producer) const {
  std::int64_t sum = 0;
  if (const auto found = unanswered_.find(producer); found != unanswered_.end()) {
    for (const auto& [session, open] : found->second) sum += open;
  }
  return sum;
}

std::vector<std::string> TaskLives::scopes_of(const std::string& application_id) const {
  std::vector scopes{report::group_scope(application_id)};
  for (const auto& topic : application(application_id).topics) {
    if (!topic.ends_with('-') && topic != kafka::offsets_topic &&
        topic != kafka::transactions_topic)
      scopes.push_back(report::topic_scope(topic));
  }
  return scopes;
}

void TaskLives::accuse(Findings& findings, const std::string& application_id, std::string clause,
                       Phrase message, std::vector<sim::EventId> facts) const {
  KafkaLosses::judge(findings,
                     {std::move(clause), report::Harm::loss, std::move(message),
                      scopes_of(application_id), 1, std::move(facts)},
                     grant(application_id));
}

Grant TaskLives::grant(const std::string& application_id) const {
  const auto torn = work_->why_torn(application_id);
  if (torn) return torn;
  if (const auto skip = skips_.find(application_id); skip != skips_.end())
    return {&excuses::begins_at_latest,
            Phrase("its task restarted before its first commit"),
            {skip->second}};
  return losses_.grant_in(application(application_id).topics);
}

}  // namespace logquake::scenario
