// Injected bugs of share groups. Source: D-K130 to D-K137.
#pragma once

#include <array>

#include "sim/defect.h"

namespace logquake::kafka {

inline constexpr sim::Defect share_late_write{
    .name = "share.late-write-moves-start",
    .about = "The share coordinator takes the start offset of any write, also of a late one.",
    .source = "Kafka pull request 23074",
    .breaks = "K-INV-103",
    .needs = "a write of the state is retried after a later one"};

inline constexpr sim::Defect share_gaps_skipped{
    .name = "share.gaps-skipped",
    .about = "A new leader never delivers the records between the batches of the stored state.",
    .source = "KAFKA-18494",
    .breaks = "K-INV-100",
    .needs = "the leader changes while one member is behind another"};

inline constexpr sim::Defect share_lock_lost{
    .name = "share.lock-lost-in-rollback",
    .about = "A record whose acknowledgement could not be stored gets a lock that never expires.",
    .source = "KAFKA-18084",
    .breaks = "K-INV-100",
    .needs = "a write of the state fails"};

inline constexpr sim::Defect share_acquires_held{
    .name = "share.acquires-held",
    .about = "The leader acquires a redelivered record that a member still holds.",
    .source = "K-SHR-2",
    .breaks = "K-INV-100",
    .needs = "a record is delivered for the second time"};

inline constexpr sim::Defect share_answers_early{
    .name = "share.answers-before-write",
    .about = "The leader answers an acknowledgement without waiting for the share coordinator.",
    .source = "K-SHR-4",
    .breaks = "K-INV-100",
    .needs = "the leader changes while the state cannot be written"};

inline constexpr sim::Defect share_window_ignored{
    .name = "share.window-ignored",
    .about = "The leader acquires new records although all locks of the partition are taken.",
    .source = "K-SHR-2",
    .breaks = "K-INV-102",
    .needs = "one member holds a record while others go far ahead"};

inline constexpr sim::Defect share_archives_early{
    .name = "share.archives-early",
    .about = "The leader archives a record one delivery before the limit.",
    .source = "K-SHR-3",
    .breaks = "K-INV-102",
    .needs = "a record is released again and again"};

inline constexpr sim::Defect share_delivers_aborted{
    .name = "share.delivers-aborted",
    .about = "The leader delivers aborted records to a group with read_committed.",
    .source = "K-SHR-8",
    .breaks = "K-INV-100",
    .needs = "share.isolation.level=read_committed and an aborted transaction"};

inline constexpr std::array share_defects{
    share_late_write,    share_gaps_skipped,   share_lock_lost,      share_acquires_held,
    share_answers_early, share_window_ignored, share_archives_early, share_delivers_aborted};

}  // namespace logquake::kafka
