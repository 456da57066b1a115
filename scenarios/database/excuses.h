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

// PostgreSQL's are here too, because the ledger and the connectors' remedies name them.
inline constexpr Excuse pg_asynchronous_commit{
    .name = "postgres.asynchronous-commit",
    .clause = "PG-WAL-4",
    .allowed_by = "synchronous_commit=off",
    .when = "a server went down before its WAL writer had flushed",
    .covers = "the asynchronous commits after the last flush",
    .harms = {Harm::loss}};
inline constexpr Excuse pg_fsync_off{
    .name = "postgres.fsync-off",
    .clause = "PG-WAL-5",
    .allowed_by = "fsync=off",
    .when = "a server lost power with WAL that it had not synced",
    .covers = "the commits in that WAL; its slots and standbys, from then on",
    .harms = {Harm::loss, Harm::divergence, Harm::outage}};
inline constexpr Excuse pg_lagging_standby{
    .name = "postgres.lagging-standby",
    .clause = "PG-REP-5",
    .allowed_by = "failover to a lagging standby",
    .when = "a standby was promoted before it had received all WAL",
    .covers = "the commits that it had not flushed",
    .harms = {Harm::loss}};
inline constexpr Excuse pg_slot_fills_disk{
    .name = "postgres.slot-fills-disk",
    .clause = "PG-WAL-8",
    .allowed_by = "a replication slot that does not advance",
    .when = "the WAL from a slot's restart_lsn on filled the disk",
    .covers = "the server staying down, and the work that needs it",
    .harms = {Harm::outage}};
inline constexpr Excuse pg_small_disk{
    .name = "postgres.small-disk",
    .clause = "PG-WAL-7",
    .allowed_by = "a disk too small for max_wal_size and wal_keep_size",
    .when = "the WAL since the last checkpoints filled the disk",
    .covers = "the server staying down, and the work that needs it",
    .harms = {Harm::outage}};
inline constexpr Excuse pg_no_replica_identity{
    .name = "postgres.no-replica-identity",
    .clause = "PG-OUT-4",
    .allowed_by = "a published table without a replica identity",
    .when = "a published table has neither a primary key nor REPLICA IDENTITY FULL",
    .covers = "its UPDATE and DELETE statements",
    .harms = {Harm::outage}};
inline constexpr Excuse pg_synchronous_wait{
    .name = "postgres.synchronous-wait",
    .clause = "PG-REP-3",
    .allowed_by = "synchronous_standby_names",
    .when = "a synchronous standby was struck by a fault, is delayed or does not exist",
    .covers = "the commits that waited for it",
    .harms = {Harm::outage}};
inline constexpr Excuse pg_commit_after_error{
    .name = "postgres.commit-after-error",
    .clause = "PG-TXN-4",
    .allowed_by = "COMMIT after an ignored error",
    .when = "a client sent COMMIT in a transaction that an error had aborted",
    .covers = "the changes of that transaction",
    .harms = {Harm::loss}};
inline constexpr Excuse pg_removed_wal{
    .name = "postgres.removed-wal",
    .clause = "PG-REP-1",
    .allowed_by = "a standby without a replication slot",
    .when = "the primary lacks a standby's slot, or WAL that it had not received",
    .covers = "that standby, from then on",
    .harms = {Harm::divergence}};
inline constexpr Excuse pg_diverged_standby{
    .name = "postgres.diverged-standby",
    .clause = "PG-REP-5",
    .allowed_by = "promotion of a standby that was behind another",
    .when = "a standby has WAL beyond the point at which another was promoted",
    .covers = "that standby, from then on",
    .harms = {Harm::divergence, Harm::loss}};

inline constexpr std::array of_postgres{
    &pg_asynchronous_commit, &pg_fsync_off,           &pg_lagging_standby,  &pg_slot_fills_disk,
    &pg_small_disk,          &pg_no_replica_identity, &pg_synchronous_wait, &pg_commit_after_error,
    &pg_removed_wal,         &pg_diverged_standby};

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

inline constexpr std::array of_databases{
    unsynced_redo_log, unsynced_binary_log, disk_fault,     reset_log,        lost_disk,
    promoted_laggard,  stopped_replica,     failed_replica, diverged_replica, unlogged_updates};

}  // namespace logquake::scenario::causes
