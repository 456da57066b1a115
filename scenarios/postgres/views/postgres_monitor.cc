#include "scenarios/postgres/views/postgres_monitor.h"

#include <array>
#include <map>

#include "models/postgres/facts.h"

namespace logquake::scenario {
namespace {

constexpr std::int64_t wal_segment = 16 << 20;  // less than one retains no file

constexpr Metric retained{"logquake_postgres_slot_retained_bytes",
                          "slot",
                          "WAL from the slot's restart_lsn to the server's end",
                          "byte",
                          Metric::Worse::growing,
                          "the slot {} retains {} of WAL",
                          wal_segment};
constexpr Metric standby_lag{"logquake_postgres_standby_lag_bytes",
                             "node",
                             "WAL that a primary has flushed, and the standby has not replayed",
                             "byte",
                             Metric::Worse::growing,
                             "the standby {} lags by {} of WAL",
                             wal_segment};

constexpr Concern about{Concern::Kind::database};

class PostgresMonitor final : public Monitor {
 public:
  void on_event(const sim::TraceEvent& event, TroubleLog& log) override {
    on_slot_event(event, log);
    if (const auto* flushed = event.as<postgres::WalFlushed>()) {
      of(event).wal_end = flushed->lsn;
    } else if (const auto* progress = event.as<postgres::StandbyProgress>()) {
      of(event).wal_end = progress->replayed;
    } else if (const auto* status = event.as<postgres::StatusReceived>()) {
      if (!status->logical) servers_[status->host].primary = event.node_name;
    } else if (event.as<postgres::Promoted>() != nullptr) {
      of(event).primary.clear();
      log.discard(event, about);
    } else if (event.as<postgres::DiskFull>() != nullptr) {
      log.fail(event, about, "disk");
    } else if (const auto* refused = event.as<postgres::StartRefused>()) {
      log.fail(event, about, refused->why);
    } else if (const auto* stuck = event.as<postgres::StandbyStuck>()) {
      log.fail(event, about, stuck->sqlstate);
    }
  }

  std::span<const Metric* const> metrics() const override {
    static constexpr std::array all{&retained, &standby_lag};
    return all;
  }

  void read(Instant /*now*/, Readings& readings) const override {
    std::map<std::string_view, std::int64_t> slots;  // a standby may have a copy of one
    for (const auto& [name, server] : servers_) {
      for (const auto& [slot, restart] : server.slots)
        slots[slot] = std::max(slots[slot], server.wal_end - restart);
      if (const auto primary = servers_.find(server.primary); primary != servers_.end())
        readings.add(standby_lag, name,
                     std::max<std::int64_t>(0, primary->second.wal_end - server.wal_end));
    }
    for (const auto& [slot, bytes] : slots) readings.add(retained, slot, bytes);
  }

 private:
  struct Server {
    postgres::Lsn wal_end = 0;
    std::string primary{};
    std::map<std::string, postgres::Lsn> slots{};  // with their restart_lsn
  };

  void on_slot_event(const sim::TraceEvent& event, TroubleLog& log) {
    const auto move = [&](const auto& slot) {
      if (slot.restart > 0) of(event).slots[slot.slot] = slot.restart;
    };
    if (const auto* created = event.as<postgres::SlotCreated>()) {
      move(*created);
    } else if (const auto* restored = event.as<postgres::SlotRestored>()) {
      if (!restored->lost) move(*restored);
    } else if (const auto* moved = event.as<postgres::SlotMoved>()) {
      move(*moved);
    } else if (const auto* dropped = event.as<postgres::SlotDropped>()) {
      of(event).slots.erase(dropped->slot);
      log.note(event, about);
    } else if (const auto* lost = event.as<postgres::SlotLost>()) {
      of(event).slots.erase(lost->slot);
      log.note(event, about);
    }
  }

  Server& of(const sim::TraceEvent& event) { return servers_[std::string(event.node_name)]; }

  std::map<std::string, Server> servers_;
};

}  // namespace

std::unique_ptr<Monitor> postgres_monitor() { return std::make_unique<PostgresMonitor>(); }

}  // namespace logquake::scenario
