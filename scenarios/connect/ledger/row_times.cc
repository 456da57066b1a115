#include "scenarios/connect/ledger/row_times.h"

#include <algorithm>
#include <tuple>

#include "reports/stored_names.h"
#include "scenarios/connect/ledger/capture_flow.h"
#include "sim/base/hot.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {
namespace {

/// From one table to its topic or, with a sink's reader, to that sink's table.
class RowTimer {
 public:
  RowTimer(const TopicReader* sink, Instant load_began) : sink_(sink), load_began_(load_began) {}

  LOGQUAKE_HOT void add_table(const Connector& source, const std::string& table) {
    const auto reads = source.tables.find(table);
    const TableReads nothing;
    const auto& keys = (reads == source.tables.end() ? nothing : reads->second).keys;
    for (const auto& [key, row] : source.server->history(table).keys) {
      std::vector<Instant> of_row(row.changes.size(), Instant::max());
      if (const auto found = keys.find(key); found != keys.end()) {
        for (const auto* read : found->second) {
          // After a failover the old server's commits have other numbers, and the same order.
          if (read->server == source.server) {
            add_read(of_row, row, *read);
            continue;
          }
          const auto& known = read->server->history(table).keys;
          const auto own = known.find(key);
          add_read(of_row, own == known.end() ? row : own->second, *read);
        }
      }
      add_row(of_row, row);
    }
  }

  report::Timing timing(Phrase from, Phrase to, const std::vector<report::Flow>& flows,
                        Instant now) {
    std::ranges::sort(arrivals_, {},
                      [](const Arrival& each) { return std::tuple(each.at, each.committed); });
    const bool is_behind = has_pending(flows, from, to);
    report::TimingMeter meter(report::TimingMeter::Of::flow);
    for (const auto& each : arrivals_) {
      if (each.at != Instant::max()) {
        meter.succeeded(each.committed, each.at);
      } else if (is_behind) {
        meter.waited(each.committed, now);
        break;
      }
    }
    return meter.timing(std::move(from), std::move(to));
  }

 private:
  struct Arrival {
    Instant at = Instant::max();  // never
    Instant committed{};
  };

  void add_read(std::vector<Instant>& of_row, const KeyHistory& row, const RowRead& read) const {
    if (read.is_void || read.partition == nullptr) return;
    const auto shown = static_cast<std::size_t>(
        std::ranges::upper_bound(row.changes, read.commit, {}, &KeyChange::commit) -
        row.changes.begin());
    if (shown == 0 || shown > of_row.size()) return;
    auto& at = of_row[shown - 1];
    at = std::min(at, sink_ == nullptr ? read.acknowledged
                                       : sink_->finished_at(*read.partition, read.record));
  }

  // A poll skips versions of a row. They count as arrived with the next one; otherwise a row that
  // changes all the time would hide every outage.
  void add_row(const std::vector<Instant>& of_row, const KeyHistory& row) {
    auto earliest = Instant::max();
    for (auto at = of_row.size(); at-- > 0 && row.changes[at].at >= load_began_;) {
      earliest = std::min(earliest, of_row[at]);
      arrivals_.push_back({earliest, row.changes[at].at});
    }
  }

  const TopicReader* sink_;
  Instant load_began_;
  std::vector<Arrival> arrivals_;
};

}  // namespace

std::vector<report::Timing> row_timings(Connectors& connectors,
                                        const std::vector<report::Flow>& flows, Instant load_began,
                                        Instant now) {
  std::vector<report::Timing> all;
  for (const auto& entry : connectors.all()) {
    const auto& source = entry.second;
    if (!source.placed.is_source() || source.outside) continue;
    for (const auto& table : tables_of(source)) {
      const auto measure = [&](const TopicReader* reader, Phrase to) {
        RowTimer timer(reader, load_began);
        timer.add_table(source, table);
        all.push_back(timer.timing(report::table_end(source.placed.with_server(table)),
                                   std::move(to), flows, now));
        all.back().evidence.links = {source.title};
        if (reader != nullptr) all.back().evidence.links.push_back(reader->options().to);
      };
      const auto topic = source.placed.routed(first_topic_of(source, table));
      measure(nullptr,
              topic ? Phrase("topic {}", *topic) : Phrase("topics of {}", source.placed.name));
      for (const auto& [name, sink] : connectors.all()) {
        if (!topic || sink.placed.is_source() || !sink.placed.reads(*topic)) continue;
        if (const auto target = sink.placed.table_of(*topic); !target.empty())
          measure(&connectors.reader_of(sink, *topic), report::table_end(target));
      }
    }
  }
  return all;
}

}  // namespace logquake::scenario::ledger
