// Historical bugs and broken rules of replication and control, as switches. Source: defects.md; the
// name it gives a switch is told in `source` where it differs.
#pragma once

#include <array>

#include "sim/defect.h"

namespace logquake::kafka {

inline constexpr sim::Defect ack_before_replication{
    .name = "broker.ack-before-replication",
    .about =
        "A leader acknowledges an acks=all batch after the local append, without waiting for "
        "replication.",
    .source = "logquake",
    .breaks = "K-INV-1, K-REP-26",
    .needs = "the leader crashes between the acknowledgement and the followers' next fetch"};
inline constexpr sim::Defect stores_nothing{
    .name = "broker.stores-nothing",
    .about = "A leader acknowledges batches without appending them.",
    .source = "logquake",
    .breaks = "K-INV-1, K-REP-26",
    .needs = "a producer"};
inline constexpr sim::Defect skip_truncation{
    .name = "replica.skip-truncation",
    .about =
        "A follower does not send its last fetched epoch and does not truncate its log where it "
        "diverges from the leader's.",
    .source = "logquake, after KIP-101",
    .breaks = "K-INV-2, K-INV-3, K-REP-31",
    .needs = "a leader with unreplicated records crashes and restarts as a follower"};
inline constexpr sim::Defect truncate_to_high_watermark{
    .name = "repl.truncate-to-high-watermark",
    .about =
        "A replica that becomes a follower truncates its log to its own high watermark, which is "
        "one round trip behind the leader's.",
    .source = "KIP-101, KAFKA-1211 (D-K01, D-K02: repl.truncate=HIGH_WATERMARK)",
    .breaks = "K-INV-1, K-INV-2, K-INV-4, K-REP-33",
    .needs = "a follower restarts, then its leader crashes before the follower has fetched again"};
inline constexpr sim::Defect no_fetch_fencing{
    .name = "fetch.no-epoch-fencing",
    .about =
        "Followers fetch without leader epochs, so the leader detects neither a stale fetch nor a "
        "diverged log.",
    .source = "KIP-320, KAFKA-6880, KAFKA-7395 (D-K05: fetch.epoch_fencing=off)",
    .breaks = "K-INV-2, K-INV-4, K-INV-5, K-INV-16, K-REP-11",
    .needs =
        "a leader or follower that receives a new leader epoch much later than the other replicas"};
inline constexpr sim::Defect read_past_stale_bound{
    .name = "replica.read-past-stale-bound",
    .about =
        "A fetch reads up to an offset that it looked up earlier, although the broker has since "
        "become a follower and truncated its log.",
    .source = "logquake, after Partition.fetchRecords(): readRecords() under leaderIsrUpdateLock",
    .breaks = "K-INV-2, K-REP-11",
    .needs =
        "a read that is delayed until a new leader's records have replaced the requested ones"};
inline constexpr sim::Defect no_epoch_start{
    .name = "isr.no-epoch-start",
    .about =
        "A follower joins the ISR at the high watermark even if it lacks records of earlier "
        "epochs.",
    .source = "KAFKA-7128 (D-K07: isr.expand_requires_epoch_start=false)",
    .breaks = "K-INV-16, K-INV-5, K-INV-1, K-ISR-2",
    .needs =
        "an election while a replica lags, and the new leader crashes before that replica has "
        "caught up"};
inline constexpr sim::Defect no_controller_epoch_check{
    .name = "zk.no-controller-epoch-check",
    .about =
        "A controller writes to ZooKeeper without checking that its controller epoch is still "
        "current.",
    .source =
        "KAFKA-6082 (D-K41: zk.controller_epoch_check=false; D-ZF1: "
        "kafka-on-zk.unfenced_controller_writes)",
    .breaks = "K-INV-14, K-INV-12, K-INV-13, K-CTL-5, Z-KZ-6, Z-INV-27",
    .needs = "a controller pauses for longer than its ZooKeeper session timeout, then resumes"};
inline constexpr sim::Defect no_broker_epoch_check{
    .name = "control.no-broker-epoch-check",
    .about =
        "A broker accepts controller requests with a stale broker epoch, sent before it restarted.",
    .source = "KAFKA-7235 (D-K42: control.broker_epoch_check=false)",
    .breaks = "K-INV-80, K-INV-1, K-CTL-9",
    .needs = "a controller request arrives after the broker has restarted"};
inline constexpr sim::Defect no_election_ambiguity_check{
    .name = "controller.no-ambiguity-check",
    .about =
        "A broker assumes that it lost the controller election if ZooKeeper's response does not "
        "arrive.",
    .source = "D-ZF4: kafka-on-zk.no_ambiguity_check",
    .breaks = "K-CTL-4, Z-KZ-4, Z-INV-24",
    .needs = "the connection to ZooKeeper breaks while the election response is in flight"};
inline constexpr sim::Defect expiry_not_first{
    .name = "controller.expiry-not-first",
    .about =
        "A controller whose ZooKeeper session has expired processes its queued events in the next "
        "session before it resigns.",
    .source = "D-ZF5: kafka-on-zk.expire_not_first",
    .breaks = "K-CTL-15, K-INV-14, Z-KZ-10, Z-INV-27",
    .needs = "a session expires while the controller has events waiting"};
inline constexpr sim::Defect late_handlers{
    .name = "controller.late-handlers",
    .about = "A new controller reads the broker list before it sets a watch on it.",
    .source = "D-ZF6: kafka-on-zk.late_handlers",
    .breaks = "Z-KZ-7, K-CTL-13",
    .needs = "a broker crashes while a new controller is reading the cluster state"};
inline constexpr sim::Defect no_owner_check{
    .name = "controller.no-owner-check",
    .about =
        "A broker that finds its own znode from an earlier session fails to register instead of "
        "replacing the znode.",
    .source = "KAFKA-7165 (D-ZF2, D-ZC4: kafka-on-zk.no_owner_check)",
    .breaks = "Z-KZ-3, K-CTL-3",
    .needs = "a broker gets a new session while the znode of its old one still exists"};
inline constexpr sim::Defect stale_controller_read{
    .name = "controller.stale-read",
    .about =
        "A new controller uses partition states that it read before winning the election, from a "
        "ZooKeeper server that may lag.",
    .source = "KAFKA-16171, KAFKA-16667 (D-ZF3: kafka-on-zk.stale_controller_read)",
    .breaks = "Z-KZ-12, K-CTL-13, K-INV-80",
    .needs =
        "the old controller still writes while the next one, whose ZooKeeper server lags, is "
        "being elected"};

inline constexpr sim::Defect hasty_handover{
    .name = "controller.hasty-handover",
    .about =
        "A controlled shutdown moves leadership to the next live replica even if that replica is "
        "not in the ISR.",
    .source = "logquake, after KafkaController.doControlledShutdown()",
    .breaks = "K-CTL-14, K-INV-1, K-INV-2",
    .needs = "a broker is stopped while its follower lags"};

inline constexpr sim::Defect deaf_after_expiry{
    .name = "settings.deaf-after-expiry",
    .about =
        "A broker stops watching for dynamic configuration changes after its ZooKeeper session "
        "expires.",
    .source = "logquake, after ZkNodeChangeNotificationListener.afterInitializingSession()",
    .breaks = "K-OPS-41, K-INV-80",
    .needs = "a broker loses its session, and settings are changed after that"};

inline constexpr sim::Defect overrides_forgotten{
    .name = "settings.forget-overrides",
    .about = "A dynamic change of the broker configuration discards all topic-level overrides.",
    .source = "KAFKA-9254 (D-K34: config.preserve_overrides=false)",
    .breaks = "K-REP-26, K-INV-1, K-INV-21",
    .needs =
        "a topic with stricter settings than the broker defaults, and any dynamic broker "
        "configuration change"};

inline constexpr sim::Defect joiners_do_not_count{
    .name = "isr.joiners-do-not-count",
    .about =
        "While an ISR expansion is in flight, the leader advances the high watermark without "
        "waiting for the joining follower.",
    .source = "logquake, after KIP-497",
    .breaks = "K-INV-6, K-INV-16, K-REP-21",
    .needs = "records are produced while a follower rejoins the ISR"};

inline constexpr sim::Defect long_fetch_backoff{
    .name = "replica.long-backoff",
    .about = "After an error a follower waits 200 times replica.fetch.backoff.ms.",
    .source = "logquake",
    .breaks = "K-INV-82",
    .needs = "a fetch of a follower fails"};

inline constexpr std::array replication_defects{ack_before_replication, stores_nothing,
                                                skip_truncation,        truncate_to_high_watermark,
                                                no_fetch_fencing,       read_past_stale_bound,
                                                no_epoch_start,         no_controller_epoch_check,
                                                no_broker_epoch_check,  no_election_ambiguity_check,
                                                expiry_not_first,       late_handlers,
                                                no_owner_check,         stale_controller_read,
                                                hasty_handover,         deaf_after_expiry,
                                                joiners_do_not_count,   overrides_forgotten,
                                                long_fetch_backoff};

}  // namespace logquake::kafka
