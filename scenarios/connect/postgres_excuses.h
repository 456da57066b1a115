// The excuses of Debezium's PostgreSQL connector. Source: docs/spec/postgres.md, 5.2.
#pragma once

#include <array>

#include "scenarios/connect/excuses.h"

namespace logquake::scenario::excuses {

inline constexpr Excuse slot_not_on_standby{
    .name = "cdc.slot-not-on-standby",
    .clause = "PG-DBZ-15",
    .allowed_by = "a failover without a failover slot",
    .when = "the promoted standby did not have the connector's slot",
    .covers = "changes committed before the slot was created again",
    .harms = {Harm::loss, Harm::staleness, Harm::outage}};
inline constexpr Excuse ahead_of_standby{
    .name = "cdc.ahead-of-standby",
    .clause = "PG-REP-7",
    .allowed_by = "no synchronized_standby_slots",
    .when = "the connector had read WAL that the promoted standby lacks",
    .covers = "the changes in that WAL, and new ones below the connector's offset",
    .harms = {Harm::loss, Harm::divergence, Harm::staleness}};
inline constexpr Excuse held_for_standby{.name = "cdc.held-for-standby",
                                         .clause = "PG-REP-7",
                                         .allowed_by = "synchronized_standby_slots",
                                         .when = "that setting names a slot that no standby reads",
                                         .covers = "the connectors with failover slots",
                                         .harms = {Harm::outage}};
inline constexpr Excuse lost_wal{
    .name = "cdc.lost-wal",
    .clause = "PG-WAL-5",
    .allowed_by = "fsync=off",
    .when = "with fsync=off or a damaged disk, the server lost a slot or WAL that had been read",
    .covers = "the changes in that WAL, and those below the connector's offset or its new slot",
    .harms = {Harm::loss, Harm::divergence, Harm::staleness, Harm::outage}};
inline constexpr Excuse dropped_slot{
    .name = "cdc.dropped-slot",
    .clause = "PG-DBZ-14",
    .allowed_by = "a dropped replication slot",
    .when = "an operator or slot.drop.on.stop dropped the connector's slot",
    .covers = "changes committed before the slot was created again",
    .harms = {Harm::loss, Harm::staleness, Harm::outage}};
inline constexpr Excuse invalidated_slot{
    .name = "cdc.invalidated-slot",
    .clause = "PG-DBZ-16",
    .allowed_by = "max_slot_wal_keep_size",
    .when = "a checkpoint invalidated the connector's slot",
    .covers = "changes committed before the slot was created again",
    .harms = {Harm::loss, Harm::staleness, Harm::outage}};
inline constexpr Excuse shared_slot{
    .name = "cdc.shared-slot",
    .clause = "PG-DBZ-13",
    .allowed_by = "one slot.name for two connectors",
    .when = "another connector reads the same slot",
    .covers = "the wait for the slot, and changes that the other connector confirmed",
    .harms = {Harm::loss, Harm::staleness, Harm::outage}};
inline constexpr Excuse unpublished_table{
    .name = "cdc.unpublished-table",
    .clause = "PG-DBZ-4",
    .allowed_by = "a publication without the table",
    .when = "the connector's publication did not include a change when it was made",
    .covers = "that change",
    .harms = {Harm::loss, Harm::staleness}};
inline constexpr Excuse toast_placeholder{
    .name = "cdc.toast-placeholder",
    .clause = "PG-DBZ-19",
    .allowed_by = "REPLICA IDENTITY DEFAULT",
    .when = "an update did not assign a TOASTed column, and the replica identity is not FULL",
    .covers = "that column of that row, and a sink that rejects the placeholder as JSON",
    .harms = {Harm::imprecision, Harm::outage}};
inline constexpr Excuse shared_lsn{
    .name = "cdc.shared-lsn",
    .clause = "PG-DBZ-11",
    .allowed_by = "a restart between records with one LSN",
    .when = "a task resumed from an offset within a COPY, a delete or a primary key change",
    .covers = "the other records with that LSN",
    .harms = {Harm::loss, Harm::staleness}};
inline constexpr Excuse commit_offset{
    .name = "cdc.commit-offset",
    .clause = "PG-DBZ-12",
    .allowed_by = "heartbeats or transaction metadata",
    .when = "a task resumed from the end of a commit, where an open transaction had a later change",
    .covers = "that transaction's changes up to that one",
    .harms = {Harm::loss, Harm::staleness}};
inline constexpr Excuse early_resume{
    .name = "cdc.early-resume",
    .clause = "PG-DBZ-10",
    .allowed_by = "a restart within an interleaved transaction",
    .when =
        "the server sent older commits again, and one ended at the resume LSN or became the stored "
        "offset",
    .covers = "changes that an exactly-once source sent both before and after that restart",
    .harms = {Harm::duplicates}};
inline constexpr Excuse invisible_commit{
    .name = "cdc.invisible-commit",
    .clause = "PG-DBZ-7",
    .allowed_by = "a snapshot with an existing slot",
    .when = "a commit was in the WAL before the snapshot's position, but not visible to its scan",
    .covers = "that commit",
    .harms = {Harm::loss, Harm::staleness}};
inline constexpr Excuse skipped_truncate{.name = "cdc.skipped-truncate",
                                         .clause = "PG-DBZ-18",
                                         .allowed_by = "skipped.operations=t",
                                         .when = "a captured table was truncated",
                                         .covers = "the rows that it had",
                                         .harms = {Harm::staleness}};

inline constexpr std::array of_postgres_cdc{
    &slot_not_on_standby, &ahead_of_standby, &held_for_standby,  &lost_wal,          &dropped_slot,
    &invalidated_slot,    &shared_slot,      &unpublished_table, &toast_placeholder, &shared_lsn,
    &commit_offset,       &early_resume,     &invisible_commit,  &skipped_truncate};

}  // namespace logquake::scenario::excuses

namespace logquake::scenario::causes {

inline constexpr CauseEntry start_without_server{"connect.start-without-server",
                                                 "a restart of Debezium while PostgreSQL is down"};
inline constexpr CauseEntry unavailable_offset{"connect.unavailable-offset",
                                               "a lost replication slot"};
inline constexpr CauseEntry shared_publication{"connect.shared-publication",
                                               "one publication.name for two connectors"};
inline constexpr CauseEntry unsynchronized_slot{"connect.unsynchronized-slot",
                                                "a failover slot that was not synchronized"};
inline constexpr CauseEntry unsent_column{"connect.unsent-column",
                                          "a column that the source does not send"};
inline constexpr CauseEntry slot_wait{"connect.slot-wait", "a wait for the replication slot"};
inline constexpr CauseEntry unlogged_table{"connect.unlogged-table", "an UNLOGGED table"};
inline constexpr CauseEntry ignored_truncate{"connect.ignored-truncate",
                                             "a sink that ignores TRUNCATE"};

inline constexpr std::array of_postgres_cdc{
    start_without_server, unavailable_offset, shared_publication, unsynchronized_slot,
    unsent_column,        slot_wait,          unlogged_table,     ignored_truncate};

}  // namespace logquake::scenario::causes
