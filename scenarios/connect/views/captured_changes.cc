#include "scenarios/connect/views/captured_changes.h"

#include <algorithm>
#include <array>

#include "models/connect/cdc/cdc_offset.h"
#include "models/connect/facts.h"
#include "models/database/binlog/row_events.h"
#include "scenarios/connect/excuses.h"
#include "scenarios/database/excuses.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

bool is_delete(const connect::RecordRead& record) {
  return record.value == "null" || record.value.find(",op=d,") != std::string::npos;
}

bool is_about_history(const std::string& reason) {
  using namespace connect;
  return std::ranges::any_of(
      std::array{missing_history, unknown_schema, wrong_row_size, history_unreachable,
                 nothing_to_recover},
      [&reason](std::string_view part) { return reason.find(part) != std::string::npos; });
}

}  // namespace

sim::SharedView<CapturedChanges> shared_changes(PlannedCapture capture) {
  auto name = capture.connector;
  return {std::move(name), CapturedChanges(std::move(capture))};
}

void CapturedChanges::on_fact(const sim::TraceEvent& event) {
  history_.on_fact(event);
  sources_.on_fact(event);
  for (const auto& commit : sources_->just_committed()) note_commit(commit);
  has_struck_ = has_struck_ || event.as<sim::FaultStruck>() != nullptr;
  if (const auto* led = event.as<kafka::BecameLeader>();
      led != nullptr &&
      led->partition ==
          kafka::TopicPartition{connect::setting_in(capture_.settings.history, "kafka.topic"), 0})
    ++history_leaders_;
  if (const auto deleting = TopicIncarnation::deleting_at(event))
    is_history_deleted_ =
        is_history_deleted_ ||
        deleting->name() == connect::setting_in(capture_.settings.history, "kafka.topic");
  if (event.node_name == capture_.server) {
    on_server_fact(event);
  } else {
    on_connector_fact(event);
    const auto task = std::ranges::find(tasks_, event.node, &Task::worker);
    if (task != tasks_.end()) on_task_fact(event, *task);
  }
}

void CapturedChanges::on_server_fact(const sim::TraceEvent& event) {
  if (const auto* opened = event.as<database::LogOpened>()) return take_up(*opened);
  has_unlogged_ = has_unlogged_ || event.as<database::ChangeUnlogged>() != nullptr;
  const auto* asked = event.as<database::LogRequested>();
  if (asked != nullptr && asked->reader == capture_.settings.server_id && !asked->refusal.empty() &&
      !excuse_)
    excuse_ = Excuse::by(excuses::lost_position, Phrase("the binary log of {} does not contain {}",
                                                        capture_.server, asked->from));
  const auto* group = event.as<database::GroupLogged>();
  if (group == nullptr) return;
  std::int64_t rows = 0;
  for (const LoggedChange& change : logged_changes_of(*group)) {
    if (capture_.settings.captures(change.database, change.table) &&
        !capture_.settings.skips(change.operation)) {
      rows += change.rows;
      scopes_.insert(report::table_scope(format("{}.{}", change.database, change.table)));
      scopes_.insert(
          report::topic_scope(capture_.settings.topic_of(change.database, change.table)));
    }
  }
  const database::BinlogPosition position{group->file, group->position};
  groups_.insert_or_assign(position, Group{group->gtid, rows});
  if (rows > 0) open_.insert(position);
}

// Groups behind the log's last are gone.
void CapturedChanges::take_up(const database::LogOpened& opened) {
  while (!groups_.empty()) {
    const auto last = std::prev(groups_.end());
    if (opened.why == "start" && last->second.gtid == opened.gtid) return;
    if (opened.why != "start" && life_ > 0) {
      excuse_ = Excuse::by(excuses::lost_position,
                           Phrase("the binary log of {} was reset", capture_.server));
    } else if (last->first <= reached_) {
      excuse_lost_end();
    } else {
      lost_.insert(last->first);
    }
    open_.erase(last->first);
    groups_.erase(last);
  }
}

void CapturedChanges::excuse_lost_end() {
  excuse_ =
      Excuse::by(excuses::unsynced_commit,
                 Phrase("{} lost the tail of its binary log, which the connector had already read",
                        capture_.server));
}

void CapturedChanges::on_connector_fact(const sim::TraceEvent& event) {
  const auto own = [this](const auto* fact) {
    return fact != nullptr && fact->connector == capture_.connector;
  };
  if (const auto* read = event.as<connect::RecordRead>(); own(read)) {
    may_overlap_ = may_overlap_ || event.node != tasks_.back().worker;
    const bool is_transactional = sources_->is_transactional(capture_.connector);
    if (!is_transactional || event.node == task_that_counts().worker)  // otherwise it is fenced
      note(read->source_offset, false,
           read->is_continued && (history_->transactions().is_used() || is_delete(*read)));
  } else if (const auto* produced = event.as<connect::RecordProduced>(); own(produced)) {
    if (!sources_->acknowledged_in()) note(produced->source_offset, true);
  } else if (const auto* skipped = event.as<connect::SourceRecordSkipped>(); own(skipped)) {
    note(skipped->source_offset, true);
  } else if (own(event.as<connect::TaskStarted>())) {
    may_overlap_ = may_overlap_ || task_that_counts().unanswered > 0;
    std::erase_if(tasks_,
                  [&](const Task& task) { return task.has_ended || task.worker == event.node; });
    tasks_.push_back({.worker = event.node, .started = event.id});
    ++life_;
  } else if (const auto* snapshot = event.as<connect::SnapshotTaken>(); own(snapshot)) {
    note_snapshot(*snapshot);
  } else if (const auto* failed = event.as<connect::TaskFailed>(); own(failed)) {
    // One that its settings keep from ever starting is for failures-are-explained to tell.
    never_ran_ = life_ == 0 && !has_struck_;
    if (is_about_history(failed->reason) && !excuse_) excuse_ = why_structures_lack();
  } else if (own(event.as<connect::ConnectorRemoved>())) {
    for (Task& task : tasks_) task.is_streaming = false;  // by the operator, who posts it again
  } else if (const auto* status = event.as<connect::StatusWritten>();
             own(status) && !status->task) {
    is_at_rest_ = status->status == "PAUSED" || status->status == "STOPPED";
  }
}

void CapturedChanges::on_task_fact(const sim::TraceEvent& event, Task& task) {
  const auto own = [this](const auto* fact) {
    return fact != nullptr && fact->connector == capture_.connector;
  };
  if (own(event.as<connect::RecordRead>())) {
    ++task.unanswered;
  } else if ((own(event.as<connect::RecordProduced>()) && !sources_->acknowledged_in()) ||
             own(event.as<connect::SourceRecordSkipped>())) {
    if (task.unanswered > 0) --task.unanswered;
  } else if (own(event.as<connect::StreamingBegan>())) {
    task.is_streaming = true;
  } else if (own(event.as<connect::CaptureInterrupted>())) {
    task.is_streaming = false;
    if (&task == &task_that_counts()) ++life_;
  } else if (own(event.as<connect::TaskStopped>()) || own(event.as<connect::TaskCancelled>()) ||
             own(event.as<connect::TaskFailed>()) || event.as<sim::NodeStarted>() != nullptr) {
    task.has_ended = true;
  }
}

// Of two that run at once the group may end the younger: the older then goes on without a start.
const CapturedChanges::Task& CapturedChanges::task_that_counts() const {
  const auto running = std::find_if(tasks_.rbegin(), tasks_.rend(),
                                    [](const Task& task) { return !task.has_ended; });
  return running != tasks_.rend() ? *running : tasks_.back();
}

void CapturedChanges::note_snapshot(const connect::SnapshotTaken& snapshot) {
  const database::BinlogPosition start{snapshot.file, snapshot.position};
  snapshots_.insert(start);
  for (const auto& [position, group] : groups_) {
    if (snapshot.gtids.empty() ? position >= start
                               : !database::is_covered(group.gtid, snapshot.gtids))
      return;
    reached_ = std::max(reached_, position);
    open_.erase(position);
  }
}

std::optional<CapturedChanges::Excuse> CapturedChanges::why_structures_lack() const {
  const auto& history = capture_.settings.history;
  const auto topic = connect::setting_in(history, "kafka.topic");
  if (is_history_deleted_)
    return Excuse::by(excuses::deleted_schema_history,
                      Phrase("the connector's schema history topic {} was deleted", topic));
  if (const auto* lost = history_->excuse({topic, 0}))
    return Excuse{Phrase("the connector's schema history is incomplete: {}", lost->why),
                  lost->clause, lost->entry};
  if (has_unlogged_)
    return Excuse::by(excuses::no_row_events, Phrase("a session made changes with sql_log_bin=0"));
  if (topic.empty() && has_struck_ && life_ > 0)
    return Excuse::by(excuses::lost_schema_history,
                      Phrase("the task started again, and its schema history is in a file"));
  if (history_leaders_ > 1 && connect::setting_in(history, "producer.acks") == "1")
    return Excuse::by(
        excuses::lost_schema_history,
        Phrase("the schema history topic {} is written with acks=1, and its leader changed",
               topic));
  return std::nullopt;
}

void CapturedChanges::note_commit(const SourceTransactions::Commit& commit) {
  const auto task = std::ranges::find(tasks_, commit.transaction->node, &Task::worker);
  for (const auto& record : commit.records) {
    if (record.connector != capture_.connector) return;
    note(record.source_offset, true);
    if (task != tasks_.end() && task->started < record.read && task->unanswered > 0)
      --task->unanswered;
  }
}

void CapturedChanges::note(const std::string& source_offset, bool is_done, bool is_continued) {
  if (source_offset.find(R"("row":)") == std::string::npos) return;  // saves parsing a snapshot's
  const auto offset = connect::CdcOffset::of(connect::parse_json(source_offset).value());
  const auto group = groups_.find(offset.start);
  if (offset.row == 0 || offset.is_in_snapshot) return;
  if (!excuse_ && lost_.contains(offset.start)) excuse_lost_end();
  if (group == groups_.end()) return;
  reached_ = std::max(reached_, offset.start);
  Records& records = group->second.changes[{offset.event, offset.row}];
  if (!is_done) {
    if (std::exchange(records.life, life_) != life_) records.read = 0;
    ++records.read;
    records.is_continued = is_continued;
    return;
  }
  if (++records.stored > 1) return;
  ++captured_;
  if (++group->second.stored >= group->second.rows) {
    open_.erase(offset.start);
    group->second.is_safe = group->second.is_safe || !excuse_;
  }
}

bool CapturedChanges::was_captured_in_time(const database::BinlogPosition& transaction) const {
  const auto group = groups_.find(transaction);
  return group != groups_.end() && group->second.is_safe;
}

std::optional<std::string> CapturedChanges::skipped_by(const std::string& source_offset) const {
  if (open_.empty() || excuse_ || !lost_.empty() || has_unlogged_ || snapshots_.empty() ||
      capture_.settings.skips_unknown_tables)
    return std::nullopt;
  const auto offset = connect::CdcOffset::of(connect::parse_json(source_offset).value());
  const auto& gtid = groups_.at(*open_.begin()).gtid;
  const bool is_behind = offset.gtids.empty() ? *open_.begin() < offset.start
                                              : database::is_covered(gtid, offset.gtids);
  return is_behind && !offset.is_in_snapshot ? std::optional(gtid) : std::nullopt;
}

std::optional<Phrase> CapturedChanges::lack() const {
  const std::string& name = capture_.connector;
  if (is_at_rest_ || excuse_ || never_ran()) return std::nullopt;
  const Task& task = task_that_counts();
  if (task.unanswered > 0)
    return Phrase("Kafka has not yet acknowledged all changes that {} has read", name);
  if (capture_.settings.snapshot_mode == "initial_only")
    return !snapshots_.empty() ? std::nullopt
                               : std::optional(Phrase("{} has not completed its snapshot", name));
  if (!task.is_streaming)
    return Phrase("{} is not streaming the binary log of {}", name, capture_.server);
  if (open_.empty()) return std::nullopt;
  const Group& first = groups_.at(*open_.begin());
  return Phrase("{} has delivered {} of the {} row changes of GTID {} to Kafka", name, first.stored,
                first.rows, first.gtid);
}

std::int64_t CapturedChanges::Group::half_told() const {
  return std::ranges::count_if(changes, [](const auto& change) {
    return change.second.stored > 0 &&
           change.second.stored < change.second.read + (change.second.is_continued ? 1 : 0);
  });
}

std::int64_t CapturedChanges::half_told() const {
  std::int64_t count = 0;
  for (const auto& [position, group] : groups_) count += group.half_told();
  return count;
}

bool CapturedChanges::is_half_told(const database::BinlogPosition& transaction) const {
  const auto group = groups_.find(transaction);
  return group != groups_.end() && group->second.half_told() > 0;
}

}  // namespace logquake::scenario
