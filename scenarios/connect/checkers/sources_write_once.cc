// C-INV-70, C-INV-86: what read_committed consumers get from exactly-once sources.
#include <algorithm>
#include <map>
#include <string>
#include <vector>

#include "models/connect/cdc/cdc_facts.h"
#include "models/connect/cdc/cdc_offset.h"
#include "models/connect/cdc_postgres/wal_offset.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/connect/checkers/checkers.h"
#include "scenarios/connect/views/source_transactions.h"
#include "scenarios/kafka/views/topic_identity.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

namespace {

class SourcesWriteOnce : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    sources_.on_fact(event);
    if (const auto* streams = event.as<connect::StreamingBegan>())
      streams_[{streams->connector, event.node}].push_back(event.id);
    if (const auto* read = event.as<connect::RecordRead>();
        read != nullptr && read->table.empty() &&
        read->source_offset.find("lsn_proc") != std::string::npos)
      rowless_.insert(event.id);
    for (const auto& commit : sources_->just_committed()) {
      ++commits_;
      for (const auto& record : commit.without_offset)
        findings.violation(
            "C-INV-86",
            Phrase("{} commits records of {} without their offset {}: a restart would repeat them",
                   record.connector, record.source_partition, record.source_offset),
            {record.read});
      for (const auto& record : commit.records) note(record, *commit.transaction, event.id);
    }
  }

  // Only now: a transaction may turn out to be torn after its records were repeated.
  void at_end(const Ending&, Findings& findings) override {
    for (const auto& [where, repeats] : repeats_) {
      for (const auto& repeat : repeats) {
        const auto grant = sources_->why_repeated(where.first, repeat);
        findings.breach({"C-INV-70",
                         report::Harm::duplicates,
                         Phrase("the exactly-once source {} committed records to {} twice",
                                where.first, where.second),
                         {report::topic_scope(where.second)},
                         1,
                         {repeat.read, repeat.read_again}},
                        grant);
        if (!grant) break;
      }
    }
    if (commits_ > 0)
      findings.promise("C-INV-70",
                       Phrase("{} source transactions and {} source offsets checked for repeats",
                              commits_, first_.size()));
  }

 private:
  /// Records may share an offset (C-DBZ-93), but only within one pass over the source.
  struct Pass {
    std::int64_t session = 0;
    std::ptrdiff_t stream = 0;
    sim::EventId read;
    sim::EventId committed;
  };

  /// Empty if a task that resumes from this offset may read its record again.
  static std::string position_of(const std::string& source_offset) {
    const auto json = connect::json_or_null(source_offset);
    if (json.find("incrementing") != nullptr) return source_offset;
    if (json.find("lsn_proc") != nullptr) {
      const auto wal = connect::WalOffset::of(json);
      if (wal.is_snapshot) return {};
      // A failover reuses LSNs and transaction ids.
      return format("{} {} {}", wal.microseconds, wal.xid, wal.lsn);
    }
    const auto offset = connect::CdcOffset::of(json);
    const auto* time = json.find("ts_sec");  // RESET MASTER reuses positions
    if (offset.row == 0 || offset.is_in_snapshot || time == nullptr) return {};
    return format("{} {} {} {} {}", to_json_text(*time), offset.start.file, offset.start.offset,
                  offset.event, offset.row);
  }

  void note(const connect::RecordProduced& record, const TransactionLog::Transaction& transaction,
            sim::EventId committed) {
    const auto position = position_of(record.source_offset);
    if (position.empty() || rowless_.erase(record.read) > 0 ||
        sources_->was_rewound(record.connector))
      return;
    const auto& streams = streams_[{record.connector, transaction.node}];
    const Pass pass{transaction.session,
                    std::ranges::lower_bound(streams, record.read) - streams.begin(), record.read,
                    committed};
    const Pass& first =
        first_.try_emplace(record.connector + record.source_partition + position, pass)
            .first->second;
    if (first.session == pass.session && first.stream == pass.stream) return;
    repeats_[{record.connector, record.partition.topic}].push_back(
        {first.read, first.committed, record.read});
  }

  sim::SharedView<SourceTransactions> sources_;
  std::map<std::pair<std::string, sim::NodeId>, std::vector<sim::EventId>> streams_;
  std::map<std::string, Pass> first_;
  std::set<sim::EventId>
      rowless_;  // heartbeats, BEGIN and END, which a restart repeats (PG-DBZ-10)
  std::map<std::pair<std::string, std::string>, std::vector<SourceTransactions::Repeat>>
      repeats_;  // by connector and topic
  std::int64_t commits_ = 0;
};

}  // namespace

CheckerFactory sources_write_once() { return factory_of<SourcesWriteOnce>("sources-write-once"); }

}  // namespace logquake::scenario
