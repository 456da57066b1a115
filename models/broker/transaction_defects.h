// Injected bugs of transactions on the broker.
#pragma once

#include <array>

#include "sim/defect.h"

namespace logquake::kafka {

inline constexpr sim::Defect marker_equal_epoch{
    .name = "txn.marker-equal-epoch",
    .about =
        "A v2 marker with the epoch of the open transaction is accepted, so a delayed one ends the "
        "next transaction.",
    .source = "KAFKA-19446",
    .breaks = "K-INV-89, K-INV-90",
    .needs = "a marker is delayed until after its retry"};

inline constexpr sim::Defect marker_repeat_refused{
    .name = "txn.marker-repeat-refused",
    .about =
        "A repeated v2 marker gets INVALID_PRODUCER_EPOCH, and the transaction never completes.",
    .source = "KAFKA-19999",
    .breaks = "K-INV-91",
    .needs = "the response to a marker is lost"};

inline constexpr sim::Defect first_sequence_any{
    .name = "txn.first-sequence-any",
    .about =
        "Without producer state a v2 batch may have any sequence, so the second batch overtakes a "
        "first that is retried.",
    .source = "KAFKA-18202",
    .breaks = "K-INV-41, K-INV-42",
    .needs = "the first batch of a producer is refused while the second is in flight"};

inline constexpr sim::Defect epoch_before_pending{
    .name = "txn.epoch-before-pending",
    .about = "EndTxn checks the epoch before the pending transition, and fences its own producer.",
    .source = "KAFKA-18464",
    .breaks = "K-INV-92",
    .needs = "EndTxn arrives while the previous transaction completes"};

inline constexpr sim::Defect fence_bumps_twice{
    .name = "txn.fence-bumps-twice",
    .about =
        "The abort of a timed-out transaction raises the epoch twice, so its producer cannot "
        "recover.",
    .source = "KAFKA-19367",
    .breaks = "K-INV-91, K-TXN-55",
    .needs = "a transaction times out"};

inline constexpr sim::Defect offsets_unverified{
    .name = "txn.offsets-unverified",
    .about =
        "TxnOffsetCommit is not verified, so a late one leaves a hanging transaction in "
        "__consumer_offsets.",
    .source = "KAFKA-15449",
    .breaks = "K-INV-91, K-INV-57",
    .needs = "TxnOffsetCommit arrives after its transaction has ended"};

inline constexpr sim::Defect aborts_forgotten{
    .name = "txn.aborts-forgotten",
    .about =
        "After a restart a log knows no aborted transactions, so read_committed consumers get "
        "their records.",
    .source = "logquake",
    .breaks = "K-INV-51",
    .needs = "a consumer reads an aborted transaction from a restarted broker"};

inline constexpr sim::Defect guard_before_epoch{
    .name = "txn.guard-before-epoch",
    .about = "A batch that a timeout has fenced gets the fatal INVALID_TXN_STATE.",
    .source = "KAFKA-19690",
    .breaks = "K-INV-92",
    .needs = "a transaction times out between verification and append"};

inline constexpr sim::Defect state_before_replication{
    .name = "txn.state-before-replication",
    .about = "The coordinator acts on a new state without waiting for the replicas of its record.",
    .source = "logquake",
    .breaks = "K-INV-50",
    .needs = "a transaction log with followers"};

inline constexpr sim::Defect marker_error_ignored{
    .name = "txn.marker-error-ignored",
    .about = "The coordinator takes a marker that was answered with an error for written.",
    .source = "logquake",
    .breaks = "K-INV-50",
    .needs = "a partition's leader changes during a commit"};

inline constexpr sim::Defect verification_skipped{
    .name = "txn.verification-skipped",
    .about = "transaction.partition.verification.enable has no effect.",
    .source = "logquake",
    .breaks = "K-INV-91",
    .needs = "a produce request arrives after its transaction has ended"};

inline constexpr sim::Defect timeout_ignored{
    .name = "txn.timeout-ignored",
    .about = "The coordinator never aborts a transaction that exceeds transaction.timeout.ms.",
    .source = "logquake",
    .breaks = "K-INV-91",
    .needs = "a producer stops within a transaction"};

inline constexpr std::array transaction_defects{
    verification_skipped, timeout_ignored,    state_before_replication, marker_error_ignored,
    guard_before_epoch,   marker_equal_epoch, marker_repeat_refused,    first_sequence_any,
    epoch_before_pending, fence_bumps_twice,  offsets_unverified,       aborts_forgotten};

}  // namespace logquake::kafka
