#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/scenario/grants.h"
#include "models/connect/cdc_postgres/wal_facts.h"
#include "models/connect/data/error_texts.h"
#include "models/connect/facts.h"
#include "models/database/facts.h"
#include "models/database/values/error_texts.h"
#include "models/postgres/facts.h"
#include "scenarios/connect/checkers/checkers.h"
#include "scenarios/connect/postgres_excuses.h"
#include "scenarios/connect/views/obstacles.h"
#include "scenarios/database/excuses.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

class FailuresAreExplained : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings&) override {
    event.subscribe_to<sim::FaultStruck, sim::FaultHealed, sim::Buggified, connect::TaskFailed,
                       connect::ConnectorFailed, connect::TaskStarted, connect::ConnectorStarted,
                       connect::ConnectorRemoved, connect::TasksCommitted,
                       connect::OffsetUnavailable, connect::SlotUnavailable,
                       connect::StreamingBegan, connect::ConnectorConfigured, postgres::DiskFull,
                       connect::PlaceholderUsed, database::GroupLogged, database::LogOpened>();
    on_postgres_fact(event);
    on_binary_log_fact(event);
    if (event.as<sim::FaultStruck>() != nullptr || event.as<sim::Buggified>() != nullptr) {
      has_struck_ = true;
    } else if (event.as<sim::FaultHealed>() != nullptr) {
      healed_ = event.at;
    } else if (const auto* task = event.as<connect::TaskFailed>()) {
      if (auto cause = cause_in_postgres(*task); !cause.empty())
        causes_[task->reason] = std::move(cause);
      if (reconfigured_.contains(task->connector) &&
          task->reason.ends_with(connect::error_texts::newer_task_configs))
        outdated_starts_.insert(task->reason);
      const auto who = Phrase("task {}-{}", task->connector, task->task);
      tasks_[who] = {task->connector, task->task};
      fail(who, task->connector, task->reason, event);
    } else if (const auto* connector = event.as<connect::ConnectorFailed>()) {
      fail(Phrase("connector {}", connector->connector), connector->connector, connector->reason,
           event);
    } else if (const auto* running = event.as<connect::TaskStarted>()) {
      recover(Phrase("task {}-{}", running->connector, running->task));
    } else if (const auto* started = event.as<connect::ConnectorStarted>()) {
      recover(Phrase("connector {}", started->connector));
    } else if (const auto* removed = event.as<connect::ConnectorRemoved>()) {
      recover(Phrase("connector {}", removed->connector));
      find_tasks(removed->connector, event.at);
      configs_[removed->connector].clear();
    } else if (const auto* configured = event.as<connect::ConnectorConfigured>()) {
      configs_[configured->connector] = configured->config;
    } else if (const auto* committed = event.as<connect::TasksCommitted>()) {
      if (committed->inconsistent) {
        without_tasks_.try_emplace(committed->connector, Stall{event.at, event.id});
      } else {
        find_tasks(committed->connector, event.at);
        task_counts_[committed->connector] = committed->tasks;
        if (!configured_.emplace(event.node, committed->connector).second)
          reconfigured_.insert(committed->connector);
      }
    }
  }

  void at_end(const Ending& ending, Findings& findings) override {
    // Only now, because a worker that starts reads the earlier counts again.
    for (const auto& [who, task] : tasks_) {
      const auto count = task_counts_.find(task.first);
      if (count != task_counts_.end() && task.second >= count->second) recover(who);
    }
    for (const auto& [failure, times] : failures_) {
      const auto& [who, reason] = failure;
      const auto now = failed_.find(who);
      // A task that fails after each restart runs in between.
      const bool fails_again =
          times.count >= 10 && ending.now - times.last < 15s && times.last - healed_ > 45s;
      const bool is_now = fails_again || (now != failed_.end() && now->second == reason);
      const auto again = times.count == 1 ? Phrase() : Phrase(" ({} times)", times.count);
      if (const auto known = causes_.find(reason); known != causes_.end()) {
        // If it stays FAILED, the run converges only where the server has really lost the slot or is down.
        findings.breach({"C-TSK-1",
                         Harm::outage,
                         Phrase("{} FAILED: {}", who, reason),
                         {},
                         1,
                         {times.last_fact},
                         "task failure"},
                        {&excuses::failed_task, "", {}, known->second.text, known->second.entry});
      } else if (times.is_unexplained && !is_now && outdated_starts_.contains(reason)) {
        findings.breach({"C-TSK-1",
                         Harm::outage,
                         Phrase("{} FAILED: {}", who, reason),
                         {},
                         times.count,
                         {times.fact},
                         "task failure"},
                        {&excuses::failed_task,
                         "",
                         {},
                         Phrase("new task configurations during a task's start")});
      } else if (const auto& config = configs_[times.connector];
                 times.is_unexplained && config != times.config && (config.empty() || !is_now)) {
        findings.breach(
            {"C-TSK-1",
             Harm::outage,
             Phrase("{} FAILED: {}", who, reason),
             {},
             times.count,
             {times.fact},
             "task failure"},
            {&excuses::failed_task, "", {}, Phrase("a configuration that was later corrected")});
      } else if (times.is_unexplained) {
        findings.doubt(report::DoubtKind::unexplained,
                       Phrase("{} FAILED at {}{}, before any fault was injected: {}", who,
                              to_text(times.first), again, reason));
      } else if (is_now && is_position_gone(reason)) {
        // changes-are-captured verifies that the server really lacks that position.
        findings.breach({"C-TSK-1",
                         Harm::outage,
                         Phrase("{} stays FAILED: {}", who, reason),
                         {},
                         1,
                         {times.last_fact}},
                        {&excuses::failed_task, "", {}, why_position_is_gone(reason)});
      } else if (is_now) {
        findings.doubt(
            report::DoubtKind::unexplained,
            Phrase("{} has been FAILED since {}{}{}: {}", who, to_text(times.last), again,
                   ending.healed ? Phrase(", although all faults have healed") : "", reason));
      } else {
        findings.breach({"C-TSK-1",
                         Harm::outage,
                         Phrase("{} was FAILED until it was restarted: {}", who, reason),
                         {},
                         times.count,
                         {times.fact},
                         "task failure"},
                        {&excuses::failed_task});
      }
    }
    for (const auto& [connector, stall] : without_tasks_) {
      findings.doubt(report::DoubtKind::unexplained,
                     Phrase("connector {} has had no tasks since {}: {}", connector,
                            to_text(stall.since), Phrase::translatable(no_configurations)));
    }
    for (const auto& [connector, stall] : stalls_) {
      findings.breach({"C-TSK-1",
                       Harm::outage,
                       Phrase("connector {} ran without tasks until it was recreated: {}",
                              connector, Phrase::translatable(no_configurations)),
                       {},
                       1,
                       {stall.fact}},
                      {&excuses::lost_task_configs});
    }
    if (failures_.empty()) findings.promise("C-TSK-1", Phrase("no connector or task ever FAILED"));
  }

 private:
  static constexpr std::string_view no_configurations =
      "the config topic has a commit record with no task configurations before it, because the "
      "commit was written twice or compaction removed them";
  static bool is_position_gone(const std::string& reason) {
    using namespace database::error_texts;
    return has(reason, purged_file) || has(reason, purged_gtid) || has(reason, unknown_gtid);
  }
  void on_binary_log_fact(const sim::TraceEvent& event) {
    if (const auto* logged = event.as<database::GroupLogged>()) {
      last_gtids_[event.node] = logged->gtid;
    } else if (const auto* opened = event.as<database::LogOpened>()) {
      const auto last = std::exchange(last_gtids_[event.node], opened->gtid);
      if (opened->why == "reset")
        why_gtid_is_unknown_ = Phrase::translatable(excuses::lost_position.allowed_by);
      if (opened->why == "start" && last != opened->gtid)
        why_gtid_is_unknown_ = Phrase("a binary log that lost its last transactions in a crash");
    }
  }

  Phrase why_position_is_gone(const std::string& reason) const {
    using namespace database::error_texts;
    return has(reason, unknown_gtid) ? why_gtid_is_unknown_
                                     : Phrase::translatable(excuses::lost_position.allowed_by);
  }

  struct Stall {
    Instant since{};
    sim::EventId fact;
  };
  struct Times {
    std::int64_t count = 0;
    Instant first{};
    Instant last{};
    bool is_unexplained = false;
    sim::EventId fact;
    sim::EventId last_fact;
    std::string connector{};
    std::map<std::string, std::string> config{};  // at the last failure
  };

  void on_postgres_fact(const sim::TraceEvent& event) {
    if (const auto* unavailable = event.as<connect::OffsetUnavailable>()) {
      without_slot_.insert(unavailable->connector);
    } else if (const auto* waits = event.as<connect::SlotUnavailable>()) {
      if (waits->reason == connect::SlotUnavailable::invalidated)
        without_slot_.insert(waits->connector);
    } else if (const auto* streams = event.as<connect::StreamingBegan>()) {
      without_slot_.erase(streams->connector);
    } else if (const auto* configured = event.as<connect::ConnectorConfigured>()) {
      if (configured->class_name == "PostgresConnector") wal_sources_.insert(configured->connector);
    } else if (event.as<postgres::DiskFull>() != nullptr) {
      was_disk_full_ = true;
    } else if (event.as<connect::PlaceholderUsed>() != nullptr) {
      has_placeholders_ = true;
    }
  }

  AllowedBy cause_in_postgres(const connect::TaskFailed& task) {
    const auto has = [&task](std::string_view part) {
      return task.reason.find(part) != std::string::npos;
    };
    if (has_placeholders_ && is_invalid_json(task.reason)) return excuses::toast_placeholder;
    if (!wal_sources_.contains(task.connector)) return {};
    if (has(connect::server_unreachable) && was_disk_full_) return excuses::pg_slot_fills_disk;
    if (has(connect::server_unreachable) && has_struck_)
      return causes::start_without_server;  // PG-DBZ-24
    const bool has_lost_slot = without_slot_.erase(task.connector) > 0;
    // Parts of PostgreSQL's and Debezium's errors.
    constexpr std::string_view exists = "already exists";
    constexpr std::string_view slot = "replication slot";
    constexpr std::string_view offset_is_gone = "no longer available";
    // Two connectors have tried to create it at once.
    if (wal_sources_.size() > 1 && has(exists))
      return has(slot) ? AllowedBy(excuses::shared_slot) : causes::shared_publication;
    // A connector that goes on with a new slot can still fail for another reason.
    if (has_lost_slot && (has(offset_is_gone) || has(slot))) return causes::unavailable_offset;
    return {};
  }

  void fail(const Phrase& who, const std::string& connector, const std::string& reason,
            const sim::TraceEvent& event) {
    auto& times = failures_[{who, reason}];
    if (times.count++ == 0) {
      times.first = event.at;
      times.fact = event.id;
      times.is_unexplained = !has_struck_;
    }
    times.connector = connector;
    times.config = configs_[connector];
    times.last = event.at;
    times.last_fact = event.id;
    failed_[who] = reason;
  }
  void recover(const std::string& who) { failed_.erase(who); }
  void find_tasks(const std::string& connector, Instant now) {
    const auto stall = without_tasks_.find(connector);
    if (stall == without_tasks_.end()) return;
    // Where the next commit was read at once nobody had to wait.
    if (stall->second.since < now) stalls_.emplace_back(connector, stall->second);
    without_tasks_.erase(stall);
  }

  std::map<std::string, std::pair<std::string, std::int32_t>> tasks_;  // that have failed
  std::map<std::string, std::int32_t> task_counts_;
  std::set<std::pair<sim::NodeId, std::string>> configured_;  // workers and connectors
  std::set<std::string> reconfigured_;
  std::map<std::string, std::map<std::string, std::string>> configs_;  // empty after a removal
  std::set<std::string> outdated_starts_;                              // reasons of failures

  bool has_struck_ = false;
  Instant healed_{};
  std::map<sim::NodeId, std::string> last_gtids_;
  Phrase why_gtid_is_unknown_ = Phrase("a server that lacks the connector's binlog position");
  std::set<std::string> without_slot_;  // connectors
  std::set<std::string> wal_sources_;
  std::map<std::string, AllowedBy> causes_;  // of their failures, by reason
  bool was_disk_full_ = false;
  bool has_placeholders_ = false;
  std::map<std::pair<Phrase, std::string>, Times> failures_;  // by whom and why
  std::map<std::string, std::string> failed_;                 // now, and why
  std::map<std::string, Stall> without_tasks_;                // now, by connector
  std::vector<std::pair<std::string, Stall>> stalls_;         // that are over
};

}  // namespace

CheckerFactory failures_are_explained() {
  return {"failures-are-explained", [] { return std::make_unique<FailuresAreExplained>(); }};
}

}  // namespace logquake::scenario
