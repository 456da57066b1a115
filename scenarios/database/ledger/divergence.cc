#include "scenarios/database/ledger/divergence.h"

#include <algorithm>

#include "models/database/replication_facts.h"
#include "scenarios/database/excuses.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::ledger {

void Divergence::on_fact(const sim::TraceEvent& event) {
  const auto own = [&]() -> Edits& { return edits_[std::string(event.node_name)]; };
  if (const auto* written = event.as<database::ReplicaWritten>()) {
    own().local.insert(written->commit.value());
  } else if (const auto* unlogged = event.as<database::ChangeUnlogged>()) {
    own().unlogged.insert(unlogged->commit.value());
  } else if (const auto* applied = event.as<database::GroupApplied>()) {
    if (applied->skipped) own().skipped.insert(applied->gtid);
  } else if (const auto* logged = event.as<database::GroupLogged>()) {
    own().last_logged = logged->gtid;
  } else if (const auto* wiped = event.as<sim::NodeLostDisk>()) {
    auto& edits = edits_[wiped->node];
    edits.lost_ends.insert(edits.last_logged);
  } else if (const auto* steered = event.as<database::ReplicaSteered>()) {
    const bool had_data = !own().last_logged.empty() || !steered->position.empty();
    if (steered->moved || (had_data && own().primary != steered->primary))
      own().positioned = event.id;
    own().primary = steered->primary;
  }
}

const Divergence::Edits& Divergence::edits_of(const Server& server) const {
  return edits_.contains(server.name()) ? edits_.at(server.name()) : none_;
}

Divergence::Table Divergence::rows_of(const std::string& table, const Server& primary,
                                      const Server& replica) const {
  const auto& edits = edits_of(replica);
  const auto& original = primary.history(table).keys;
  const auto earlier = Phrase("they were written before {} got its position in the log of {}",
                              replica.name(), primary.name());
  Table found;
  for (const auto& [key, row] : original) {
    for (const auto& change : row.changes) {
      const auto* group = primary.group_of(change.commit);
      const auto reaches = [&](const std::string& end) {
        return !primary.is_logged_after(change.commit, end);
      };
      if (edits_of(primary).unlogged.contains(change.commit)) {
        found.rows[key] = Phrase("{} has changes that are not in its binary log", primary.name());
      } else if (group != nullptr && edits.skipped.contains(group->gtid)) {
        found.rows[key] = Phrase("{} has skipped GTID {}", replica.name(), group->gtid);
      } else if (const auto* damage = primary.log_damage(change)) {
        found.rows[key] = damage->why;
      } else if (group != nullptr && std::ranges::any_of(edits_of(primary).lost_ends, reaches)) {
        found.rows[key] = Phrase("{} lost its disk, and used their GTIDs again", primary.name());
      } else if (change.fact < edits.positioned) {
        found.rows[key] = earlier;
      }
    }
    if (row.lost_commit && !row.lost_commit->allowed_by.empty())
      found.rows[key] = row.lost_commit->why;
  }
  const bool has_lost_data = primary.has_log_damage() || primary.last_loss();
  for (const auto& [key, row] : replica.history(table).keys) {
    for (const auto& change : row.changes) {
      if (change.fact < edits.positioned) found.rows.emplace(key, earlier);
      if (edits.local.contains(change.commit))
        found.rows[key] = Phrase("{} was written to directly", replica.name());
    }
    if (const auto& lost = row.lost_commit;
        lost && (lost->allowed_by.is(causes::lost_disk) || lost->allowed_by.is(causes::disk_fault)))
      found.rows.emplace(key, lost->why);
    // A replica can get a transaction before the primary has completed its commit.
    if (has_lost_data &&
        row.changes.size() > (original.contains(key) ? original.at(key).changes.size() : 0))
      found.rows.emplace(key, Phrase("{} lost commits that it had replicated", primary.name()));
  }
  const auto& copy = replica.history(table);
  const auto& source = primary.history(table);
  if (edits.local.contains(0) && (copy.was_emptied || copy.was_redefined)) {
    found.whole = Phrase("{} was written to directly", replica.name());
  } else if ((source.columns != copy.columns || source.was_emptied || copy.was_emptied) &&
             (has_lost_data || !edits.skipped.empty() || edits_of(primary).unlogged.contains(0))) {
    found.whole = Phrase("{} and {} did not run the same DDL", primary.name(), replica.name());
  }
  // Without a primary key the rows of two servers cannot be told apart.
  if (primary.key_columns(table).empty() && !found.rows.empty())
    found.whole = found.rows.begin()->second;
  return found;
}

}  // namespace logquake::scenario::ledger
