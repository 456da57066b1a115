// Broken rules that the model of Kafka Streams can be switched to.
#pragma once

#include <array>

#include "sim/defect.h"

namespace logquake::streams {

inline constexpr sim::Defect process_nothing{
    .name = "streams.processes-nothing",
    .about = "a task commits its records without running them through its operators",
    .source = "logquake",
    .breaks = "S-INV-2",
    .needs = "a record"};

inline constexpr sim::Defect assign_task_twice{
    .name = "streams.assign-task-twice",
    .about = "the leader gives the first task to every member",
    .source = "logquake",
    .breaks = "S-INV-1",
    .needs = "two members"};

inline constexpr sim::Defect commit_before_flush{
    .name = "streams.commit-before-flush",
    .about = "offsets are committed before the producer has flushed the output records",
    .source = "logquake",
    .breaks = "S-INV-2",
    .needs = "a commit just after a record"};

inline constexpr sim::Defect restore_half{
    .name = "streams.restore-half",
    .about = "a task starts after restoring only half of its changelog",
    .source = "logquake",
    .breaks = "S-INV-4",
    .needs = "a task moves"};

inline constexpr sim::Defect standby_skips_records{
    .name = "streams.standby-skips-records",
    .about = "a standby skips every second record of the changelog",
    .source = "logquake",
    .breaks = "S-INV-13",
    .needs = "a standby"};

inline constexpr sim::Defect log_nothing{.name = "streams.log-nothing",
                                         .about = "stores do not write to their changelogs",
                                         .source = "logquake",
                                         .breaks = "S-INV-5",
                                         .needs = "a task moves"};

inline constexpr sim::Defect take_late_records{
    .name = "streams.take-late-records",
    .about = "a window accepts records after it has closed",
    .source = "logquake",
    .breaks = "S-INV-7",
    .needs = "a late record"};

inline constexpr sim::Defect keep_final_results{.name = "streams.keep-final-results",
                                                .about = "suppress() emits its last result again",
                                                .source = "logquake",
                                                .breaks = "S-INV-8",
                                                .needs = "a window closes, and a record follows"};

inline constexpr sim::Defect join_beyond_bounds{
    .name = "streams.join-beyond-bounds",
    .about = "a join of streams pairs records that are too far apart",
    .source = "logquake",
    .breaks = "S-INV-9",
    .needs = "two records just beyond the bounds"};

inline constexpr sim::Defect forget_unmatched{
    .name = "streams.forget-unmatched",
    .about = "a left or outer join drops the records that have no match yet",
    .source = "logquake",
    .breaks = "S-INV-10",
    .needs = "a record without a match"};

inline constexpr sim::Defect ignore_right_updates{
    .name = "streams.ignore-right-updates",
    .about = "a join of tables does nothing when its right side changes",
    .source = "logquake",
    .breaks = "S-INV-11",
    .needs = "the right side changes last"};

inline constexpr sim::Defect time_follows_records{
    .name = "streams.time-follows-records",
    .about = "stream time follows the last record, even if that is out of order",
    .source = "logquake",
    .breaks = "S-INV-12",
    .needs = "a record out of order"};

inline constexpr sim::Defect cache_stays_dirty{
    .name = "streams.cache-stays-dirty",
    .about = "the record cache forwards the same records again at the next flush",
    .source = "logquake",
    .breaks = "S-INV-6, S-INV-14",
    .needs = "two commits"};

inline constexpr sim::Defect forget_stream_time{
    .name = "streams.forget-stream-time",
    .about = "A task starts without the stream time of its last commit.",
    .source = "logquake",
    .breaks = "S-INV-12, S-INV-18",
    .needs = "a task restarts or moves after a commit"};

inline constexpr sim::Defect purge_uncommitted{
    .name = "streams.purge-uncommitted",
    .about = "A purge of a repartition topic also deletes the record at the committed offset.",
    .source = "logquake",
    .breaks = "S-NAM-1, S-INV-18",
    .needs = "a purge while records are in flight"};

inline constexpr sim::Defect revocation_commits_bare{
    .name = "streams.revocation-commits-bare",
    .about = "A revocation commits the transaction without the offsets of the other tasks.",
    .source = "D-K123, KAFKA-18943",
    .breaks = "S-INV-56",
    .needs = "exactly_once_v2, and an idle task is revoked while another has output"};

inline constexpr sim::Defect commit_needs_offsets{
    .name = "streams.commit-needs-offsets",
    .about = "Without new offsets, a commit leaves the transaction open.",
    .source = "D-K124, KAFKA-14294",
    .breaks = "S-INV-56",
    .needs = "exactly_once_v2, and output of a wall-clock punctuator"};

inline constexpr sim::Defect unfenced_commit{
    .name = "streams.unfenced-commit",
    .about = "A transaction's offsets are sent without the member id and generation.",
    .source = "logquake",
    .breaks = "S-INV-17",
    .needs = "exactly_once_v2, and a zombie"};

inline constexpr sim::Defect restore_uncommitted{
    .name = "streams.restore-uncommitted",
    .about = "Stores are restored from aborted changelog records too.",
    .source = "logquake",
    .breaks = "S-INV-4",
    .needs = "exactly_once_v2, and an aborted transaction"};

inline constexpr std::array streams_defects{
    process_nothing,       assign_task_twice,  commit_before_flush,  restore_half,
    standby_skips_records, log_nothing,        take_late_records,    keep_final_results,
    join_beyond_bounds,    forget_unmatched,   ignore_right_updates, time_follows_records,
    cache_stays_dirty,     forget_stream_time, purge_uncommitted,    revocation_commits_bare,
    commit_needs_offsets,  unfenced_commit,    restore_uncommitted};

}  // namespace logquake::streams
