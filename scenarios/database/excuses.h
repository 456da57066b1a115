// The excuses of databases and their replicas. See docs/invariants.md.
#pragma once

#include <array>

#include "harness/scenario/excuse.h"
#include "scenarios/common/cause.h"

namespace logquake::scenario::excuses {

using report::Harm;

inline constexpr Excuse unsynced_commit{
    .name = "database.unsynced-commit",
    .clause = "C-DB-62",
    .allowed_by = "innodb_flush_log_at_trx_commit or sync_binlog other than 1",
    .when = "a server that does not sync every commit crashed or lost power",
    .covers = "its last commits; the tables of its replicas, from then on",
    .harms = {Harm::loss, Harm::divergence}};
inline constexpr Excuse damaged_database_disk{
    .name = "database.damaged-disk",
    .clause = "C-DB-62 (precondition: a disk that keeps what was synced)",
    .allowed_by = "a damaged disk",
    .when = "a server's disk was lost or damaged",
    .covers = "the tables of that server and of its replicas, from then on",
    .harms = {Harm::loss, Harm::divergence}};
inline constexpr Excuse vanished_client{
    .name = "database.vanished-client",
    .clause = "C-DB-91",
    .allowed_by = "power loss of a client",
    .when = "a client lost power while its transaction held locks",
    .covers = "statements that waited for those locks",
    .harms = {Harm::outage}};
inline constexpr Excuse purged_binary_log{
    .name = "replica.purged-binary-log",
    .clause = "C-DB-64 (a purged binary log)",
    .allowed_by = "a purged binary log",
    .when = "the primary no longer has the replica's position",
    .covers = "that stop of the I/O thread",
    .harms = {Harm::divergence}};
inline constexpr Excuse reset_binary_log{.name = "replica.reset-binary-log",
                                         .clause = "C-DB-64",
                                         .allowed_by = "RESET MASTER",
                                         .when = "the primary's binary log was reset",
                                         .covers = "the tables of its replicas, from then on",
                                         .harms = {Harm::divergence}};
inline constexpr Excuse late_log_request{
    .name = "replica.late-log-request",
    .clause = "C-DB-70 (an older request for the log that comes late)",
    .allowed_by = "a delayed request",
    .when = "a replica's delayed request for the binary log displaced its newer one",
    .covers = "one stop of that replica's I/O thread",
    .harms = {Harm::divergence}};
inline constexpr Excuse lock_wait{.name = "replica.lock-wait",
                                  .clause = "C-DB-71 (slave_transaction_retries)",
                                  .allowed_by = "slave_transaction_retries",
                                  .when = "the SQL thread gave up waiting for a lock",
                                  .covers = "that stop of the SQL thread",
                                  .harms = {Harm::divergence}};
inline constexpr Excuse edited_replica{
    .name = "replica.edited",
    .clause = "C-DB-71",
    .allowed_by = "an operator's change to a replica",
    .when =
        "a replica was written to directly, skipped a transaction or had its position set manually",
    .covers = "the tables of that replica and of its replicas, from then on",
    .harms = {Harm::divergence}};
inline constexpr Excuse semi_sync_timeout{.name = "replica.semi-sync-timeout",
                                          .clause = "C-DB-72 (rpl_semi_sync_master_timeout)",
                                          .allowed_by = "rpl_semi_sync_master_timeout",
                                          .when = "no replica acknowledged a commit in time",
                                          .covers = "the switch to asynchronous replication",
                                          .harms = {Harm::divergence}};
inline constexpr Excuse lagging_failover{
    .name = "replica.lagging-failover",
    .clause = "C-DB-73 (a failover to a replica that lags)",
    .allowed_by = "failover to a lagging replica",
    .when = "a replica was promoted before it had applied everything",
    .covers = "the transactions that it had not applied",
    .harms = {Harm::loss}};
inline constexpr Excuse earlier_data{
    .name = "replica.earlier-data",
    .clause = "C-DB-73",
    .allowed_by = "CHANGE MASTER on a server with data",
    .when = "a server had data before it started replicating from its primary",
    .covers = "the tables of that replica and of its replicas, from then on",
    .harms = {Harm::divergence}};

inline constexpr Excuse unlogged_change{
    .name = "cdc.unlogged-change",
    .clause = "C-DBZ-59 (sql_log_bin=0)",
    .allowed_by = "sql_log_bin=0",
    .when = "a session changed data without writing to the binary log",
    .covers =
        "the rows that it changed; the tables of that server and of its replicas, from then on",
    .harms = {Harm::loss, Harm::divergence}};

inline constexpr std::array of_databases{
    &unlogged_change,   &unsynced_commit,   &damaged_database_disk, &vanished_client,
    &purged_binary_log, &reset_binary_log,  &late_log_request,      &lock_wait,
    &edited_replica,    &semi_sync_timeout, &lagging_failover,      &earlier_data};

}  // namespace logquake::scenario::excuses

// Causes that only the ledger names.
namespace logquake::scenario::causes {

inline constexpr CauseEntry unsynced_redo_log{"database.unsynced-redo-log",
                                              "innodb_flush_log_at_trx_commit"};
inline constexpr CauseEntry unsynced_binary_log{"database.unsynced-binary-log", "sync_binlog"};
inline constexpr CauseEntry disk_fault{"database.disk-fault", "a disk fault"};
inline constexpr CauseEntry reset_log{"database.reset-log", "a reset of the binary log"};
inline constexpr CauseEntry lost_disk{"database.lost-disk", "a lost disk"};
inline constexpr CauseEntry promoted_laggard{"database.promoted-laggard",
                                             "a failover to a lagging replica"};
inline constexpr CauseEntry stopped_replica{"database.stopped-replica", "STOP SLAVE"};
inline constexpr CauseEntry failed_replica{"database.failed-replica",
                                           "replication that stopped with an error"};
inline constexpr CauseEntry diverged_replica{"database.diverged-replica",
                                             "a replica that diverged from its primary"};
inline constexpr CauseEntry unlogged_updates{"database.unlogged-updates", "log_slave_updates=OFF"};

}  // namespace logquake::scenario::causes
