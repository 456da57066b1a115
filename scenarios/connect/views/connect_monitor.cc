#include "scenarios/connect/views/connect_monitor.h"

#include <array>
#include <map>

#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/cdc_postgres/wal_facts.h"
#include "models/connect/facts.h"
#include "models/connect/group_facts.h"
#include "models/connect/jdbc/jdbc_facts.h"
#include "models/database/facts.h"
#include "reports/plain_text.h"
#include "scenarios/common/nodes.h"
#include "sim/base/hash.h"
#include "sim/base/index.h"

namespace logquake::scenario {
namespace {

constexpr Metric running{"kafka_connect_connector_running_task_count", "connector",
                         "Tasks that run on a live worker"};
constexpr Metric failed{"kafka_connect_connector_failed_task_count",
                        "connector",
                        "Tasks that have failed, and were not started again",
                        "failed task",
                        Metric::Worse::higher,
                        "connector {} has {}"};
constexpr Metric retries{"kafka_connect_task_error_retries_total", "connector",
                         "Writes, queries and connections that a task tried again",
                         "connector retry attempt"};
constexpr Metric skipped{"kafka_connect_task_error_records_skipped_total", "connector",
                         "Records that errors.tolerance has skipped", "skipped record"};
constexpr Metric behind{"logquake_connect_behind_source_seconds",
                        "connector",
                        "Age of the last change that a source has read, when it read it",
                        "second",
                        Metric::Worse::growing,
                        "connector {} is {} behind its source",
                        10};

Concern about(std::string_view connector) { return {Concern::Kind::connector, connector}; }
Work work_of(std::string_view connector, std::int32_t task) { return {connector, "task", task}; }

class ConnectMonitor final : public Monitor {
 public:
  void on_event(const sim::TraceEvent& event, TroubleLog& log) override {
    on_task_event(event, log);
    on_error(event, log);
    on_progress(event, log);
  }

  std::span<const Metric* const> metrics() const override {
    static constexpr std::array all{&running, &failed, &retries, &skipped, &behind};
    return all;
  }

  void read(Instant /*now*/, Readings& readings) const override {
    for (const auto& [name, connector] : connectors_) {
      const auto failures = std::ranges::count(connector.tasks, "", &Tasks::value_type::second);
      readings.add(running, name, std::ssize(connector.tasks) - failures);
      readings.add(failed, name, failures);
      readings.add(retries, name, connector.retries);
      readings.add(skipped, name, connector.skipped);
      if (connector.behind) readings.add(behind, name, *connector.behind / 1s);
    }
  }

 private:
  /// The worker of each task that runs. A task that has failed has none.
  using Tasks = std::map<std::int32_t, std::string>;
  struct Connector {
    Tasks tasks{};
    std::int64_t retries = 0;
    std::int64_t skipped = 0;
    std::optional<Instant> created{};
    std::optional<Duration> behind{};
  };

  void on_task_event(const sim::TraceEvent& event, TroubleLog& log) {
    if (const auto* started = event.as<connect::TaskStarted>()) {
      auto& connector = connectors_[started->connector];
      connector.tasks[started->task] = event.node_name;
      connector.created = connector.created.value_or(event.at);
    } else if (const auto* failure = event.as<connect::TaskFailed>()) {
      connectors_[failure->connector].tasks[failure->task].clear();
      log.fail(event, about(failure->connector), report::without_numbers(failure->reason),
               work_of(failure->connector, failure->task));
    } else if (const auto* stopped = event.as<connect::TaskStopped>()) {
      std::erase_if(connectors_[stopped->connector].tasks, [&](const auto& each) {
        return each.first == stopped->task && each.second == event.node_name;
      });
    } else if (const auto* removed = event.as<connect::ConnectorRemoved>()) {
      connectors_[removed->connector].tasks.clear();
    } else if (const auto lost = machine_lost(event); !lost.empty()) {
      for (auto& [name, connector] : connectors_)
        std::erase_if(connector.tasks, [&lost](const auto& each) { return each.second == lost; });
    }
  }

  void on_error(const sim::TraceEvent& event, TroubleLog& log) {
    const auto retry = [&](const auto& error, std::int32_t task) {
      ++connectors_[error.connector].retries;
      log.retry(event, about(error.connector), report::without_numbers(error.reason),
                work_of(error.connector, task));
    };
    const auto fail = [&](const auto& error) {
      log.fail(event, about(error.connector), report::without_numbers(error.reason));
    };
    const auto skip = [&](const auto& record) {
      if (record.error.empty()) return;  // a transformation has dropped it
      ++connectors_[record.connector].skipped;
      log.fail(event, about(record.connector), record.stage + record.by);
    };
    if (const auto* put = event.as<connect::SinkPutRetried>()) retry(*put, put->task);
    if (const auto* query = event.as<connect::QueryRetried>()) retry(*query, query->task);
    if (const auto* attempt = event.as<connect::DatabaseUnreachable>()) retry(*attempt, 0);
    if (const auto* capture = event.as<connect::CaptureInterrupted>()) retry(*capture, 0);
    if (const auto* slot = event.as<connect::SlotUnavailable>()) retry(*slot, 0);
    if (const auto* connector = event.as<connect::ConnectorFailed>()) fail(*connector);
    if (const auto* send = event.as<connect::SendFailed>()) fail(*send);
    if (const auto* commit = event.as<connect::OffsetCommitFailed>()) fail(*commit);
    if (const auto* sink = event.as<connect::SinkRecordSkipped>()) skip(*sink);
    if (const auto* source = event.as<connect::SourceRecordSkipped>()) skip(*source);
    if (const auto* offset = event.as<connect::OffsetUnavailable>())
      log.note(event, about(offset->connector));
    if (event.as<connect::CoordinatorLost>() != nullptr) log.fail(event, about(""), "coordinator");
  }

  void on_progress(const sim::TraceEvent& event, TroubleLog& log) {
    const auto change = [&](const auto& row) {
      changed_at_[hash64(row.key, hash64(row.table))] = event.at;
    };
    if (const auto* inserted = event.as<database::RowInserted>()) {
      change(*inserted);
    } else if (const auto* updated = event.as<database::RowUpdated>()) {
      change(*updated);
    } else if (const auto* deleted = event.as<database::RowDeleted>()) {
      change(*deleted);
    } else if (const auto* record = event.as<connect::RecordRead>()) {
      on_read(event, *record);
      log.succeed(event, work_of(record->connector, record->task));
    } else if (const auto* put = event.as<connect::SinkPutCompleted>()) {
      log.succeed(event, work_of(put->connector, put->task));
    } else if (const auto* query = event.as<connect::QueryStarted>()) {
      log.succeed(event, work_of(query->connector, query->task));
    }
  }

  /// The age of a row counts from its latest change.
  void on_read(const sim::TraceEvent& event, const connect::RecordRead& record) {
    const auto key = hash64(record.key, hash64(record.table));
    const auto* changed = changed_at_.find(key);
    if (changed == nullptr) return;
    auto& connector = connectors_[record.connector];
    connector.behind = event.at - std::max(*changed, connector.created.value_or(event.at));
    changed_at_.erase(key);  // a bulk source reads it again
  }

  std::map<std::string, Connector> connectors_;
  Index<Instant> changed_at_;  // of the rows that no source has read since
};

}  // namespace

std::unique_ptr<Monitor> connect_monitor() { return std::make_unique<ConnectMonitor>(); }

}  // namespace logquake::scenario
