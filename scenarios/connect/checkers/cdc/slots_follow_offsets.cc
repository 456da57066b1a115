// PG-INV-8 and 12, PG-DBZ-9: a connector confirms what it has stored, no more and not much later.
#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "harness/scenario/run_facts.h"
#include "models/connect/worker/worker_config.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/connect/checkers/cdc/wal_checkers.h"
#include "scenarios/connect/views/wal_capture.h"
#include "scenarios/connect/views/wal_captures.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

class SlotsFollowOffsets : public Checker {
 public:
  explicit SlotsFollowOffsets(const ClusterSettings& cluster, Duration flush_interval)
      : captures_(shared_wal_captures(cluster)), flush_interval_(flush_interval) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    captures_.on_fact(event);
    kinds_.pass(event, [&] {
      event.subscribe_to<connect::RecordProduced, connect::SourceRecordSkipped,
                         connect::SourceOffsetsCommitted, connect::OffsetCommitFailed,
                         connect::SlotChosen, connect::LsnConfirmed, connect::StreamingBegan,
                         connect::TaskCancelled, connect::StatusWritten, postgres::StreamStarted,
                         postgres::StreamEnded, PhaseBegan, sim::FaultStruck, sim::Buggified>();
      on_offset_fact(event, findings);
      on_stream_fact(event, findings);
    });
  }

  void at_end(const Ending& ending, Findings& findings) override {
    for (const auto& [name, source] : sources_) {
      if (!was_paused_ && ending.pending.empty() && ending.gone.empty())
        check_lag(*captures_->find(name), source, ending.now, findings);
    }
    if (confirmations_ > 0)
      findings.promise("PG-INV-8", Phrase("{} LSNs confirmed, each after its offset was stored",
                                          confirmations_));
  }

 private:
  struct Source {
    postgres::Lsn stored = 0;
    // A failed commit, or that of a cancelled or other task, may store an offset without a trace event.
    std::map<sim::NodeId, std::string> acknowledged;  // the offset of the latest record
    std::map<sim::NodeId, sim::EventId> latest;
    Instant streams_since{};
    std::optional<Instant> commits_since;  // after healing, and without a failure

    void store(const std::string& offset) {
      stored =
          std::max(stored, connect::WalOffset::of(connect::json_or_null(offset)).confirmable());
    }
    template <class Fact>
    void acknowledge(const Fact& fact, sim::NodeId worker) {
      if (fact.read < latest[worker]) return;
      latest[worker] = fact.read;
      acknowledged[worker] = fact.source_offset;
    }
  };

  template <class Fact>
  Source* source_of(const Fact* fact) {
    return fact != nullptr && captures_->find(fact->connector) != nullptr
               ? &sources_[fact->connector]
               : nullptr;
  }

  void on_offset_fact(const sim::TraceEvent& event, Findings& findings) {
    if (const auto* produced = event.as<connect::RecordProduced>();
        auto* sender = source_of(produced)) {
      sender->acknowledge(*produced, event.node);
    } else if (const auto* skipped = event.as<connect::SourceRecordSkipped>();
               auto* filter = source_of(skipped)) {
      filter->acknowledge(*skipped, event.node);
    } else if (const auto* stored = event.as<connect::SourceOffsetsCommitted>();
               auto* owner = source_of(stored)) {
      owner->store(stored->source_offset);
      if (is_calm_ && was_disturbed_ && !owner->commits_since) owner->commits_since = event.at;
    } else if (auto* failed = source_of(event.as<connect::OffsetCommitFailed>())) {
      failed->commits_since.reset();
      failed->store(failed->acknowledged[event.node]);
    } else if (auto* cancelled = source_of(event.as<connect::TaskCancelled>())) {
      cancelled->store(cancelled->acknowledged[event.node]);
    } else if (const auto* chosen = event.as<connect::SlotChosen>();
               auto* started = source_of(chosen)) {
      started->store(chosen->offset);
      started->store(started->acknowledged[event.node]);
    } else if (const auto* confirmed = event.as<connect::LsnConfirmed>();
               auto* source = source_of(confirmed)) {
      ++confirmations_;
      for (const auto& [worker, offset] : source->acknowledged) {
        if (worker != event.node) source->store(offset);
      }
      if (confirmed->lsn > source->stored && !captures_->find(confirmed->connector)->was_stopped())
        findings.violation("PG-INV-8",
                           Phrase("{} confirms {}, but its stored offset covers only {}: a restart "
                                  "would skip the changes in between",
                                  confirmed->connector, postgres::lsn_text(confirmed->lsn),
                                  postgres::lsn_text(source->stored)));
    }
  }

  void on_stream_fact(const sim::TraceEvent& event, Findings& findings) {
    if (event.as<sim::FaultStruck>() || event.as<sim::Buggified>()) {
      was_disturbed_ = true;
      is_calm_ = false;
      new_streams_.clear();
      for (auto& [name, each] : sources_) each.commits_since.reset();
    } else if (const auto* phase = event.as<PhaseBegan>()) {
      is_calm_ |= phase->phase == "healing";
    } else if (const auto* started = event.as<postgres::StreamStarted>()) {
      if (is_calm_) new_streams_[started->slot] = false;
    } else if (const auto* status = event.as<connect::StatusWritten>()) {
      was_paused_ |= status->status == "PAUSED";
    } else if (const auto* began = event.as<connect::StreamingBegan>();
               auto* source = source_of(began)) {
      const auto stream =
          new_streams_.find(captures_->find(began->connector)->settings().postgres.slot);
      if (stream != new_streams_.end()) stream->second = true;
      source->streams_since = event.at;
    } else if (const auto* ended = event.as<postgres::StreamEnded>()) {
      const auto fresh = new_streams_.extract(ended->slot);
      const bool is_unbroken = !was_disturbed_ || (fresh && fresh.mapped());
      if (ended->timed_out && is_unbroken && !was_paused_ && ended->host.starts_with("connect-"))
        findings.violation(
            "PG-INV-12",
            Phrase("the reader of slot {} ran into wal_sender_timeout without any fault",
                   ended->slot));
    }
  }

  // With heartbeats, the slot follows every published commit (PG-DBZ-17).
  void check_lag(const WalCapture& capture, const Source& source, Instant now,
                 Findings& findings) const {
    const auto& settings = capture.settings();
    const auto limit =
        2 * flush_interval_ + settings.heartbeat_interval + settings.poll_interval + 30s;
    if (settings.heartbeat_interval <= Duration::zero() || !settings.postgres.confirms ||
        !capture.is_streaming())
      return;
    // After faults, the first reading of the stored offset may still time out.
    if (was_disturbed_ && (!source.commits_since || now - *source.commits_since < limit + 60s))
      return;
    for (const auto& change : capture.changes()) {
      const auto& commit = *change.commit;
      if (commit.end_lsn <= capture.slot().confirmed || commit.at < source.streams_since ||
          now - commit.at < limit || !capture.is_published(*change.logged))
        continue;
      return findings.violation(
          "PG-INV-12",
          Phrase("{} sends heartbeats, but after {} its slot has not passed {}",
                 capture.connector(), limit, change.text()),
          {commit.fact});
    }
  }

  sim::SharedView<WalCaptures> captures_;
  Duration flush_interval_;
  sim::KindFilter kinds_;
  std::map<std::string, Source> sources_;
  std::int64_t confirmations_ = 0;
  bool was_disturbed_ = false;
  bool was_paused_ = false;
  bool is_calm_ = true;                      // before the first fault, or after healing
  std::map<std::string, bool> new_streams_;  // by slot, since the last fault: its reader is alive
};

}  // namespace

CheckerFactory slots_follow_offsets(const ClusterSettings& cluster,
                                    Duration offset_flush_interval) {
  return factory_of<SlotsFollowOffsets>("slots-follow-offsets", cluster, offset_flush_interval);
}

}  // namespace logquake::scenario
