// Broken rules of clients, as switches.
#pragma once

#include <array>

#include "sim/defect.h"

namespace logquake::kafka {

inline constexpr sim::Defect renumber_after_lost_answer{
    .name = "producer.renumber-after-lost-answer",
    .about =
        "An idempotent producer gives a batch new sequence numbers under a new epoch although its "
        "first attempt may be in the log.",
    .source = "logquake",
    .breaks = "K-INV-40, K-PRD-25",
    .needs = "a produce response is lost after the append"};
inline constexpr sim::Defect commit_before_delivery{
    .name = "consumer.commit-before-delivery",
    .about = "poll() auto-commits the offsets of the records that it is about to return.",
    .source = "logquake",
    .breaks = "K-INV-65, K-CON-8",
    .needs = "the consumer's process dies between a poll and the end of its processing"};
inline constexpr sim::Defect never_sends{
    .name = "producer.never-sends",
    .about = "send() reports success to the application but sends nothing.",
    .source = "logquake",
    .breaks = "K-INV-1, K-PRD-10",
    .needs = "a producer"};
inline constexpr sim::Defect never_polls{
    .name = "consumer.never-polls",
    .about = "poll() never joins the group, fetches or returns a record.",
    .source = "logquake",
    .breaks = "K-INV-81, K-CON-1",
    .needs = "a consumer"};
inline constexpr sim::Defect keep_revoked_partitions{
    .name = "consumer.keep-revoked-partitions",
    .about = "A cooperative member reports a partition as revoked but keeps reading it.",
    .source = "logquake",
    .breaks = "K-INV-60, K-CON-3",
    .needs = "a partition moves from one member of a cooperative group to another"};
inline constexpr sim::Defect assign_before_revocation{
    .name = "consumer.assign-before-revocation",
    .about =
        "The leader of a cooperative group assigns a partition to a member while another still "
        "reads it.",
    .source = "logquake",
    .breaks = "K-INV-60, K-ASG-7",
    .needs = "a partition moves from one member of a cooperative group to another"};
inline constexpr sim::Defect reset_at_new_leader{
    .name = "consumer.reset-at-new-leader",
    .about =
        "After a leader change, a consumer seeks to the log end instead of validating its "
        "position.",
    .source = "logquake, after KIP-320",
    .breaks = "K-INV-69, K-CON-7",
    .needs = "the leader of a partition changes while it is being consumed"};
inline constexpr sim::Defect stick_at_any_price{
    .name = "consumer.stick-at-any-price",
    .about = "The sticky assignor never moves a partition, so a new member gets none.",
    .source = "logquake",
    .breaks = "K-INV-68, K-ASG-5",
    .needs = "a member joins a group with a sticky assignor"};

inline constexpr std::array client_defects{
    renumber_after_lost_answer, commit_before_delivery,   never_sends,         never_polls,
    keep_revoked_partitions,    assign_before_revocation, reset_at_new_leader, stick_at_any_price};

}  // namespace logquake::kafka
