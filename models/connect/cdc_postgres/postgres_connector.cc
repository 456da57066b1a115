#include "models/connect/cdc_postgres/postgres_connector.h"

#include "models/connect/cdc/capture_task.h"
#include "models/connect/cdc/cdc_plugins.h"
#include "models/connect/cdc_postgres/slot_setup.h"
#include "models/connect/cdc_postgres/wal_facts.h"
#include "models/connect/cdc_postgres/wal_snapshot.h"
#include "models/connect/cdc_postgres/wal_stream.h"
#include "models/connect/defects.h"

namespace logquake::connect {
namespace {

/// Source: PG-DBZ-4, 5, 9, 14, 24.
class PostgresTask final : public CaptureTask {
 public:
  explicit PostgresTask(SourceTaskContext& context)
      : CaptureTask(context),
        mistakes_{.confirms_polled = context.node.has(confirm_polled_lsn),
                  .starts_at_end = context.node.has(start_at_wal_end)} {}

  Status start(const Properties& properties) override {
    if (auto configured = configure(properties); !configured) return configured;
    Status opened = reopen();
    if (!opened.is(ErrorCode::retriable)) return opened;
    interrupt(opened.error());
    return {};
  }

  void commit() override {
    if (!may_confirm()) return;
    const auto stored = context_.stored_offsets({capture_->events.partition()});
    if (!stored || !may_confirm()) return;  // the task may have restarted meanwhile
    const WalOffset offset =
        mistakes_.confirms_polled ? capture_->events.offset : WalOffset::of(stored->front());
    if (offset.confirmable() != 0) stream_->confirm(offset.confirmable());
  }

  void stop() override {
    stream_.reset();
    new_slot_.reset();
    if (std::exchange(has_slot_, false) && settings_.postgres.drops_slot_on_stop)
      drop_slot(*capture_);
    capture_.reset();
  }

 private:
  struct Mistakes {
    bool confirms_polled = false;
    bool starts_at_end = false;
  };

  ChangeEvents* events() override { return capture_ ? &capture_->events : nullptr; }
  bool needs_snapshot() const override { return needs_snapshot_; }
  bool lacks_publication() const override { return stream_ && stream_->lacks_publication(); }
  bool may_confirm() const {
    return settings_.postgres.confirms && stream_ && stream_->may_confirm();
  }

  Status open() override {
    if (auto connected = connect(); !connected) return connected;
    // The real read has no time limit, so running out of time must not fail the task.
    const auto stored = context_.stored_offsets({capture_->events.partition()});
    if (!stored) return Error{ErrorCode::retriable, stored.error().message};
    const Status planned = plan(stored->front());
    return planned || context_.stop.raised() ? planned : connect_error(planned.error().message);
  }

  Status connect() {
    const auto address = context_.resolve(settings_.host_and_port);
    if (!address) return connect_error(address.error().message);
    const PostgresCdcSettings& own = settings_.postgres;
    PostgresLogin login{*address, {settings_.user, settings_.password, own.database}};
    auto client = login.connect(context_.node);
    if (!client)
      return Error{own.retries_login ? ErrorCode::retriable : ErrorCode::connect,
                   format("{} {}: {}", server_unreachable, own.database, client.error().message)};
    capture_.emplace(context_, settings_);
    capture_->login = std::move(login);
    capture_->client = std::move(*client);
    return {};
  }

  /// `stored` is null if there is no offset.
  Status plan(const Json& stored) {
    const std::string& mode = settings_.snapshot_mode;
    WalOffset& offset = capture_->events.offset = WalOffset::of(stored);
    const bool is_complete = !stored.is_null() && !offset.is_within_snapshot();
    needs_snapshot_ = mode == "always" || (mode != "no_data" && !is_complete);
    offset.commit = offset.confirmable();
    offset.is_snapshot = false;
    const auto found = find_slot(*capture_);
    if (!found) return found.error();
    const std::optional<postgres::SlotState>& slot = *found;
    const bool streams = mode != "initial_only";
    if (streams && is_complete &&
        (!slot || (offset.commit != 0 && slot->restart_lsn >= offset.commit))) {
      if (auto handled = handle_unavailable_offset(); !handled) return handled;
    }
    if (streams && !slot) {
      auto created = create_slot(*capture_);
      if (!created) return created.error();
      new_slot_ = std::move(*created);
    }
    has_slot_ = streams;
    context_.node.record(SlotChosen{context_.id.connector, capture_->login.address.host,
                                    streams ? settings_.postgres.slot : "", to_json_text(stored),
                                    new_slot_.has_value()});
    if (needs_snapshot_ || !streams || offset.start() != 0) return {};
    return start_at_slot(slot ? slot->confirmed_flush_lsn : new_slot_->created.consistent_point);
  }

  Status handle_unavailable_offset() {
    const bool snapshots = settings_.snapshot_mode == "when_needed";
    const bool fails = !snapshots && settings_.postgres.fails_on_unavailable_offset;
    needs_snapshot_ = needs_snapshot_ || snapshots;
    const postgres::Lsn lsn = capture_->events.offset.start();
    context_.node.record(OffsetUnavailable{context_.id.connector, settings_.postgres.slot, lsn,
                                           fails             ? "fails"
                                           : needs_snapshot_ ? "takes a snapshot"
                                                             : "continues"});
    if (!fails) return {};
    return connect_error(
        format("The connector is trying to read change stream starting at LSN{{{}}}, but this is "
               "no longer available on the server. Reconfigure the connector to use a snapshot "
               "mode when needed.",
               lsn_text(lsn)));
  }

  Status start_at_slot(postgres::Lsn confirmed) {
    const auto server = capture_->client.describe_server();
    if (!server) return retriable_error(server.error());
    const postgres::Lsn end = server->current_wal_lsn;
    WalOffset& offset = capture_->events.offset;
    offset.lsn = mistakes_.starts_at_end ? end : std::min(confirmed, end);
    offset.microseconds = context_.node.wall_clock().time_since_epoch() / 1us;
    return {};
  }

  Status snapshot() override {
    needs_snapshot_ = false;
    return take_wal_snapshot(*capture_, new_slot_ ? &new_slot_->created : nullptr);
  }

  Status stream() override {
    if (stream_) return stream_->read(settings_.poll_interval);
    new_slot_.reset();
    return stream_.emplace(*capture_).begin();
  }

  const Mistakes mistakes_;
  std::optional<WalCapture> capture_;
  std::optional<NewSlot> new_slot_;  // until the stream starts
  std::optional<WalStream> stream_;
  bool needs_snapshot_ = false;
  bool has_slot_ = false;
};

std::optional<SourcePosition> wal_position(std::string_view source_offset) {
  const auto json = parse_json(source_offset);
  if (!json) return std::nullopt;
  const WalOffset offset = WalOffset::of(*json);
  return SourcePosition{"", offset.lsn, "", offset.processed != 0,
                        !offset.incremental.tables.empty()};
}

}  // namespace

ConnectorClass postgres_cdc_class() {
  ConnectorClass made = cdc_class("io.debezium.connector.postgresql.PostgresConnector");
  made.settings = postgres_cdc_definition();
  made.make_source_task = [](SourceTaskContext& context) {
    return std::make_unique<PostgresTask>(context);
  };
  made.description.delivery_settings = {"snapshot.mode", "slot.name", "publication.autocreate.mode",
                                        "heartbeat.interval.ms"};
  made.description.position_of = wal_position;
  return made;
}

}  // namespace logquake::connect
