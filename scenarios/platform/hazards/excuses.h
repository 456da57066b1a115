// Known hazards, as entries of the catalogue of excuses.
#pragma once

#include <array>

#include "harness/scenario/excuse.h"

namespace logquake::scenario::excuses {

inline constexpr Excuse unseen_growth{
    .name = "hazard.unseen-partitions",
    .clause = "K-GRP-15",
    .allowed_by = "group.instance.id",
    .when = "a topic grew while a static member was down, and it rejoined without a rebalance",
    .covers = "the new partitions, which that group does not read",
    .harms = {report::Harm::outage}};
inline constexpr Excuse offset_of_deleted_topic{
    .name = "hazard.offset-of-deleted-topic",
    .clause = "K-CTL-17",
    .allowed_by = "topic deletion",
    .when = "a consumer resumed from an offset of a deleted topic, whose leader epoch was higher",
    .covers = "the consumer lag of that group in that partition",
    .harms = {report::Harm::outage}};
inline constexpr Excuse stray_replica{
    .name = "hazard.stray-replica",
    .clause = "K-CTL-17",
    .allowed_by = "topic deletion",
    .when = "a broker kept a replica through a reassignment and the deletion of its topic",
    .covers = "that partition of a new topic with the same name",
    .harms = {report::Harm::divergence, report::Harm::outage}};
inline constexpr Excuse stuck_deletion{
    .name = "hazard.deletion-during-reassignment",
    .clause = "K-CTL-17",
    .allowed_by = "topic deletion during a reassignment",
    .when =
        "a topic's deletion waits for a reassignment, whose leader restarted and got no new epoch",
    .covers = "the replicas and readers of that topic",
    .harms = {report::Harm::outage}};
inline constexpr Excuse flipped_offset{
    .name = "hazard.flipped-offset",
    .clause = "K-INV-17",
    .allowed_by = "a damaged disk",
    .when = "after a bit flip, a broker loaded a log with offsets that no replica had written",
    .covers = "the truncation of that replica",
    .harms = {report::Harm::divergence}};
inline constexpr Excuse flipped_epoch{
    .name = "hazard.flipped-epoch",
    .clause = "K-INV-80",
    .allowed_by = "a damaged disk",
    .when = "after a bit flip, a broker loaded a leader epoch that no leader has had",
    .covers = "that partition, whose ISR stays incomplete",
    .harms = {report::Harm::outage}};
inline constexpr Excuse dropped_write{
    .name = "hazard.dropped-write",
    .clause = "K-ANO-3",
    .allowed_by = "a damaged disk",
    .when = "a disk dropped a synced write, and that broker reloaded the log and now leads it",
    .covers = "records of that partition that cannot be read",
    .harms = {report::Harm::loss}};
inline constexpr Excuse epoch_of_dead_candidate{
    .name = "hazard.epoch-of-dead-candidate",
    .clause = "K-INV-80",
    .allowed_by = "KRaft without pre-vote",
    .when =
        "a candidate died in a higher epoch than the present leader's, and a broker stays fenced",
    .covers = "everything that waits for that broker",
    .harms = {report::Harm::outage}};
inline constexpr Excuse replaced_registration{
    .name = "hazard.replaced-registration",
    .clause = "K-INV-80",
    .allowed_by = "a late broker registration",
    .when = "a dead process's registration replaced that of its successor, which stays fenced",
    .covers = "everything that waits for that broker",
    .harms = {report::Harm::outage}};
inline constexpr Excuse altered_before_snapshot{
    .name = "hazard.alter-before-blocking-snapshot",
    .clause = "C-INV-15",
    .allowed_by = "a blocking snapshot after ALTER TABLE",
    .when = "a task failed on a row from before the ALTER, after a snapshot of the altered table",
    .covers = "the changes that this task has not delivered",
    .harms = {report::Harm::outage}};
inline constexpr Excuse altered_between_snapshots{
    .name = "hazard.alter-before-repeated-snapshot",
    .clause = "C-INV-15",
    .allowed_by = "ALTER TABLE before an interrupted snapshot was repeated",
    .when =
        "a task failed on a row from before the ALTER, after it repeated its snapshot at the "
        "stored position",
    .covers = "the changes that this task has not delivered",
    .harms = {report::Harm::outage}};
inline constexpr Excuse short_fencing_timeout{
    .name = "hazard.zombie-fencing-timeout",
    .clause = "C-INV-12",
    .allowed_by = "KAFKA-16047",
    .when = "on Kafka 3.7.0, zombie fencing did not replicate within its 1 ms",
    .covers = "the rows that the failed tasks have not delivered",
    .harms = {report::Harm::outage}};

inline constexpr std::array of_hazards{&unseen_growth,
                                       &offset_of_deleted_topic,
                                       &stray_replica,
                                       &stuck_deletion,
                                       &flipped_offset,
                                       &flipped_epoch,
                                       &dropped_write,
                                       &epoch_of_dead_candidate,
                                       &replaced_registration,
                                       &altered_before_snapshot,
                                       &altered_between_snapshots,
                                       &short_fencing_timeout};

}  // namespace logquake::scenario::excuses
