// The system administration functions and views.
#include "models/postgres/replication/test_decoding.h"
#include "models/postgres/server/standby.h"
#include "models/postgres/storage/backend_state.h"
#include "sim/base/built_once.h"
#include "sim/base/contains.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::postgres {
namespace admin {
namespace {

using Rows = SqlResult<std::vector<TextRow>>;
using Cell = std::optional<std::string>;

struct Call {
  Instance& server;
  Backend& backend;
  const TextRow& arguments;
  Wal& wal = server.storage.wal;

  std::string text(std::size_t i) const { return arguments[i].value_or(""); }
  bool flag(std::size_t i) const { return arguments[i] == "t"; }
  Lsn lsn(std::size_t i) const { return parse_lsn(text(i)).value_or(0); }
  std::uint32_t count(std::size_t i) const {
    return parse_number<std::uint32_t>(text(i)).value_or(UINT32_MAX);
  }
};

Cell truth(bool value) { return value ? "t" : "f"; }
Cell position(Lsn lsn) { return lsn != 0 ? Cell(lsn_text(lsn)) : std::nullopt; }
Cell nonzero(std::int64_t number) {
  return number != 0 ? Cell(std::to_string(number)) : std::nullopt;
}
Cell nonempty(std::string_view text) { return text.empty() ? std::nullopt : Cell(text); }
Rows row(TextRow cells) { return std::vector<TextRow>{std::move(cells)}; }
Rows scalar(Cell cell) { return row({std::move(cell)}); }

Rows switch_wal(const Call& call) {
  const Lsn end = call.wal.end;
  if (end != call.wal.segment_start(end))
    call.wal.append({.kind = WalRecord::Kind::padding},
                    call.wal.segment_size - end % call.wal.segment_size);
  call.wal.flush(call.wal.end);
  return scalar(position(end));
}

Rows list_segments(const Call& call) {
  std::vector<TextRow> rows;
  for (Lsn at = call.wal.segment_start(call.wal.oldest); at <= call.wal.end;
       at += call.wal.segment_size)
    rows.push_back({call.wal.file_name(at), nonzero(call.wal.segment_size)});
  return rows;
}

Rows emit_message(const Call& call) {
  WalRecord record{.kind = WalRecord::Kind::message,
                   .database = call.backend.login().database,
                   .prefix = call.text(1),
                   .content = call.text(2)};
  const std::int64_t size = 56 + std::ssize(record.prefix) + std::ssize(record.content);
  const Lsn end = (call.flag(0) ? write_record(call.backend, std::move(record), size)
                                : call.wal.append(std::move(record), size))
                      ->end;
  if (!call.flag(0) && call.flag(3)) call.wal.flush(end);
  return scalar(position(end));
}

Rows create_logical_slot(const Call& call) {
  if (call.flag(3)) return unsupported("two-phase commit");
  const auto created = call.server.slots.create_logical(
      call.backend, {call.text(0), call.text(1), call.flag(4), call.flag(2)});
  return created ? row({call.text(0), position(created->consistent_point)}) : created.error();
}

Rows create_physical_slot(const Call& call) {
  const auto created = call.server.slots.create_physical(
      {.name = call.text(0), .active_pid = call.backend.login().pid, .is_indirect = call.flag(2)},
      call.flag(1));
  return created ? row({call.text(0), position(*created)}) : created.error();
}

Rows drop_slot(const Call& call) {
  const auto dropped = call.server.slots.drop(call.text(0), call.backend.login().pid);
  return dropped ? scalar("") : dropped.error();
}

Rows advance_slot(const Call& call) {
  if (call.lsn(1) == 0) return sql_error("22023", "invalid target WAL LSN");
  const auto acquired = call.server.slots.acquire(call.text(0), call.backend.login().pid);
  if (!acquired) return acquired.error();
  ReplicationSlot& slot = **acquired;
  const AtScopeExit release([&] { call.server.slots.release(slot); });
  if (slot.restart_lsn == 0)
    return sql_error("55000", format("replication slot \"{}\" cannot be advanced", slot.name),
                     "This slot has never previously reserved WAL, or it has been invalidated.");
  const Lsn target = std::min(call.lsn(1), call.wal.flushed);
  const Lsn minimum = std::max(slot.restart_lsn, slot.confirmed_flush_lsn);
  if (target < minimum)
    return sql_error("55000", format("cannot advance replication slot to {}, minimum is {}",
                                     lsn_text(target), lsn_text(minimum)));
  const auto waited = wait_interruptibly(call.backend, "synchronized_standby_slots", [&] {
    return call.server.senders.readable(slot) >= target;
  });
  if (!waited) return waited.error();
  slot.is_dirty = true;
  call.server.slots.confirm(*acquired, target, target, call.backend.login().host);
  return row({slot.name, position(target)});
}

Rows promote(const Call& call) {
  if (!call.server.storage.is_standby) return sql_error("55000", "recovery is not in progress");
  call.server.standby->request_promotion();
  if (!call.flag(0)) return scalar("t");
  const auto done = wait_interruptibly(
      call.backend, "promotion", [&] { return !call.server.storage.is_standby; },
      call.count(1) * 1s);
  return done ? scalar(truth(*done)) : done.error();
}

Rows synchronize_slots(const Call& call) {
  if (!call.server.storage.is_standby)
    return sql_error("55000", "replication slots can only be synchronized to a standby server");
  const auto done = call.server.standby->synchronize_slots();
  return done ? scalar("") : done.error();
}

Rows reload(const Call& call) {
  call.server.reload();
  return scalar("t");
}

Rows log_snapshot(const Call& call) {
  call.server.storage.log_running_transactions();
  return scalar(position(call.wal.end));
}

/// "xmin:xmax:xip,...". Snapshots are kept by commit, so only a new one can be told in xids.
Rows current_snapshot(const Call& call) {
  if (call.backend.isolation() >= Isolation::repeatable_read)
    return unsupported("pg_current_snapshot() above READ COMMITTED");
  const auto& open = call.server.storage.transactions;
  Xid xmax = call.server.storage.next_xid;
  while (open.contains(xmax - 1)) --xmax;
  Xid xmin = xmax;
  std::vector<std::string> running;
  for (const auto& [xid, transaction] : open) {
    xmin = std::min(xmin, xid);
    if (xid < xmax && transaction.owner != &call.backend) running.push_back(std::to_string(xid));
  }
  return scalar(format("{}:{}:{}", xmin, xmax, joined(running, ",")));
}

Rows slots_view(const Call& call) {
  std::vector<TextRow> rows;
  const std::int64_t limit = call.backend.settings().number("max_slot_wal_keep_size");
  for (const SlotState& slot : call.server.slots.states()) {
    const Lsn lost_at = call.wal.segment_start(slot.restart_lsn) + call.wal.segment_start(limit) +
                        call.wal.segment_size;
    rows.push_back({slot.name, nonempty(slot.plugin), slot.is_logical() ? "logical" : "physical",
                    nonempty(slot.database), truth(slot.is_indirect), truth(slot.active_pid != 0),
                    nonzero(slot.active_pid), position(slot.restart_lsn),
                    position(slot.confirmed_flush_lsn), call.server.slots.wal_status(slot),
                    nonzero(limit < 0 || slot.restart_lsn == 0 ? 0 : lost_at - call.wal.written),
                    nonempty(slot.is_lost ? "wal_removed" : ""), truth(slot.failover),
                    truth(slot.is_synced), std::nullopt});  // without vacuum, no catalog_xmin
  }
  return rows;
}

Rows senders_view(const Call& call) {
  std::vector<TextRow> rows;
  for (const SenderState* sender : call.server.senders.active) {
    const Login& login = sender->backend.login();
    rows.push_back({nonzero(login.pid), login.user,
                    Cell(sender->backend.settings().text("application_name")), login.host,
                    sender->has_caught_up ? "streaming" : "catchup", position(sender->sent),
                    position(sender->reported.written), position(sender->reported.flushed),
                    position(sender->reported.applied), std::to_string(sender->priority),
                    Cell(sender->sync_state)});
  }
  return rows;
}

Rows receiver_view(const Call& call) {
  if (call.server.standby == nullptr || !call.server.standby->is_streaming())
    return std::vector<TextRow>();
  return row({"streaming", position(call.wal.written), position(call.wal.flushed),
              nonempty(call.backend.settings().text("primary_slot_name")),
              call.server.settings.primary.address.host});
}

Rows activity_view(const Call& call) {
  std::vector<TextRow> rows;
  for (const Backend* backend : call.server.storage.backends) {
    const Login& login = backend->login();
    const BackendState& state = backend->state();
    rows.push_back({login.database, std::to_string(login.pid), login.user,
                    Cell(state.settings.text("application_name")), login.host,
                    nonempty(state.blockers != nullptr ? "Lock"
                             : state.is_idle           ? "Client"
                                                       : ""),
                    !state.is_idle              ? "active"
                    : backend->in_transaction() ? "idle in transaction"
                                                : "idle",
                    nonzero(state.writing != nullptr ? state.writing->xid : 0),
                    state.is_walsender ? "walsender" : "client backend"});
  }
  return rows;
}

Rows settings_view(const Call& call) {
  std::vector<TextRow> rows;
  for (const std::string& name : setting_names()) {
    const auto shown = call.backend.show(name);
    if (!shown) continue;
    const auto [unit, size] = setting_unit(name);
    const std::int64_t amount = call.backend.settings().number(name);
    rows.push_back({name, unit.empty() || amount <= 0 ? *shown : std::to_string(amount / size),
                    nonempty(unit)});
  }
  return rows;
}

Rows publications_view(const Call& call) {
  std::vector<TextRow> rows;
  for (const auto& each :
       call.backend.catalog().all<PublicationDefinition>(call.backend.login().database)) {
    rows.push_back({nonzero(each->oid), each->name, truth(each->all_tables)});
    for (const char operation : {'c', 'u', 'd', 't'})
      rows.back().push_back(truth(contains(each->operations, operation)));
  }
  return rows;
}

Rows published_tables_view(const Call& call) {
  std::vector<TextRow> rows;
  for (const auto& each :
       call.backend.catalog().all<PublicationDefinition>(call.backend.login().database)) {
    for (const TablePointer& table : call.backend.catalog().all<TableDefinition>()) {
      if (each->covers(*table)) rows.push_back({each->name, table->schema, table->name});
    }
  }
  return rows;
}

enum class Form : std::uint8_t { function, on_primary, set, variadic_set, view };

struct Signature {
  std::string_view name;
  Form form;
  std::string_view parameters;  // "name type=default, ..."
  std::string_view columns;     // likewise, or only a type
  Rows (*body)(const Call&);
};

constexpr std::string_view change_parameters =
    "slot_name name, upto_lsn pg_lsn, upto_nchanges int4";
constexpr std::string_view change_columns = "lsn pg_lsn, xid int8, data text";
constexpr Signature signatures[] = {
    {"pg_current_wal_lsn", Form::on_primary, "", "pg_lsn",
     [](const Call& c) { return scalar(position(c.wal.written)); }},
    {"pg_current_wal_insert_lsn", Form::on_primary, "", "pg_lsn",
     [](const Call& c) { return scalar(position(c.wal.end)); }},
    {"pg_current_wal_flush_lsn", Form::on_primary, "", "pg_lsn",
     [](const Call& c) { return scalar(position(c.wal.flushed)); }},
    {"pg_walfile_name", Form::on_primary, "lsn pg_lsn", "text",
     [](const Call& c) { return scalar(c.wal.file_name(c.lsn(0))); }},
    {"txid_current", Form::on_primary, "", "int8",
     [](const Call& c) { return scalar(nonzero(c.backend.xid())); }},
    {"pg_current_xact_id", Form::on_primary, "", "int8",
     [](const Call& c) { return scalar(nonzero(c.backend.xid())); }},
    {"pg_switch_wal", Form::on_primary, "", "pg_lsn", switch_wal},
    {"pg_log_standby_snapshot", Form::on_primary, "", "pg_lsn", log_snapshot},
    {"pg_logical_emit_message", Form::on_primary,
     "transactional bool, prefix text, message text, flush bool=f", "pg_lsn", emit_message},
    {"pg_last_wal_receive_lsn", Form::function, "", "pg_lsn",
     [](const Call& c) {
       return scalar(position(c.server.storage.is_standby ? c.wal.flushed : 0));
     }},
    {"pg_last_wal_replay_lsn", Form::function, "", "pg_lsn",
     [](const Call& c) {
       return scalar(position(c.server.storage.is_standby ? c.wal.replayed : 0));
     }},
    {"pg_is_in_recovery", Form::function, "", "bool",
     [](const Call& c) { return scalar(truth(c.server.storage.is_standby)); }},
    {"pg_backend_pid", Form::function, "", "int4",
     [](const Call& c) { return scalar(std::to_string(c.backend.login().pid)); }},
    {"pg_cancel_backend", Form::function, "pid int4", "bool",
     [](const Call& c) {
       return scalar(truth(interrupt_backend(c.server.engine, c.count(0), false)));
     }},
    {"pg_terminate_backend", Form::function, "pid int4", "bool",
     [](const Call& c) {
       return scalar(truth(interrupt_backend(c.server.engine, c.count(0), true)));
     }},
    {"pg_export_snapshot", Form::function, "", "text",
     [](const Call& c) { return scalar(export_snapshot(c.backend, c.backend.snapshot())); }},
    {"pg_current_snapshot", Form::function, "", "text", current_snapshot},
    {"pg_reload_conf", Form::function, "", "bool", reload},
    {"pg_promote", Form::function, "wait bool=t, wait_seconds int4=60", "bool", promote},
    {"pg_sync_replication_slots", Form::function, "", "void", synchronize_slots},
    {"pg_create_logical_replication_slot", Form::function,
     "slot_name name, plugin name, temporary bool=f, twophase bool=f, failover bool=f",
     "slot_name name, lsn pg_lsn", create_logical_slot},
    {"pg_create_physical_replication_slot", Form::function,
     "slot_name name, immediately_reserve bool=f, temporary bool=f", "slot_name name, lsn pg_lsn",
     create_physical_slot},
    {"pg_drop_replication_slot", Form::function, "slot_name name", "void", drop_slot},
    {"pg_replication_slot_advance", Form::function, "slot_name name, upto_lsn pg_lsn",
     "slot_name name, end_lsn pg_lsn", advance_slot},
    {"pg_logical_slot_get_changes", Form::variadic_set, change_parameters, change_columns,
     [](const Call& c) {
       return read_slot_changes(c.server.senders, c.backend, c.arguments, true);
     }},
    {"pg_logical_slot_peek_changes", Form::variadic_set, change_parameters, change_columns,
     [](const Call& c) {
       return read_slot_changes(c.server.senders, c.backend, c.arguments, false);
     }},
    {"pg_ls_waldir", Form::set, "", "name text, size int8", list_segments},
    {"pg_replication_slots", Form::view, "",
     "slot_name name, plugin name, slot_type text, database name, temporary bool, active bool, "
     "active_pid int4, restart_lsn pg_lsn, confirmed_flush_lsn pg_lsn, wal_status text, "
     "safe_wal_size int8, invalidation_reason text, failover bool, synced bool, "
     "catalog_xmin xid",
     slots_view},
    {"pg_stat_replication", Form::view, "",
     "pid int4, usename name, application_name text, client_hostname text, state text, sent_lsn "
     "pg_lsn, write_lsn pg_lsn, flush_lsn pg_lsn, replay_lsn pg_lsn, sync_priority int4, "
     "sync_state text",
     senders_view},
    {"pg_stat_wal_receiver", Form::view, "",
     "status text, written_lsn pg_lsn, flushed_lsn pg_lsn, slot_name text, sender_host text",
     receiver_view},
    {"pg_stat_activity", Form::view, "",
     "datname name, pid int4, usename name, application_name text, client_hostname text, "
     "wait_event_type text, state text, backend_xid int8, backend_type text",
     activity_view},
    {"pg_settings", Form::view, "", "name text, setting text, unit text", settings_view},
    {"pg_publication", Form::view, "",
     "oid oid, pubname name, puballtables bool, pubinsert bool, pubupdate bool, pubdelete bool, "
     "pubtruncate bool",
     publications_view},
    {"pg_publication_tables", Form::view, "", "pubname name, schemaname name, tablename name",
     published_tables_view}};

std::vector<ServerFunction::Field> parse_fields(std::string_view list, std::string_view function) {
  std::vector<ServerFunction::Field> fields;
  for (const std::string& field : list_value(list)) {
    const std::size_t type = field.find(' ') + 1;
    const std::size_t equals = field.find('=');
    fields.push_back({type == 0 ? std::string(function) : field.substr(0, type - 1),
                      field.substr(type, equals - type),
                      equals != std::string::npos ? Cell(field.substr(equals + 1)) : std::nullopt});
  }
  return fields;
}

std::map<std::string_view, ServerFunction> parse_signatures() {
  std::map<std::string_view, ServerFunction> functions;
  for (const Signature& each : signatures)
    functions[each.name] = {std::string(each.name),
                            parse_fields(each.parameters, each.name),
                            parse_fields(each.columns, each.name),
                            each.form == Form::variadic_set,
                            each.form >= Form::set,
                            each.form == Form::view};
  return functions;
}

class Functions : public ServerFunctions {
 public:
  explicit Functions(Instance& instance) : instance_(instance) {}

  const ServerFunction* find(std::string_view name) const override {
    const auto& all = built_once<parse_signatures>();
    const auto found = all.find(name);
    return found != all.end() ? &found->second : nullptr;
  }

  Rows call(const ServerFunction& function, Backend& backend, TextRow arguments) override {
    const Signature& signature = *std::ranges::find(signatures, function.name, &Signature::name);
    while (arguments.size() < function.parameters.size())
      arguments.push_back(function.parameters[arguments.size()].default_value);
    if (!function.returns_set && contains(arguments, std::nullopt))
      return row(TextRow(function.columns.size()));
    if (signature.form == Form::on_primary && instance_.storage.is_standby)
      return sql_error("55000", "recovery is in progress");
    return signature.body({instance_, backend, arguments});
  }

  void checkpoint() override {
    static_cast<void>(instance_.checkpoint(Instance::Occasion::online));
  }
  SqlStatus alter_system(std::string_view name, std::optional<std::string_view> value) override {
    return instance_.alter_system(name, value);
  }

 private:
  Instance& instance_;
};

}  // namespace
}  // namespace admin

std::unique_ptr<ServerFunctions> make_server_functions(Instance& instance) {
  return std::make_unique<admin::Functions>(instance);
}

}  // namespace logquake::postgres
