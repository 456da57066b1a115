// The excuses of Kafka Streams. See docs/invariants.md.
#pragma once

#include <array>

#include "harness/scenario/excuse.h"
#include "scenarios/common/cause.h"

namespace logquake::scenario::excuses {

using report::Harm;

inline constexpr Excuse counted_again{.name = "streams.counted-again",
                                      .clause = "S-AGG-4",
                                      .allowed_by = "processing.guarantee=at_least_once",
                                      .when = "a task ended without a commit",
                                      .covers = "records after the task's last committed offset",
                                      .harms = {Harm::duplicates}};
inline constexpr Excuse zombie_task{
    .name = "streams.zombie-task",
    .clause = "S-EOS-9",
    .allowed_by = "processing.guarantee=at_least_once",
    .when = "an old task may have written after its successor began",
    .covers = "the counts of that task; the joins of its application",
    .harms = {Harm::loss, Harm::staleness}};
inline constexpr Excuse falling_count{
    .name = "streams.falling-count",
    .clause = "S-INV-16",
    .allowed_by = "processing.guarantee=at_least_once",
    .when = "an old task may have written after its successor began",
    .covers = "the counts of that task",
    .harms = {Harm::reordering}};
inline constexpr Excuse failed_thread{.name = "streams.failed-thread",
                                      .clause = "S-APP-8",
                                      .allowed_by = "an uncaught exception",
                                      .when = "a stream thread failed",
                                      .covers = "that thread, and the lag of its application",
                                      .harms = {Harm::outage}};
inline constexpr Excuse renamed_store{.name = "streams.renamed-store",
                                      .clause = "S-INV-15",
                                      .allowed_by = "a changed topology",
                                      .when = "a new topology does not use a changelog",
                                      .covers = "the state in that changelog",
                                      .harms = {Harm::loss}};
inline constexpr Excuse not_copartitioned{
    .name = "streams.not-copartitioned",
    .clause = "S-JOI-1",
    .allowed_by = "topics that are not co-partitioned",
    .when = "joined topics have different numbers of partitions",
    .covers = "the results of that join",
    .harms = {Harm::loss}};
inline constexpr Excuse early_null{
    .name = "streams.early-null",
    .clause = "S-JOI-3",
    .allowed_by = "a left or outer join",
    .when = "a matching record arrived after a record had been joined with null",
    .covers = "the second result of that record",
    .harms = {Harm::duplicates}};
inline constexpr Excuse stale_join{
    .name = "streams.stale-join",
    .clause = "S-JOI-12",
    .allowed_by = "a record cache, a restart or a changed foreign key",
    .when = "a deletion was merged or processed again, or a foreign key changed",
    .covers = "that row of the join",
    .harms = {Harm::staleness}};
inline constexpr Excuse late_record{.name = "streams.late-record",
                                    .clause = "S-WIN-3",
                                    .allowed_by = "the window's grace period",
                                    .when = "a record arrived after its window had closed",
                                    .covers = "that record",
                                    .harms = {Harm::loss}};
inline constexpr Excuse evicted_window{
    .name = "streams.evicted-window",
    .clause = "S-WIN-10",
    .allowed_by = "emitting on window close",
    .when = "a newer window started more than size + grace after a window, or the task moved",
    .covers = "the final result of that window",
    .harms = {Harm::loss}};
inline constexpr Excuse reopened_window{
    .name = "streams.reopened-window",
    .clause = "S-WIN-13",
    .allowed_by = "a reset of stream time",
    .when = "a task moved, or a session or sliding window accepted a record at its closing time",
    .covers = "windows that had closed",
    .harms = {Harm::duplicates}};

inline constexpr std::array of_streams{&counted_again,  &zombie_task,    &falling_count,
                                       &failed_thread,  &renamed_store,  &not_copartitioned,
                                       &early_null,     &stale_join,     &late_record,
                                       &evicted_window, &reopened_window};

}  // namespace logquake::scenario::excuses

// Causes that only the ledger names.
namespace logquake::scenario::causes {

inline constexpr CauseEntry topology{"streams.topology", "the topology"};
inline constexpr CauseEntry other_partitioner{"streams.other-partitioner",
                                              "joined topics with different partitioners"};
inline constexpr CauseEntry null_record{"streams.null-record", "a null key or value"};

inline constexpr std::array of_streams{topology, other_partitioner, null_record};

}  // namespace logquake::scenario::causes
