#include "scenarios/real/ledger/connector_flows.h"

#include <algorithm>
#include <utility>

#include "models/connect/plugins/unmodelled.h"
#include "scenarios/common/database_users.h"
#include "scenarios/common/nodes.h"
#include "scenarios/connect/excuses.h"
#include "scenarios/connect/ledger/copy_flow.h"
#include "scenarios/connect/ledger/table_comparison.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/real/ledger/change_events.h"
#include "sim/base/ascii.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario::real {
namespace {

/// Null for a connector whose class has no model that could describe it.
const ledger::Server* server_of_connector(const PlacedConnector& connector,
                                          const ConnectorEnds& ends) {
  const auto login =
      connect::unmodelled_system(connector.config) ? std::nullopt : connector.login();
  if (!login) return nullptr;
  const auto address = Cluster(ends.plan.cluster).resolve_database(login->host_and_port);
  return address ? ends.databases.find(address->host) : nullptr;
}

class TableCopy {
 public:
  TableCopy(const SourceTable& source, const ChangeEvents& events, const PlacedConnector& sink,
            const ledger::Server& target, const ConnectorEnds& ends)
      : source_(source),
        events_(events),
        sink_(sink),
        target_(target),
        ends_(ends),
        table_(sink.table_of(source.topic)),
        comparison_{{.from = source.table, .to = table_, .key = "(several)"}} {}

  report::Flow flow() {
    report::Flow flow{"copy",
                      "table " + source_.name(),
                      "table " + table_,
                      "row",
                      {report::table_scope(source_.name()), report::table_scope(table_)}};
    const auto original = source_.server.contents(source_.table);
    const auto copy = target_.contents(without_server(table_)).value_or(ledger::TableContents{});
    flow.not_checked =
        !original || !target_.is_up() ? "a database server is down" : prepare(*original, copy);
    if (!flow.not_checked.empty()) return flow;
    const auto& keys = source_.server.history(source_.table).keys;
    std::vector<ledger::KeyedRow> rows;
    for (const auto& [key, history] : keys) {
      const auto row = original->rows.find(key);
      rows.push_back({&key, row == original->rows.end() ? nullptr : &row->second});
    }
    const auto compared =
        comparison_.compare(rows, copies_, ledger::TableComparison::Absent::nulls);
    flow.total = std::ssize(rows);
    auto each = compared.begin();  // the source's keys come first, in their order
    for (const auto& [key, history] : keys) ledger::count(flow, outcome_of(history, *each++));
    return flow;
  }

 private:
  using Column = ledger::Column;
  using Outcome = ledger::Outcome;

  /// Why the tables cannot be compared; empty if they can.
  std::string prepare(const ledger::TableContents& original, const ledger::TableContents& copy) {
    const auto columns = source_.server.key_columns(source_.table);
    if (columns.empty()) return "the source table has no primary key";
    if (auto why = ledger::why_no_rows(source_.connector, sink_); !why.empty()) return why;
    for (const auto* connector : {&source_.connector, &sink_})
      shape(comparison_.route, *connector, source_.topic);
    if (!comparison_.route.obscured.empty()) return comparison_.route.obscured;
    // How other types arrive depends on the connectors' versions, so they are left out.
    for (const auto& column : original.schema.columns) {
      comparison_.note_default(column);
      const auto& type = column.type;
      if ((type.kind > database::TypeKind::bigint && !database::is_text(type.kind)) ||
          type.native_name == "bool")
        comparison_.route.reshaped.insert(column.name);
    }
    return ledger::index_copies(comparison_, copy, columns, copies_);
  }

  Outcome outcome_of(const ledger::KeyHistory& history, const ledger::ComparedKey& row) const {
    using State = ledger::KeyState;
    const auto state = row.state;
    const auto fact = history.changes.empty() ? sim::EventId() : history.changes.back().fact;
    if (state == State::defaulted)
      return {Column::stale, excuses::default_for_null,
              "the converter replaces NULL with the column's default", fact};
    if (state == State::equal && row.copies.size() <= 1) return {};
    if (state == State::equal) {
      if (!history.older.empty())
        return {Column::duplicated, excuses::row_per_update,
                "each version of a row is inserted as a new row", fact};
      return {Column::duplicated,
              ends_.brokers.has_had_faults() ? excuses::at_least_once : causes::none,
              "a connector repeated them, and no key of the table prevents it", fact};
    }
    if (history.lost_commit) return *history.lost_commit;
    const bool is_polled = !source_.connector.is_log_based();
    if (is_polled && state == State::undeleted)
      return {Column::stale, excuses::unseen_delete, "a polling query does not see deletes", fact};
    if (is_polled && state == State::different &&
        lower_case(source_.connector.value("mode")) == "incrementing")
      return {Column::stale, excuses::unseen_update, "mode=incrementing does not see updates",
              fact};
    if (state == State::undeleted && lower_case(sink_.value("delete.enabled")) != "true")
      return {Column::lost, causes::no_deletes, "the sink deletes no rows", fact};
    const auto changed = history.changes.empty() ? Instant() : history.changes.back().at;
    if (changed < ends_.load_began && state == State::missing && !has_snapshot())
      return {Column::removed, causes::snapshot_mode,
              "they are older than the connector, which takes no snapshot", fact};
    if (const auto& damage = source_.server.log_damage(); damage && !is_polled) return *damage;
    if (events_.is_behind(changed)) return ledger::pending("the source has not sent them yet");
    if (is_sink_behind())
      return ledger::pending(format("sink {} has not committed all records yet", sink_.name));
    const auto* loss = events_.why_unread(row.key);
    if (loss != nullptr && loss->column == Column::lost)
      return {Column::lost, loss->allowed_by, "their topic lost records: " + loss->why, fact};
    if (state == State::undeleted && loss != nullptr)
      return {Column::stale, causes::expired_tombstone,
              "deleted rows stay in the target table, and compaction has removed tombstones", fact};
    if (const auto* own = target_.loss_of_copy(without_server(table_), row.key,
                                               source_.server.key_columns(source_.table).size()))
      return *own;
    if (is_polled && changed >= last_record())
      return ledger::pending("the source has not sent them yet");
    return {state == State::missing ? Column::lost : Column::stale, causes::none,
            "the sink has committed all records, and the table differs", fact};
  }

  bool has_snapshot() const {
    const auto mode = source_.connector.value("snapshot.mode");
    return mode != "never" && mode != "no_data" && mode != "schema_only";
  }

  Instant last_record() const {
    const auto& times = ends_.brokers.last_appends();
    return times.contains(source_.topic) ? times.at(source_.topic) : Instant();
  }

  bool is_sink_behind() const {
    const auto& end = ends_.brokers.end();
    const auto own = sink_.value("consumer.override.group.id");
    const auto group = end.sink_groups.find(own.empty() ? "connect-" + sink_.name : own);
    return group == end.sink_groups.end() || std::ranges::any_of(end.logs, [&](const auto& each) {
             const auto committed =
                 group->second.committed.find(*kafka::parse_topic_partition(each.first));
             const auto done =
                 committed == group->second.committed.end() ? 0 : committed->second.value();
             return topic_part(each.first) == source_.topic && done < each.second.visible_end();
           });
  }

  const SourceTable& source_;
  const ChangeEvents& events_;
  const PlacedConnector& sink_;
  const ledger::Server& target_;
  const ConnectorEnds& ends_;
  std::string table_;
  ledger::TableComparison comparison_;
  ledger::CopiesByKey copies_;
};

}  // namespace

std::vector<report::Flow> connector_flows(const ConnectorEnds& ends) {
  std::vector<PlacedConnector> connectors;
  for (const auto& body : ends.plan.operations.connectors)
    connectors.push_back(posted_connector(body, ends.plan.cluster));
  std::vector<report::Flow> flows;
  std::set<std::string> followed;
  for (const auto& connector : connectors) {
    const auto* server = connector.is_source() ? server_of_connector(connector, ends) : nullptr;
    if (server == nullptr || !connector.value("query").empty()) continue;
    for (const auto& table : server->table_names()) {
      const auto topic = connector.selects(table)
                             ? connector.topic_of(table.substr(table.find('.') + 1))
                             : std::nullopt;
      if (!topic) continue;
      const SourceTable source{connector, *server, table, *topic};
      const ChangeEvents events(source, ends);
      auto capture = events.flow();
      bool is_copied = false;
      for (const auto& sink : connectors) {
        const auto* target = sink.is_source() ? nullptr : server_of_connector(sink, ends);
        if (target == nullptr || !sink.reads(*topic) || sink.table_of(*topic).empty()) continue;
        flows.push_back(TableCopy(source, events, sink, *target, ends).flow());
        followed.insert(sink.name);
        is_copied = is_copied || flows.back().not_checked.empty();
      }
      followed.insert(connector.name);
      // What matters of a table that is copied is its copy.
      for (auto& cause : capture.causes)
        cause.is_upstream |= is_copied && cause.harm == report::Harm::duplicates;
      if (!is_copied || capture.not_checked.empty()) flows.push_back(std::move(capture));
    }
  }
  for (const auto& connector : connectors) {
    if (followed.contains(connector.name)) continue;
    // As for a real consumer, only a `leads-to` knows what it is to do.
    flows.push_back({.kind = ends.plan.leads_to.empty() ? "sink" : "outside",
                     .from = "connector " + connector.name,
                     .to = "what it writes",
                     .unit = "record",
                     .not_checked = "only tables are followed through connectors by themselves; "
                                    "declare it with `leads-to`"});
  }
  return flows;
}

}  // namespace logquake::scenario::real
