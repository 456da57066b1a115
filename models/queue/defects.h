// Broken rules that the model of RabbitMQ can be switched to.
#pragma once

#include <array>

#include "sim/defect.h"

namespace logquake::queue {

inline constexpr sim::Defect store_nothing{
    .name = "queue.stores-nothing",
    .about = "a queue confirms messages and keeps none of them",
    .source = "logquake",
    .breaks = "S-INV-30",
    .needs = "a message"};

inline constexpr sim::Defect write_nothing{
    .name = "queue.write-nothing",
    .about = "a durable classic queue keeps persistent messages in memory only",
    .source = "logquake",
    .breaks = "S-INV-30",
    .needs = "its node crashes"};

inline constexpr sim::Defect commit_alone{
    .name = "queue.commit-without-majority",
    .about = "the leader of the quorum queues confirms messages before they are replicated",
    .source = "logquake",
    .breaks = "S-INV-30",
    .needs = "the leader is cut off"};

inline constexpr sim::Defect deliver_twice{.name = "queue.deliver-twice",
                                           .about = "a message goes to two consumers at once",
                                           .source = "logquake",
                                           .breaks = "S-INV-31",
                                           .needs = "two consumers"};

inline constexpr sim::Defect drop_unacknowledged{
    .name = "queue.drop-unacknowledged",
    .about = "the unacknowledged messages of a closed channel count as acknowledged",
    .source = "logquake",
    .breaks = "S-INV-32",
    .needs = "a consumer dies"};

inline constexpr sim::Defect skip_a_binding{
    .name = "queue.skip-a-binding",
    .about = "a message routed to several queues does not reach the last one",
    .source = "logquake",
    .breaks = "S-INV-33",
    .needs = "a fanout"};

inline constexpr sim::Defect newest_first{.name = "queue.newest-first",
                                          .about = "a queue delivers its newest message first",
                                          .source = "logquake",
                                          .breaks = "S-INV-34",
                                          .needs = "a backlog"};

inline constexpr sim::Defect forget_settles{
    .name = "queue.forget-settles",
    .about = "a classic queue never persists acknowledgements",
    .source = "logquake",
    .breaks = "S-INV-35",
    .needs = "its node crashes"};

inline constexpr std::array<sim::Defect, 8> queue_defects{
    store_nothing,       write_nothing,  commit_alone, deliver_twice,
    drop_unacknowledged, skip_a_binding, newest_first, forget_settles};

}  // namespace logquake::queue
