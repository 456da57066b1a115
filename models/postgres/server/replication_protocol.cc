#include "models/postgres/server/replication_protocol.h"

#include "models/postgres/storage/backend_state.h"
#include "models/postgres/wire/pgoutput_format.h"
#include "models/postgres/wire/protocol.h"
#include "models/postgres/wire/stream_messages.h"

namespace logquake::postgres {
namespace {

/// Turns what a WAL sender says into a real client's bytes. After CopyDone or an error, the
/// connection stays open for further commands.
class CopyBothLink : public SenderLink {
 public:
  CopyBothLink(Backend& backend, sim::Connection& connection)
      : SenderLink(connection), backend_(backend) {}

  Status send(sim::Payload message) override {
    if (const auto* error = message.as<SqlError>()) {
      if (error->sqlstate == "57P01") return SenderLink::send(std::move(message));
      failure_ = *error;
      return SenderLink::send(EndStream{});
    }
    const auto* batch = message.as<StreamBatch>();
    if (batch == nullptr) return send_frame('W', MessageWriter().integer(0, 1).integer(0, 2));
    StreamData data{.messages = std::ssize(batch->messages)};
    const WallTime now = backend_.engine().now();
    const TypeSchemas schemas = [this](Oid oid) { return schema_of_type(oid); };
    for (const StreamMessage& each : batch->messages)
      send_stream_message(each, now, schemas, data.bytes);
    return SenderLink::send(std::move(data));
  }

  Result<sim::Payload> receive(Duration timeout) override {
    auto message = SenderLink::receive(timeout);
    has_listener_ended_ |= message && message->as<EndStream>() != nullptr;
    return message;
  }

  void complete() override {
    static_cast<void>(send_frame('C', MessageWriter().c_string("COPY 0")));
  }

  void close() override {
    if (!failure_ && !has_listener_ended_) SenderLink::close();
  }

  /// After the sender's end: drops the status updates that were under way. Blocks.
  SqlStatus finish() {
    BackendState& state = backend_.state();
    const Duration timeout = limit_or_none(state.settings.duration("wal_sender_timeout"));
    state.is_idle = true;
    while (is_open() && !state.is_terminated && !has_listener_ended_) {
      if (!receive(timeout)) SenderLink::close();
    }
    state.is_idle = false;
    if (state.is_terminated) return terminated_error();
    if (is_open() && failure_) return *failure_;
    if (is_open() && send_frame('c', {})) return {};
    return sql_error("08006", "connection to client lost");
  }

 private:
  Status send_frame(char type, const MessageWriter& body) {
    StreamData data;
    body.send(type, data.bytes);
    return SenderLink::send(std::move(data));
  }

  std::string schema_of_type(Oid oid) const {
    for (const auto& each :
         backend_.engine().catalog().all<TypeDefinition>(backend_.login().database)) {
      const auto& named = each->type.named;
      if (named && (named->oid == oid || named->array_oid == oid)) return named->schema;
    }
    return "public";  // an extension's type, or one that has been dropped since
  }

  Backend& backend_;
  std::optional<SqlError> failure_;
  bool has_listener_ended_ = false;
};

struct ReplyCell {
  std::string column;
  Value value;
  TypeKind kind = TypeKind::text;
};

std::vector<StatementResult> reply_of_one_row(std::string tag,
                                              const std::vector<ReplyCell>& cells) {
  StatementResult result{.tag = std::move(tag), .returns_rows = true, .rows = {Row()}};
  for (const ReplyCell& cell : cells) {
    result.columns.push_back({cell.column, Type{cell.kind}});
    result.rows[0].push_back(cell.value);
  }
  return {result};
}

}  // namespace

std::optional<QueryOutcome> ReplicationProtocol::query(std::string_view text) {
  const auto command = parse_replication_command(text, instance_.engine.major_version());
  if (!command) return QueryOutcome{.error = command.error()};
  if (command->kind == ReplicationCommand::Kind::sql) return std::nullopt;
  auto results = run(*command);
  return results ? QueryOutcome{std::move(*results)} : QueryOutcome{.error = results.error()};
}

ReplicationProtocol::Results ReplicationProtocol::run(const ReplicationCommand& command) {
  using Kind = ReplicationCommand::Kind;
  if (session_.status() == BlockStatus::failed)
    return sql_error(
        "25P02", "current transaction is aborted, commands ignored until end of transaction block");
  backend_.start_statement();
  backend_.state().statement_deadline = Instant::max();  // statement_timeout is for SQL only
  switch (command.kind) {
    case Kind::create:
      return create_slot(command);
    case Kind::drop:
      return drop_slot(command);
    case Kind::start:
      return start_replication(command);
    case Kind::directory_mode:  // pg_recvlogical asks for it
      return reply_of_one_row("SHOW", {{"data_directory_mode", Value::of_text("0700")}});
    default:
      return identify_system();
  }
}

ReplicationProtocol::Results ReplicationProtocol::identify_system() const {
  const Storage& storage = instance_.storage;
  const Lsn position = storage.is_standby ? storage.wal.replayed : storage.wal.flushed;
  return reply_of_one_row(
      "IDENTIFY_SYSTEM",
      {{"systemid", Value::of_text("7300000000000000001")},  // chosen; a standby must have the same
       {"timeline", Value::of_integer(storage.wal.timeline()),
        instance_.engine.major_version() >= 16 ? TypeKind::int8 : TypeKind::int4},
       {"xlogpos", Value::of_text(lsn_text(position))},
       {"dbname", Value::of_text(backend_.login().database)}});
}

SqlStatus ReplicationProtocol::check_transaction(ReplicationCommand::SnapshotAction action) const {
  using Action = ReplicationCommand::SnapshotAction;
  const auto must_be = [action](std::string_view rule) {
    return sql_error("XX000", format("CREATE_REPLICATION_SLOT ... (SNAPSHOT '{}') must {}",
                                     action == Action::used ? "use" : "export", rule));
  };
  const bool in_block = session_.status() != BlockStatus::idle;
  if (action == Action::exported && in_block) return must_be("not be called inside a transaction");
  if (action != Action::used) return {};
  const BackendState& state = backend_.state();
  if (!in_block) return must_be("be called inside a transaction");
  if (state.isolation != Isolation::repeatable_read)
    return must_be("be called in REPEATABLE READ isolation mode transaction");
  if (!state.is_read_only && instance_.engine.major_version() >= 16)
    return must_be("be called in a read-only transaction");
  if (state.has_snapshot) return must_be("be called before any query");
  if (state.savepoints.size() > 1) return must_be("not be called in a subtransaction");
  return {};
}

ReplicationProtocol::Results ReplicationProtocol::create_slot(const ReplicationCommand& command) {
  using Action = ReplicationCommand::SnapshotAction;
  if (auto allowed = check_transaction(command.snapshot); !allowed) return allowed.error();
  const auto created = instance_.slots.create_logical(backend_, command.slot);
  if (!created) return created.error();
  if (command.snapshot == Action::used) {
    if (auto used = backend_.import_snapshot(created->snapshot_name); !used) return used.error();
  }
  const bool exports = command.snapshot == Action::exported;
  if (!exports) backend_.state().exported.erase(created->snapshot_name);
  return reply_of_one_row(
      "CREATE_REPLICATION_SLOT",
      {{"slot_name", Value::of_text(command.slot.name)},
       {"consistent_point", Value::of_text(lsn_text(created->consistent_point))},
       {"snapshot_name", exports ? Value::of_text(created->snapshot_name) : Value()},
       {"output_plugin", Value::of_text(command.slot.plugin)}});
}

ReplicationProtocol::Results ReplicationProtocol::drop_slot(const ReplicationCommand& command) {
  const std::uint32_t pid = backend_.login().pid;
  if (command.waits) {
    const auto waited = wait_interruptibly(backend_, "a slot's reader", [&] {
      const SlotPointer slot = instance_.slots.find(command.slot.name);
      return !slot || slot->active_pid == 0 || slot->active_pid == pid;
    });
    if (!waited) return waited.error();
  }
  if (auto dropped = instance_.slots.drop(command.slot.name, pid); !dropped) return dropped.error();
  return std::vector<StatementResult>{{.tag = "DROP_REPLICATION_SLOT"}};
}

ReplicationProtocol::Results ReplicationProtocol::start_replication(
    const ReplicationCommand& command) {
  SqlResult<StartReplication> request = StartReplication{.slot = command.slot.name};
  // The sender reports a missing or physical slot, which goes before any fault of the options.
  if (const SlotPointer slot = instance_.slots.find(command.slot.name);
      slot && slot->is_logical()) {
    if (slot->plugin != "pgoutput")
      return unsupported(format("streaming with {} to real clients; use pgoutput", slot->plugin));
    request = pgoutput_request(command, instance_.engine.major_version());
  }
  if (!request) return request.error();
  CopyBothLink link(backend_, connection_);
  if (auto begun = instance_.senders.stream(backend_, link, *request); !begun) return begun.error();
  // A shutdown has spared this session only because it was streaming.
  if (instance_.is_shutting_down) return terminated_error();
  if (auto finished = link.finish(); !finished) return finished.error();
  return std::vector<StatementResult>{{.tag = "COPY 0"}, {.tag = "START_REPLICATION"}};
}

}  // namespace logquake::postgres
