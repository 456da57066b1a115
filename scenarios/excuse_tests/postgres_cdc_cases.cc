// The excuses of Debezium's PostgreSQL connector. Source: docs/spec/postgres.md, 5.2.
#include "models/connect/cdc_postgres/wal_facts.h"
#include "models/connect/facts.h"
#include "models/postgres/facts.h"
#include "scenarios/excuse_tests/excuse_case.h"

namespace logquake::scenario::excuse_tests {
namespace {

template <void (*change)(postgres::LoggedChange&)>
NearMiss with_logged() {
  return with<postgres::CommitLogged>([](auto& fact) {
    auto changes = *fact.changes;
    for (auto& each : changes) change(each);
    fact.changes = std::make_shared<const std::vector<postgres::LoggedChange>>(std::move(changes));
  });
}
void as_published(postgres::LoggedChange& change) { change.publications = {"dbz_publication"}; }
void as_whole_row(postgres::LoggedChange& change) { change.replica_identity = 'f'; }

NearMiss with_offset_of_a_change() {
  return with<connect::SlotChosen>([](auto& fact) {
    if (const auto at = fact.offset.find("COMMIT"); at != std::string::npos)
      fact.offset.replace(at, 6, "INSERT");
  });
}
NearMiss with_offset_of_a_commit() {
  return with<connect::SlotChosen>([](auto& fact) {
    if (const auto at = fact.offset.find("INSERT"); at != std::string::npos)
      fact.offset.replace(at, 6, "COMMIT");
  });
}

}  // namespace

std::vector<ExcuseCase> postgres_cdc_cases() {
  const std::string inputs = "../platform/testdata/postgres-cdc/";
  return {
      {"cdc.slot-not-on-standby", {"pg-failover"}, with<postgres::Promoted>([](auto& fact) {
         fact.slots = {"debezium"};
       })},
      {"cdc.ahead-of-standby",
       {inputs + "offset-beyond-the-fork"},
       with<postgres::Promoted>([](auto& fact) { fact.fork *= 2; })},
      {"cdc.held-for-standby",
       {"pg-outbox",
        1,
        {"database.0.postgresql_conf/synchronized_standby_slots=nobody",
         "connector.0.json/slot.failover=true", "connector.0.json/heartbeat.interval.ms=0",
         "settle=30s", "fault=[]"}},
       {.sets = {"connector.0.json/heartbeat.interval.ms=0"},
        .defect = "cdc.skip-lower-lsns",
        .runs_again = true,
        .scenario = "pg-outbox"}},
      {"cdc.lost-wal", {inputs + "fsync-off"}, with<postgres::Started>([](auto& fact) {
         fact.fsync = true;
       })},
      {"cdc.dropped-slot", {inputs + "dropped-slot"}, without<postgres::SlotDropped>()},
      {"cdc.invalidated-slot", {inputs + "invalidated-slot"}, without<postgres::SlotLost>()},
      {"cdc.shared-slot",
       {inputs + "shared-slot"},
       without<connect::LsnConfirmed, connect::SlotUnavailable>()},
      {"cdc.unpublished-table",
       {"pg-two-connectors", 1, {"connector.1.json/slot.name=orders"}},
       with_logged<as_published>()},
      {"cdc.toast-placeholder", {"pg-large-documents"}, with_logged<as_whole_row>()},
      {"cdc.shared-lsn", {inputs + "restart-within-a-copy"}, with_offset_of_a_commit()},
      {"cdc.commit-offset", {"pg-outbox"}, with_offset_of_a_change()},
      {"cdc.early-resume",
       {inputs + "early-resume"},
       with<connect::ResumePositionFound>([](auto& fact) { --fact.resume; })},
      {"cdc.invisible-commit",
       {"pg-interrupted-snapshot"},
       with<connect::SlotChosen>([](auto& fact) { fact.is_new = true; })},
      {"cdc.skipped-truncate",
       {inputs + "truncate"},
       with<connect::ConnectorConfigured>(
           [](auto& fact) { fact.config["skipped.operations"] = "none"; })},
  };
}

}  // namespace logquake::scenario::excuse_tests
