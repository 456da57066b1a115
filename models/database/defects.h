// Historical bugs and broken rules of databases, as switches. Source: defects.md.
#pragma once

#include <array>

#include "sim/defect.h"

namespace logquake::database {

inline constexpr sim::Defect autoinc_persist_off{
    .name = "db.autoinc-persist-off",
    .about =
        "a restart sets AUTO_INCREMENT to the largest id present plus one, as before MariaDB "
        "10.2.4",
    .source = "D-C70",
    .breaks = "C-DB-8, C-DB-15, C-INV-12",
    .needs = "delete the rows with the largest ids, restart the server, insert"};
inline constexpr sim::Defect commit_without_sync{
    .name = "db.commit-without-sync",
    .about = "COMMIT returns before the redo log is synced although the settings require the sync",
    .source = "logquake",
    .breaks = "C-DB-61, C-DB-62",
    .needs = "a commit, then a power loss before the page cache is written back"};

inline constexpr sim::Defect stores_nothing{
    .name = "db.stores-nothing",
    .about = "statements that change rows report success but store nothing",
    .source = "logquake",
    .breaks = "C-DB-61, C-INV-63",
    .needs = "insert a row"};

inline constexpr sim::Defect logs_before_prepare{
    .name = "db.logs-before-prepare",
    .about = "a transaction goes into the binary log before the engine has made it durable",
    .source = "logquake",
    .breaks = "C-DB-60, C-INV-80",
    .needs = "a crash between the two writes of a commit"};
inline constexpr sim::Defect recovers_all_prepared{
    .name = "db.recovers-all-prepared",
    .about = "a recovery commits every prepared transaction, whether the binary log has it or not",
    .source = "logquake",
    .breaks = "C-DB-62, C-INV-80",
    .needs = "a crash between the two writes of a commit"};

inline constexpr sim::Defect replica_position_apart{
    .name = "db.replica-position-apart",
    .about = "a replica stores its position after a transaction instead of within it",
    .source = "logquake",
    .breaks = "C-DB-70, C-INV-82",
    .needs = "a crash of a replica that has just applied a transaction"};
inline constexpr sim::Defect semi_sync_one_behind{
    .name = "db.semi-sync-one-behind",
    .about = "a semi-synchronous commit waits for the acknowledgement of the one before it",
    .source = "logquake",
    .breaks = "C-DB-72",
    .needs = "a commit under semi-synchronous replication"};

inline constexpr sim::Defect binlog_sync_one_behind{
    .name = "db.binlog-sync-one-behind",
    .about = "the binary log is synced one commit later than sync_binlog requires",
    .source = "logquake",
    .breaks = "C-DB-61, C-INV-85",
    .needs = "a commit with sync_binlog=1"};

inline constexpr sim::Defect purges_too_much{
    .name = "db.purges-too-much",
    .about = "PURGE BINARY LOGS BEFORE also removes the file that spans the given time",
    .source = "logquake",
    .breaks = "C-DB-64, C-INV-87",
    .needs = "a purge after the binary log has rotated"};

inline constexpr std::array database_defects{
    autoinc_persist_off,  commit_without_sync,    stores_nothing,
    logs_before_prepare,  recovers_all_prepared,  replica_position_apart,
    semi_sync_one_behind, binlog_sync_one_behind, purges_too_much};

}  // namespace logquake::database
