// PG-INV-6, PG-SLOT-2: compares what logical decoding sends with what was committed.
#include <algorithm>

#include "models/database/facts.h"
#include "models/postgres/pgoutput.h"
#include "models/postgres/storage/settings.h"
#include "scenarios/postgres/checkers/server_check.h"
#include "sim/base/contains.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

std::size_t digest_of_cell(const std::string& key, const std::string& column,
                           const std::optional<std::string>& value) {
  const std::hash<std::string> hash;
  return (hash(key) * 31 + hash(column)) * 31 + (value ? hash(*value) : 0);
}

class StreamsAreExact : public ServerCheck {
 public:
  using ServerCheck::ServerCheck;

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event
        .subscribe_to<postgres::StreamStarted, postgres::TransactionStreamed, database::RowInserted,
                      database::RowUpdated, database::TableAltered, database::Recovered>();
    if (!follow(event) || event.node_name != servers().primary() || servers().damage()) return;
    if (const auto* inserted = event.as<database::RowInserted>()) {
      note(inserted->commit, inserted->key, inserted->row);
    } else if (const auto* updated = event.as<database::RowUpdated>()) {
      note(updated->commit, updated->key, updated->row);
    } else if (event.as<database::TableAltered>() != nullptr) {
      if (!servers().commits().empty()) altering_.insert(servers().commits().back().commit);
    } else if (const auto* recovered = event.as<database::Recovered>()) {
      cells_.erase(cells_.upper_bound(recovered->last_commit), cells_.end());
    } else if (const auto* started = event.as<postgres::StreamStarted>()) {
      if (slots().contains(started->slot))
        streams_[started->slot] = {slots().at(started->slot), started->publications, started->from};
    } else if (const auto* sent = event.as<postgres::TransactionStreamed>()) {
      if (!streams_.contains(sent->slot)) return;
      ++count_;
      if (const auto fault = fault_of(*sent, streams_[sent->slot]); !fault.empty())
        findings.violation("PG-INV-6",
                           Phrase("slot {} sends commit {} {}", sent->slot, sent->commit, fault));
      streams_[sent->slot].next = sent->lsn + 1;
    }
  }

  void at_end(const Ending&, Findings& findings) override {
    if (count_ > 0) findings.promise("PG-INV-6", Phrase("{} transactions streamed", count_));
  }

 private:
  using Commit = ServerHealth::Commit;
  using Kind = postgres::StreamMessage::Kind;
  struct Stream {
    ServerHealth::Slot slot;
    std::vector<std::string> publications;
    postgres::Lsn next = 0;
  };

  const std::map<std::string, ServerHealth::Slot>& slots() const {
    return servers().server(servers().primary()).slots;
  }

  void note(postgres::CommitNumber commit, const std::string& key, const database::RowImage& row) {
    if (slots().empty()) return;
    auto& cells = cells_.try_emplace(cells_.end(), commit)->second;
    for (const auto& each : row) cells.push_back(digest_of_cell(key, each.column, each.value));
  }

  static std::vector<const postgres::LoggedChange*> published(const Commit& commit,
                                                              const Stream& stream) {
    std::vector<const postgres::LoggedChange*> changes;
    if (commit.database != stream.slot.database) return changes;
    for (const auto& change : *commit.changes) {
      if (stream.publications.empty() ||
          std::ranges::find_first_of(change.publications, stream.publications) !=
              change.publications.end())
        changes.push_back(&change);
    }
    return changes;
  }

  /// Empty if the stream had to send just this.
  Phrase fault_of(const postgres::TransactionStreamed& sent, const Stream& stream) {
    const auto* commit = servers().find(sent.commit);
    if (commit == nullptr || commit->lsn != sent.lsn)
      return Phrase("although it is not in the WAL");
    if (commit->lsn < stream.next) return Phrase("although the stream is already past it");
    if (commit->end_lsn > servers().member(servers().primary()).flushed)
      return Phrase("before it is flushed");
    for (const auto* earlier = commit;
         earlier != servers().commits().data() && (--earlier)->lsn >= stream.next;) {
      if (!published(*earlier, stream).empty())
        return Phrase("but has skipped commit {}", earlier->commit);
    }
    if (const auto running = stream.slot.failover ? servers().inspector() : nullptr) {
      const auto awaited =
          postgres::parse_name_list(running->setting("synchronized_standby_slots"));
      for (const auto& [name, standby] : servers().members()) {
        if (contains(awaited, standby.slot) && standby.reached.flushed < commit->end_lsn)
          return Phrase("before {} of synchronized_standby_slots has it", name);
      }
    }
    return fault_of_changes(sent, published(*commit, stream));
  }

  Phrase fault_of_changes(const postgres::TransactionStreamed& sent,
                          const std::vector<const postgres::LoggedChange*>& expected) {
    auto& cells = cells_[sent.commit];
    std::ranges::sort(cells);
    std::size_t next = 0;
    for (const auto& message : sent.messages) {
      const char op = message.kind == Kind::insert   ? 'c'
                      : message.kind == Kind::update ? 'u'
                      : message.kind == Kind::erase  ? 'd'
                                                     : 't';
      if (op == 't' && message.kind != Kind::truncate) continue;
      if (next >= expected.size() || expected[next]->lsn != message.lsn || expected[next]->op != op)
        return Phrase("with a change at {} that is not its next published one",
                      postgres::lsn_text(message.lsn));
      const auto& change = *expected[next];
      next += op == 't' ? message.truncated.size() : 1;
      if (cells.empty() || altering_.contains(sent.commit)) continue;
      for (std::size_t at = 0; at < message.new_row.size(); ++at) {
        const auto& column = message.relation->columns[at].name;
        const bool is_right =
            contains(message.unchanged, at)
                ? contains(change.unchanged, column) || change.replica_identity == 'f'
                : std::ranges::binary_search(
                      cells, digest_of_cell(change.key, column, message.new_row[at]));
        if (!is_right)
          return Phrase("with a wrong {} for key {} of {}", column, change.key, change.table);
      }
    }
    return next == expected.size()
               ? ""
               : Phrase("with {} of its {} published changes", next, expected.size());
  }

  std::map<std::string, Stream> streams_;  // by slot
  std::map<postgres::CommitNumber, std::vector<std::size_t>> cells_;
  std::set<postgres::CommitNumber> altering_;  // their row events may have the later columns
  std::int64_t count_ = 0;
};

}  // namespace

CheckerFactory postgres_streams_are_exact(const KafkaPlan& plan) {
  return for_each_primary<StreamsAreExact>("postgres-streams-are-exact", plan);
}

}  // namespace logquake::scenario
