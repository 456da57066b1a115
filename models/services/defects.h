// Broken rules that the service kit can be switched to.
#pragma once

#include <array>

#include "sim/defect.h"

namespace logquake::services {

inline constexpr sim::Defect call_no_handler{
    .name = "listener.calls-no-handler",
    .about = "a listener commits its records without handling them",
    .source = "logquake",
    .breaks = "S-INV-52",
    .needs = "a record"};

inline constexpr sim::Defect commit_first{
    .name = "listener.commit-first",
    .about = "a listener commits polled records before it handles them",
    .source = "logquake",
    .breaks = "S-INV-50, S-INV-51, S-INV-52, S-INV-53",
    .needs = "its instance dies while it handles a record"};

inline constexpr sim::Defect autocommit_all{
    .name = "service.autocommit-all",
    .about = "begin does nothing: each statement is committed by itself",
    .source = "logquake",
    .breaks = "S-INV-42, S-INV-50",
    .needs = "an instance dies within a transaction"};

inline constexpr sim::Defect delete_before_sending{
    .name = "outbox.delete-before-sending",
    .about = "the relay deletes an event before it sends it",
    .source = "logquake",
    .breaks = "S-INV-54",
    .needs = "its instance dies in between"};

inline constexpr sim::Defect replay_skips_one{
    .name = "events.replay-skips-one",
    .about = "the replay after Last-Event-ID leaves out its first event",
    .source = "logquake",
    .breaks = "S-INV-55",
    .needs = "a device reconnects"};

inline constexpr sim::Defect offsets_outside_transaction{
    .name = "listener.offsets-outside-transaction",
    .about = "a transactional listener commits its offset after the transaction",
    .source = "logquake",
    .breaks = "K-INV-56",
    .needs = "a record"};

inline constexpr std::array service_defects{call_no_handler,  commit_first,
                                            autocommit_all,   delete_before_sending,
                                            replay_skips_one, offsets_outside_transaction};

}  // namespace logquake::services
