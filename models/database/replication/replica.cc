#include "models/database/replication/replica.h"

#include <algorithm>
#include <utility>

#include "models/database/defects.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

/// As Last_SQL_Error has it.
std::string words_for(const SqlError& error, const BinlogEvent& event, const RelayedGroup& group) {
  if (const auto* query = event.as<QueryEvent>()) {
    return format("Error '{}' on query. Default database: '{}'. Query: '{}'", error.message,
                  query->database, query->sql);
  }
  const auto* rows = event.as<RowsEvent>();
  if (rows == nullptr || error.code == SqlErrorCode::column_types_differ) return error.message;
  std::string table;
  for (const BinlogEvent& each : group.events) {
    const auto* map = each.as<TableMapEvent>();
    if (map != nullptr && map->table == rows->table) table = map->database + "." + map->name;
  }
  const auto* handler =
      error.code == SqlErrorCode::row_not_found     ? " handler error HA_ERR_KEY_NOT_FOUND;"
      : error.code == SqlErrorCode::duplicate_entry ? " handler error HA_ERR_FOUND_DUPP_KEY;"
                                                    : "";
  return format(
      "Could not execute {} event on table {}; {}, Error_code: {};{} the event's master log {}, "
      "end_log_pos {}",
      type_name_of(event), table, error.message, error.number(), handler, group.end.file,
      event.end);
}

}  // namespace

Replica::Replica(sim::Node& node, Engine& engine, std::uint32_t& next_connection)
    : node_(node),
      engine_(engine),
      state_(engine.replication()),
      next_connection_(next_connection),
      mistakes_{.keeps_position_apart = node.has(replica_position_apart)},
      changed_(node, "the relay log") {}

void Replica::steer() {
  if (reader_ && !state_.reader.runs) reader_->stop();
  if (state_.reader.runs && (!reader_ || reader_->is_stopped())) {
    reader_ = std::make_shared<RelayReader>(node_, engine_, changed_);
    node_.spawn("replica I/O", [reader = reader_] { reader->run(); });
  }
  if (state_.applier.runs && !std::exchange(has_applier_, true))
    node_.spawn("replica SQL", [this] { apply_for_ever(); });
  changed_.notify_all();
  changed_.wait_until([this] { return state_.applier.runs || !is_applying_; });
  node_.record(ReplicaSteered{state_.link.host, state_.reader.runs && state_.applier.runs,
                              to_string(state_.applied.gtids),
                              std::exchange(state_.is_moved, false)});
}

void Replica::sum_if_due() {
  constexpr std::uint64_t groups_between = 100;  // chosen: a sum reads every row
  const Gtids& position = state_.applied.gtids;
  const bool is_left_alone = std::exchange(a_second_ago_, position) == position;
  if (!state_.is_replica() || is_applying_ || position.empty() || position == summed_at_) return;
  if (!is_left_alone && !summed_at_.empty() &&
      position.front().sequence < summed_at_.front().sequence + groups_between)
    return;
  summed_at_ = position;
  node_.record(ReplicaSummed{to_string(position), engine_.sums()});
}

bool Replica::is_due(const RelayedGroup& group) {
  if (group.events.empty() || state_.link.delay_seconds == 0) return true;
  const std::int64_t left = group.events.front().time + state_.seconds_ahead +
                            state_.link.delay_seconds - engine_.seconds_now();
  if (left <= 0) return true;
  state_.applier.state = "Waiting until MASTER_DELAY seconds after master executed event";
  changed_.wait(1s);
  return false;
}

void Replica::apply_for_ever() {
  LogApplier applier(engine_, next_connection_++);
  while (true) {
    if (!state_.applier.runs || state_.relay_log.empty()) {
      state_.applier.state = "Slave has read all relay log; waiting for more updates";
      changed_.wait();
      continue;
    }
    if (!is_due(state_.relay_log.front())) continue;
    RelayedGroup group = std::move(state_.relay_log.front());
    state_.relay_log.pop_front();
    is_applying_ = true;
    const SqlStatus status = apply(applier, group);
    is_applying_ = false;
    if (!status.ok()) {
      state_.relay_log.push_front(std::move(group));
      state_.applier = {.error_number = status.error().number(), .error = status.error().message};
      node_.record(ReplicaFailed{"SQL", state_.applier.error_number, state_.applier.error, true});
    }
    changed_.notify_all();
  }
}

SqlStatus Replica::apply(LogApplier& applier, const RelayedGroup& group) {
  constexpr int retries = 10;  // slave_transaction_retries
  const bool is_skipped = !group.events.empty() && state_.to_skip > 0;
  if (is_skipped)
    state_.to_skip = std::max<std::int64_t>(state_.to_skip - std::ssize(group.events), 0);
  state_.applier.state = "Updating";
  applier.relay(&group, !mistakes_.keeps_position_apart);
  for (std::size_t at = 0, tries = 0; !is_skipped && at < group.events.size();) {
    SqlStatus status = applier.apply(group.events[at++]);
    if (status.ok()) continue;
    SqlError error = status.error();
    const bool passes =
        error.code == SqlErrorCode::deadlock || error.code == SqlErrorCode::lock_wait_timeout;
    if (!passes || ++tries > retries) {
      error.message = words_for(error, group.events[at - 1], group);
      return error;
    }
    at = 0;
  }
  // A commit has brought its position along; what changed nothing here has not.
  ReplicaPosition behind = state_.behind(group);
  const bool is_unwritten = behind.gtids != state_.applied.gtids;
  state_.applied = std::move(behind);
  if (is_unwritten) engine_.log_replica();
  if (group.events.empty()) return {};
  ++(group.events.front().as<GtidEvent>()->is_definition ? state_.definitions
                                                         : state_.transactions);
  node_.record(GroupApplied{to_string(group.gtid()), is_skipped});
  return {};
}

}  // namespace logquake::database
