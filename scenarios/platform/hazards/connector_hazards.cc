// Source tasks that fail again at every restart.
#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "harness/scenario/hazard_watch.h"
#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/facts.h"
#include "models/connect/worker/worker_config.h"
#include "models/database/facts.h"
#include "models/protocol/errors.h"
#include "scenarios/platform/hazards/excuses.h"
#include "scenarios/platform/hazards/hazards.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::hazards {
namespace {

class ConnectorHazards : public HazardWatch {
 public:
  explicit ConnectorHazards(bool has_short_fencing_timeout)
      : has_short_fencing_timeout_(has_short_fencing_timeout) {}

  void on_fact(const sim::TraceEvent& event, Findings&) override {
    event.subscribe_to<database::GroupLogged, database::TableAltered, connect::StreamingBegan,
                       connect::TableSnapshotted, connect::TaskFailed, connect::SnapshotTaken>();
    if (const auto* logged = event.as<database::GroupLogged>()) {
      last_logged_[event.node] = {logged->file, logged->position};
    } else if (const auto* altered = event.as<database::TableAltered>()) {
      altered_[altered->table] = last_logged_[event.node];
    } else if (const auto* began = event.as<connect::StreamingBegan>()) {
      // The schema history keeps the snapshot's definition, so a restart before the ALTER fails too.
      const auto snapshot = snapshots_.find(began->connector);
      if (snapshot != snapshots_.end() &&
          BinlogPosition{began->file, began->position} > snapshot->second.altered_at)
        snapshots_.erase(snapshot);
    } else if (const auto* done = event.as<connect::TableSnapshotted>()) {
      if (altered_.contains(done->table))
        snapshots_[done->connector] = {event.id, altered_.at(done->table)};
    } else if (const auto* taken = event.as<connect::SnapshotTaken>()) {
      note_newer_definitions(*taken);
    } else if (const auto* failed = event.as<connect::TaskFailed>()) {
      const auto has = [&](std::string_view part) {
        return failed->reason.find(part) != std::string::npos;
      };
      if (has(connect::wrong_row_size) &&
          std::ranges::any_of(newer_definitions_[failed->connector], has)) {
        failures_[failed->reason] = {
            &excuses::altered_between_snapshots,
            Phrase("the repeated snapshot read the table's new definition, and "
                   "streaming began before the ALTER"),
            {event.id}};
      } else if (has(connect::wrong_row_size) && snapshots_.contains(failed->connector)) {
        failures_[failed->reason] = {
            &excuses::altered_before_snapshot,
            Phrase("a blocking snapshot read the table's new definition before "
                   "the rows from before the ALTER were streamed"),
            {snapshots_.at(failed->connector).fact, event.id}};
      } else if (has_short_fencing_timeout_ &&
                 has(format("{}{}", connect::fencing_failed,
                            name_of(kafka::ErrorCode::request_timed_out)))) {
        failures_[failed->reason] = {&excuses::short_fencing_timeout,
                                     Phrase("Kafka 3.7.0 gives zombie fencing 1 ms to replicate"),
                                     {event.id}};
      }
    }
  }

  // A violation about undelivered rows quotes the failure of the task that it waits for.
  Grant explain(const report::Violation& violation) const override {
    for (const auto& [reason, grant] : failures_) {
      if (violation.message.text().find(reason) != std::string::npos) return grant;
    }
    return {};
  }

 private:
  using BinlogPosition = std::pair<std::string, std::int64_t>;
  struct Snapshot {
    sim::EventId fact;
    BinlogPosition altered_at;
  };

  // C-DBZ-37: a repeated snapshot keeps the stored position, but reads the present definitions.
  void note_newer_definitions(const connect::SnapshotTaken& taken) {
    auto& tables = newer_definitions_[taken.connector];
    tables.clear();
    const BinlogPosition start{taken.file, taken.position};
    if (snapshot_starts_[taken.connector].insert(start).second) return;
    for (const auto& [table, position] : altered_) {
      if (position > start) tables.insert(format(" in {},", table.substr(table.find('.') + 1)));
    }
  }

  std::map<std::string, std::set<BinlogPosition>> snapshot_starts_;  // by connector
  std::map<std::string, std::set<std::string>>
      newer_definitions_;  // by connector; tables as a failure names them
  bool has_short_fencing_timeout_;
  std::map<sim::NodeId, BinlogPosition> last_logged_;
  std::map<std::string, BinlogPosition> altered_;  // by table
  std::map<std::string, Snapshot> snapshots_;  // by connector, until it restarts after the ALTER
  std::map<std::string, Grant> failures_;      // by reason
};

}  // namespace

CheckerFactory of_connectors(bool has_short_fencing_timeout) {
  return {"connector-hazards", [has_short_fencing_timeout] {
            return std::make_unique<ConnectorHazards>(has_short_fencing_timeout);
          }};
}

}  // namespace logquake::scenario::hazards
