#include "models/database/replication/semi_sync.h"

#include <algorithm>
#include <utility>

#include "models/database/defects.h"
#include "models/database/wire/messages.h"

namespace logquake::database {

SemiSync::SemiSync(sim::Node& node, Engine& engine)
    : node_(node),
      engine_(engine),
      status_(engine.replication().semi_sync),
      mistakes_{.waits_for_the_one_before = node.has(semi_sync_one_behind)},
      progress_(node, "a replica's acknowledgement") {}

void SemiSync::await(const Gtid& gtid) {
  const std::uint64_t sequence = gtid.sequence - (mistakes_.waits_for_the_one_before ? 1 : 0);
  awaited_ = std::max(awaited_, sequence);
  const bool is_in_time =
      progress_.wait_until([&] { return status_.has_given_up || acknowledged_ >= sequence; },
                           engine_.replication().settings.await_milliseconds * 1ms);
  if (!is_in_time && !std::exchange(status_.has_given_up, true)) {
    ++status_.times_given_up;
    node_.record(SemiSyncSwitched{false});
    progress_.notify_all();
  }
  const bool is_acknowledged = acknowledged_ >= sequence;
  ++(is_acknowledged ? status_.acknowledged : status_.unacknowledged);
  node_.record(CommitReleased{to_string(gtid), is_acknowledged});
}

void SemiSync::listen(sim::Connection& replica) {
  ++status_.replicas;
  while (const auto message = replica.receive(sim::forever)) {
    const auto* receipt = message->as<BinlogReceipt>();
    if (receipt == nullptr) continue;
    acknowledged_ = std::max(acknowledged_, receipt->sequence);
    if (acknowledged_ >= awaited_ && std::exchange(status_.has_given_up, false))
      node_.record(SemiSyncSwitched{true});
    progress_.notify_all();
  }
  --status_.replicas;
}

}  // namespace logquake::database
