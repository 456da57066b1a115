#include "models/database/execution/replica_commands.h"

#include <algorithm>
#include <array>
#include <utility>

#include "models/database/execution/replica_status.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::database {
namespace {

constexpr auto replication_switches =
    std::to_array<std::pair<std::string_view, bool ReplicationSettings::*>>(
        {{"read_only", &ReplicationSettings::is_read_only},
         {"log_slave_updates", &ReplicationSettings::logs_updates},
         {"rpl_semi_sync_master_enabled", &ReplicationSettings::awaits_replicas},
         {"rpl_semi_sync_slave_enabled", &ReplicationSettings::acknowledges}});
constexpr auto replication_numbers =
    std::to_array<std::pair<std::string_view, std::int64_t ReplicationSettings::*>>(
        {{"slave_net_timeout", &ReplicationSettings::net_timeout_seconds},
         {"rpl_semi_sync_master_timeout", &ReplicationSettings::await_milliseconds}});
constexpr std::string_view wait_point = "rpl_semi_sync_master_wait_point";

SqlStatus must_stand(const ReplicationState& state) {
  if (!state.reader.runs && !state.applier.runs) return {};
  return SqlError::of(SqlErrorCode::replica_runs,
                      "This operation cannot be performed as you have a running slave ''; run STOP "
                      "SLAVE '' first");
}

/// @@gtid_current_pos: the server's own last group where that is later than what it has applied.
Gtids current_position(const Engine& engine) {
  Gtids position = engine.replication().applied.gtids;
  if (engine.binlog() == nullptr) return position;
  for (const Gtid& own : engine.binlog()->position()) {
    const auto applied = std::ranges::find(position, own.domain, &Gtid::domain);
    if (own.server == engine.settings().server_id &&
        (applied == position.end() || applied->sequence < own.sequence))
      advance(position, own);
  }
  return position;
}

void change_primary(ReplicationState& state, const ReplicaCommand& change) {
  using UseGtid = PrimaryLink::UseGtid;
  const auto text = [&change](const char* name, std::string& value) {
    if (change.texts.contains(name)) value = change.texts.at(name);
    return change.texts.contains(name);
  };
  const auto number = [&change](const char* name, std::int64_t& value) {
    if (change.numbers.contains(name))
      value =
          static_cast<std::int64_t>(std::min<std::uint64_t>(change.numbers.at(name), INT32_MAX));
    return change.numbers.contains(name);
  };
  PrimaryLink& link = state.link;
  if (text("master_host", link.host)) state.applied.end = {};
  if (number("master_port", link.port)) state.applied.end = {};
  text("master_user", link.user);
  text("master_password", link.password);
  number("master_connect_retry", link.connect_retry_seconds);
  number("master_delay", link.delay_seconds);
  if (text("master_log_file", state.applied.end.file)) link.use_gtid = UseGtid::no;
  if (number("master_log_pos", state.applied.end.offset)) link.use_gtid = UseGtid::no;
  if (std::string use; text("master_use_gtid", use)) {
    link.use_gtid = same_name(use, "no")            ? UseGtid::no
                    : same_name(use, "current_pos") ? UseGtid::current_pos
                                                    : UseGtid::slave_pos;
  }
  state.is_moved = link.use_gtid != UseGtid::slave_pos;
}

SqlStatus start_replica(Engine& engine, const ReplicaCommand& start) {
  ReplicationState& state = engine.replication();
  if (!state.is_replica()) {
    return SqlError::of(SqlErrorCode::no_primary,
                        "Misconfigured slave: MASTER_HOST was not set; Fix in config file or with "
                        "CHANGE MASTER TO");
  }
  // By GTID a relay log does not outlast a stop of both threads.
  if (must_stand(state).ok() && state.link.use_gtid != PrimaryLink::UseGtid::no) {
    if (state.link.use_gtid == PrimaryLink::UseGtid::current_pos)
      state.applied.gtids = current_position(engine);
    state.forget_relay_log();
  }
  if (start.of_reader && !state.reader.runs) state.reader = {.runs = true};
  if (start.of_applier && !state.applier.runs) state.applier = {.runs = true};
  return {};
}

}  // namespace

SqlResult<ResultSet> run_replica_command(Engine& engine, const ReplicaCommand& command) {
  using What = ReplicaCommand::What;
  ReplicationState& state = engine.replication();
  if (command.what == What::status) return replica_status(state, engine.seconds_now());
  if (command.what == What::start) {
    if (auto status = start_replica(engine, command); !status.ok()) return status.error();
  } else if (command.what == What::stop) {
    if (command.of_reader) state.reader.runs = false;
    if (command.of_applier) state.applier.runs = false;
  } else {
    if (auto status = must_stand(state); !status.ok()) return status.error();
    if (command.what == What::change) {
      change_primary(state, command);
    } else {
      if (command.what == What::reset_all) state.link = {};
      state.link.use_gtid = PrimaryLink::UseGtid::slave_pos;
      state.applied.end = {};
    }
    state.reader = state.applier = {};
    state.forget_relay_log();
  }
  engine.steer_replica();
  return ResultSet{};
}

std::optional<Value> replication_variable(const Engine& engine, std::string_view name) {
  const ReplicationState& state = engine.replication();
  for (const auto& [known, member] : replication_switches) {
    if (same_name(name, known)) return Value::boolean(state.settings.*member);
  }
  for (const auto& [known, member] : replication_numbers) {
    if (same_name(name, known)) return Value(state.settings.*member);
  }
  if (same_name(name, wait_point))
    return Value::text(state.settings.awaits_before_commit ? "AFTER_SYNC" : "AFTER_COMMIT");
  if (same_name(name, "sql_slave_skip_counter")) return Value(state.to_skip);
  if (same_name(name, "gtid_slave_pos")) return Value(to_string(state.applied.gtids));
  if (same_name(name, "gtid_current_pos")) return Value(to_string(current_position(engine)));
  return std::nullopt;
}

SqlStatus set_replication_variable(Engine& engine, std::string_view name, const Value& value) {
  ReplicationState& state = engine.replication();
  const std::string text = to_string(value);
  const auto unfit =
      SqlError::of(SqlErrorCode::wrong_value_for_variable,
                   format("Variable '{}' can't be set to the value of '{}'", name, value));
  if (name == "log_slave_updates" || name == "gtid_current_pos") {
    return SqlError::of(SqlErrorCode::read_only_variable,
                        format("Variable '{}' is a read only variable", name));
  }
  if (const auto is_fit = set_replication_option(state.settings, name, text))
    return *is_fit ? SqlStatus() : unfit;
  if (auto status = must_stand(state); !status.ok()) return status;
  if (name == "sql_slave_skip_counter") {
    const auto count = whole_number_value(text, 0, UINT32_MAX);
    state.to_skip = count.value_or(state.to_skip);
    return count ? SqlStatus() : unfit;
  }
  auto gtids = parse_gtids(text);
  if (!gtids) return SqlError::of(SqlErrorCode::bad_gtid_list, "Could not parse GTID list");
  state.applied.gtids = std::move(*gtids);
  state.is_moved = true;
  engine.steer_replica();
  return {};
}

std::optional<bool> set_replication_option(ReplicationSettings& settings, std::string_view name,
                                           std::string_view value) {
  const std::string text = lower_case(value);
  for (const auto& [known, member] : replication_switches) {
    if (name != known) continue;
    const bool is_on = text == "on" || text == "1" || text == "true";
    if (!is_on && text != "off" && text != "0" && text != "false") return false;
    settings.*member = is_on;
    return true;
  }
  for (const auto& [known, member] : replication_numbers) {
    if (name != known) continue;
    const auto number = whole_number_value(text, 1, INT32_MAX);
    settings.*member = number.value_or(settings.*member);
    return number.has_value();
  }
  if (name != wait_point) return std::nullopt;
  if (text != "after_sync" && text != "after_commit") return false;
  settings.awaits_before_commit = text == "after_sync";
  return true;
}

}  // namespace logquake::database
