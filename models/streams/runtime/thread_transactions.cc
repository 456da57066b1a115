// How a stream thread commits and recovers under exactly_once_v2. Source: S-EOS-3, S-EOS-6, S-EOS-12.
#include <array>
#include <utility>

#include "models/streams/facts.h"
#include "models/streams/runtime/stream_thread.h"
#include "sim/base/contains.h"

namespace logquake::streams {

bool StreamThread::initialize_transactions() {
  const auto done = collector_.initialize();
  if (done.is(kafka::ErrorCode::request_timed_out)) {
    note_timeout(done.error());
  } else if (!done) {
    failure_ = "Error encountered trying to initialize transactions: " + to_string(done.error());
  }
  return done.ok();
}

bool StreamThread::commit_transaction(const kafka::Offsets& offsets) {
  auto group = consumer_.group_metadata();
  if (instance_.mistakes.commits_unfenced) group = {group.group_id};
  if (has_processed_ || !instance_.mistakes.commits_only_offsets) {
    if (const auto done = collector_.commit(offsets, group); !done) {
      lose_transaction(done.error());
      return false;
    }
  }
  node_.record(TasksCommitted{instance_.config.application_id, name_});
  note_committed(offsets);
  return true;
}

// This may run inside poll(), so recover() does the rest.
void StreamThread::lose_transaction(const kafka::Error& error) {
  using Code = kafka::ErrorCode;
  constexpr std::array fencing{Code::producer_fenced,
                               Code::invalid_producer_epoch,
                               Code::invalid_producer_id_mapping,
                               Code::out_of_order_sequence_number,
                               Code::unknown_producer_id,
                               Code::illegal_generation,
                               Code::unknown_member_id};
  const bool is_migrated = contains(fencing, error.code);
  if (is_migrated || is_retriable(error.code)) {
    node_.record(TransactionLost{instance_.config.application_id, node_.name(),
                                 is_migrated ? "TaskMigratedException" : "TaskCorruptedException",
                                 to_string(error)});
  } else {
    failure_ = format("Error encountered {}: {}",
                      collector_.failure() ? "sending record" : "trying to commit a transaction",
                      to_string(error));
  }
  // A revived task without a committed offset can only go back to the beginning.
  const bool can_revive = instance_.config.consumer.at("auto.offset.reset") == "earliest";
  recovery_ = !is_migrated && can_revive ? Recovery::revive_tasks : Recovery::rejoin;
  close_tasks(false);
}

void StreamThread::recover() {
  if (failure_ || recovery_ == Recovery::none) return;
  if (std::exchange(recovery_, Recovery::none) == Recovery::revive_tasks)
    return follow_assignment();
  has_assignment_ = false;
  consumer_.unsubscribe();
  subscribe();
  consumer_.enforce_rebalance();
}

}  // namespace logquake::streams
