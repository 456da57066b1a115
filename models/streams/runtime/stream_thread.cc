#include "models/streams/runtime/stream_thread.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "models/streams/facts.h"
#include "sim/base/contains.h"
#include "sim/base/packing.h"

namespace logquake::streams {

std::optional<std::string> StreamThread::run(const std::shared_ptr<Instance>& instance,
                                             const std::string& name) {
  auto& node = instance->node;
  const auto& config = instance->config;
  auto reading = config.consumer_settings();
  reading["enable.auto.commit"] = "false";
  reading["allow.auto.create.topics"] = "false";
  auto restoring = reading;
  restoring.erase("group.instance.id");
  restoring["auto.offset.reset"] = "none";
  if (instance->mistakes.restores_uncommitted) restoring.erase("isolation.level");
  reading["group.id"] = config.application_id;
  reading["partition.assignment.strategy"] = "cooperative-sticky";
  if (const auto own = reading.find("group.instance.id"); own != reading.end())
    own->second += name.substr(name.rfind('-'));
  auto consumer =
      kafka::Consumer::create(node, instance->client_config(reading, name + "-consumer"));
  if (!consumer) return consumer.error().message;
  auto restorer =
      kafka::Consumer::create(node, instance->client_config(restoring, name + "-restore-consumer"));
  if (!restorer) return restorer.error().message;
  const auto transactional_id =
      format("{}-{}{}", config.application_id, instance->process_id, name.substr(name.rfind('-')));
  const auto writing =
      instance->client_config(config.producer_settings(transactional_id), name + "-producer");
  auto producer = kafka::Producer::create(node, writing);
  if (!producer) return producer.error().message;
  auto admin = kafka::Admin::create(node, instance->client_config({}, name + "-admin"));
  if (!admin) return admin.error().message;

  StreamThread self(instance, name, std::move(*consumer), std::move(*restorer),
                    {node, writing, std::move(*producer)}, std::move(*admin));
  self.work();
  self.end();
  return self.failure_;
}

StreamThread::StreamThread(const std::shared_ptr<Instance>& instance, std::string name,
                           kafka::Consumer consumer, kafka::Consumer restorer,
                           RecordCollector collector, kafka::Admin admin)
    : instance_(*instance),
      node_(instance->node),
      name_(std::move(name)),
      collector_(std::move(collector)),
      changelogs_(*instance, std::move(restorer)),
      consumer_(std::move(consumer)),
      last_commit_(node_.now()) {
  // The group's task may be at work when this thread is gone: it owns what it needs.
  consumer_.assign_by(
      {.name = "stream",
       .user_data =
           [this, instance] {
             is_rebalancing_ = true;
             return to_bytes(packed(ThreadSubscription{instance->process_id, instance->offset_sums,
                                                       instance->ends_application}));
           },
       .assign = [leader = std::make_shared<GroupLeader>(instance, std::move(admin))](
                     const GroupLeader::Members& members) { return leader->assign(members); },
       .on_assignment =
           [this](ByteView bytes) {
             assignment_ = unpacked<ThreadAssignment>(text_of(bytes)).value_or(ThreadAssignment{});
             has_assignment_ = true;
             is_rebalancing_ = false;
             join_again_at_.reset();
             if (assignment_.join_again_after)
               join_again_at_ = node_.now() + *assignment_.join_again_after;
             if (!assignment_.error.empty()) instance_.fail(assignment_.error);
           }});
  subscribe();
}

void StreamThread::subscribe() {
  std::vector<std::string> topics;
  for (const auto& part : instance_.parts) {
    for (const auto& topic : part.sources) topics.push_back(instance_.topic_named(topic));
  }
  (void)consumer_.subscribe(std::move(topics),
                            {.on_assigned = [this](const auto&) { follow_assignment(); },
                             .on_revoked = [this](const auto& revoked) { on_revoked(revoked); },
                             .on_lost =
                                 [this](const auto&) {
                                   close_tasks(false);
                                   has_assignment_ = false;
                                 }});
}

void StreamThread::work() {
  while (!instance_.is_ending() && !failure_) {
    if (join_again_at_ && node_.now() >= *join_again_at_) {
      join_again_at_.reset();
      consumer_.enforce_rebalance();
    }
    poll();
    recover();
    restore();
    process();
    note_failures();
    if (!failure_ && is_commit_due() && commit()) last_commit_ = node_.now();
    recover();
    const auto runs = [](const auto& task) { return task.second->is_running(); };
    instance_.note_thread(name_, has_assignment_ && std::ranges::all_of(tasks_, runs));
  }
}

// It does not leave the group: its session has to run out (S-ASG-6).
void StreamThread::end() {
  close_tasks(!failure_ && commit());
  while (!standbys_.empty()) close_standby(standbys_.begin()->first);
  collector_.flush();
  if (failure_ && instance_.config.on_failure == FailureResponse::shutdown_application) {
    instance_.ends_application = true;
    instance_.fail(*failure_);
    has_assignment_ = false;
    consumer_.enforce_rebalance();
    for (const auto until = node_.now() + 1min; !has_assignment_ && node_.now() < until;) {
      if (!consumer_.poll(1s)) break;
    }
  }
}

void StreamThread::poll() {
  const bool is_restoring =
      std::ranges::any_of(tasks_, [](const auto& task) { return !task.second->is_running(); });
  // Time must pass in each round.
  const auto records =
      consumer_.poll(is_busy_       ? Duration()
                     : is_restoring ? 10ms
                                    : std::max<Duration>(instance_.config.poll, 1ms));
  if (!records) {
    failure_ = to_string(records.error());
    return;
  }
  for (const auto& record : *records) {
    const auto task = tasks_.find(task_of(record.partition).value_or(TaskId{-1}));
    if (task != tasks_.end() && task->second->is_running()) task->second->add(record);
  }
}

void StreamThread::restore() {
  if (instance_.config.is_exactly_once && !tasks_.empty() && !initialize_transactions()) return;
  changelogs_.read(Duration::zero());
  for (const auto& [id, task] : tasks_) {
    if (task->is_running() || !changelogs_.is_complete(task->state())) continue;
    const auto committed = consumer_.committed(task->partitions());
    if (!committed) return;
    // A task that is made anew on the same thread has to go back.
    for (const auto& partition : task->partitions()) {
      const auto found = committed->find(partition);
      if (found != committed->end()) {
        (void)consumer_.seek(partition, found->second.offset);
      } else if (instance_.config.consumer.at("auto.offset.reset") == "earliest") {
        (void)consumer_.seek_to_beginning(partition);
      }
    }
    const auto ends = consumer_.end_offsets(task->partitions());
    if (!ends) return;
    std::set<kafka::TopicPartition> drained;
    for (const auto& [partition, end] : *ends) {
      const auto position = consumer_.position(partition);
      if (!position) return;
      if (*position >= end) drained.insert(partition);
    }
    changelogs_.remove(task->state());
    task->start(*committed, std::move(drained));
    (void)consumer_.resume(task->partitions());
  }
}

void StreamThread::process() {
  constexpr int most_rounds = 100;  // chosen: between two polls
  is_busy_ = true;
  for (int round = 0; round < most_rounds && is_busy_; ++round) {
    is_busy_ = false;
    for (const auto& [id, task] : tasks_) {
      if (!task->is_processable(consumer_)) continue;
      task->process();
      if (task->failure()) return;
      is_busy_ = has_processed_ = true;
    }
    // Slow processing must not keep a transaction open until it times out.
    if (instance_.config.is_exactly_once && (is_commit_due() || collector_.failure())) break;
  }
  for (const auto& [id, task] : tasks_) {
    if (!task->is_running()) continue;
    task->punctuate();
    for (const auto& partition : task->partitions()) {
      const bool is_full = task->is_full(partition);
      if (is_full == paused_.contains(partition)) continue;
      (void)(is_full ? consumer_.pause({partition}) : consumer_.resume({partition}));
      if (paused_.erase(partition) == 0) paused_.insert(partition);
    }
  }
}

void StreamThread::note_failures() {
  for (const auto& [id, task] : tasks_) {
    if (!failure_) failure_ = task->failure();
  }
  auto& lost = collector_.failure();
  if (failure_ || !lost) return;
  if (instance_.config.is_exactly_once) return lose_transaction(collector_.commit({}, {}).error());
  if (!is_retriable(lost->code)) {
    failure_ = "Error encountered sending record: " + to_string(*lost);
    return;
  }
  // What was not written in time is made again, by tasks that begin anew (S-EOS-6).
  close_tasks(false);
  collector_.flush();
  lost.reset();
  follow_assignment();
}

bool StreamThread::commit() {
  kafka::Offsets offsets;
  bool is_needed = false;
  for (const auto& [id, task] : tasks_) {
    if (!task->needs_commit()) continue;
    task->prepare_commit(offsets);
    if (task->failure()) {
      // Its output is in the transaction of all tasks, so none of them may commit later.
      if (instance_.config.is_exactly_once) {
        failure_ = task->failure();
        close_tasks(false);
      }
      return false;
    }
    is_needed = true;
  }
  if (!is_needed) return true;
  if (!instance_.mistakes.commits_before_flush) collector_.flush();
  if (instance_.config.is_exactly_once) return commit_transaction(offsets);
  if (collector_.failure()) return false;
  const auto committed = consumer_.commit_sync(offsets);
  if (committed) {
    note_committed(offsets);
    return true;
  }
  using kafka::ErrorCode;
  if (committed.is(ErrorCode::unknown_member_id) || committed.is(ErrorCode::illegal_generation)) {
    close_tasks(false);  // they are another's
  } else if (is_retriable(committed.error().code)) {
    note_timeout(committed.error());
  } else if (!committed.is(ErrorCode::rebalance_in_progress)) {
    failure_ = to_string(committed.error());
  }
  return false;
}

// During a rebalance the generation may be stale, which would abort a transaction (S-EOS-1).
bool StreamThread::is_commit_due() const {
  return node_.now() - last_commit_ >= instance_.config.commit_interval &&
         !(instance_.config.is_exactly_once && is_rebalancing_);
}

void StreamThread::note_committed(const kafka::Offsets& offsets) {
  has_processed_ = false;
  commits_fail_since_.reset();
  for (const auto& [id, task] : tasks_) {
    task->note_commit();
    if (task->is_running() && !instance_.config.is_exactly_once) task->state().checkpoint(false);
  }
  for (const auto& [partition, offset] : offsets) {
    const auto own = instance_.config.application_id.size() + 1;
    if (instance_.topology.internal_topics().contains(
            partition.topic.substr(std::min(own, partition.topic.size()))))
      instance_.purgeable[partition] = offset.offset;
  }
}

void StreamThread::note_timeout(const kafka::Error& error) {
  if (!commits_fail_since_) commits_fail_since_ = node_.now();
  if (node_.now() - *commits_fail_since_ > instance_.config.task_timeout)
    failure_ = "Task did not make progress within task.timeout.ms: " + to_string(error);
}

std::optional<TaskId> StreamThread::task_of(const kafka::TopicPartition& partition) const {
  for (std::size_t part = 0; part < instance_.parts.size(); ++part) {
    for (const auto& topic : instance_.parts[part].sources) {
      if (instance_.topic_named(topic) == partition.topic)
        return TaskId{static_cast<std::int32_t>(part), partition.partition};
    }
  }
  return std::nullopt;
}

void StreamThread::on_revoked(const std::vector<kafka::TopicPartition>& partitions) {
  const auto is_idle = [this](const auto& partition) {
    const auto task = tasks_.find(task_of(partition).value_or(TaskId{-1}));
    return task == tasks_.end() || !task->second->needs_commit();
  };
  if (instance_.mistakes.revokes_without_offsets && std::ranges::all_of(partitions, is_idle))
    (void)collector_.commit({}, {});
  const bool is_committed = commit();
  for (const auto& partition : partitions) {
    const auto id = task_of(partition);
    if (id && tasks_.contains(*id)) close_task(*id, is_committed);
  }
}

void StreamThread::follow_assignment() {
  const auto assigned = consumer_.assignment();
  (void)consumer_.pause(assigned);
  if (instance_.is_ending() || recovery_ != Recovery::none) return;
  std::map<TaskId, std::vector<kafka::TopicPartition>> wanted;
  for (const auto& partition : assigned) {
    if (const auto id = task_of(partition)) wanted[*id].push_back(partition);
  }
  std::vector<TaskId> gone;
  for (const auto& [id, state] : standbys_) {
    if (wanted.contains(id) || !contains(assignment_.standby, id)) gone.push_back(id);
  }
  for (const auto id : gone) close_standby(id);
  for (const auto& [id, partitions] : wanted) {
    if (tasks_.contains(id) && tasks_[id]->partitions() != partitions) {
      const bool is_committed = commit();  // a topic has grown
      if (tasks_.contains(id)) close_task(id, is_committed);
      if (recovery_ != Recovery::none) return;
    }
    auto& task = tasks_[id];
    if (!task) {
      task = std::make_unique<ActiveTask>(instance_, collector_, id, partitions, name_);
      changelogs_.add(task->state(), false);
    }
    if (task->is_running()) (void)consumer_.resume(partitions);
  }
  paused_.clear();
  for (const auto id : assignment_.standby) {
    const bool is_known = id.sub_topology < std::ssize(instance_.parts);
    if (!is_known || standbys_.contains(id) || tasks_.contains(id)) continue;
    standbys_[id] = std::make_unique<LocalState>(instance_, id);
    changelogs_.add(*standbys_[id], true);
  }
}

void StreamThread::close_task(TaskId id, bool is_clean) {
  const auto task = std::move(tasks_.extract(id).mapped());
  changelogs_.remove(task->state());
  task->close(is_clean);
}

void StreamThread::close_tasks(bool are_clean) {
  const bool aborts = instance_.config.is_exactly_once && !are_clean && !tasks_.empty();
  while (!tasks_.empty()) close_task(tasks_.begin()->first, are_clean);
  if (aborts) collector_.reset();
}

void StreamThread::close_standby(TaskId id) {
  const auto state = std::move(standbys_.extract(id).mapped());
  changelogs_.remove(*state);
  state->checkpoint(true);
}

}  // namespace logquake::streams
