// Injected bugs of KIP-848 groups, in the coordinator and in the consumer. Source: D-K116 to D-K122.
#pragma once

#include <array>

#include "sim/defect.h"

namespace logquake::kafka {

inline constexpr sim::Defect expires_with_pending{
    .name = "group.expires-with-pending",
    .about =
        "Offset expiry deletes an empty group whose only offsets are pending in a transaction.",
    .source = "KAFKA-19163",
    .breaks = "K-OFS-10",
    .needs = "the last member leaves during the first transaction"};

inline constexpr sim::Defect background_auto_commit{
    .name = "consumer.background-auto-commit",
    .about =
        "The background thread auto-commits the current positions, including records that are "
        "still being processed.",
    .source = "KAFKA-18641",
    .breaks = "K-INV-65",
    .needs = "group.protocol=consumer and auto-commit"};

inline constexpr sim::Defect partial_assignment{
    .name = "consumer.partial-assignment",
    .about =
        "A topic whose name arrives late is taken for the whole assignment, and the rest is "
        "revoked.",
    .source = "KAFKA-16198",
    .breaks = "K-INV-95",
    .needs = "a member is assigned a topic that is not in its metadata"};

inline constexpr sim::Defect server_made_member_id{
    .name = "group.server-made-member-id",
    .about =
        "The coordinator generates the member id, so a consumer that closes before the first "
        "response cannot leave.",
    .source = "KAFKA-17116",
    .breaks = "K-INV-97",
    .needs = "a consumer closes while it joins"};

inline constexpr sim::Defect extras_to_first{
    .name = "uniform.extras-to-first",
    .about =
        "The uniform assignor always gives the extra partitions to the first members, which "
        "changes a balanced target.",
    .source = "KAFKA-18688",
    .breaks = "K-INV-98",
    .needs = "more members than partitions"};

inline constexpr sim::Defect rejoin_refused{
    .name = "group.rejoin-refused",
    .about = "A known member that rejoins with epoch 0 is fenced until its session expires.",
    .source = "KAFKA-19233",
    .breaks = "K-INV-97",
    .needs = "a member is fenced, or the response to its join is lost"};

inline constexpr sim::Defect regex_topics_unwatched{
    .name = "group.regex-topics-unwatched",
    .about =
        "A change to a topic that is subscribed by regular expression does not raise the group "
        "epoch.",
    .source = "KAFKA-18916",
    .breaks = "K-INV-97",
    .needs = "partitions are added to such a topic"};

inline constexpr sim::Defect assigns_unrevoked{
    .name = "group.assigns-unrevoked",
    .about = "The coordinator assigns a partition that its previous owner is still revoking.",
    .source = "K-GRP-48",
    .breaks = "K-INV-94",
    .needs = "a member is slow to revoke"};

inline constexpr sim::Defect acknowledges_unrevoked{
    .name = "consumer.acknowledges-unrevoked",
    .about = "A consumer reports its new assignment before it has revoked the old one.",
    .source = "K-CON-16",
    .breaks = "K-INV-95",
    .needs = "a member is slow to poll"};

inline constexpr sim::Defect epochs_unstored{
    .name = "group.epochs-unstored",
    .about = "The coordinator answers heartbeats without storing the group.",
    .source = "K-GRP-42",
    .breaks = "K-INV-99",
    .needs = "the coordinator changes"};

inline constexpr std::array consumer_group_defects{
    expires_with_pending,   background_auto_commit, partial_assignment,     server_made_member_id,
    extras_to_first,        rejoin_refused,         regex_topics_unwatched, assigns_unrevoked,
    acknowledges_unrevoked, epochs_unstored};

}  // namespace logquake::kafka
