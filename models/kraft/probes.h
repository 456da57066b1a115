// Waits of the KRaft quorum and its controller that an election can interrupt.
#pragma once

#include <array>

#include "sim/probe.h"

namespace logquake::kafka::kraft {

inline constexpr sim::YieldSite before_raft_response{"raft.before-response"};
inline constexpr sim::YieldSite before_fetch_answer{"raft.before-fetch-answer"};
inline constexpr sim::YieldSite before_controller_answer{"kraft.between-commit-and-answer"};

inline constexpr std::array kraft_yield_sites{before_raft_response, before_fetch_answer,
                                              before_controller_answer};

inline constexpr sim::Probe response_after_election{
    "raft.response-after-election", "the epoch changed while a Raft request was in flight"};
inline constexpr sim::Probe fetch_outlived_leader{
    "raft.fetch-outlived-leader", "a quorum leader lost leadership while a fetch was waiting"};
inline constexpr sim::Probe deposed_while_writing{
    "kraft.deposed-while-writing", "a controller was deposed before it could answer a request"};

inline constexpr std::array kraft_probes{response_after_election, fetch_outlived_leader,
                                         deposed_while_writing};

}  // namespace logquake::kafka::kraft
