#include "models/database/execution/binlog_commands.h"

#include <algorithm>
#include <utility>

namespace logquake::database {
namespace {

/// Without rows yet; a label that begins with '#' is that of a number.
ResultSet listing(std::initializer_list<std::string_view> labels) {
  ResultSet result;
  for (const std::string_view label : labels) {
    const bool is_number = label.starts_with('#');
    ResultColumn& column = result.columns.emplace_back();
    column.label = label.substr(is_number ? 1 : 0);
    column.type = {.kind = is_number ? TypeKind::bigint : TypeKind::varchar, .length = 20};
    column.is_nullable = false;
  }
  return result;
}

ResultSet show_status(const BinaryLog* log) {
  ResultSet result = listing({"File", "#Position", "Binlog_Do_DB", "Binlog_Ignore_DB"});
  if (log != nullptr)
    result.rows.push_back(
        {Value(log->end().file), Value(log->end().offset), Value::text(""), Value::text("")});
  return result;
}

SqlResult<ResultSet> show_files(const BinaryLog* log) {
  if (log == nullptr)
    return SqlError::of(SqlErrorCode::no_binary_log, "You are not using binary logging");
  ResultSet result = listing({"Log_name", "#File_size"});
  for (const BinaryLog::File& file : log->files())
    result.rows.push_back({Value(file.name), Value::integer(std::ssize(file.bytes))});
  return result;
}

SqlResult<ResultSet> show_events(const BinaryLog* log, const BinlogCommand& show) {
  const auto failure = [](const std::string& why) {
    return SqlError::of(SqlErrorCode::command_failed,
                        "Error when executing command SHOW BINLOG EVENTS: " + why);
  };
  ResultSet result =
      listing({"Log_name", "#Pos", "Event_type", "#Server_id", "#End_log_pos", "Info"});
  if (log == nullptr) return result;
  const BinaryLog::File* file = show.file.empty() ? &log->files().front() : log->find(show.file);
  if (file == nullptr) return failure("Could not find target log");
  ByteView bytes = file->bytes;
  bytes = bytes.subspan(
      std::min<std::size_t>(std::max<std::size_t>(show.from, first_event_offset), bytes.size()));
  for (std::uint64_t seen = 0; !bytes.empty() && result.rows.size() != show.limit; ++seen) {
    const auto event = take_event(bytes);
    if (!event) return failure("Wrong offset or I/O error");
    if (seen < show.skipped) continue;
    result.rows.push_back({Value(file->name), Value(event->begin),
                           Value::text(type_name_of(*event)), Value::integer(event->server),
                           Value(event->end), Value(info_of(*event))});
  }
  return result;
}

SqlStatus purge_before(StatementContext& session, BinaryLog& log, Expression& before) {
  if (auto status = bind(before, session.scope(nullptr), "PURGE"); !status.ok()) return status;
  const auto value = evaluate(before, session.evaluation());
  if (!value) return value.error();
  const auto time = parse_date_time(to_string(*value));
  if (!time || time->is_zero())
    return SqlError::of(SqlErrorCode::wrong_arguments, "Incorrect arguments to PURGE LOGS BEFORE");
  const auto seconds = time->microseconds / one_second - session.view.zone_offset_seconds;
  auto& requested = session.engine.requested_purge().before_time;
  requested = std::max(requested, seconds);
  log.purge_older_than(seconds);
  if (session.engine.settings().purges_too_much && log.files().size() > 1)
    return log.purge_before(log.files()[1].name);
  return {};
}

SqlStatus purge_to(StatementContext& session, BinaryLog& log, const std::string& file) {
  auto status = log.purge_before(file);
  if (status.ok()) session.engine.requested_purge().to_file = file;
  return status;
}

/// No commit may be under way while the ids begin anew.
SqlStatus reset(StatementContext& session) {
  LockedTables everything(session.engine, session.view.connection_id);
  auto status = everything.lock_everything(session.transaction.definition_lock_timeout);
  if (!status.ok()) return status;
  session.engine.sync_binlog();
  session.engine.open_binlog("reset");
  session.engine.requested_purge() = {};
  session.engine.sync_binlog();
  return {};
}

}  // namespace

SqlResult<ResultSet> run_binlog_command(StatementContext& session, BinlogCommand command) {
  using Deed = BinlogCommand::What;
  BinaryLog* log = session.engine.binlog();
  if (command.what == Deed::status) return show_status(log);
  if (command.what == Deed::files) return show_files(log);
  if (command.what == Deed::events) return show_events(log, command);
  if (command.what == Deed::flush || command.what == Deed::reset) session.transaction.commit();
  if (log == nullptr) return ResultSet{};
  SqlStatus status;
  if (command.what == Deed::flush) log->rotate(session.engine.seconds_now());
  if (command.what == Deed::purge_to) status = purge_to(session, *log, command.file);
  if (command.what == Deed::purge_before) status = purge_before(session, *log, command.before);
  if (command.what == Deed::reset) status = reset(session);
  if (!status.ok()) return status.error();
  session.engine.sync_binlog();
  return ResultSet{};
}

std::optional<Value> binlog_variable(const Engine& engine, std::string_view name) {
  if (same_name(name, "server_id")) return Value::integer(engine.settings().server_id);
  const BinaryLog* log = engine.binlog();
  if (same_name(name, "gtid_executed") || same_name(name, "gtid_purged")) {
    if (log == nullptr || !log->settings().has_gtid_sets) return Value::null();
    return Value((same_name(name, "gtid_purged") ? log->purged() : GtidSet(log->state())).text());
  }
  if (log == nullptr) return std::nullopt;
  const BinlogSettings& settings = log->settings();
  if (same_name(name, "log_bin")) return Value::boolean(true);
  if (same_name(name, "log_bin_basename")) return Value("/var/lib/mysql/" + settings.name);
  if (same_name(name, "binlog_format")) return Value(settings.format);
  if (same_name(name, "max_binlog_size")) return Value(settings.file_bytes);
  if (same_name(name, "binlog_expire_logs_seconds")) return Value(settings.expire_seconds);
  if (same_name(name, "sync_binlog")) return Value(settings.groups_between_syncs);
  if (same_name(name, "gtid_binlog_state")) return Value(to_string(log->state()));
  if (same_name(name, "gtid_binlog_pos")) return Value(to_string(log->position()));
  return std::nullopt;
}

}  // namespace logquake::database
