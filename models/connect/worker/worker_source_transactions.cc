// The transactions of an exactly-once source task. Source: C-EOS-2 to 7, C-EOS-11.
#include <string>
#include <vector>

#include "models/connect/facts.h"
#include "models/connect/probes.h"
#include "models/connect/worker/worker_source_task.h"
#include "sim/base/format.h"

namespace logquake::connect {

Status WorkerSourceTask::init_transactions() {
  // A task that is stopping must not fence its successor.
  if (auto fenced = settings_.exactly_once->fence_zombies(); !fenced || control_.stop.raised())
    return fenced;
  if (const auto done = producer_->init_transactions(); !done)
    return connect_error(to_string(done.error()));
  return settings_.exactly_once->verify_current();
}

Status WorkerSourceTask::run_in_transactions(SourceTask& task) {
  last_boundary_ = node_.now();
  Status status = execute(task);
  if (status && !control_.cancelled) status = commit_transaction(task);
  task.stop();
  // As the Java producer does when it closes. If this fails, the coordinator aborts.
  if (!transaction_.empty() && !control_.cancelled) (void)producer_->abort_transaction();
  producer_->close(Duration::zero());
  return status;
}

Status WorkerSourceTask::add_to_transaction(const SourceRecord& record, const std::string& topic) {
  if (!settings_.exactly_once) return {};
  if (topic == offsets_.topic())
    return connect_error(
        "Source tasks may not produce to their own offsets topics when exactly-once support is "
        "enabled");
  if (transaction_.empty()) {
    if (const auto begun = producer_->begin_transaction(); !begun)
      return connect_error(to_string(begun.error()));
  }
  transaction_[to_json_text(record.source_partition)] = {record.source_partition,
                                                         record.source_offset};
  return {};
}

Status WorkerSourceTask::commit_at_boundary(SourceTask& task) {
  if (!settings_.exactly_once || node_.now() - last_boundary_ < settings_.exactly_once->interval)
    return {};
  last_boundary_ = node_.now();
  return commit_transaction(task);
}

Status WorkerSourceTask::commit_transaction(SourceTask& task) {
  if (transaction_.empty()) return {};
  node_.yield(before_offset_flush);
  std::vector<PartitionOffset> batch;
  for (const auto& [text, reached] : transaction_) batch.push_back(reached);
  if (mistakes_.commits_without_offsets && ++transactions_ % 3 == 0) batch.clear();
  const TaskId& id = settings_.id;
  node_.set_cause({});
  offsets_.send_with(*producer_, id.connector, batch);
  if (const auto done = producer_->commit_transaction(); !done)
    return connect_error(format("Failed to flush offsets and/or records for task {}: {}", id,
                                to_string(done.error())));
  transaction_.clear();
  for (const auto& [partition, offset] : batch)
    node_.record(SourceOffsetsCommitted{id.connector, id.task, to_json_text(partition),
                                        to_json_text(offset)});
  task.commit();
  return {};
}

}  // namespace logquake::connect
