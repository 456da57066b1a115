// The excuses of brokers and their clients. See docs/invariants.md.
#pragma once

#include <array>

#include "harness/scenario/excuse.h"
#include "scenarios/common/cause.h"

namespace logquake::scenario::excuses {

using report::Harm;

// ---- brokers ----

inline constexpr Excuse acks_1{
    .name = "kafka.acks-1",
    .clause = "K-REP-26",
    .allowed_by = "acks=1",
    .when = "the leader changed before its followers had replicated a batch",
    .covers = "records acknowledged with acks=1 that were not committed",
    .harms = {Harm::loss}};
inline constexpr Excuse unsynced_power_loss{
    .name = "kafka.unsynced-power-loss",
    .clause = "K-INV-1 (precondition: clean history under F3)",
    .allowed_by = "power loss before fsync",
    .when =
        "a broker lost unsynced batches in a power failure, and was elected leader before "
        "it had fetched them again",
    .covers =
        "those batches and the records that reuse their offsets; results of services and Streams "
        "that depend on the same topic",
    .harms = {Harm::loss, Harm::duplicates, Harm::divergence, Harm::reordering, Harm::staleness,
              Harm::outage}};
inline constexpr Excuse lost_broker_disk{
    .name = "kafka.lost-disk",
    .clause = "K-INV-1 (precondition: clean history under F3)",
    .allowed_by = "a lost or damaged disk",
    .when =
        "a broker's disk was wiped, restored or corrupted, and the broker was elected leader "
        "before it had fetched the missing batches again",
    .covers = unsynced_power_loss.covers,
    .harms = unsynced_power_loss.harms};
inline constexpr Excuse lost_segment{
    .name = "kafka.lost-segment",
    .clause = "K-INV-1 (precondition: clean history under F3)",
    .allowed_by = "power loss before fsync",
    .when = "a broker lost power while a segment in the middle of its log was not synced",
    .covers = "a gap in the offsets that were not synced",
    .harms = {Harm::loss, Harm::duplicates, Harm::divergence, Harm::reordering, Harm::staleness,
              Harm::outage}};
inline constexpr Excuse unclean_election{
    .name = "kafka.unclean-election",
    .clause = "K-REP-41",
    .allowed_by = "unclean.leader.election.enable=true",
    .when = "a replica outside the ISR was elected",
    .covers =
        "the batches that it lacked and the records that reuse their offsets; results of services "
        "and Streams that depend on the same topic",
    .harms = {Harm::loss, Harm::duplicates, Harm::divergence, Harm::reordering, Harm::staleness,
              Harm::outage}};
inline constexpr Excuse missed_leader{
    .name = "kafka.missed-leader",
    .clause = "K-REP-3",
    .allowed_by = "a broker cut off from the controller",
    .when =
        "a leader missed another leader's epoch, during which its followers truncated their logs",
    .covers =
        "the batches that those followers truncated; results of services and Streams that depend "
        "on the same topic",
    .harms = {Harm::loss, Harm::duplicates, Harm::divergence, Harm::reordering, Harm::staleness,
              Harm::outage}};
inline constexpr Excuse deleted_topic{
    .name = "kafka.deleted-topic",
    .clause = "K-CTL-17",
    .allowed_by = "topic deletion",
    .when = "an operator deleted the topic",
    .covers = "records of that topic that were written before the deletion was complete",
    .harms = {Harm::loss}};
inline constexpr Excuse retention{
    .name = "kafka.retention",
    .clause = "K-RET-1",
    .allowed_by = "retention.ms or retention.bytes",
    .when = "retention deleted a segment before a consumer had read it",
    .covers = "records below the log start offset that the consumer never received",
    .harms = {Harm::loss}};
inline constexpr Excuse expired_offset{
    .name = "kafka.expired-offset",
    .clause = "K-OFS-7",
    .allowed_by = "offsets.retention.minutes",
    .when = "a committed offset expired",
    .covers = "the next position of that group in that partition",
    .harms = {Harm::duplicates, Harm::loss}};
inline constexpr Excuse retry_without_idempotence{
    .name = "kafka.retry-without-idempotence",
    .clause = "K-ANO-2",
    .allowed_by = "enable.idempotence=false",
    .when = "a producer without idempotence sent a batch again",
    .covers = "duplicates of that producer's records",
    .harms = {Harm::duplicates}};
inline constexpr Excuse overtaking_retry{
    .name = "kafka.overtaking-retry",
    .clause = "K-ANO-11",
    .allowed_by = "enable.idempotence=false",
    .when = "a producer without idempotence retried a batch while later ones were in flight",
    .covers = "the order of that producer's records",
    .harms = {Harm::reordering}};
inline constexpr Excuse renumbered_batch{
    .name = "kafka.renumbered-batch",
    .clause = "K-PRD-25",
    .allowed_by = "a non-retriable produce error",
    .when = "an idempotent producer renumbered its batches after one failed permanently",
    .covers = "records of that partition that were in flight when the batch failed",
    .harms = {Harm::duplicates}};
inline constexpr Excuse reused_sequence{
    .name = "kafka.reused-sequence",
    .clause = "K-PRD-22",
    .allowed_by = "concurrent sends in KafkaJS",
    .when = "an idempotent producer gave the sequence number of a failed request to other records",
    .covers = "records of that partition that were in flight at that time",
    .harms = {Harm::loss, Harm::duplicates, Harm::reordering}};
inline constexpr Excuse forgotten_sequence{
    .name = "kafka.forgotten-sequence",
    .clause = "K-LOG-49",
    .allowed_by = "broker restart",
    .when = "a restarted leader rejected a retry as out of order",
    .covers =
        "records that were sent before the restart and were in flight when the retry was rejected",
    .harms = {Harm::duplicates}};
inline constexpr Excuse unknown_producer{
    .name = "kafka.unknown-producer",
    .clause = "K-LOG-43",
    .allowed_by = "a leader without the producer's state",
    .when = "a leader with no state for a producer accepted a later sequence first",
    .covers = "records of that partition that were in flight then",
    .harms = {Harm::duplicates, Harm::reordering}};
inline constexpr Excuse begins_at_latest{
    .name = "kafka.begins-at-latest",
    .clause = "K-CON-6",
    .allowed_by = "auto.offset.reset=latest",
    .when = "a group without a valid offset started at the end of a partition",
    .covers = "records below that position",
    .harms = {Harm::loss}};

inline constexpr Excuse begins_by_duration{
    .name = "kafka.begins-by-duration",
    .clause = "K-CON-14",
    .allowed_by = "auto.offset.reset=by_duration",
    .when = "a group without a valid offset started at the first record within that duration",
    .covers = "records below that position",
    .harms = {Harm::loss}};

inline constexpr Excuse long_timeout{
    .name = "kafka.long-timeout",
    .clause = "K-INV-81",
    .allowed_by = "a client timeout of several minutes",
    .when = "the run converged after `settle`, but within the longest configured timeout",
    .covers = "the time until it converged",
    .harms = {Harm::outage}};

// ---- what clients see; the report names the setting or fault that acted ----

inline constexpr Excuse failed_write{.name = "client.failed-write",
                                     .clause = "K-PRD-13",
                                     .allowed_by = "an error or a timeout",
                                     .when = "a send, a statement or a publish failed",
                                     .covers = "that write",
                                     .harms = {Harm::outage}};
inline constexpr Excuse fatal_error{.name = "client.fatal-error",
                                    .clause = "K-INV-81",
                                    .allowed_by = "a fatal client error",
                                    .when = "a client exited, or a listener stopped, on an error",
                                    .covers = "that client, until it is restarted",
                                    .harms = {Harm::outage}};
inline constexpr Excuse long_stall{
    .name = "client.long-stall",
    .clause = "K-INV-81",
    .allowed_by = "a fault or a timeout",
    .when = "writes or a flow had work waiting, and none succeeded for a minute or more",
    .covers = "that time",
    .harms = {Harm::outage}};

// ---- what never recovers ----

inline constexpr Excuse lost_quorum{
    .name = "kafka.no-quorum",
    .clause = "K-INV-80",
    .allowed_by = "loss of the quorum",
    .when = "no majority of the KRaft voters or ZooKeeper servers comes back",
    .covers = "everything that waits for an election or a metadata change",
    .harms = {Harm::outage}};
inline constexpr Excuse zone_loss{
    .name = "kafka.zone-loss",
    .clause = "K-REP-40",
    .allowed_by = "the placement in zones",
    .when = "a zone failed, and the other zones have too few replicas or voters",
    .covers = "writes to those partitions while the zone is down",
    .harms = {Harm::outage}};
inline constexpr Excuse client_is_gone{
    .name = "kafka.client-is-gone",
    .clause = "K-INV-81",
    .allowed_by = "a node that never returns",
    .when = "every node of a group, a service or Connect stays down",
    .covers = "the work that waits for those nodes",
    .harms = {Harm::outage}};
inline constexpr Excuse slow_poll{
    .name = "kafka.slow-poll",
    .clause = "K-CON-2",
    .allowed_by = "max.poll.interval.ms",
    .when = "members exceeded max.poll.interval.ms twice, with no fault and no commit in between",
    .covers = "the consumer lag of that group",
    .harms = {Harm::outage}};
inline constexpr Excuse slow_transaction{
    .name = "kafka.slow-transaction",
    .clause = "K-INV-91",
    .allowed_by = "transaction.timeout.ms",
    .when = "two transactions of a consumer timed out in a row, without a fault",
    .covers = "the consumer lag of that group",
    .harms = {Harm::outage}};
inline constexpr Excuse isr_is_gone{.name = "kafka.isr-is-gone",
                                    .clause = "K-REP-40",
                                    .allowed_by = "loss of all in-sync replicas",
                                    .when = "no in-sync replica of a partition comes back",
                                    .covers =
                                        "that partition, its consumers and producers, the groups "
                                        "that it coordinates, and services on the cluster",
                                    .harms = {Harm::outage}};
inline constexpr Excuse stale_metadata{.name = "kafka.stale-metadata",
                                       .clause = "K-CON-13",
                                       .allowed_by = "loss of all brokers that a client knows",
                                       .when = "a consumer knows only brokers that never come back",
                                       .covers = "the partitions of that consumer",
                                       .harms = {Harm::outage}};
inline constexpr Excuse empty_static_assignment{
    .name = "kafka.empty-static-assignment",
    .clause = "K-GRP-15",
    .allowed_by = "group.instance.id",
    .when = "a static member rejoined and got an empty assignment",
    .covers = "the consumer lag of that group",
    .harms = {Harm::outage}};
inline constexpr Excuse no_offsets_topic{
    .name = "kafka.no-offsets-topic",
    .clause = "K-API-19",
    .allowed_by = "offsets.topic.replication.factor",
    .when = "there are too few brokers to create __consumer_offsets",
    .covers = "all groups",
    .harms = {Harm::outage}};
inline constexpr Excuse group_timeouts{
    .name = "kafka.group-timeouts",
    .clause = "K-GRP-5",
    .allowed_by = "the group's timeouts",
    .when =
        "request.timeout.ms, retry.backoff.ms or group.initial.rebalance.delay.ms keep a group "
        "from joining",
    .covers = "a group that never read a record",
    .harms = {Harm::outage}};
inline constexpr Excuse short_poll_interval{.name = "kafka.short-poll-interval",
                                            .clause = "K-CON-2",
                                            .allowed_by = "max.poll.interval.ms",
                                            .when = "max.poll.interval.ms is below 100 ms",
                                            .covers = "a group that never read a record",
                                            .harms = {Harm::outage}};
inline constexpr Excuse no_offset_reset{
    .name = "kafka.no-offset-reset",
    .clause = "K-CON-6",
    .allowed_by = "auto.offset.reset=none",
    .when = "a group has no committed offset and no reset policy",
    .covers = "a group that never read a record",
    .harms = {Harm::outage}};
inline constexpr Excuse refused_session_timeout{
    .name = "kafka.refused-session-timeout",
    .clause = "K-API-11",
    .allowed_by = "session.timeout.ms",
    .when = "the brokers reject the session.timeout.ms of a group",
    .covers = "a group that never read a record",
    .harms = {Harm::outage}};
inline constexpr Excuse small_offsets_segment{
    .name = "kafka.small-offsets-segment",
    .clause = "K-LOG-14",
    .allowed_by = "offsets.topic.segment.bytes",
    .when = "a segment of __consumer_offsets is too small for a group's record",
    .covers = "a group that never read a record",
    .harms = {Harm::outage}};
inline constexpr Excuse long_fetch_backoff{
    .name = "kafka.long-fetch-backoff",
    .clause = "K-REP-17",
    .allowed_by = "replica.fetch.backoff.ms",
    .when = "followers wait more than 30 s after a failed fetch",
    .covers = "under-replicated partitions",
    .harms = {Harm::divergence, Harm::outage}};
inline constexpr Excuse reused_epoch{
    .name = "kafka.reused-epoch",
    .clause = "K-REP-37",
    .allowed_by = "power loss before fsync",
    .when =
        "a leader restarted within its own epoch and reused offsets that a follower already has",
    .covers = "that follower; the partition's clients if too few replicas are left",
    .harms = {Harm::divergence, Harm::outage}};
inline constexpr Excuse dropped_epochs{
    .name = "kafka.dropped-epochs",
    .clause = "K-REP-17",
    .allowed_by = "restart after retention",
    .when = "a follower restarted with records whose epochs its leader has dropped",
    .covers = "that follower; the partition's clients if too few replicas are left",
    .harms = {Harm::divergence, Harm::outage}};
inline constexpr Excuse deposed_controller{
    .name = "kafka.deposed-controller",
    .clause = "K-ISR-7",
    .allowed_by = "a stale controller",
    .when = "a stale controller rejected an ISR change, and the leader abandoned the change",
    .covers = "that partition's ISR; its clients if too few replicas are left",
    .harms = {Harm::divergence, Harm::outage}};
inline constexpr Excuse compacted_end{
    .name = "kafka.compacted-end",
    .clause = "K-INV-21",
    .allowed_by = "log loss after compaction",
    .when =
        "compaction removed the last records of a log, and the leader then lost the records that "
        "superseded them",
    .covers = "consumers and followers that wait for the end of that partition",
    .harms = {Harm::loss, Harm::outage}};

// ---- transactions ----

inline constexpr Excuse late_transaction_request{
    .name = "kafka.late-transaction-request",
    .clause = "N-K01",
    .allowed_by = "transaction protocol v1",
    .when =
        "an EndTxn, TxnOffsetCommit or marker got no response, and was applied to a later "
        "transaction",
    .covers = "that later transaction, and the input that is read again because of it",
    .harms = {Harm::loss, Harm::duplicates, Harm::outage}};
inline constexpr Excuse stale_transaction_coordinator{
    .name = "kafka.stale-transaction-coordinator",
    .clause = "N-K15",
    .allowed_by = "transaction coordinator failover",
    .when =
        "the coordinator has moved, or a deposed one still served, since the producer began its "
        "previous transaction",
    .covers = "an error that aborts the transaction or closes the producer; no data",
    .harms = {Harm::outage}};
inline constexpr Excuse unreplicated_transaction_state{
    .name = "kafka.unreplicated-transaction-state",
    .clause = "N-K15",
    .allowed_by = "two transaction coordinator failovers",
    .when =
        "a new coordinator acted on a state above the high watermark, which its successor lacks",
    .covers = "the atomicity of that transaction",
    .harms = {Harm::loss, Harm::duplicates, Harm::outage}};
inline constexpr Excuse hanging_transaction{
    .name = "kafka.hanging-transaction",
    .clause = "N-K02",
    .allowed_by = "transaction.partition.verification.enable=false",
    .when = "a batch of protocol v1 was appended after its transaction had ended",
    .covers = "the open transaction, and the consumers that wait behind it",
    .harms = {Harm::outage, Harm::duplicates}};

inline constexpr std::array of_kafka{&acks_1,
                                     &unsynced_power_loss,
                                     &lost_broker_disk,
                                     &lost_segment,
                                     &unclean_election,
                                     &missed_leader,
                                     &deleted_topic,
                                     &retention,
                                     &expired_offset,
                                     &retry_without_idempotence,
                                     &overtaking_retry,
                                     &renumbered_batch,
                                     &reused_sequence,
                                     &zone_loss,
                                     &forgotten_sequence,
                                     &unknown_producer,
                                     &begins_at_latest,
                                     &begins_by_duration,
                                     &long_timeout,
                                     &isr_is_gone,
                                     &stale_metadata,
                                     &empty_static_assignment,
                                     &no_offsets_topic,
                                     &group_timeouts,
                                     &short_poll_interval,
                                     &no_offset_reset,
                                     &refused_session_timeout,
                                     &small_offsets_segment,
                                     &long_fetch_backoff,
                                     &reused_epoch,
                                     &dropped_epochs,
                                     &deposed_controller,
                                     &compacted_end,
                                     &late_transaction_request,
                                     &stale_transaction_coordinator,
                                     &unreplicated_transaction_state,
                                     &hanging_transaction,
                                     &failed_write,
                                     &fatal_error,
                                     &long_stall,
                                     &lost_quorum,
                                     &client_is_gone,
                                     &slow_poll,
                                     &slow_transaction};

}  // namespace logquake::scenario::excuses

// Causes that only the ledger names.
namespace logquake::scenario::causes {

inline constexpr CauseEntry acks_0{"kafka.acks-0", "acks=0"};
inline constexpr CauseEntry single_replica{"kafka.single-replica", "replication.factor=1"};
inline constexpr CauseEntry one_in_sync{"kafka.one-in-sync", "min.insync.replicas=1"};
inline constexpr CauseEntry aborted_transaction{"kafka.aborted-transaction",
                                                "an aborted transaction"};
inline constexpr CauseEntry new_producer_epoch{"kafka.new-producer-epoch",
                                               "a new producer id or epoch"};
inline constexpr CauseEntry expired_producer{"kafka.expired-producer",
                                             "producer.id.expiration.ms or retention"};
inline constexpr CauseEntry expired_tombstone{"kafka.expired-tombstone", "delete.retention.ms"};
inline constexpr CauseEntry compaction{"kafka.compaction", "cleanup.policy=compact"};
inline constexpr CauseEntry retry_without_state{
    "kafka.retry-without-state", "a retry after the broker lost the producer's state"};
inline constexpr CauseEntry expired_record{"kafka.expired-record", "retention"};
inline constexpr CauseEntry moved_offsets{"kafka.moved-offsets", "an offset reset"};
inline constexpr CauseEntry at_least_once_commits{"kafka.at-least-once-commits",
                                                  "at-least-once offset commits"};
inline constexpr CauseEntry rewind_after_truncation{"kafka.rewind-after-truncation",
                                                    "log truncation"};
inline constexpr CauseEntry reused_offsets{"kafka.reused-offsets", "a truncated log"};
inline constexpr CauseEntry begins_at_earliest{"kafka.begins-at-earliest",
                                               "auto.offset.reset=earliest"};
inline constexpr CauseEntry lost_offsets{"kafka.lost-offsets", "a loss in __consumer_offsets"};
inline constexpr CauseEntry read_uncommitted{"kafka.read-uncommitted",
                                             "isolation.level=read_uncommitted"};
inline constexpr CauseEntry early_commit{"kafka.early-commit", "a commit before processing"};
inline constexpr CauseEntry auto_commit{"kafka.auto-commit", "enable.auto.commit=true"};
inline constexpr CauseEntry old_timestamps{"kafka.old-timestamps",
                                           "message.timestamp.type=CreateTime"};
inline constexpr CauseEntry added_partitions{"kafka.added-partitions", "partitions were added"};
inline constexpr CauseEntry split_key{"kafka.split-key", "one key in several partitions"};
inline constexpr CauseEntry late_retry{"kafka.late-retry", "a retry"};
inline constexpr CauseEntry rewind{"kafka.rewind", "a rebalance or a rewind"};
inline constexpr CauseEntry client_error{"kafka.client-error", "the client's error"};
inline constexpr CauseEntry long_transaction_timeout{"kafka.long-transaction-timeout",
                                                     "transaction.max.timeout.ms"};
inline constexpr CauseEntry single_offsets_replica{"kafka.single-offsets-replica",
                                                   "offsets.topic.replication.factor=1"};
inline constexpr CauseEntry shared_transactional_id{"kafka.shared-transactional-id",
                                                    "a shared transactional.id"};
inline constexpr CauseEntry shared_instance_id{"kafka.shared-instance-id",
                                               "a shared group.instance.id"};
inline constexpr CauseEntry large_record{"kafka.large-record", "max.message.bytes"};
inline constexpr CauseEntry large_request{"kafka.large-request", "max.request.size"};
inline constexpr CauseEntry expired_transactional_id{"kafka.expired-transactional-id",
                                                     "transactional.id.expiration.ms"};
inline constexpr CauseEntry too_few_in_sync{"kafka.too-few-in-sync", "min.insync.replicas"};

inline constexpr std::array of_kafka{acks_0,
                                     single_replica,
                                     one_in_sync,
                                     aborted_transaction,
                                     new_producer_epoch,
                                     expired_producer,
                                     expired_tombstone,
                                     compaction,
                                     retry_without_state,
                                     expired_record,
                                     moved_offsets,
                                     at_least_once_commits,
                                     rewind_after_truncation,
                                     reused_offsets,
                                     begins_at_earliest,
                                     lost_offsets,
                                     read_uncommitted,
                                     early_commit,
                                     auto_commit,
                                     old_timestamps,
                                     added_partitions,
                                     split_key,
                                     late_retry,
                                     rewind,
                                     client_error,
                                     long_transaction_timeout,
                                     single_offsets_replica,
                                     shared_transactional_id,
                                     shared_instance_id,
                                     large_record,
                                     large_request,
                                     expired_transactional_id,
                                     too_few_in_sync};

}  // namespace logquake::scenario::causes
