// Waits of the transaction coordinator that a fault can interrupt, and the probes behind them.
#pragma once

#include <array>

#include "sim/probe.h"

namespace logquake::kafka {

inline constexpr sim::YieldSite between_state_write_and_use{"txn.between-store-and-apply"};
inline constexpr sim::YieldSite before_markers{"txn.before-markers"};
inline constexpr sim::YieldSite between_markers_and_completion{"txn.between-markers-and-complete"};
inline constexpr sim::YieldSite after_verification{"txn.between-verify-and-append"};

inline constexpr std::array transaction_yield_sites{between_state_write_and_use, before_markers,
                                                    between_markers_and_completion,
                                                    after_verification};

inline constexpr sim::Probe txn_unloaded_while_storing{
    "txn.unloaded-while-storing",
    "a transaction coordinator lost leadership while writing a state"};
inline constexpr sim::Probe txn_store_failed{"txn.store-failed",
                                             "a write to __transaction_state failed or timed out"};
inline constexpr sim::Probe txn_loaded_while_preparing{
    "txn.loaded-while-preparing", "a new coordinator found a transaction whose markers were due"};
inline constexpr sim::Probe txn_markers_abandoned{
    "txn.markers-abandoned", "a coordinator was fenced or lost leadership while sending markers"};
inline constexpr sim::Probe txn_marker_retried{"txn.marker-retried",
                                               "a transaction marker had to be sent again"};
inline constexpr sim::Probe txn_verification_retried{
    "txn.verification-retried",
    "a partition was added while the previous transaction was completing"};
inline constexpr sim::Probe txn_epoch_exhausted{
    "txn.epoch-exhausted", "a producer epoch reached its limit, and the producer id was replaced"};

inline constexpr std::array transaction_probes{txn_unloaded_while_storing, txn_store_failed,
                                               txn_loaded_while_preparing, txn_markers_abandoned,
                                               txn_marker_retried,         txn_verification_retried,
                                               txn_epoch_exhausted};

inline constexpr sim::BuggifySite epoch_near_limit{
    .name = "txn.epoch-near-limit",
    .about = "a new transactional id starts two epochs before its epoch is exhausted",
    .active = {1, 2},
    .fires = {1, 1}};

inline constexpr std::array<sim::BuggifySite, 1> transaction_buggify_sites{epoch_near_limit};

}  // namespace logquake::kafka
