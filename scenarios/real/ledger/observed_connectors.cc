#include "scenarios/real/ledger/observed_connectors.h"

#include <algorithm>
#include <set>

#include "models/connect/plugins/unmodelled.h"
#include "scenarios/real/ledger/source_records.h"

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

}  // namespace

ObservedConnectors::ObservedConnectors(sim::Simulation& simulation, const KafkaPlan& plan,
                                       const PlannedConnectors& connectors, ledger::Ledger& ledger,
                                       const ObservedBrokers& brokers)
    : simulation_(simulation),
      plan_(plan),
      planned_(connectors),
      ledger_(ledger),
      brokers_(brokers) {
  for (const auto& placed : connectors.declared) {
    if (!uses_known_tables(placed, plan.cluster)) continue;
    auto& connector = ledger.connectors().add_observed(placed);
    if (!placed.is_source()) {
      connector.outside->commits = &commits_.emplace_back(brokers.end(), connector.group());
      sinks_.push_back(&connector);
    } else if (connector.server != nullptr) {
      sources_.push_back(&connector);
    }
  }
}

void ObservedConnectors::on_fact(const sim::TraceEvent& event) {
  if (sources_.empty()) return;
  if (!first_fault_ && brokers_.has_had_faults()) first_fault_ = event.id;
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
    sink->outside->may_have_restarted = first_fault_.has_value();
    for (const auto& read : reads_)
      sink->first_put = std::min(sink->first_put.value_or(Instant::max()), read.acknowledged);
  }
}

void ObservedConnectors::read_table(ledger::Connector& source, const std::string& table,
                                    const std::vector<ledger::RecordFates>& fates) {
  const auto topic = source.placed.routed(ledger::first_topic_of(source, table));
  SourceRecords rows(source, table, positions_[source.server->name()], simulation_);
  for (const auto& each : fates) {
    const auto& records = each.records();
    if (records.topic != topic) continue;
    ledger::RecordContents contents;
    for (const auto number : distinct_sends(each)) {
      const auto& record = records[number];
      const auto row = rows.row_of(contents.of(record), record.fact);
      if (!row) continue;
      auto& read = reads_.emplace_back(row->read);
      read.partition = &records;
      read.record = number;
      read.acknowledged = record.at;
      // Starts of tasks cannot be seen, so after a fault any record may be from a new task. That
      // does not allow an exactly-once source to repeat one.
      if (first_fault_ && record.fact > *first_fault_ && !record.transaction)
        read.life = source.lives++;
      source.tables[table].keys[row->key].push_back(&read);
    }
  }
  const auto why = topic ? rows.why_inexact() : "transformations route each record by its content";
  if (!why.empty()) source.outside->inexact_tables[table] = why;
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
      return (other.kind == "copy" || other.kind == ledger::leads_to_name) &&
             other.from == flow.from && other.not_checked.empty();
    };
    if (flow.kind == "capture" && !flow.not_checked.empty() && std::ranges::any_of(flows, spans_it))
      flow.kind = "outside";
  }
  for (const auto& connector : planned_.declared) {
    const auto& name = connector.name;
    if (is_followed(name)) continue;
    flows.push_back({.kind = plan_.leads_to.empty() ? "sink" : "outside",
                     .from = "connector " + name,
                     .to = "what it writes",
                     .unit = "record",
                     .not_checked = "only tables are followed through connectors by themselves; "
                                    "declare it with `leads-to`"});
  }
}

bool ObservedConnectors::SinkCommits::has_passed(const ledger::PartitionRecords& records,
                                                 ledger::RecordNumber number) const {
  if (!end_.sink_groups.contains(group_)) return false;
  const auto& offsets = end_.sink_groups.at(group_).committed;
  const auto committed = offsets.find(*kafka::parse_topic_partition(records.name));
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
    return ledger::pending("their offsets are not committed");
  // A sink that had read the truncated record at this offset may never have read this one.
  const auto replaced = fates.records()[number].replaces;
  const auto loss =
      fates[replaced] == ledger::Fate::lost ? fates.why_lost(replaced) : ledger::Outcome{};
  return loss.allowed_by.empty() ? ledger::Outcome{} : loss;
}

}  // namespace logquake::scenario::real
