#include "scenarios/share/workloads/share_member.h"

#include <vector>

#include "models/client/facts.h"

namespace logquake::scenario {
namespace {

using OnFailure = ShareWorkload::OnFailure;

bool handler_fails(const ShareWorkload& workload, const kafka::ShareRecord& record) {
  const auto is_one_in = [&record](std::int64_t every) {
    return every > 0 && kafka::client::digest_of(record.record.value) % every == 0;
  };
  return is_one_in(workload.poison_every) ||
         (is_one_in(workload.fails_every) && record.delivery_count == 1);
}

/// Returns false if a failure ends the application.
bool handle_records(sim::Node& node, const ShareWorkload& workload, kafka::ShareConsumer& consumer,
                    const std::vector<kafka::ShareRecord>& records) {
  using enum kafka::AcknowledgeType;
  for (const auto& each : records) {
    if (workload.processing > Duration::zero()) node.sleep_for(workload.processing);
    const bool has_failed = handler_fails(workload, each);
    const bool is_accepted = !has_failed || workload.on_failure == OnFailure::ignore;
    node.record(ShareRecordHandled{workload.group(), each.partition, each.offset, each.leader_epoch,
                                   has_failed, is_accepted});
    if (has_failed && workload.on_failure == OnFailure::exit) return false;
    if (workload.consumer.is_explicit)
      consumer.acknowledge(each, is_accepted                                 ? accept
                                 : workload.on_failure == OnFailure::release ? release
                                                                             : reject);
  }
  if (workload.commits_after_each_poll && !records.empty()) (void)consumer.commit_sync();
  return true;
}

}  // namespace

void run_share_member(sim::Node& node, const ShareWorkload& workload, Progress& progress) {
  auto config = workload.consumer;
  if (!workload.settings.contains("client.id")) config.consumer.client.client_id = node.name();
  for (auto stays = node.random().split("stay");;) {
    kafka::ShareConsumer consumer(node, config, workload.topics);
    const auto leaves_at = node.now() + stays.between(workload.stay / 2, workload.stay * 3 / 2);
    for (bool goes_on = true; goes_on;) {
      const auto records = consumer.poll(1s);
      if (!records) node.exit(format("poll: {}", to_string(records.error())));
      progress.done_so_far += std::ssize(*records);
      goes_on =
          handle_records(node, workload, consumer, *records) &&
          (workload.stay == Duration::zero() || progress.is_stopped || node.now() < leaves_at);
    }
    consumer.close();
  }
}

}  // namespace logquake::scenario
