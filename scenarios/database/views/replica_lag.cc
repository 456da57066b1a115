#include "scenarios/database/views/replica_lag.h"

#include <algorithm>

#include "scenarios/database/excuses.h"
#include "sim/base/phrase.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

void ReplicaLag::on_fact(const sim::TraceEvent& event) {
  as_primary(event);
  as_replica(event);
  damage_.on_fact(event);
}

void ReplicaLag::as_primary(const sim::TraceEvent& event) {
  const auto spoil = [&](const Phrase& why, const scenario::Excuse& entry) {
    auto& unsound = of(event).log_is_unsound;
    if (!unsound)
      unsound = Excuse{Phrase("{} {}", event.node_name, why), std::string(entry.clause), &entry};
  };
  if (const auto* group = event.as<database::GroupLogged>()) {
    of(event).logged.push_back(group->gtid);
  } else if (const auto* summed = event.as<database::TablesSummed>()) {
    of(event).survives_crashes = summed->flush_log_at_commit != 0;
    of(event).survives_power_losses = summed->flush_log_at_commit == 1 && summed->sync_binlog == 1;
  } else if (const auto* opened = event.as<database::LogOpened>()) {
    auto& logged = of(event).logged;
    if (opened->why != "start" && !logged.empty())
      spoil(Phrase("reset its binary log"), excuses::reset_binary_log);
    if (opened->why == "start" && !of(event).survives_crashes)
      spoil(Phrase("crashed with innodb_flush_log_at_trx_commit=0"), excuses::unsynced_commit);
    if (damage_.has_struck(event.node_name))
      spoil(Phrase("has a damaged disk"), excuses::damaged_database_disk);
    while (!logged.empty() && logged.back() != opened->gtid) logged.pop_back();
  } else if (event.as<sim::NodeLostPower>() != nullptr) {
    if (!of(event).survives_power_losses)
      spoil(Phrase("lost power and does not sync its logs at every commit"),
            excuses::unsynced_commit);
  } else if (event.as<database::ChangeUnlogged>() != nullptr) {
    spoil(Phrase("has changes that are not in its binary log"), excuses::unlogged_change);
  }
}

void ReplicaLag::as_replica(const sim::TraceEvent& event) {
  const auto part = [&](const Phrase& why, const scenario::Excuse& entry) {
    auto& own = of(event).has_its_own;
    if (!own)
      own = Excuse{Phrase("{} {}", event.node_name, why), std::string(entry.clause), &entry};
  };
  if (const auto* steered = event.as<database::ReplicaSteered>()) {
    Server& replica = of(event);
    const bool is_new = replica.primary != steered->primary && !steered->primary.empty();
    if (is_new && (!replica.logged.empty() || !steered->position.empty()))
      part(Phrase("had data before it started replicating from {}", steered->primary),
           excuses::earlier_data);
    if (steered->moved) part(Phrase("had its position set manually"), excuses::edited_replica);
    if (damage_.has_struck(event.node_name))
      part(Phrase("has a damaged disk"), excuses::damaged_database_disk);
    replica.primary = steered->primary;
    replica.position = steered->position;
    replica.runs = steered->runs;
    if (!replica.runs) replica.trouble.clear();  // STOP SLAVE is the reason from now on
  } else if (const auto* applied = event.as<database::GroupApplied>()) {
    of(event).position = applied->gtid;
    of(event).trouble.clear();
    if (applied->skipped)
      part(Phrase("has skipped GTID {}", applied->gtid), excuses::edited_replica);
  } else if (const auto* summed = event.as<database::ReplicaSummed>()) {
    of(event).summed_at = summed->position;
  } else if (const auto* failed = event.as<database::ReplicaFailed>()) {
    of(event).trouble = failed->message;
    if (failed->stops) of(event).runs = false;
  } else if (event.as<database::ReplicaWritten>() != nullptr) {
    part(Phrase("was written to directly"), excuses::edited_replica);
  }
}

std::optional<ReplicaLag::Excuse> ReplicaLag::excuse(const std::string& replica) const {
  const Server& own = servers_.at(replica);
  const auto primary = servers_.find(own.primary);
  if (own.has_its_own || primary == servers_.end()) return own.has_its_own;
  return primary->second.log_is_unsound ? primary->second.log_is_unsound
                                        : primary->second.has_its_own;
}

std::int64_t ReplicaLag::behind(const std::string& primary, const std::string& position) const {
  const auto server = servers_.find(primary);
  if (server == servers_.end()) return 0;
  const auto& logged = server->second.logged;
  return std::find(logged.rbegin(), logged.rend(), position) - logged.rbegin();
}

std::vector<std::pair<std::string, Phrase>> ReplicaLag::lagging(
    const std::set<std::string>& except) const {
  std::vector<std::pair<std::string, Phrase>> lines;
  for (const auto& [name, replica] : servers_) {
    if (!replica.runs || except.contains(name)) continue;
    const std::int64_t groups = behind(replica.primary, replica.position);
    // Of a log that has lost its end a replica may be ahead for good.
    const bool is_lost = groups > 0 && excuse(name) &&
                         groups == std::ssize(servers_.at(replica.primary).logged) &&
                         !replica.position.empty();
    if (groups > 0 && !is_lost) {
      lines.emplace_back(Phrase("{} has a replication lag of {} transactions behind {}", name,
                                groups, replica.primary),
                         replica.trouble);
    } else if (replica.summed_at != replica.position && !replica.position.empty()) {
      lines.emplace_back(Phrase("{} has not yet been compared with {}", name, replica.primary), "");
    }
  }
  return lines;
}

}  // namespace logquake::scenario
