// The excuses of Connect and its connectors. See docs/invariants.md.
#pragma once

#include <array>

#include "harness/scenario/excuse.h"
#include "scenarios/common/cause.h"

namespace logquake::scenario::excuses {

using report::Harm;

// ---- workers ----

inline constexpr Excuse failed_task{
    .name = "connect.failed-task",
    .clause = "C-TSK-1",
    .allowed_by = "a fault that fails a task",
    .when = "a connector or task failed after a fault, and an operator restarted it",
    .covers = "the time until that restart",
    .harms = {Harm::outage}};
inline constexpr Excuse lost_task_configs{
    .name = "connect.lost-task-configs",
    .clause = "C-CFG-6",
    .allowed_by = "a commit without task configurations",
    .when = "the config topic has a commit record for task configurations that it does not contain",
    .covers = "that connector, until it is posted again",
    .harms = {Harm::outage}};
inline constexpr Excuse source_filter{
    .name = "connect.source-filter",
    .clause = "C-SRC-6",
    .allowed_by = "transforms",
    .when = "a transformation of a source connector returned no record",
    .covers = "those records",
    .harms = {Harm::filtering}};
inline constexpr Excuse sink_filter{
    .name = "connect.sink-filter",
    .clause = "C-SNK-8",
    .allowed_by = "transforms",
    .when = "a transformation of a sink connector returned no record",
    .covers = "those records",
    .harms = {Harm::filtering}};
inline constexpr Excuse tolerated_error{
    .name = "connect.tolerated-error",
    .clause = "C-ERR-2",
    .allowed_by = "errors.tolerance=all",
    .when = "a converter, transformation or put failed for a record",
    .covers = "those records",
    .harms = {Harm::loss}};
inline constexpr Excuse tolerated_send{.name = "connect.tolerated-send",
                                       .clause = "C-SRC-7",
                                       .allowed_by = "errors.tolerance=all",
                                       .when = "Kafka refused a record of a source connector",
                                       .covers = "those records",
                                       .harms = {Harm::loss}};
inline constexpr Excuse dead_letter{
    .name = "connect.dead-letter",
    .clause = "C-ERR-2",
    .allowed_by = "errors.deadletterqueue.topic.name",
    .when = "a record failed in a sink that has a dead letter queue",
    .covers = "those records",
    .harms = {Harm::filtering}};
inline constexpr Excuse lost_dead_letter{
    .name = "connect.lost-dead-letter",
    .clause = "C-ERR-5",
    .allowed_by = "errors.deadletterqueue.topic.name",
    .when = "a fault was injected, or Kafka rejected a dead letter",
    .covers = "dead letters that Kafka did not acknowledge",
    .harms = {Harm::loss}};
inline constexpr Excuse at_least_once{
    .name = "connect.at-least-once",
    .clause = "C-INV-61",
    .allowed_by = "at-least-once delivery into a table without a key",
    .when =
        "a fault was injected, a task stopped, a send or put was retried, or a row had to be read "
        "again",
    .covers = "records after the task's last stored offset",
    .harms = {Harm::duplicates}};
inline constexpr Excuse stale_offset_read{
    .name = "connect.stale-offset-read",
    .clause = "C-INV-70",
    .allowed_by = "a stale read of source offsets",
    .when =
        "Debezium reconnected during an open transaction, or a task started while a deposed leader "
        "served its offsets",
    .covers =
        "the records of that open transaction, or those committed since the leader was deposed",
    .harms = {Harm::duplicates}};
inline constexpr Excuse zombie_sink{
    .name = "connect.zombie-sink",
    .clause = "C-JSI-56",
    .allowed_by = "a restarted sink task",
    .when = "an old sink task wrote after its replacement did",
    .covers = "keys whose last version was overwritten by an older one",
    .harms = {Harm::staleness}};
inline constexpr Excuse default_for_null{
    .name = "connect.default-for-null",
    .clause = "C-CNV-7",
    .allowed_by = "replace.null.with.default=true",
    .when = "a converter replaced NULL with a column's default",
    .covers = "those columns",
    .harms = {Harm::imprecision}};
inline constexpr Excuse update_only{.name = "jdbc.update-only",
                                    .clause = "C-JSI-22",
                                    .allowed_by = "insert.mode=update",
                                    .when = "the sink only updates",
                                    .covers = "rows that the target table never had",
                                    .harms = {Harm::loss}};
inline constexpr Excuse other_unique_key{.name = "jdbc.other-unique-key",
                                         .clause = "C-JSI-21",
                                         .allowed_by = "a second unique key in the target",
                                         .when = "an upsert matched another row by a unique key",
                                         .covers = "that row",
                                         .harms = {Harm::loss}};
inline constexpr Excuse row_per_update{.name = "jdbc.row-per-update",
                                       .clause = "C-JSI-64",
                                       .allowed_by = "insert.mode=insert",
                                       .when = "the target table has no key, and a row was updated",
                                       .covers = "one row for each committed version",
                                       .harms = {Harm::duplicates}};
inline constexpr Excuse bulk_mode{.name = "jdbc.bulk-mode",
                                  .clause = "C-JSO-81",
                                  .allowed_by = "mode=bulk",
                                  .when = "the source reads the whole table at each poll",
                                  .covers = "duplicates of that table's rows",
                                  .harms = {Harm::duplicates}};
inline constexpr Excuse unseen_update{.name = "jdbc.unseen-update",
                                      .clause = "C-JSO-70",
                                      .allowed_by = "mode=incrementing",
                                      .when = "a row was updated after it was read",
                                      .covers = "later versions of that row",
                                      .harms = {Harm::staleness}};
inline constexpr Excuse unseen_delete{.name = "jdbc.unseen-delete",
                                      .clause = "C-JSO-71",
                                      .allowed_by = "a query-based source",
                                      .when = "a row was deleted at the source",
                                      .covers = "that row",
                                      .harms = {Harm::staleness}};
inline constexpr Excuse late_id{.name = "jdbc.late-id",
                                .clause = "C-JSO-72",
                                .allowed_by = "mode=incrementing",
                                .when = "a row was committed after a query had read a higher id",
                                .covers = "that row",
                                .harms = {Harm::loss}};
inline constexpr Excuse late_timestamp{
    .name = "jdbc.late-timestamp",
    .clause = "C-JSO-73",
    .allowed_by = "timestamp.delay.interval.ms",
    .when = "a row was committed after a query had read a later timestamp",
    .covers = "that version of the row",
    .harms = {Harm::loss, Harm::staleness}};
inline constexpr Excuse unordered_versions{
    .name = "jdbc.unordered-versions",
    .clause = "C-JSO-85",
    .allowed_by = "records without a key",
    .when =
        "versions of a row are in different partitions, or one was in flight when its worker died",
    .covers = "rows whose last version was overwritten by an older one",
    .harms = {Harm::staleness}};
inline constexpr Excuse floating_point{.name = "jdbc.floating-point",
                                       .clause = "C-JSO-62",
                                       .allowed_by = "a floating-point type in the pipeline",
                                       .when = "a number is converted to floating point",
                                       .covers = "its digits beyond that precision",
                                       .harms = {Harm::imprecision}};
inline constexpr Excuse year_as_date{.name = "jdbc.year-as-date",
                                     .clause = "C-JSO-63",
                                     .allowed_by = "a YEAR column",
                                     .when = "a YEAR is converted to a date",
                                     .covers = "the first of January of the same year",
                                     .harms = {Harm::imprecision}};
inline constexpr Excuse odd_time{.name = "jdbc.odd-time",
                                 .clause = "C-JSO-64",
                                 .allowed_by = "a time that Java cannot represent",
                                 .when = "a value is the zero date, 24:00:00 or a negative TIME",
                                 .covers = "those values",
                                 .harms = {Harm::imprecision}};
inline constexpr Excuse rounded_time{
    .name = "jdbc.rounded-time",
    .clause = "C-JSI-63",
    .allowed_by = "Connect's time types and time zones",
    .when = "a time has sub-millisecond digits, or the connectors have different time zones",
    .covers = "those digits, and shifts by multiples of 15 minutes",
    .harms = {Harm::imprecision}};
inline constexpr Excuse no_socket_timeout{
    .name = "jdbc.no-socket-timeout",
    .clause = "C-DB-90",
    .allowed_by = "no socketTimeout",
    .when = "the database lost power, and a task hung until it was cancelled",
    .covers = "that connector, until its restart",
    .harms = {Harm::outage}};

// ---- change data capture ----

inline constexpr Excuse lost_position{
    .name = "cdc.lost-position",
    .clause = "C-DBZ-54",
    .allowed_by = "a purged or reset binary log",
    .when = "the binary log no longer has the connector's position",
    .covers = "changes in the binary log that Kafka had not yet acknowledged",
    .harms = {Harm::loss}};
inline constexpr Excuse lost_schema_history{
    .name = "cdc.lost-schema-history",
    .clause = "K-INV-1",
    .allowed_by = "a schema history in a file or with acks=1",
    .when = "after a fault, the task failed because of its schema history",
    .covers = "changes in the binary log that Kafka had not yet acknowledged",
    .harms = {Harm::loss}};
inline constexpr Excuse deleted_schema_history{
    .name = "cdc.deleted-schema-history",
    .clause = "C-INV-15",
    .allowed_by = "deletion of the schema history topic",
    .when = "the task failed because its schema history topic was deleted",
    .covers = "changes in the binary log that Kafka had not yet acknowledged",
    .harms = {Harm::outage}};
inline constexpr Excuse no_row_events{
    .name = "cdc.no-row-events",
    .clause = "C-DBZ-59",
    .allowed_by = "a change without row events",
    .when =
        "TRUNCATE, DROP, RENAME, a foreign key action or a session with sql_log_bin=0 changed rows",
    .covers = "those rows; every row of a target table that was emptied",
    .harms = {Harm::loss}};
inline constexpr Excuse half_a_change{
    .name = "cdc.half-a-change",
    .clause = "C-DBZ-93",
    .allowed_by = "a task that stopped in the middle of a change",
    .when = "a task stored the offset of a change before Kafka had all of its records",
    .covers = "the rows of that transaction",
    .harms = {Harm::loss}};
inline constexpr Excuse snapshot_overlap{
    .name = "cdc.snapshot-overlap",
    .clause = "C-DBZ-32",
    .allowed_by = "a snapshot without a lock",
    .when = "a row was committed after a snapshot's position and before the snapshot read it",
    .covers = "that version of the row",
    .harms = {Harm::duplicates}};
inline constexpr Excuse between_snapshots{.name = "cdc.between-snapshots",
                                          .clause = "C-INV-17",
                                          .allowed_by = "a second snapshot",
                                          .when = "the connector took a second snapshot",
                                          .covers = "deleted rows",
                                          .harms = {Harm::staleness}};
inline constexpr Excuse zombie_source{
    .name = "cdc.zombie-source",
    .clause = "C-INV-15",
    .allowed_by = "a restarted source task",
    .when = "a task stopped with records in flight",
    .covers = "keys whose last version was overwritten by an older one",
    .harms = {Harm::staleness}};
inline constexpr Excuse dropped_delete{
    .name = "cdc.dropped-delete",
    .clause = "C-SMT-4",
    .allowed_by = "ExtractNewRecordState or delete.enabled=false",
    .when = "the connectors are not configured to propagate deletes",
    .covers = "deleted rows",
    .harms = {Harm::staleness}};

inline constexpr std::array of_connect{&failed_task,
                                       &lost_task_configs,
                                       &source_filter,
                                       &sink_filter,
                                       &tolerated_error,
                                       &tolerated_send,
                                       &dead_letter,
                                       &lost_dead_letter,
                                       &at_least_once,
                                       &stale_offset_read,
                                       &zombie_sink,
                                       &default_for_null,
                                       &update_only,
                                       &other_unique_key,
                                       &row_per_update,
                                       &bulk_mode,
                                       &unseen_update,
                                       &unseen_delete,
                                       &late_id,
                                       &late_timestamp,
                                       &unordered_versions,
                                       &floating_point,
                                       &year_as_date,
                                       &odd_time,
                                       &rounded_time,
                                       &no_socket_timeout,
                                       &lost_position,
                                       &lost_schema_history,
                                       &deleted_schema_history,

                                       &no_row_events,
                                       &half_a_change,
                                       &snapshot_overlap,
                                       &between_snapshots,
                                       &zombie_source,
                                       &dropped_delete};

}  // namespace logquake::scenario::excuses

// Causes that only the ledger names.
namespace logquake::scenario::causes {

inline constexpr CauseEntry newer_value{"connect.newer-value", "a newer value"};
inline constexpr CauseEntry polling_source{"connect.polling-source", "a polling JDBC source"};
inline constexpr CauseEntry timestamp_mode{"connect.timestamp-mode", "mode=timestamp"};
inline constexpr CauseEntry snapshot{"connect.snapshot", "a snapshot"};
inline constexpr CauseEntry snapshot_mode{"connect.snapshot-mode", "snapshot.mode"};
inline constexpr CauseEntry changed_offsets{"connect.changed-offsets",
                                            "a change of the source offsets"};
inline constexpr CauseEntry at_least_once_offsets{"connect.at-least-once-offsets",
                                                  "at-least-once source offsets"};
inline constexpr CauseEntry emptied_table{"connect.emptied-table", "TRUNCATE or DROP TABLE"};
inline constexpr CauseEntry skipped_operations{"connect.skipped-operations", "skipped.operations"};
inline constexpr CauseEntry unlogged_rows{
    "connect.unlogged-rows", "a foreign key's CASCADE, RENAME TABLE, or sql_log_bin=0"};
inline constexpr CauseEntry failover{"connect.failover", "a failover"};
inline constexpr CauseEntry repeated_snapshot{"connect.repeated-snapshot",
                                              "a restart before the snapshot's offset was stored"};
inline constexpr CauseEntry reconfiguration{"connect.reconfiguration",
                                            "a change of the connector's settings"};
inline constexpr CauseEntry other_writer{"connect.other-writer", "another writer"};
inline constexpr CauseEntry no_deletes{"connect.no-deletes", "delete.enabled=false"};
inline constexpr CauseEntry altered_table{"connect.altered-table", "ALTER TABLE"};
inline constexpr CauseEntry no_tombstone{"connect.no-tombstone", "the handling of deletes"};
inline constexpr CauseEntry sink_restart{"connect.sink-restart", "a restart of the sink"};
inline constexpr CauseEntry source_restart{"connect.source-restart", "a restart of the source"};
inline constexpr CauseEntry split_row{"connect.split-row",
                                      "records of one row in several partitions"};
inline constexpr CauseEntry sink_key{"connect.sink-key", "pk.fields"};
inline constexpr CauseEntry target_key{"connect.target-key", "the key of the target table"};

inline constexpr std::array of_connect{newer_value,
                                       polling_source,
                                       timestamp_mode,
                                       snapshot,
                                       snapshot_mode,
                                       changed_offsets,
                                       at_least_once_offsets,
                                       emptied_table,
                                       skipped_operations,
                                       unlogged_rows,
                                       failover,
                                       repeated_snapshot,
                                       reconfiguration,
                                       other_writer,
                                       no_deletes,
                                       altered_table,
                                       no_tombstone,
                                       sink_restart,
                                       source_restart,
                                       split_row,
                                       sink_key,
                                       target_key};

}  // namespace logquake::scenario::causes
