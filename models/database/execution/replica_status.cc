#include "models/database/execution/replica_status.h"

#include <algorithm>
#include <array>
#include <utility>

namespace logquake::database {
namespace {

/// Builds a result of one row, column by column.
class StatusRow {
 public:
  StatusRow& text(std::string_view label, std::string_view value) {
    return add(label, Value::text(value), TypeKind::varchar);
  }
  StatusRow& number(std::string_view label, std::optional<std::int64_t> value) {
    return add(label, value ? Value(*value) : Value::null(), TypeKind::bigint);
  }
  StatusRow& empty(std::initializer_list<std::string_view> labels) {
    for (const std::string_view label : labels) text(label, "");
    return *this;
  }
  ResultSet result{.rows = {Row{}}};

 private:
  StatusRow& add(std::string_view label, Value value, TypeKind kind) {
    ResultColumn& column = result.columns.emplace_back();
    column.label = label;
    column.type = {.kind = kind, .length = 20};
    result.rows.front().push_back(std::move(value));
    return *this;
  }
};

/// Of the oldest group that is not applied yet, by the primary's clock.
std::optional<std::int64_t> age_of_backlog(const ReplicationState& state, std::int64_t now) {
  for (const RelayedGroup& group : state.relay_log) {
    if (!group.events.empty())
      return std::max<std::int64_t>(now - state.seconds_ahead - group.events.front().time, 0);
  }
  return std::nullopt;
}

}  // namespace

ResultSet replica_status(const ReplicationState& state, std::int64_t now) {
  constexpr std::array<std::string_view, 3> uses{"No", "Current_Pos", "Slave_Pos"};
  const PrimaryLink& link = state.link;
  const auto& [reader, applier] = std::pair(state.reader, state.applier);
  const auto age = applier.runs ? age_of_backlog(state, now) : std::nullopt;
  const bool is_delayed = age && *age < link.delay_seconds;
  const bool is_abreast = !age && applier.runs && state.is_connected;
  const auto* reads = !reader.runs ? "No" : state.is_connected ? "Yes" : "Connecting";
  const bool by_gtid = link.use_gtid != PrimaryLink::UseGtid::no;
  StatusRow row;
  row.text("Slave_IO_State", reader.runs ? reader.state : "").text("Master_Host", link.host);
  row.text("Master_User", link.user).number("Master_Port", link.port);
  row.number("Connect_Retry", link.connect_retry_seconds);
  row.text("Master_Log_File", state.received.end.file);
  row.number("Read_Master_Log_Pos", state.received.end.offset);
  row.text("Relay_Log_File", "mysqld-relay-bin.000001").number("Relay_Log_Pos", first_event_offset);
  row.text("Relay_Master_Log_File", state.applied.end.file).text("Slave_IO_Running", reads);
  row.text("Slave_SQL_Running", applier.runs ? "Yes" : "No");
  row.empty({"Replicate_Do_DB", "Replicate_Ignore_DB", "Replicate_Do_Table",
             "Replicate_Ignore_Table", "Replicate_Wild_Do_Table", "Replicate_Wild_Ignore_Table"});
  row.number("Last_Errno", applier.error_number).text("Last_Error", applier.error);
  row.number("Skip_Counter", state.to_skip);
  row.number("Exec_Master_Log_Pos", state.applied.end.file.empty() ? 0 : state.applied.end.offset);
  row.number("Relay_Log_Space", 0).text("Until_Condition", "None").empty({"Until_Log_File"});
  row.number("Until_Log_Pos", 0).text("Master_SSL_Allowed", "No");
  row.empty({"Master_SSL_CA_File", "Master_SSL_CA_Path", "Master_SSL_Cert", "Master_SSL_Cipher",
             "Master_SSL_Key"});
  row.number("Seconds_Behind_Master", is_abreast ? 0 : age);
  row.text("Master_SSL_Verify_Server_Cert", "No");
  row.number("Last_IO_Errno", reader.error_number).text("Last_IO_Error", reader.error);
  row.number("Last_SQL_Errno", applier.error_number).text("Last_SQL_Error", applier.error);
  row.empty({"Replicate_Ignore_Server_Ids"}).number("Master_Server_Id", state.primary_id);
  row.empty({"Master_SSL_Crl", "Master_SSL_Crlpath"});
  row.text("Using_Gtid", uses.at(static_cast<std::size_t>(link.use_gtid)));
  row.text("Gtid_IO_Pos", by_gtid ? to_string(state.received.gtids) : "");
  row.empty({"Replicate_Do_Domain_Ids", "Replicate_Ignore_Domain_Ids"});
  row.text("Parallel_Mode", "optimistic").number("SQL_Delay", link.delay_seconds);
  row.number("SQL_Remaining_Delay",
             is_delayed ? std::optional(link.delay_seconds - *age) : std::nullopt);
  row.text("Slave_SQL_Running_State", applier.runs ? applier.state : "");
  row.number("Slave_DDL_Groups", state.definitions).number("Slave_Non_Transactional_Groups", 0);
  row.number("Slave_Transactional_Groups", state.transactions).empty({"Replicate_Rewrite_DB"});
  if (!state.is_replica()) row.result.rows.clear();
  return std::move(row.result);
}

ResultSet replication_counters(const ReplicationState& state) {
  ResultSet result = StatusRow().empty({"Variable_name", "Value"}).result;
  result.rows.clear();
  const auto add = [&result](std::string_view name, std::string value) {
    result.rows.push_back({Value::text(name), Value(std::move(value))});
  };
  const auto on_or_off = [](bool on) { return on ? "ON" : "OFF"; };
  const SemiSyncStatus& status = state.semi_sync;
  add("Rpl_semi_sync_master_clients", std::to_string(status.replicas));
  add("Rpl_semi_sync_master_no_times", std::to_string(status.times_given_up));
  add("Rpl_semi_sync_master_no_tx", std::to_string(status.unacknowledged));
  add("Rpl_semi_sync_master_status",
      on_or_off(state.settings.awaits_replicas && !status.has_given_up));
  add("Rpl_semi_sync_master_yes_tx", std::to_string(status.acknowledged));
  add("Rpl_semi_sync_slave_status", on_or_off(state.settings.acknowledges && state.is_connected));
  add("Slave_running", on_or_off(state.applier.runs && state.is_connected));
  return result;
}

}  // namespace logquake::database
