#include "scenarios/real_kafka/ledger/observed_connectors.h"

#include <algorithm>
#include <array>
#include <set>

#include "models/broker/group_facts.h"
#include "models/connect/plugins/unmodelled.h"
#include "models/connect/registry/schema_registry.h"
#include "scenarios/real_kafka/ledger/source_records.h"
#include "sim/base/phrase.h"
#include "sim/injector.h"

namespace logquake::scenario::real {
namespace {

bool uses_known_tables(const PlacedConnector& connector, const ClusterSettings& cluster) {
  if (connect::unmodelled_system(connector.config) || !connector.value("query").empty())
    return false;
  const auto login = connector.login();
  return login && Cluster(cluster).resolve_database(login->host_and_port);
}

/// The records that were acknowledged or can be read, each without its producer's retries.
std::set<ledger::RecordNumber> distinct_sends(const ledger::RecordFates& fates) {
  const auto& records = fates.records();
  std::set<ledger::RecordNumber> sends;
  for (auto number = records.begin(); number < records.end(); ++number) {
    if (records[number].is_acknowledged || fates[number] == ledger::Fate::in_log)
      sends.insert(number);
  }
  for (auto number = records.begin(); number < records.end(); ++number) {
    for (const auto retry : fates.retries_of(number)) sends.erase(retry);
  }
  return sends;
}

/// The first write to the source's signal table after that commit.
std::optional<sim::EventId> first_signal_to(const ledger::Connector& source, std::int64_t after) {
  std::optional<sim::EventId> first;
  if (!source.cdc) return first;
  for (const auto& [key, row] : source.server->history(source.cdc->signal_table).keys) {
    for (const auto& change : row.changes) {
      if (change.commit > after) first = std::min(first.value_or(change.fact), change.fact);
    }
  }
  return first;
}

}  // namespace

ObservedConnectors::ObservedConnectors(sim::Simulation& simulation, const KafkaPlan& plan,
                                       const PlannedConnectors& connectors, ledger::Ledger& ledger,
                                       const ObservedBrokers& brokers)
    : simulation_(simulation),
      plan_(plan),
      planned_(connectors),
      ledger_(ledger),
      brokers_(brokers),
      faults_(simulation.injector().plan()) {
  for (const auto& placed : connectors.declared) {
    if (!uses_known_tables(placed, plan.cluster)) continue;
    auto& connector = ledger.connectors().add_observed(placed);
    if (!placed.is_source()) {
      connector.outside->commits = &commits_.emplace_back(brokers.end(), connector.group());
      connector.outside->may_have_put_again = [this, &connector](const ledger::RowRead& read) {
        return may_have_put_again(connector, read);
      };
      sinks_.push_back(&connector);
    } else if (connector.server != nullptr) {
      sources_.push_back(&connector);
    }
  }
}

void ObservedConnectors::on_fact(const sim::TraceEvent& event) {
  if (sources_.empty()) return;
  faults_.on_fact(event);
  if (const auto* commit = event.as<kafka::OffsetCommitted>()) {
    auto& times = commit_times_[{commit->group, commit->partition}];
    times.erase(times.upper_bound(commit->offset.value()), times.end());
    times.try_emplace(commit->offset.value(), event.at);
  } else if (const auto* deleted = event.as<kafka::OffsetDeleted>()) {
    commit_times_.erase({deleted->group, deleted->partition});
  }
  if (const auto* server = ledger_.databases().find(event.node_name))
    positions_[server->name()].on_fact(event);
}

void ObservedConnectors::start_load() {
  for (const auto& [name, server] : ledger_.databases().servers())
    before_load_[name] = server.last_commit();
}

void ObservedConnectors::apply_read_back() {
  if (sources_.empty()) return;
  const auto fates = ledger_.fates_now();
  reads_.clear();
  for (auto* source : sources_) {
    source->tables.clear();
    source->outside.emplace();
    source->lives = 1;
    for (const auto& table : ledger::tables_of(*source)) read_table(*source, table, fates);
    find_positions(*source);
  }
  for (auto* sink : sinks_) {
    for (const auto& read : reads_)
      sink->first_put = std::min(sink->first_put.value_or(Instant::max()), read.acknowledged);
  }
}

void ObservedConnectors::read_table(ledger::Connector& source, const std::string& table,
                                    const std::vector<ledger::RecordFates>& fates) {
  const auto topic = source.placed.routed(ledger::first_topic_of(source, table));
  SourceRecords rows(source, table, positions_[source.server->name()], simulation_);
  const auto signal = first_signal_to(source, before_load_[source.server->name()]);
  for (const auto& each : fates) {
    const auto& records = each.records();
    if (records.topic != topic) continue;
    ledger::RecordContents contents;
    for (const auto number : distinct_sends(each)) {
      const auto& record = records[number];
      const auto row = rows.row_of(contents.of(record), record.fact);
      if (!row) continue;
      auto& read = reads_.emplace_back(row->read);
      // The records of a blocking snapshot look like those of a restart without an offset. But a
      // requested snapshot runs beside the stream, and explains no change that the stream lacks.
      if (!read.is_streamed && signal && *signal < read.fact &&
          source.cdc->snapshot_mode != "always")
        read.is_streamed = read.is_in_incremental_snapshot = true;
      read.partition = &records;
      read.record = number;
      read.acknowledged = record.at;
      auto& reads = source.tables[table].keys[row->key];
      // A new task does not allow an exactly-once source to repeat a record.
      if (!reads.empty() && !record.transaction) {
        const auto [from, to] = std::minmax(reads.back()->acknowledged, record.at);
        read.life = may_have_restarted(source, from, to) ? source.lives++ : reads.back()->life;
      }
      reads.push_back(&read);
    }
  }
  const auto why =
      topic ? rows.why_inexact() : Phrase("transformations route each record by its content");
  if (!why.empty()) source.outside->inexact_tables[table] = why;
}

// Starts of tasks cannot be seen. One may follow a fault of a server that the connector needs.
bool ObservedConnectors::may_have_restarted(const ledger::Connector& connector, Instant from,
                                            Instant to) const {
  constexpr Duration rebalance_timeout = 60s;  // Connect's default rebalance.timeout.ms
  const auto recovery = rebalance_timeout + plan_.lost_worker_delay + plan_.capture_delay;
  return faults_.overlaps(from - recovery, to, [&](std::string_view node) {
    if (const auto* server = ledger_.databases().find(node)) return server == connector.server;
    constexpr std::array groups{"connect-", "broker-", "controller-", "zookeeper-"};
    return node == connect::registry_node || std::ranges::any_of(groups, [node](const char* group) {
             return node.starts_with(group);
           });
  });
}

// A sink reads a record again only until its offset is committed, unless that commit becomes invalid.
bool ObservedConnectors::may_have_put_again(const ledger::Connector& sink,
                                            const ledger::RowRead& read) const {
  constexpr Duration commit_timeout = 5s;  // the default offsets.commit.timeout.ms
  const auto& record = (*read.partition)[read.record];
  const ledger::AppendTime appended(record);
  if (brokers_.loss_of_offsets(sink.group(), appended) ||
      brokers_.loss_since(read.partition->name, appended))
    return true;

  auto until = Instant::max();
  if (const auto times = commit_times_.find({sink.group(), read.partition->name});
      times != commit_times_.end()) {
    const auto commit = times->second.upper_bound(record.offset);
    if (commit != times->second.end() &&
        simulation_.now() - commit->second < ledger_.readers().topics().offsets_retention())
      until = commit->second + commit_timeout;
  }
  return may_have_restarted(sink, record.at, until);
}

void ObservedConnectors::find_positions(ledger::Connector& source) {
  std::set<std::int64_t> snapshots;
  std::set<std::int64_t> streamed;
  source.reached = 0;
  for (const auto& [name, table] : source.tables) {
    for (const auto& [key, reads] : table.keys) {
      for (const auto* read : reads) {
        if (read->is_void || read->is_in_incremental_snapshot) continue;
        (read->is_streamed ? streamed : snapshots).insert(read->commit);
        source.reached = std::max(source.reached, read->commit - 1);
      }
    }
  }
  // A snapshot without rows leaves no record. The workload starts when the connector runs.
  if (snapshots.empty() || (!streamed.empty() && *streamed.begin() <= *snapshots.begin()))
    snapshots.insert(before_load_[source.server->name()]);
  if (source.cdc) source.snapshots.assign(snapshots.begin(), snapshots.end());
}

bool ObservedConnectors::is_followed(const std::string& name) const {
  const auto& all = ledger_.connectors().all();
  if (!all.contains(name) || all.at(name).server == nullptr) return false;
  const auto& placed = all.at(name).placed;
  for (const auto* source : sources_) {
    for (const auto& table : ledger::tables_of(*source)) {
      const auto topic = source->placed.routed(ledger::first_topic_of(*source, table));
      if (!placed.is_source() && topic && placed.reads(*topic) && !placed.table_of(*topic).empty())
        return true;
    }
  }
  return placed.is_source();
}

void ObservedConnectors::declare_gaps(std::vector<report::Flow>& flows) const {
  // A gap of the kind "outside" is listed, but leaves the verdict to the flow that spans it.
  for (auto& flow : flows) {
    const auto spans_it = [&flow](const report::Flow& other) {
      return (other.kind == report::PipelineStage::copy ||
              other.kind == report::PipelineStage::leads_to) &&
             other.from == flow.from && other.not_checked.empty();
    };
    if (flow.kind == report::PipelineStage::capture && !flow.not_checked.empty() &&
        std::ranges::any_of(flows, spans_it))
      flow.kind = report::PipelineStage::outside;
  }
  for (const auto& connector : planned_.declared) {
    const auto& name = connector.name;
    if (is_followed(name)) continue;
    flows.push_back(
        {.kind =
             plan_.leads_to.empty() ? report::PipelineStage::sink : report::PipelineStage::outside,
         .from = Phrase("connector {}", name),
         .to = Phrase("what it writes"),
         .unit = "record",
         .not_checked = Phrase("only tables are followed through connectors by themselves; "
                               "declare it with `leads-to`")});
  }
}

bool ObservedConnectors::SinkCommits::has_passed(const ledger::PartitionRecords& records,
                                                 ledger::RecordNumber number) const {
  if (!end_.sink_groups.contains(group_)) return false;
  const auto& offsets = end_.sink_groups.at(group_).committed;
  const auto committed = offsets.find(records.name);
  return committed != offsets.end() && records[number].offset < committed->second.value();
}

ledger::ReaderView::Seen ObservedConnectors::SinkCommits::seen_of(
    const ledger::PartitionRecords& records, ledger::RecordNumber number) const {
  return {has_passed(records, number) && records[number].replaces == ledger::no_record ? 1 : 0};
}

ledger::Outcome ObservedConnectors::SinkCommits::why_unprocessed(const ledger::RecordFates& fates,
                                                                 ledger::RecordNumber number,
                                                                 bool /*has_settled*/) const {
  if (!has_passed(fates.records(), number))
    return ledger::pending(Phrase("their offsets are not committed"));
  // A sink that had read the truncated record at this offset may never have read this one.
  const auto replaced = fates.records()[number].replaces;
  const auto loss =
      fates[replaced] == ledger::Fate::lost ? fates.why_lost(replaced) : ledger::Outcome{};
  return loss.allowed_by.empty() ? ledger::Outcome{} : loss;
}

}  // namespace logquake::scenario::real
