// Historical bugs and broken rules of brokers, as switches. Source: defects.md.
#pragma once

#include <array>

#include "sim/defect.h"

namespace logquake::kafka {

// ---- the log ----
inline constexpr sim::Defect marker_delete_late{
    .name = "recovery.marker-delete-late",
    .about =
        "The clean shutdown marker is removed at the first recovery point checkpoint instead of "
        "before the logs are loaded.",
    .source = "KAFKA-10471 (D-K36)",
    .breaks = "K-INV-20, K-INV-2, K-REC-3",
    .needs = "clean stop, start, appends, then a power loss within a minute"};
inline constexpr sim::Defect marker_write_unloaded{
    .name = "recovery.marker-write-unloaded",
    .about =
        "A broker that shuts down before its logs are loaded still writes the clean shutdown "
        "marker.",
    .source = "KAFKA-15375 (D-K36)",
    .breaks = "K-INV-20, K-INV-2, K-REC-3",
    .needs = "power loss, start, a shutdown while the logs are being recovered, start"};
inline constexpr sim::Defect retention_ignores_high_watermark{
    .name = "retention.ignore-high-watermark",
    .about = "Retention deletes segments that are not committed yet.",
    .source = "KAFKA-5634 (D-K16)",
    .breaks = "K-INV-8, K-INV-22, K-INV-1, K-RET-1",
    .needs = "a slow follower and a tiny retention"};
inline constexpr sim::Defect recovery_skips_crc{
    .name = "recovery.skip-crc",
    .about =
        "Log recovery after an unclean shutdown checks the structure of batches but not their "
        "checksums.",
    .source = "logquake",
    .breaks = "K-REC-4, K-INV-2",
    .needs = "a power loss that loses pages inside an unsynced batch"};
inline constexpr sim::Defect sequences_unchecked{
    .name = "log.skip-sequence-check",
    .about =
        "The leader skips the sequence check and appends duplicate batches from idempotent "
        "producers.",
    .source = "logquake",
    .breaks = "K-INV-40, K-INV-42, K-LOG-41, K-LOG-43",
    .needs = "a response that is lost after the append"};

inline constexpr sim::Defect cleaning_ignores_high_watermark{
    .name = "cleaner.ignore-high-watermark",
    .about =
        "Compaction ignores the high watermark and runs up to the active segment, so uncommitted "
        "records replace committed records with the same key.",
    .source = "KAFKA-13194 (D-K30: cleaner.bound=NO_HW)",
    .breaks = "K-INV-21, K-INV-1, K-RET-3",
    .needs = "a compacted topic whose segments roll while a follower lags"};

inline constexpr sim::Defect high_watermark_unclamped{
    .name = "recovery.unclamped-high-watermark",
    .about =
        "A recovered log keeps its checkpointed high watermark even if that is beyond the log end "
        "offset.",
    .source = "after KAFKA-3978 (D-K12: hw.clamp=false)",
    .breaks = "K-INV-8, K-REC-5",
    .needs = "a power loss in which a replica loses committed records"};

inline constexpr sim::Defect flush_without_sync{
    .name = "log.flush-without-sync",
    .about = "A flush advances the recovery point without syncing its last segment.",
    .source = "logquake",
    .breaks = "K-REC-2, K-INV-23",
    .needs = "a segment rolls, or a broker shuts down"};

inline constexpr sim::Defect retention_undershoots{
    .name = "retention.one-segment-too-many",
    .about = "Retention deletes segments until the log is smaller than retention.bytes.",
    .source = "logquake",
    .breaks = "K-RET-1, K-INV-22",
    .needs = "a log larger than retention.bytes"};

inline constexpr sim::Defect tombstones_expire_early{
    .name = "cleaner.expire-tombstones-early",
    .about = "Compaction ignores delete.retention.ms, and drops a tombstone in its next pass.",
    .source = "logquake",
    .breaks = "K-RET-5, K-INV-21",
    .needs = "a tombstone in a compacted segment"};

inline constexpr std::array log_defects{
    marker_delete_late,       marker_write_unloaded, retention_ignores_high_watermark,
    recovery_skips_crc,       sequences_unchecked,   cleaning_ignores_high_watermark,
    high_watermark_unclamped, flush_without_sync,    retention_undershoots,
    tombstones_expire_early};

// ---- groups ----
inline constexpr sim::Defect offsets_acknowledged_early{
    .name = "offsets.acknowledge-before-append",
    .about = "The group coordinator acknowledges an offset commit before it is replicated.",
    .source = "logquake",
    .breaks = "K-INV-62, K-OFS-5",
    .needs = "the coordinator crashes after the response and before replication"};
inline constexpr sim::Defect stale_generation_accepted{
    .name = "group.accept-stale-generation",
    .about = "The group coordinator accepts offset commits from an older generation.",
    .source = "logquake",
    .breaks = "K-INV-64, K-API-8",
    .needs = "a member that pauses for longer than its session timeout and then commits"};
inline constexpr sim::Defect offsets_expire_when_unstable{
    .name = "offsets.expire-when-unstable",
    .about =
        "Offsets of a group that is rebalancing expire, because its subscriptions are unknown.",
    .source = "KAFKA-13636 (D-K82)",
    .breaks = "K-INV-62, K-OFS-7",
    .needs = "a short offsets.retention.minutes and a rebalance at the expiry check"};
inline constexpr sim::Defect instance_forgotten{
    .name = "group.forget-instance",
    .about =
        "A static member that rejoins with its group.instance.id is treated as a new member, and "
        "the group waits for the old one.",
    .source = "as all members did before KIP-345",
    .breaks = "K-GRP-15, K-INV-81",
    .needs = "a restart of a static member with a long session timeout"};
inline constexpr sim::Defect loads_nothing{
    .name = "group.load-nothing",
    .about = "A new group coordinator does not load its partition of __consumer_offsets.",
    .source = "logquake",
    .breaks = "K-INV-62, K-OFS-6, K-GRP-17",
    .needs = "a coordinator that crashes while its group has members"};
inline constexpr sim::Defect no_expiry_taken_for_one{
    .name = "offsets.default-expire-as-value",
    .about = "A new group coordinator treats an offset without an expiry time as already expired.",
    .source = "KAFKA-8069 (D-K81)",
    .breaks = "K-INV-62, K-OFS-7",
    .needs = "a coordinator crash, and an empty group at the next expiry check"};
inline constexpr sim::Defect replacement_unstored{
    .name = "group.unstored-replacement",
    .about =
        "The group coordinator does not persist the new member id of a static member that rejoins.",
    .source = "KAFKA-10284 (D-K84)",
    .breaks = "K-INV-64, K-GRP-15",
    .needs = "a static member restarts, and its coordinator crashes before the next rebalance"};

inline constexpr std::array group_defects{offsets_acknowledged_early,
                                          stale_generation_accepted,
                                          offsets_expire_when_unstable,
                                          instance_forgotten,
                                          loads_nothing,
                                          no_expiry_taken_for_one,
                                          replacement_unstored};

}  // namespace logquake::kafka
