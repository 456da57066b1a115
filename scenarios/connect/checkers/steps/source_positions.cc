// The offsets of consecutive records of a JDBC or Debezium source. A wrong one does harm only if the
// task restarts from exactly there.
#include <array>
#include <charconv>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "models/client/facts.h"
#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/cdc_postgres/wal_facts.h"
#include "models/connect/facts.h"
#include "models/connect/jdbc/jdbc_facts.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/connect/checkers/steps/step_checkers.h"
#include "scenarios/connect/checkers/steps/task_lives.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

/// Reads members in place, because parsing every offset would slow down a hunt.
struct OffsetText {
  std::string_view text;

  std::string_view after(std::string_view label) const {
    const auto at = text.find(label);
    return at == std::string_view::npos ? std::string_view() : text.substr(at + label.size());
  }
  bool has(std::string_view part) const { return text.find(part) != std::string_view::npos; }
  std::string_view word(std::string_view label) const {
    const auto rest = after(label);
    return rest.substr(0, rest.find('"'));
  }
  /// Zero if absent.
  std::int64_t number(std::string_view label) const {
    const auto rest = after(label);
    std::int64_t value = 0;
    std::from_chars(rest.data(), rest.data() + rest.size(), value);
    return value;
  }
  bool is_in_snapshot() const {
    return has(R"(snapshot":true)") && !has(R"(last_snapshot_record":true)");
  }
  bool is_binlog() const { return text.starts_with(R"({"ts_sec")"); }
  std::array<std::int64_t, 3> binlog_place() const {
    return {number(R"("pos":)"), number(R"("event":)"), number(R"("row":)")};
  }
};

class SourceOffsetsAreExact : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<connect::RecordRead, connect::QueryStarted, connect::QueryRetried,
                       connect::SnapshotTaken, connect::StreamingBegan, connect::CaptureInterrupted,
                       connect::SourceOffsetsCommitted, kafka::client::RecordDelivered,
                       connect::SlotChosen>();
    lives_.on_fact(event);
    if (const auto* read = event.as<connect::RecordRead>()) {
      if (Life& life = lives_.of(event, *read); life.zombies == 0)
        check_record(*read, life.state, findings);
    } else if (const auto* delivered = event.as<kafka::client::RecordDelivered>()) {
      if (!delivered->client.ends_with("-offset")) return;
      loaded_[std::string(event.node_name)] = delivered->value_digest;
      offset_keys_.insert(delivered->key_digest);
    } else if (const auto* committed = event.as<connect::SourceOffsetsCommitted>()) {
      if (const auto& offset = committed->source_offset; OffsetText{offset}.is_binlog())
        stored_[kafka::client::digest_of_view(logquake::view_of(offset))] = offset;
    } else if (const auto* query = event.as<connect::QueryStarted>()) {
      if (Life& life = lives_.of(event, *query); life.zombies == 0)
        check_query(*query, life, findings);
    } else if (const auto* retried = event.as<connect::QueryRetried>()) {
      for (auto& [name, table] : lives_.of(event, *retried).state.tables) table.was_reset = true;
    } else if (const auto* chosen = event.as<connect::SlotChosen>()) {
      needs_snapshot_[{std::string(event.node_name), chosen->connector}] =
          chosen->offset == "null" || OffsetText{chosen->offset}.is_in_snapshot();
    } else if (const auto* snapshot = event.as<connect::SnapshotTaken>()) {
      check_wal_start(lives_.of(event, snapshot->connector, 0), true, findings);
      lives_.of(event, snapshot->connector, 0).state = {
          .phase = snapshot->rows > 0 ? Phase::snapshot : Phase::none};
    } else if (const auto* streams = event.as<connect::StreamingBegan>()) {
      Life& life = lives_.of(event, streams->connector, 0);
      check_wal_start(life, false, findings);
      if (life.state.phase == Phase::snapshot && life.zombies == 0)
        findings.violation(
            "C-DBZ-37",
            Phrase("{} streams, but no record's offset has marked its snapshot as complete",
                   life.connector));
      life.state = {.phase = Phase::stream, .resumed = resumed_offset(life)};
    } else if (const auto* interrupted = event.as<connect::CaptureInterrupted>()) {
      lives_.of(event, interrupted->connector, 0).state = {};
    }
  }
  void at_end(const Ending&, Findings&) override {}

 private:
  enum class Phase : std::uint8_t { none, query, snapshot, after_snapshot, stream };
  struct Table {
    std::int64_t reached = 0;
    bool was_reset = false;  // to the start of its last batch (C-JSO-25)
  };
  struct Task {
    Phase phase = Phase::none;
    std::string offset{};  // of the previous row

    std::map<std::string, Table> tables{};
    std::int64_t unread = 0;  // rows of the open query
    std::optional<std::int64_t> last_id{};
    std::string stamp_column{};
    std::optional<std::string> completed_stamp{};

    std::string resumed{};  // the stored offset, until the first row
    std::array<std::int64_t, 3> place{};
    std::optional<std::int64_t> transaction_records{};  // since a BEGIN record
    // Tables and keys that were streamed since an incremental snapshot's open watermark.
    std::optional<std::set<std::pair<std::string, std::string>>> changed_in_window{};
  };
  using Life = ConnectTaskLives<Task>::Life;

  static void report_offset(const char* clause, const connect::RecordRead& fact, const Phrase& why,
                            Findings& findings) {
    findings.violation(clause, Phrase("{} gives a record the offset {}, {}", fact.connector,
                                      fact.source_offset, why));
  }

  static void check_record(const connect::RecordRead& fact, Task& task, Findings& findings) {
    if (task.phase == Phase::none) return;
    if (task.phase == Phase::query) return check_row(fact, task, findings);
    const OffsetText offset{fact.source_offset};
    const bool is_in_snapshot = offset.is_in_snapshot();
    if (task.phase != Phase::stream) {
      if (task.phase == Phase::after_snapshot && !fact.table.empty())
        report_offset("C-DBZ-37", fact,
                      Phrase("after an offset that marked its snapshot as complete"), findings);
      if (!is_in_snapshot) task.phase = Phase::after_snapshot;
      return;
    }
    check_transaction(fact, task, findings);
    if (is_in_snapshot)
      report_offset("C-DBZ-37", fact, Phrase("although its snapshot is over"), findings);
    if (offset.has("incremental_snapshot_")) check_window(fact, task, findings);
    if (fact.table.empty()) return;
    if (offset.is_binlog()) {
      check_binlog_row(fact, task, findings);
      check_resume(fact, task, findings);
      check_origin(fact, task, findings);
    } else {
      check_wal_row(fact, task, findings);
    }
    task.offset = fact.source_offset;
  }

  // The chunk may hold the row as it was before the change, and would overwrite the change.
  static void check_window(const connect::RecordRead& fact, Task& task, Findings& findings) {
    auto& changed = task.changed_in_window;
    const OffsetText value{fact.value};
    if (value.has("=snapshot-window-open,")) changed.emplace();
    if (!changed || fact.table.empty()) return;
    if (!value.has(",snapshot=incremental,")) {
      // The row of a blocking snapshot is no change.
      if (!value.has(",op=r,")) changed->emplace(fact.table, fact.key);
    } else if (changed->contains({fact.table, fact.key})) {
      findings.violation("C-DBZ-72",
                         Phrase("{} sends row {} of {} from a snapshot chunk, although it has "
                                "streamed a change of that row since the chunk's open watermark",
                                fact.connector, fact.key, fact.table));
    }
  }

  void check_query(const connect::QueryStarted& fact, Life& life, Findings& findings) const {
    Task& task = life.state;
    if (task.unread != 0)
      findings.violation(
          "C-JSO-22", Phrase("task {} closes a query with {} unread rows", life.name, task.unread));
    task = {.phase = Phase::query, .tables = std::move(task.tables), .unread = fact.rows};
    if (fact.mode == "timestamp")
      task.stamp_column = lives_.setting(life, "timestamp.column.name").value_or("");
    // A query or suffix of the user's may sort the rows differently.
    if (fact.mode != "incrementing" || fact.table == connect::own_query ||
        lives_.setting(life, "query.suffix") != "")
      return;
    if (fact.reached > fact.after) task.last_id = fact.reached;
    Table& table = task.tables.try_emplace(fact.table, Table{fact.after}).first->second;
    if (table.was_reset ? fact.after > table.reached : fact.after != table.reached)
      findings.violation("C-INV-11",
                         Phrase("task {} queries {} for ids above {}, but has read up to {}",
                                life.name, fact.table, fact.after, table.reached));
    table = {fact.reached};
  }

  static void check_row(const connect::RecordRead& fact, Task& task, Findings& findings) {
    if (--task.unread == 0 && task.last_id &&
        OffsetText{fact.source_offset}.number(R"(incrementing":)") != *task.last_id)
      report_offset("C-INV-11", fact, Phrase("but its row has the id {}", *task.last_id), findings);
    if (task.stamp_column.empty() || !fact.row) return;
    auto stamp = fact.row->value_of(task.stamp_column);
    if (stamp && stamp == task.completed_stamp && stamp != "NULL")
      findings.violation(
          "C-JSO-55", Phrase("{} advances its offset to {} before the last row with that timestamp",
                             fact.connector, task.offset));
    if (!task.offset.empty() && task.offset != fact.source_offset)
      task.completed_stamp = std::move(stamp);
    task.offset = fact.source_offset;
  }

  static void check_binlog_row(const connect::RecordRead& fact, Task& task, Findings& findings) {
    const OffsetText now{fact.source_offset};
    const OffsetText before{task.offset};
    const auto earlier = std::exchange(task.place, now.binlog_place());
    const auto& [position, event, row] = task.place;
    const auto file = now.word(R"(file":")");
    if (file.empty() || event == 0 || row == 0)
      return report_offset("C-DBZ-46", fact, Phrase("which does not count its row as processed"),
                           findings);
    if (file != before.word(R"(file":")")) return;
    if (task.place < earlier)
      return report_offset("C-INV-24", fact, Phrase("which lies before {}", task.offset), findings);
    const auto gtids = now.word(R"(gtids":")");
    if (!gtids.empty() && (gtids == before.word(R"(gtids":")")) != (position == earlier[0]))
      report_offset(
          "C-DBZ-91", fact,
          Phrase("whose GTIDs and position did not advance together from {}", task.offset),
          findings);
  }

  /// Empty if unknown: with several sources, another task may have read the offsets topic since.
  std::string resumed_offset(const Life& life) {
    const auto mode = lives_.setting(life, "snapshot.mode");
    return offset_keys_.size() == 1 && (mode == "" || mode == "initial") &&
                   life.state.phase == Phase::none
               ? stored_[loaded_[life.node]]
               : "";
  }

  static void check_resume(const connect::RecordRead& fact, Task& task, Findings& findings) {
    if (task.resumed.empty()) return;
    const std::string resumed = std::exchange(task.resumed, {});
    // The time, file, position and GTIDs, which identify the transaction.
    const auto head = resumed.substr(0, resumed.find(R"("row":)"));
    if (fact.source_offset.starts_with(head) && task.place <= OffsetText{resumed}.binlog_place())
      report_offset("C-INV-52", fact, Phrase("which its stored offset already covers: {}", resumed),
                    findings);
  }

  // Consumers order and deduplicate changes by `source`.
  static void check_origin(const connect::RecordRead& fact, const Task& task, Findings& findings) {
    const auto at = fact.value.rfind("source=Struct{");
    if (at == std::string::npos) return;  // a tombstone
    const OffsetText source{std::string_view(fact.value).substr(at)};
    if (source.has("op=r,")) return;
    if (!source.has("false,db=") || source.number("pos=") <= task.place[0] ||
        source.number("row=") != task.place[2] - 1)
      report_offset("C-INV-51", fact,
                    Phrase("but its `source` names a snapshot or another row event"), findings);
  }

  void check_wal_start(const Life& life, bool has_snapshot, Findings& findings) {
    const auto needs = needs_snapshot_.extract({life.node, life.connector});
    const auto mode = lives_.setting(life, "snapshot.mode");
    if (needs && needs.mapped() != has_snapshot && life.zombies == 0 &&
        (mode == "" || mode == "initial"))
      findings.violation(
          "C-INV-26",
          Phrase("{} {}", life.connector,
                 has_snapshot
                     ? Phrase("repeats a snapshot that its stored offset marks as complete")
                     : Phrase("streams without a complete snapshot")));
  }

  static void check_wal_row(const connect::RecordRead& fact, const Task& task, Findings& findings) {
    const OffsetText now{fact.source_offset};
    const OffsetText before{task.offset};
    const auto type = now.word(R"(messageType":")");
    const auto transaction = now.number(R"(txId":)");
    const bool is_row = type == "INSERT" || type == "UPDATE" || type == "DELETE";
    if (type != "TRUNCATE" &&
        (!is_row || transaction == 0 || now.number(R"(lsn_proc":)") != now.number(R"(lsn":)")))
      return report_offset("PG-DBZ-8", fact, Phrase("which is not that of a processed change"),
                           findings);
    if (task.offset.empty()) return;
    if ((transaction == before.number(R"(txId":)")) !=
        (now.number(R"(lsn_commit":)") == before.number(R"(lsn_commit":)")))
      report_offset(
          "PG-DBZ-8", fact,
          Phrase("whose txId and lsn_commit did not advance together from {}", task.offset),
          findings);
  }

  static void check_transaction(const connect::RecordRead& fact, Task& task, Findings& findings) {
    auto& records = task.transaction_records;
    if (fact.value.starts_with("Struct{status=BEGIN,")) {
      if (records)
        findings.violation(
            "C-INV-71",
            Phrase("{} sends BEGIN before the END of the previous transaction", fact.connector));
      records = 0;
    } else if (records && fact.value.starts_with("Struct{status=END,")) {
      if (const auto count = OffsetText{fact.value}.number(",event_count="); count != *records)
        findings.violation("C-INV-71", Phrase("{} sends END with event_count={} after {} records",
                                              fact.connector, count, *records));
      records.reset();
    } else if (records && fact.value.rfind(",total_order=") != std::string::npos) {
      ++*records;
    }
  }

  ConnectTaskLives<Task> lives_;
  std::map<std::pair<std::string, std::string>, bool> needs_snapshot_;  // by worker and connector
  std::map<std::int64_t, std::string> stored_;                          // offsets, by digest
  std::map<std::string, std::int64_t> loaded_;  // the digest that each worker read last
  std::set<std::int64_t> offset_keys_;
};

}  // namespace

CheckerFactory source_offsets_are_exact() {
  return factory_of<SourceOffsetsAreExact>("source-offsets-are-exact");
}

}  // namespace logquake::scenario
