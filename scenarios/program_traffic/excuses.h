// Findings about users' programs. Traffic does not show intent, so each is an anomaly.
#pragma once

#include <array>

#include "harness/scenario/excuse.h"
#include "scenarios/common/cause.h"

namespace logquake::scenario::excuses {

inline constexpr Excuse program_early_commit{
    .name = "program.early-commit",
    .clause = "S-PRG-11",
    .allowed_by = "a commit before processing",
    .when = "a program that commits before it writes ended between the two",
    .covers = "records that it fetched after its last write, and never again",
    .harms = {report::Harm::loss}};
inline constexpr Excuse program_lost_send{
    .name = "program.lost-send",
    .clause = "S-PRG-12",
    .allowed_by = "a commit that does not wait for sends",
    .when = "a program committed all that it had fetched before a send that no broker stored",
    .covers = "the records of that send",
    .harms = {report::Harm::loss}};
inline constexpr Excuse program_acks_0{
    .name = "program.acks-0",
    .clause = "S-PRG-12",
    .allowed_by = "acks=0",
    .when = "a program sent records with acks=0, and no broker stored them",
    .covers = "those records, unless their input is uncommitted",
    .harms = {report::Harm::loss}};
inline constexpr Excuse program_zombie_write{
    .name = "program.zombie-write",
    .clause = "S-PRG-13",
    .allowed_by = "writes without fencing",
    .when = "a member was removed from its group, and another committed the records that it held",
    .covers = "its row changes, and sends that replace a key's value, until it rejoins",
    .harms = {report::Harm::duplicates}};
inline constexpr Excuse program_rebalance_storm{
    .name = "program.rebalance-storm",
    .clause = "S-PRG-14",
    .allowed_by = "a consumer that keeps rejoining",
    .when = "a group rebalanced five times without a fault, a restart or an additional member",
    .covers = "that group",
    .harms = {report::Harm::outage}};
inline constexpr Excuse program_lasting_lag{
    .name = "program.lasting-lag",
    .clause = "S-PRG-15",
    .allowed_by = "a program that stops consuming",
    .when = "a program's consumer lag stopped shrinking although the cluster had recovered",
    .covers = "the records that it has not consumed",
    .harms = {report::Harm::outage}};
inline constexpr Excuse program_open_transaction{
    .name = "program.open-transaction",
    .clause = "S-PRG-16",
    .allowed_by = "a transaction left open",
    .when = "a running program kept a Kafka transaction open for a minute without a fault",
    .covers = "that transaction",
    .harms = {report::Harm::outage}};
inline constexpr Excuse program_connection_leak{
    .name = "program.connection-leak",
    .clause = "S-PRG-17",
    .allowed_by = "connections that are never closed",
    .when =
        "a program's connections to one server kept growing, and 32 or more are open at the end",
    .covers = "those connections",
    .harms = {report::Harm::outage}};

inline constexpr std::array of_programs{&program_early_commit,     &program_lost_send,
                                        &program_acks_0,           &program_zombie_write,
                                        &program_rebalance_storm,  &program_lasting_lag,
                                        &program_open_transaction, &program_connection_leak};

}  // namespace logquake::scenario::excuses

// Causes that only the ledger names.
namespace logquake::scenario::causes {

inline constexpr CauseEntry program_exit{"program.exit", "an exit of your program"};
inline constexpr CauseEntry program_ignored_error{"program.ignored-error", "an ignored error"};
inline constexpr CauseEntry program_skipped_record{"program.skipped-record",
                                                   "a commit without a write"};
inline constexpr CauseEntry program_dual_write{"program.dual-write",
                                               "two writes that are not atomic"};
inline constexpr CauseEntry program_early_response{"program.early-response",
                                                   "a response before the write"};
inline constexpr CauseEntry program_early_delete{"program.early-delete",
                                                 "a delete before the send"};
inline constexpr CauseEntry program_unsynced_file{"program.unsynced-file",
                                                  "a file that was not synced"};
inline constexpr CauseEntry repeated_call{"http.repeated-call", "a repeated HTTP request"};

inline constexpr std::array of_programs{
    program_exit,           program_ignored_error, program_skipped_record, program_dual_write,
    program_early_response, program_early_delete,  program_unsynced_file,  repeated_call};

}  // namespace logquake::scenario::causes
