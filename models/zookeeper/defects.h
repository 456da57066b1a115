// Broken rules that a ZooKeeper server can be made to follow.
#pragma once

#include <array>

#include "sim/defect.h"

namespace logquake::zookeeper {

inline constexpr sim::Defect wallclock_expiry{
    .name = "zk.wallclock-expiry",
    .about = "Sessions expire by the wall clock, so a clock jump expires all of them at once.",
    .source = "D-ZC10",
    .breaks = "Z-INV-13",
    .needs = "a clock step forward on the server while sessions are open",
};
inline constexpr sim::Defect delayed_ephemeral_delete{
    .name = "zk.delayed-ephemeral-delete",
    .about = "Closing a session leaves its ephemerals behind for three more ticks.",
    .source = "D-ZC4, ZOOKEEPER-2985, KAFKA-7165",
    .breaks = "Z-INV-12, Z-SE-9, Z-KZ-3",
    .needs = "a session that expires or closes while it owns ephemerals",
};
inline constexpr sim::Defect drop_before_password{
    .name = "zk.drop-before-password",
    .about = "A reconnect closes the session's connection before its password has been checked.",
    .source = "D-ZC7, Z-OBS-6",
    .breaks = "Z-SE-13",
    .needs = "a reconnect with a wrong password while the session's owner is connected",
};
inline constexpr sim::Defect ack_before_sync{
    .name = "zk.ack-before-sync",
    .about = "Writes are answered before the transaction log has been synced.",
    .source = "forceSync=no as a silent default",
    .breaks = "Z-BC-2, Z-INV-6",
    .needs = "a power loss of the server shortly after a write was acknowledged",
};
inline constexpr sim::Defect close_keeps_child_count{
    .name = "zk.close-keeps-child-count",
    .about =
        "While a closeSession is outstanding, its ephemerals still count as their parents' "
        "children.",
    .source = "ZooKeeper 3.8.0, Z-OBS-89",
    .breaks = "Z-DM-21, Z-INV-17",
    .needs = "a delete of the parent validated before the close has been applied",
};
inline constexpr sim::Defect reply_before_watch{
    .name = "zk.reply-before-watch",
    .about = "The reply of a write is sent before the watch events that the write triggers.",
    .source = "logquake",
    .breaks = "Z-WT-9, Z-INV-19",
    .needs = "a client that watches what it writes",
};
inline constexpr sim::Defect watch_modes_overwrite{
    .name = "zk.watch-modes-overwrite",
    .about =
        "A connection's watches on one path share one mode: a read with a watch turns a persistent "
        "or recursive one into a one-shot.",
    .source = "ZooKeeper 3.8.0, Z-OBS-94, Z-OBS-95",
    .breaks = "Z-WT-6, Z-WT-18",
    .needs = "a one-shot watch on the same path as a persistent or recursive watch",
};
inline constexpr sim::Defect check_watches_of_all{
    .name = "zk.check-watches-of-all",
    .about = "checkWatches succeeds if any connection to the server holds such a watch.",
    .source = "ZooKeeper 3.8.0, Z-OBS-96",
    .breaks = "Z-WT-16",
    .needs = "a checkWatches on a path that only another connection watches",
};
inline constexpr sim::Defect multi_create_without_stat{
    .name = "zk.multi-create-without-stat",
    .about = "create2 inside a multi answers as a plain create: the path, no Stat.",
    .source = "ZooKeeper 3.8.0, Z-OBS-38",
    .breaks = "Z-MU-5",
    .needs = "a multi with a create2, and a client that reads the Stat of its result",
};

inline constexpr sim::Defect snapshot_uncommitted{
    .name = "zk.snapshot-uncommitted",
    .about =
        "A leader takes a snapshot before a quorum has its history, and truncation keeps snapshots "
        "that contain truncated transactions.",
    .source = "D-ZA14, ZOOKEEPER-1549",
    .breaks = "Z-SY-12, Z-INV-3, Z-INV-7, Z-INV-9",
    .needs =
        "a leader that starts with a proposal no other server has, fails, and must truncate it "
        "later",
};
inline constexpr sim::Defect retain_db_without_replay{
    .name = "zk.retain-db-without-replay",
    .about =
        "A leader that loses its quorum keeps its in-memory tree, which lacks the proposals that "
        "it has only logged.",
    .source = "D-ZA10, ZOOKEEPER-2845",
    .breaks = "Z-INV-3, Z-INV-7, Z-INV-9",
    .needs = "a leader that logs a proposal no other server has and then becomes a follower",
};
inline constexpr sim::Defect snapshot_before_epoch_no_recovery{
    .name = "zk.snapshot-before-epoch-no-recovery",
    .about = "A server whose log is newer than its currentEpoch can never start again.",
    .source = "D-ZA13, ZOOKEEPER-1653, ZOOKEEPER-2354",
    .breaks = "Z-DI-9, Z-INV-10, Z-INV-25",
    .needs = "a crash between a learner's new snapshot and its new currentEpoch",
};
inline constexpr sim::Defect reply_session_moved{
    .name = "zk.reply-session-moved",
    .about =
        "A write from a session that has moved to another server is answered instead of rejected.",
    .source = "D-ZC5, ZOOKEEPER-710",
    .breaks = "Z-SE-15",
    .needs = "a client that changes servers while its write is in flight from the old one",
};

inline constexpr sim::Defect skip_leader_self_report{
    .name = "zk.skip-leader-self-report",
    .about =
        "A LOOKING server follows the leader that a quorum names, without confirmation from that "
        "leader.",
    .source = "D-ZB6",
    .breaks = "Z-EL-8, Z-INV-24",
    .needs = "a leader that dies while its followers take a while to notice",
};
inline constexpr sim::Defect no_vote_refresh_after_sync{
    .name = "zk.no-vote-refresh-after-sync",
    .about =
        "Servers keep their final votes, and a late joiner requires them to be equal in every "
        "field.",
    .source = "D-ZB1, ZOOKEEPER-1732, ZOOKEEPER-1805",
    .breaks = "Z-EL-8, Z-EL-9, Z-INV-24, Z-INV-25",
    .needs = "servers that decided in different rounds, one of which restarts",
};

inline constexpr sim::Defect readonly_stale_window{
    .name = "zk.readonly-stale-window",
    .about =
        "A server that leaves read-only mode assumes that its committed log still ends at the zxid "
        "that it loaded at start-up.",
    .source = "D-ZA15, ZOOKEEPER-3526",
    .breaks = "Z-SY-2, Z-INV-6",
    .needs = "a server that has been in read-only mode leads a follower that lags slightly",
};

inline constexpr sim::Defect stores_nothing{
    .name = "zk.stores-nothing",
    .about = "A server acknowledges writes but does not apply them.",
    .source = "logquake",
    .breaks = "Z-INV-16, Z-INV-18",
    .needs = "a client that reads what it has written",
};

inline constexpr sim::Defect sync_before_write{
    .name = "zk.sync-before-write",
    .about = "A server syncs its transaction log before it writes a batch, not after.",
    .source = "logquake",
    .breaks = "Z-BC-2, Z-INV-29",
    .needs = "two writes"};

inline constexpr sim::Defect purge_too_much{
    .name = "zk.purge-too-much",
    .about = "A purge keeps only the newest snapshot and its logs.",
    .source = "logquake",
    .breaks = "Z-INV-29",
    .needs = "autopurge and two snapshots"};

inline constexpr sim::Defect log_misses_wakeup{
    .name = "zk.log-misses-wakeup",
    .about = "A proposal that arrives during an fsync is not logged until the next one arrives.",
    .source = "logquake",
    .breaks = "Z-INV-28",
    .needs = "two writes in quick succession, then a pause"};

/// Every defect of this folder.
inline constexpr std::array quorum_defects{
    wallclock_expiry,      delayed_ephemeral_delete, drop_before_password,
    ack_before_sync,       close_keeps_child_count,  reply_before_watch,
    snapshot_uncommitted,  retain_db_without_replay, snapshot_before_epoch_no_recovery,
    reply_session_moved,   skip_leader_self_report,  no_vote_refresh_after_sync,
    watch_modes_overwrite, check_watches_of_all,     multi_create_without_stat,
    readonly_stale_window, stores_nothing,           sync_before_write,
    purge_too_much,        log_misses_wakeup};

}  // namespace logquake::zookeeper
