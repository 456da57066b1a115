#include "models/postgres/server/standby.h"

#include "models/postgres/facts.h"
#include "models/postgres/storage/backend_state.h"

namespace logquake::postgres {

Standby::Standby(Instance& instance)
    : instance_(instance), engine_(instance.engine), wal_(instance.storage.wal) {
  instance.standby = this;
}

SqlResult<Client> Standby::connect(bool is_replication) {
  const ServerSettings::Primary& primary = instance_.settings.primary;
  sim::Node& node = *engine_.node();
  const std::string& name =
      primary.application_name.empty() ? node.name() : primary.application_name;
  auto client = Client::connect(node, primary.address,
                                {primary.user.name,
                                 primary.user.password,
                                 "postgres",
                                 {{"application_name", name}},
                                 is_replication});
  if (client)
    client->set_socket_timeout(limit_or_none(engine_.settings().duration("wal_receiver_timeout")));
  return client;
}

void Standby::note_refusal(const SqlError& error) {
  if (error.is_connection_loss() || error.sqlstate.starts_with("57") || error.sqlstate == "55006")
    return;
  if (std::exchange(last_refusal_, error.sqlstate) != error.sqlstate)
    engine_.record(StandbyStuck{error.sqlstate, error.message});
}

void Standby::take_base_backup() {
  for (Duration delay = 50ms;; delay = std::min<Duration>(delay * 2, 5s)) {
    auto client = connect(true);
    const auto backup = client ? client->ask<BaseBackup>(TakeBaseBackup{}) : client.error();
    if (backup) {
      instance_.storage.restore(*backup->dump);
      instance_.storage.is_standby = true;
      instance_.auto_conf = backup->auto_conf;
      return;
    }
    note_refusal(backup.error());
    pause(delay);
  }
}

bool Standby::pause(Duration duration) {
  return !engine_.wait(
      "promotion", [this] { return is_promoting_; }, duration);
}

void Standby::start() {
  sim::Node& node = *engine_.node();
  node.spawn("walreceiver", [this] {
    const auto retry_interval = [this] {
      return engine_.settings().duration("wal_retrieve_retry_interval");
    };
    for (Instant next = engine_.uptime(); pause(next - engine_.uptime());) {
      next = engine_.uptime() + retry_interval();
      if (const SqlStatus ended = receive(); !ended && !is_promoting_) note_refusal(ended.error());
      is_streaming_ = false;
      primary_.close();
    }
  });
  node.spawn("startup", [this] {
    for (Duration delay = 0s; pause(delay);) {
      engine_.wait("WAL to replay",
                   [this] { return is_promoting_ || wal_.replayed < wal_.flushed; });
      delay = replay_flushed();
    }
    promote();
  });
  node.spawn("slotsync", [this] {
    for (Duration nap = 200ms; pause(nap);) {
      engine_.wait("sync_replication_slots", [this] {
        return is_promoting_ || engine_.settings().is_on("sync_replication_slots");
      });
      const auto changed = synchronize_slots();
      nap = changed && *changed ? 200ms : std::min<Duration>(nap * 2, 30s);
    }
  });
}

void Standby::report(bool wants_reply) {
  engine_.record(
      StandbyProgress{wal_.written, wal_.flushed, wal_.replayed, instance_.storage.last_commit});
  if (is_streaming_)
    static_cast<void>(
        primary_.send_status({wal_.written, wal_.flushed, wal_.replayed, wants_reply}));
}

SqlStatus Standby::receive() {
  wal_.flush(wal_.end);
  auto client = connect(true);
  if (!client) return client.error();
  if (is_promoting_) return {};
  primary_ = std::move(*client);
  const Settings& settings = engine_.settings();
  const auto started = primary_.ask<Done>(StartPhysicalReplication{
      std::string(settings.text("primary_slot_name")), wal_.end, wal_.timeline(), wal_.history});
  if (!started) return started.error();
  is_streaming_ = true;
  last_refusal_.clear();
  report();
  const Duration timeout = limit_or_none(settings.duration("wal_receiver_timeout"));
  const Duration interval =
      std::min(timeout / 2, settings.duration("wal_receiver_status_interval"));
  for (Duration silence = 0s; silence < timeout && !is_promoting_;) {
    auto message = primary_.receive(interval);
    silence += interval;
    // All that has arrived shares one flush.
    for (; message && !message->empty() && !is_promoting_; message = primary_.receive(0s)) {
      silence = 0s;
      for (const WalRecordPointer& record : message->as<WalData>()->records) wal_.push(record);
    }
    if (is_promoting_) break;
    instance_.files.write_wal();
    report(silence >= timeout / 2);
    if (wal_.flushed < wal_.end) {
      wal_.flush(wal_.end);
      if (!is_promoting_) report();
    }
    if (!message) return message.error();
  }
  return {};
}

/// Returns how long recovery_min_apply_delay holds back the next commit.
Duration Standby::replay_flushed() {
  const Duration delay =
      is_promoting_ ? 0s : engine_.settings().duration("recovery_min_apply_delay");
  const Lsn before = wal_.replayed;
  Duration left = 0s;
  for (auto next = wal_.from(before); wal_.replayed < wal_.flushed; ++next) {
    const WalRecord& record = **next;
    if (record.kind == WalRecord::Kind::commit && delay > 0s)
      left = WallTime(Duration(record.nanoseconds)) + delay - engine_.now();
    if (left > 0s) break;
    instance_.storage.replay(*next);
    if (record.kind == WalRecord::Kind::checkpoint) replayed_checkpoint_ = record.end;
  }
  engine_.notify();
  if (wal_.replayed > before) report();
  return std::min<Duration>(left, 1s);  // the clock or the setting may change
}

SqlResult<bool> Standby::synchronize_slots() {
  if (!instance_.storage.is_standby || is_promoting_)
    return sql_error("55000", "replication slots can only be synchronized to a standby server");
  const Settings& settings = engine_.settings();
  const std::string_view missing =
      settings.text("wal_level") != "logical"      ? R"("wal_level" >= "logical")"
      : settings.text("primary_slot_name").empty() ? "\"primary_slot_name\" to be set"
      : !settings.is_on("hot_standby_feedback")    ? "\"hot_standby_feedback\" to be enabled"
                                                   : "";
  if (!missing.empty())
    return sql_error("22023", format("replication slot synchronization requires {}", missing));
  auto client = connect(false);
  const auto remote = client ? client->describe_server() : client.error();
  if (!remote)
    return sql_error("55000", "could not connect to the primary server: " + remote.error().message);
  const ExclusiveSection copying(engine_, is_copying_slots_);
  // Positions on another timeline mean nothing here.
  const auto& is_warming_up = instance_.settings.is_warming_up;
  return !is_promoting_ && remote->timeline == wal_.timeline() &&
         instance_.slots.synchronize(remote->slots, is_warming_up && *is_warming_up);
}

void Standby::request_promotion() {
  is_promoting_ = true;
  primary_.close();
  engine_.notify();
}

void Standby::promote() {
  Storage& storage = instance_.storage;
  const ExclusiveSection copying(engine_, is_copying_slots_);
  instance_.slots.drop_temporary(0);
  wal_.flush(wal_.end);
  replay_flushed();
  const auto record = wal_.append({.kind = WalRecord::Kind::checkpoint,
                                   .number = wal_.timeline() + 1,
                                   .flag = true,
                                   .prefix = engine_.node()->name()},
                                  56);
  instance_.files.sync_wal();
  storage.replay(record);
  storage.is_standby = false;
  record_promotion();
  engine_.record(database::Recovered{storage.last_commit});
  record_unlogged_tables_emptied(engine_);
  wal_.flush(wal_.end);
}

void Standby::record_promotion() {
  Promoted fact{wal_.timeline(), wal_.forks.back(), instance_.storage.last_commit};
  for (const SlotState& slot : instance_.slots.states()) fact.slots.push_back(slot.name);
  engine_.record(fact);
  // Any record after the promotion tells a recovery that this event is not missing.
  wal_.append({.kind = WalRecord::Kind::padding}, 56);
  instance_.files.write_wal();
}

}  // namespace logquake::postgres
