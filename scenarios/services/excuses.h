// The excuses of services and jobs. See docs/invariants.md.
#pragma once

#include <array>

#include "harness/scenario/excuse.h"
#include "scenarios/common/cause.h"

namespace logquake::scenario::excuses {

using report::Harm;

// ---- services ----

inline constexpr Excuse skipped_record{.name = "service.skipped-record",
                                       .clause = "S-LSN-3",
                                       .allowed_by = "an error handler that skips",
                                       .when = "a listener skipped a record after its retries",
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
    .when = "a fault was injected, a handler was retried, or a service has several instances",
    .covers = "further copies of an event with the same id",
    .harms = {Harm::duplicates}};
inline constexpr Excuse missed_notification{
    .name = "service.missed-notification",
    .clause = "S-PAT-40",
    .allowed_by = "server-sent events without a full replay",
    .when = "a device has no replay or stopped reconnecting, or ids are not in commit order",
    .covers = "notifications that the device never showed",
    .harms = {Harm::loss}};
inline constexpr Excuse other_instance{
    .name = "service.other-instance",
    .clause = "S-PAT-41",
    .allowed_by = "several instances in one group",
    .when = "a service has several instances, and only one receives an event",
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
                                .covers = "all duplicate runs of that job",
                                .harms = {Harm::double_runs}};
inline constexpr Excuse quartz_recovery{.name = "job.quartz-recovery",
                                        .clause = "S-SCH-7",
                                        .allowed_by = "Quartz's recovery",
                                        .when = "Quartz considered an instance dead",
                                        .covers = "duplicate runs that involve that instance",
                                        .harms = {Harm::double_runs}};
inline constexpr Excuse deleted_lock{.name = "job.deleted-lock",
                                     .clause = "S-LCK-8",
                                     .allowed_by = "a deleted lock row",
                                     .when = "a row of the lock table was deleted",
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
    .when = "a clock that the lock uses was skewed or jumped",
    .covers = "runs for which the lock had expired by that clock; a job that waits for the lock",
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

inline constexpr std::array of_services{
    &skipped_record, &redelivered_record, &shared_group,   &repeated_event, &missed_notification,
    &other_instance, &dropped_push,       &failed_request, &no_lock,        &quartz_recovery,
    &deleted_lock,   &expired_lock,       &short_lock,     &skewed_clock,   &stale_release,
    &own_periods};

}  // namespace logquake::scenario::excuses

// Causes that only the ledger names.
namespace logquake::scenario::causes {

inline constexpr CauseEntry handler_stop{"service.stop", "a stop in the handler"};
inline constexpr CauseEntry repeated_attempt{"service.repeated-attempt", "a retry of the handler"};
inline constexpr CauseEntry repeated_send{"service.repeated-send",
                                          "a handler that repeats a timed-out send"};
inline constexpr CauseEntry dead_letter_topic{"service.dead-letter-topic", "a dead letter topic"};
inline constexpr CauseEntry no_dead_letter_topic{"service.no-dead-letter-topic",
                                                 "a listener without a dead letter topic"};

inline constexpr std::array of_services{handler_stop, repeated_attempt, repeated_send,
                                        dead_letter_topic, no_dead_letter_topic};

}  // namespace logquake::scenario::causes
