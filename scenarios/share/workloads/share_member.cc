#include "scenarios/share/workloads/share_member.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "models/client/facts.h"
#include "scenarios/common/client_inbox.h"
#include "scenarios/kafka/workloads/workload_clients.h"

namespace logquake::scenario {
namespace {

using OnFailure = ShareWorkload::OnFailure;
using kafka::AcknowledgeType;
using kafka::ShareRecord;

bool handler_fails(const ShareWorkload& workload, const ShareRecord& record) {
  const auto is_one_in = [&record](std::int64_t every) {
    return every > 0 && kafka::client::digest_of(record.record.value) % every == 0;
  };
  return is_one_in(workload.poison_every) ||
         (is_one_in(workload.fails_every) && record.delivery_count == 1);
}

class ShareMember {
 public:
  ShareMember(sim::Node& node, const ShareWorkload& workload, Progress& progress)
      : node_(node),
        workload_(workload),
        progress_(progress),
        settings_(workload.settings),
        clients_(workload_clients(node, workload.real)) {
    settings_.try_emplace("client.id", node.name());
  }
  ShareMember(const ShareMember&) = delete;
  ShareMember& operator=(const ShareMember&) = delete;
  ~ShareMember() {
    if (progress_.inbox) progress_.inbox->holds = nullptr;
  }

  /// Acts only on steps and during `work`, until the run heals.
  void take_steps() {
    progress_.inbox->holds = [this](const kafka::TopicPartition& partition, std::int64_t offset) {
      return find_held(partition, offset) != held_.end();
    };
    ClientTurns turns(node_, progress_, {});
    for (open(); turns.next(); turns.end_round()) {
      auto* task = turns.task().get();
      if (task != nullptr && task->step.verb != "poll") {
        if (const auto done = take(*task); !done) task->note_error(to_string(done.error()));
      } else if (!poll_and_handle(task != nullptr ? step_poll : own_poll)) {
        consumer_->close();
        open();
      }
    }
    // Closing alone would release the records that the next poll was to accept.
    (void)consumer_->commit_sync();
    consumer_->close();
  }

  [[noreturn]] void run() {
    const auto stay = workload_.stay;
    for (auto stays = node_.random().split("stay");; consumer_->close()) {
      open();
      const auto leaves_at = node_.now() + stays.between(stay / 2, stay * 3 / 2);
      while (poll_and_handle(own_poll) &&
             (stay == Duration::zero() || progress_.is_stopped || node_.now() < leaves_at)) {
      }
    }
  }

 private:
  static constexpr Duration own_poll = 1s;
  static constexpr Duration step_poll =
      8s;  // A first assignment comes with the heartbeat after 5 s.

  void open() {
    consumer_.reset();
    consumer_ = clients_->share_consumer(settings_, workload_.topics);
  }

  void note_handled(const ShareRecord& record, bool has_failed, bool is_accepted) {
    node_.record(ShareRecordHandled{workload_.group(), record.partition, record.offset,
                                    record.leader_epoch, has_failed, is_accepted});
  }

  /// Returns false if a failure ends the application.
  bool poll_and_handle(Duration timeout) {
    using enum AcknowledgeType;
    const auto records = consumer_->poll(timeout);
    if (!records) node_.exit(format("poll: {}", to_string(records.error())));
    progress_.done_so_far += std::ssize(*records);
    for (const auto& each : *records) {
      if (workload_.processing > Duration::zero()) node_.sleep_for(workload_.processing);
      const bool has_failed = handler_fails(workload_, each);
      const bool is_accepted = !has_failed || workload_.on_failure == OnFailure::ignore;
      note_handled(each, has_failed, is_accepted);
      if (has_failed && workload_.on_failure == OnFailure::exit) return false;
      if (workload_.consumer.is_explicit)
        consumer_->acknowledge(each, is_accepted                                  ? accept
                                     : workload_.on_failure == OnFailure::release ? release
                                                                                  : reject);
    }
    if (workload_.commits_after_each_poll && !records->empty()) (void)consumer_->commit_sync();
    return true;
  }

  /// The test is the handler in these steps.
  kafka::Outcome<> take(ClientTask& task) {
    if (task.step.verb == "commit") return consumer_->commit_sync();
    if (task.step.verb == "acknowledge") return acknowledge(task);
    auto records = consumer_->poll(step_poll);
    if (!records) return records.error();
    progress_.done_so_far += std::ssize(*records);
    for (const auto& each : *records) {
      task.result.records.push_back({to_string(each.partition), each.offset,
                                     optional_text(each.record.key),
                                     optional_text(each.record.value)});
      if (!workload_.consumer.is_explicit) note_handled(each, false, true);
    }
    if (workload_.consumer.is_explicit) held_ = *std::move(records);
    return {};
  }

  kafka::Outcome<> acknowledge(ClientTask& task) {
    using enum AcknowledgeType;
    const auto& options = task.step.options;
    const auto& [partition, position] = *task.positions.front().offsets.begin();
    const auto record = find_held(partition, position.offset.value());
    if (record == held_.end()) return {};  // A step that was pending has acknowledged it.
    const auto name = options.contains("type") ? options.at("type") : "accept";
    const auto type = name == "accept" ? accept : name == "release" ? release : reject;
    note_handled(*record, type != accept, type == accept);
    consumer_->acknowledge(*record, type);
    held_.erase(record);
    return {};
  }

  std::vector<ShareRecord>::iterator find_held(const kafka::TopicPartition& partition,
                                               std::int64_t offset) {
    return std::ranges::find_if(held_, [&](const ShareRecord& each) {
      return each.partition == partition && each.offset == offset;
    });
  }

  sim::Node& node_;
  const ShareWorkload& workload_;
  Progress& progress_;
  kafka::Config settings_;
  std::unique_ptr<WorkloadClients> clients_;
  std::shared_ptr<WorkloadShareConsumer> consumer_;
  std::vector<ShareRecord> held_;  // `consume` has returned them, and they lack an acknowledgement
};

}  // namespace

void run_share_member(sim::Node& node, const ShareWorkload& workload, Progress& progress) {
  ShareMember member(node, workload, progress);
  if (progress.inbox && !progress.is_stopped) member.take_steps();
  member.run();
}

}  // namespace logquake::scenario
