#include "scenarios/database/ledger/replica_flows.h"

#include <algorithm>
#include <set>

#include "models/database/replication_facts.h"
#include "models/database/values/sql_error.h"
#include "scenarios/database/excuses.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::ledger {

void ReplicaFlows::on_fact(const sim::TraceEvent& event) {
  lag_.on_fact(event);
  divergence_.on_fact(event);
  measure(event);
  if (const auto* steered = event.as<database::ReplicaSteered>()) {
    const std::string replica(event.node_name);
    if (!steered->runs) stops_[replica] = event.id;
    if (!steered->primary.empty()) {
      primaries_[replica] = steered->primary;
    } else if (primaries_.contains(replica)) {
      promote(replica, steered->position, event.id);
    }
  } else if (const auto* failed = event.as<database::ReplicaFailed>()) {
    errors_[std::string(event.node_name)] = failed->number;
    if (failed->stops) stops_[std::string(event.node_name)] = event.id;
  }
}

void ReplicaFlows::measure(const sim::TraceEvent& event) {
  if (const auto* logged = event.as<database::GroupLogged>()) {
    for (const auto& [replica, primary] : primaries_) {
      if (primary == event.node_name) links_[{primary, replica}].unapplied[logged->gtid] = event.at;
    }
  } else if (const auto* applied = event.as<database::GroupApplied>()) {
    for (auto& [ends, link] : links_) {
      if (ends.second != event.node_name) continue;
      if (const auto began = link.unapplied.extract(applied->gtid))
        link.meter.succeeded(began.mapped(), event.at);
    }
  }
}

std::vector<report::Timing> ReplicaFlows::timings(Instant now) const {
  std::vector<report::Timing> all;
  for (const auto& [ends, link] : links_) {
    auto meter = link.meter;
    const auto& replica = lag_->servers().at(ends.second);
    if (replica.primary == ends.first && lag_->behind(replica.primary, replica.position) > 0) {
      for (const auto& [gtid, began] : link.unapplied) meter.waited(began, now);
    }
    all.push_back(meter.timing(ends.first, ends.second, {ends.second}));
  }
  return all;
}

// From here on the two servers differ by design, so the flow is closed now.
void ReplicaFlows::promote(const std::string& replica, const std::string& position,
                           sim::EventId fact) {
  const auto* primary = databases_.find(primaries_.extract(replica).mapped());
  if (primary == nullptr) return;
  const auto [rows, missing] = primary->logged_rows(position);
  report::Flow flow{.kind = report::PipelineStage::replicate,
                    .from = primary->name(),
                    .to = Phrase("{} (promoted)", replica),
                    .unit = "committed row change",
                    .scopes = primary->commit_flow().scopes,
                    .total = rows};
  count(flow, {}, rows - missing);
  count(flow,
        {Column::lost, causes::promoted_laggard,
         Phrase("{} was promoted before it had applied them", replica), fact},
        missing);
  failovers_.push_back(std::move(flow));
}

bool ReplicaFlows::was_replaced(const std::string& server) const {
  return std::ranges::count(failovers_, server, &report::Flow::from) > 0;
}

std::vector<report::Flow> ReplicaFlows::flows(bool has_settled) const {
  auto flows = failovers_;
  for (const auto& [name, primary_name] : primaries_) {
    const auto* primary = databases_.find(primary_name);
    const auto* replica = databases_.find(name);
    if (primary != nullptr && replica != nullptr)
      flows.push_back(compare(*primary, *replica, has_settled));
  }
  return flows;
}

report::Flow ReplicaFlows::compare(const Server& primary, const Server& replica,
                                   bool has_settled) const {
  report::Flow flow{.kind = report::PipelineStage::replicate,
                    .from = primary.name(),
                    .to = replica.name(),
                    .unit = "row"};
  for (const auto& name : primary.table_names()) flow.scopes.push_back(report::table_scope(name));
  if (!primary.engine() || !replica.engine()) {
    flow.not_checked = Phrase("{} is down", (primary.engine() ? replica : primary).name());
    return flow;
  }
  for (const auto& name : primary.table_names()) {
    const auto table = primary.contents(name).value_or(TableContents{});
    auto copy = replica.contents(name).value_or(TableContents{}).rows;
    // Without a primary key each server numbers the rows itself: they are matched by content.
    std::multiset<std::string> unkeyed;
    if (table.schema.primary_key() == nullptr) {
      for (const auto& [key, row] : std::exchange(copy, {})) unkeyed.insert(to_text(row));
    }
    const auto& history = primary.history(name);
    const auto& copied = replica.history(name);
    const auto is_behind = [&](const auto& row) {
      return is_unapplied(primary, replica.name(), row.second);
    };
    const bool is_all_behind =
        history.columns != copied.columns || history.last_emptied > copied.last_emptied ||
        (table.schema.primary_key() == nullptr && std::ranges::any_of(history.keys, is_behind));
    const auto diverged = divergence_.rows_of(name, primary, replica);
    const auto why = [&](const std::string& key, Column column) {
      if (!has_settled) return pending(Phrase("{} has not applied them yet", replica.name()));
      const auto row = history.keys.find(key);
      auto outcome = why_different(
          replica.name(), is_all_behind || (row != history.keys.end() && is_behind(*row)),
          diverged.rows.contains(key) ? Phrase(diverged.rows.at(key)) : diverged.whole);
      if (outcome.column == Column::lost) outcome.column = column;
      return outcome;
    };
    for (const auto& [key, row] : table.rows) {
      const auto own = copy.extract(key);
      const bool is_equal = own ? own.mapped() == row : !unkeyed.extract(to_text(row)).empty();
      count(flow, is_equal ? Outcome{} : why(key, own ? Column::stale : Column::lost));
    }
    for (const auto& [key, row] : copy) count(flow, why(key, Column::stale));
    count(flow, why({}, Column::stale), std::ssize(unkeyed));
    const auto extra = std::ssize(copy) + std::ssize(unkeyed);
    flow.total += std::ssize(table.rows) + extra;
  }
  return flow;
}

bool ReplicaFlows::is_unapplied(const Server& primary, const std::string& replica,
                                const KeyHistory& row) const {
  const auto& state = lag_->servers().at(replica);
  return std::ranges::any_of(row.changes, [&](const KeyChange& change) {
    return primary.is_logged_after(change.commit, state.position) ||
           (!state.runs && stops_.contains(replica) && change.fact > stops_.at(replica));
  });
}

Outcome ReplicaFlows::why_different(const std::string& replica, bool is_behind,
                                    const Phrase& diverged) const {
  const auto& state = lag_->servers().at(replica);
  const auto excuse = lag_->excuse(replica);
  const auto stop = stops_.find(replica);
  const auto fact = stop == stops_.end() ? sim::EventId() : stop->second;
  if (is_behind && !state.runs && state.trouble.empty())
    return {Column::lost, causes::stopped_replica,
            Phrase("replication was stopped and not started again"), fact};
  if (is_behind && !state.runs) {
    // The primary may refuse a replica for many reasons, but a row only conflicts after a divergence.
    constexpr auto refused =
        static_cast<std::int32_t>(database::SqlErrorCode::cannot_read_binary_log);
    const auto error = errors_.find(replica);
    const bool is_explained = excuse || (error != errors_.end() && error->second == refused);
    return {Column::lost, is_explained ? causes::failed_replica : causes::none, state.trouble,
            fact};
  }
  if (excuse && !diverged.empty()) return {Column::lost, causes::diverged_replica, diverged};
  if (state.runs && lag_->behind(state.primary, state.position) > 0)
    return pending(Phrase("{} has not applied them yet", replica));
  return {Column::lost, causes::none,
          Phrase("the replica has applied their transactions but still differs")};
}

}  // namespace logquake::scenario::ledger
