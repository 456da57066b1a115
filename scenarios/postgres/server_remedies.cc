#include "scenarios/postgres/server_remedies.h"

#include <algorithm>

#include "scenarios/common/section.h"
#include "scenarios/database/excuses.h"
#include "scenarios/database/plan/postgres_reader.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

using remedies::has_cause;
using remedies::Section;

struct Primary {
  Section conf;
  std::int64_t disk_size = 0;
  std::vector<std::pair<std::string, Section>> standbys{};
};

std::map<std::string, Primary> primaries_in(const Value& document) {
  std::map<std::string, Primary> primaries;
  std::set<std::string> servers;
  for (const auto& table : remedies::sections(document, "database")) {
    const auto node = table.key("server", "database-1");
    servers.insert(node);
    if (table.text_key != "postgresql_conf") continue;
    auto& primary = primaries.try_emplace(node, Primary{table}).first->second;
    if (!table.key("postgresql_conf").empty()) primary.conf = table;
    primary.disk_size = std::max(primary.disk_size, disk_size_in(table.key("disk_size")));
  }
  for (const auto& table : remedies::sections(document, "replica")) {
    const auto node = table.key("server", format("database-{}", servers.size() + 1));
    servers.insert(node);
    if (const auto primary = primaries.find(table.key("of", "database-1"));
        primary != primaries.end())
      primary->second.standbys.emplace_back(node, table);
  }
  return primaries;
}

std::string any_of_standbys(const Primary& primary, std::size_t count) {
  std::string names;
  for (const auto& [name, conf] : primary.standbys)
    names += format("{}\"{}\"", names.empty() ? "" : ", ", name);
  return names.empty() ? "''" : format("'ANY {} ({})'", count, names);
}

void add_server_remedies(const Primary& primary, const Symptom& symptom, std::vector<Remedy>& all) {
  const auto& conf = primary.conf;
  const auto set = [&](const char* name, const std::string& value, const Phrase& price) {
    conf.set(all.emplace_back(), name, value);
    all.back().note = price;
  };
  if (has_cause(symptom, {excuses::pg_asynchronous_commit}) && conf.has("synchronous_commit"))
    set("synchronous_commit", "on", Phrase("Each commit then waits for a flush of the WAL."));
  if (has_cause(symptom, {excuses::pg_fsync_off}) && conf.has("fsync"))
    set("fsync", "on", Phrase("Each flush of the WAL then waits for the disk."));
  // One is enough if the failover picks the standby with the most WAL.
  for (const auto count : std::set<std::size_t>{1, primary.standbys.size()}) {
    if (!has_cause(symptom, {excuses::pg_lagging_standby}) || primary.standbys.empty()) break;
    set("synchronous_standby_names", any_of_standbys(primary, count),
        Phrase("Commits then wait, without a timeout, while too few standbys are up (N-PG20)."));
    if (conf.has("synchronous_commit") && conf.value("synchronous_commit") != "remote_apply")
      conf.set(all.back(), "synchronous_commit", "on");
  }
  if (has_cause(symptom, {excuses::pg_synchronous_wait}) && conf.has("synchronous_standby_names"))
    set("synchronous_standby_names", any_of_standbys(primary, 1),
        Phrase(
            "A failover must then promote the standby that has the most WAL, or it loses commits "
            "(N-PG3)."));
  const auto share = [&primary](int part) {
    return format("{}MB", std::max<std::int64_t>(primary.disk_size / part >> 20, 1));
  };
  if (has_cause(symptom, {excuses::pg_small_disk}) && primary.disk_size > 0)
    set("max_wal_size", share(4), Phrase("Checkpoints are then more frequent."));
  if (has_cause(symptom, {excuses::pg_slot_fills_disk}) && primary.disk_size > 0) {
    set("max_slot_wal_keep_size", share(3),
        Phrase("A slot that falls further behind is then invalidated, and its reader needs a new "
               "snapshot "
               "(N-PG8)."));
    all.back().is_last_resort = true;
  }
  if (has_cause(symptom, {excuses::pg_removed_wal})) {
    all.emplace_back().note =
        Phrase("A standby that stays away then fills the primary's disk (N-PG7).");
    int number = 0;
    for (const auto& [name, standby] : primary.standbys) {
      if (!standby.has("primary_slot_name"))
        standby.set(all.back(), "primary_slot_name", format("standby_{}", ++number));
    }
  }
}

}  // namespace

std::vector<Remedy> postgres_server_remedies(const Value& document, const Symptom& symptom) {
  std::vector<Remedy> all;
  for (const auto& [name, primary] : primaries_in(document))
    add_server_remedies(primary, symptom, all);
  return all;
}

const char* postgres_server_explanation(const Symptom& symptom) {
  if (has_cause(symptom, {excuses::pg_asynchronous_commit}))
    return "Look for synchronous_commit=off in SET, ALTER SYSTEM, ALTER ROLE and ALTER DATABASE "
           "too: they override postgresql.conf.";
  if (has_cause(symptom, {excuses::pg_no_replica_identity}))
    return "Give the table a primary key, or REPLICA IDENTITY FULL, which writes more WAL; or take "
           "it out of the publication.";
  if (has_cause(symptom, {excuses::pg_synchronous_wait}))
    return "With one synchronous standby, commits stop whenever it does. Add another, and name "
           "both: 'ANY 1 (a, b)'.";
  if (has_cause(symptom, {excuses::pg_commit_after_error}))
    return "An error aborts the whole transaction. Retry it, avoid the error with ON CONFLICT, or "
           "roll back to a savepoint, which costs a round trip.";
  if (has_cause(symptom, {excuses::pg_diverged_standby}))
    return "Promote the standby that has the most WAL, or run pg_rewind on the others.";
  return nullptr;
}

}  // namespace logquake::scenario
