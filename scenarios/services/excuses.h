// The excuses of services, jobs, queues and Streams. See docs/excuses.md.
#pragma once

#include <array>

#include "harness/scenario/excuse.h"

namespace logquake::scenario::excuses {

using report::Harm;

// ---- services ----

inline constexpr Excuse skipped_record{.name = "service.skipped-record",
                                       .clause = "S-LSN-3",
                                       .allowed_by = "an error handler that skips",
                                       .when = "a listener gave a record up after its retries",
                                       .covers = "that record",
                                       .harms = {Harm::loss}};
inline constexpr Excuse redelivered_record{
    .name = "service.redelivered-record",
    .clause = "S-LSN-1",
    .allowed_by = "at-least-once delivery",
    .when = "a crash, a rebalance or a failure made a consumer read a record again",
    .covers = "records after the consumer's last committed offset",
    .harms = {Harm::duplicates}};
inline constexpr Excuse shared_group{.name = "service.shared-group",
                                     .clause = "S-PAT-10",
                                     .allowed_by = "one group.id for two services",
                                     .when = "another service of the same group handled the record",
                                     .covers = "that record",
                                     .harms = {Harm::loss}};
inline constexpr Excuse repeated_event{
    .name = "service.repeated-event",
    .clause = "S-PAT-31",
    .allowed_by = "at-least-once publishing",
    .when = "a fault struck, a handler was retried, or a service has several instances",
    .covers = "further copies of an event with the same id",
    .harms = {Harm::duplicates}};
inline constexpr Excuse missed_notification{
    .name = "service.missed-notification",
    .clause = "S-PAT-40",
    .allowed_by = "server-sent events without a full replay",
    .when = "a device has no replay, gave up, or ids are not in commit order",
    .covers = "notifications that the device never showed",
    .harms = {Harm::loss}};
inline constexpr Excuse other_instance{
    .name = "service.other-instance",
    .clause = "S-PAT-41",
    .allowed_by = "several instances in one group",
    .when = "a service has several instances, and only one hears of an event",
    .covers = "notifications that a device of that service never showed",
    .harms = {Harm::loss}};
inline constexpr Excuse dropped_push{.name = "service.dropped-push",
                                     .clause = "S-PAT-42",
                                     .allowed_by = "a push service that drops messages",
                                     .when = "the push service dropped a notification",
                                     .covers = "that notification",
                                     .harms = {Harm::loss}};
inline constexpr Excuse failed_request{
    .name = "service.failed-request",
    .clause = "S-PAT-50",
    .allowed_by = "a failed or timed-out request",
    .when = "a request timed out, or failed after a fault or a handler's exception",
    .covers = "that request",
    .harms = {Harm::outage}};

// ---- jobs ----

inline constexpr Excuse no_lock{.name = "job.no-lock",
                                .clause = "S-SCH-1",
                                .allowed_by = "a job without a lock",
                                .when = "every instance schedules the job",
                                .covers = "all double runs of that job",
                                .harms = {Harm::double_runs}};
inline constexpr Excuse quartz_recovery{.name = "job.quartz-recovery",
                                        .clause = "S-SCH-7",
                                        .allowed_by = "Quartz's recovery",
                                        .when = "Quartz took an instance for dead",
                                        .covers = "double runs in which that instance takes part",
                                        .harms = {Harm::double_runs}};
inline constexpr Excuse deleted_lock{.name = "job.deleted-lock",
                                     .clause = "S-LCK-8",
                                     .allowed_by = "a deleted lock row",
                                     .when = "somebody deleted a row of the lock table",
                                     .covers = "jobs with a lock, from then on",
                                     .harms = {Harm::double_runs, Harm::outage}};
inline constexpr Excuse expired_lock{.name = "job.expired-lock",
                                     .clause = "S-LCK-20",
                                     .allowed_by = "lockAtMostFor",
                                     .when = "a run lasted longer than lockAtMostFor",
                                     .covers = "runs that begin after that time",
                                     .harms = {Harm::double_runs}};
inline constexpr Excuse short_lock{
    .name = "job.short-lock",
    .clause = "S-LCK-22",
    .allowed_by = "lockAtLeastFor",
    .when = "the triggers of two instances are further apart than lockAtLeastFor",
    .covers = "the second run of that period",
    .harms = {Harm::double_runs}};
inline constexpr Excuse skewed_clock{
    .name = "job.skewed-clock",
    .clause = "S-LCK-23",
    .allowed_by = "clock skew",
    .when = "a clock that decides about the lock was wrong or was set",
    .covers = "runs for which the lock had run out by that clock; a job that waits for it",
    .harms = {Harm::double_runs, Harm::outage}};
inline constexpr Excuse stale_release{
    .name = "job.stale-release",
    .clause = "S-LCK-24",
    .allowed_by = "a lock released by an earlier run",
    .when = "an earlier run released a lock that another run held",
    .covers = "the run that began after that release",
    .harms = {Harm::double_runs}};
inline constexpr Excuse own_periods{.name = "job.own-periods",
                                    .clause = "S-LCK-29",
                                    .allowed_by = "fixedRate or fixedDelay",
                                    .when = "each instance counts periods from its own start",
                                    .covers = "runs of one period that do not overlap",
                                    .harms = {Harm::double_runs}};

// ---- queues ----

inline constexpr Excuse unroutable{.name = "queue.unroutable",
                                   .clause = "S-QUE-2",
                                   .allowed_by = "no binding for the routing key",
                                   .when = "no queue is bound for a message that is not mandatory",
                                   .covers = "that message",
                                   .harms = {Harm::loss}};
inline constexpr Excuse transient_message{
    .name = "queue.transient",
    .clause = "S-QUE-7",
    .allowed_by = "a transient message or queue",
    .when = "the node of a transient message or queue went down",
    .covers = "those messages",
    .harms = {Harm::loss}};
inline constexpr Excuse queue_is_down{.name = "queue.node-is-down",
                                      .clause = "S-QUE-7",
                                      .allowed_by = "a classic queue on a node that is down",
                                      .when = "a message was routed to a queue whose node was down",
                                      .covers = "that message",
                                      .harms = {Harm::loss}};
inline constexpr Excuse no_dead_letter_exchange{
    .name = "queue.no-dead-letter-exchange",
    .clause = "S-QUE-8",
    .allowed_by = "no x-dead-letter-exchange",
    .when = "a message expired, overflowed or was rejected",
    .covers = "that message",
    .harms = {Harm::loss}};
inline constexpr Excuse automatic_ack{.name = "queue.automatic-ack",
                                      .clause = "S-QUE-20",
                                      .allowed_by = "autoAck=true",
                                      .when = "a message was acknowledged at its delivery",
                                      .covers = "that message",
                                      .harms = {Harm::loss}};
inline constexpr Excuse requeued_message{.name = "queue.requeued",
                                         .clause = "S-QUE-21",
                                         .allowed_by = "at-least-once delivery",
                                         .when = "a message was delivered or published again",
                                         .covers = "messages whose body was processed before",
                                         .harms = {Harm::duplicates}};
inline constexpr Excuse unsynced_queue{.name = "queue.unsynced",
                                       .clause = "S-QUE-28",
                                       .allowed_by = "power loss before fsync",
                                       .when = "the node of a classic queue lost its power",
                                       .covers = "messages that are missing at its next start",
                                       .harms = {Harm::loss}};
inline constexpr Excuse endless_requeue{.name = "queue.endless-requeue",
                                        .clause = "S-QUE-30",
                                        .allowed_by = "a consumer that rejects everything",
                                        .when = "a consumer rejects and requeues every message",
                                        .covers = "the messages of that queue",
                                        .harms = {Harm::outage}};
inline constexpr Excuse unwritten_ack{
    .name = "queue.unwritten-ack",
    .clause = "S-QUE-33",
    .allowed_by = "a broker crash",
    .when = "a node crashed before it had written an acknowledgement",
    .covers = "messages that were settled since its last write",
    .harms = {Harm::duplicates}};

// ---- Streams ----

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
    .when = "a partner came after a record had been joined with null",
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
                                    .when = "a record came after its window had closed",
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
    .allowed_by = "stream time that starts anew",
    .when = "a task moved, or a session or sliding window took a record at its closing time",
    .covers = "windows that had closed",
    .harms = {Harm::duplicates}};

inline constexpr std::array of_services{&skipped_record,
                                        &redelivered_record,
                                        &shared_group,
                                        &repeated_event,
                                        &missed_notification,
                                        &other_instance,
                                        &dropped_push,
                                        &failed_request,
                                        &no_lock,
                                        &quartz_recovery,
                                        &deleted_lock,
                                        &expired_lock,
                                        &short_lock,
                                        &skewed_clock,
                                        &stale_release,
                                        &own_periods,
                                        &unroutable,
                                        &transient_message,
                                        &queue_is_down,
                                        &no_dead_letter_exchange,
                                        &automatic_ack,
                                        &requeued_message,
                                        &unsynced_queue,
                                        &endless_requeue,
                                        &unwritten_ack,
                                        &counted_again,
                                        &zombie_task,
                                        &falling_count,
                                        &failed_thread,
                                        &renamed_store,
                                        &not_copartitioned,
                                        &early_null,
                                        &stale_join,
                                        &late_record,
                                        &evicted_window,
                                        &reopened_window};

}  // namespace logquake::scenario::excuses
