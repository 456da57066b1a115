// Places and states of a broker that campaigns should reach, and where its schedules may choose.
// Source of the sites: K-SIM-3, K-SIM-5.
#pragma once

#include <array>

#include "sim/probe.h"

namespace logquake::kafka {

// ---- the log ----
inline constexpr sim::YieldSite between_check_and_append{"log.between-check-and-append"};
inline constexpr sim::YieldSite between_epoch_file_and_append{"log.between-epoch-file-and-append"};
inline constexpr sim::YieldSite between_sync_and_recovery_point{
    "log.between-sync-and-recovery-point"};
inline constexpr sim::YieldSite between_write_and_rename{"checkpoint.between-write-and-rename"};
inline constexpr sim::YieldSite between_logs_loaded{"recovery.between-logs-loaded"};
inline constexpr sim::YieldSite between_flush_and_marker{"shutdown.between-flush-and-marker"};
inline constexpr sim::YieldSite between_clean_and_swap{"log.between-clean-and-swap"};

inline constexpr std::array log_yield_sites{
    between_check_and_append, between_epoch_file_and_append, between_sync_and_recovery_point,
    between_write_and_rename, between_logs_loaded,           between_flush_and_marker,
    between_clean_and_swap};

inline constexpr sim::Probe torn_tail_cut{"log.torn-tail-cut",
                                          "log recovery truncated an incomplete or corrupt batch"};
inline constexpr sim::Probe recovered_below_high_watermark{
    "log.recovered-below-high-watermark",
    "a recovered log ended below its checkpointed high watermark"};
inline constexpr sim::Probe duplicate_recognised{
    "log.duplicate-recognised", "a duplicate batch was acknowledged without being appended again"};
inline constexpr sim::Probe sequence_refused{
    "log.sequence-refused", "a batch arrived with an out-of-order sequence number"};
inline constexpr sim::Probe segment_rolled{"log.segment-rolled", "a log rolled a new segment"};
inline constexpr sim::Probe segment_expired{"log.segment-expired", "retention removed a segment"};
inline constexpr sim::Probe flush_straddled_truncation{"log.flush-straddled-truncation",
                                                       "a log was truncated during a flush"};
inline constexpr sim::Probe directory_offline{"log.directory-offline",
                                              "an I/O error took the logs offline"};

inline constexpr std::array log_probes{torn_tail_cut,
                                       recovered_below_high_watermark,
                                       duplicate_recognised,
                                       sequence_refused,
                                       segment_rolled,
                                       segment_expired,
                                       flush_straddled_truncation,
                                       directory_offline};

// ---- groups ----
inline constexpr sim::YieldSite between_check_and_commit{"group.between-check-and-commit"};
inline constexpr sim::YieldSite between_load_chunks{"group.between-load-chunks"};
inline constexpr sim::YieldSite between_store_and_answer{"group.between-store-and-answer"};
inline constexpr sim::YieldSite before_consumer_group_write{"group.before-consumer-group-write"};

inline constexpr std::array group_yield_sites{between_check_and_commit, between_load_chunks,
                                              between_store_and_answer};

inline constexpr std::array<sim::YieldSite, 1> consumer_group_yield_sites{
    before_consumer_group_write};

inline constexpr sim::Probe session_expired{"group.session-expired",
                                            "a group member's session timed out"};
inline constexpr sim::Probe commit_of_stale_member{"group.commit-of-stale-member",
                                                   "a stale group member tried to commit offsets"};
inline constexpr sim::Probe unloaded_while_storing{
    "group.unloaded-while-storing",
    "a coordinator lost leadership while writing an assignment or an offset commit"};
inline constexpr sim::Probe loaded_with_members{
    "group.loaded-with-members", "a new coordinator loaded a group that has members"};
inline constexpr sim::Probe stale_load{
    "group.stale-load",
    "a coordinator's load of its groups was superseded by a newer leader epoch"};
inline constexpr sim::Probe unloaded_while_saving{
    "group.unloaded-while-saving",
    "a coordinator lost leadership while a KIP-848 heartbeat waited for its records"};
inline constexpr sim::Probe transactional_commit_failed{
    "group.transactional-commit-failed",
    "the write of a TxnOffsetCommit failed or lost its leader"};

inline constexpr std::array group_probes{
    unloaded_while_saving,  transactional_commit_failed, session_expired, commit_of_stale_member,
    unloaded_while_storing, loaded_with_members,         stale_load};

}  // namespace logquake::kafka
