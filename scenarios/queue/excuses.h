// The excuses of RabbitMQ. See docs/invariants.md.
#pragma once

#include <array>

#include "harness/scenario/excuse.h"
#include "scenarios/common/cause.h"

namespace logquake::scenario::excuses {

using report::Harm;

inline constexpr Excuse unroutable{.name = "queue.unroutable",
                                   .clause = "S-QUE-2",
                                   .allowed_by = "no binding for the routing key",
                                   .when = "no queue is bound for a message that is not mandatory",
                                   .covers = "that message",
                                   .harms = {Harm::loss}};
inline constexpr Excuse transient_message{
    .name = "queue.transient",
    .clause = "S-QUE-7",
    .allowed_by = "a transient message or queue",
    .when = "the node of a transient message or queue went down",
    .covers = "those messages",
    .harms = {Harm::loss}};
inline constexpr Excuse queue_is_down{.name = "queue.node-is-down",
                                      .clause = "S-QUE-7",
                                      .allowed_by = "a classic queue on a node that is down",
                                      .when = "a message was routed to a queue whose node was down",
                                      .covers = "that message",
                                      .harms = {Harm::loss}};
inline constexpr Excuse no_dead_letter_exchange{
    .name = "queue.no-dead-letter-exchange",
    .clause = "S-QUE-8",
    .allowed_by = "no x-dead-letter-exchange",
    .when = "a message expired, overflowed or was rejected",
    .covers = "that message",
    .harms = {Harm::loss}};
inline constexpr Excuse automatic_ack{.name = "queue.automatic-ack",
                                      .clause = "S-QUE-20",
                                      .allowed_by = "autoAck=true",
                                      .when = "a message was acknowledged on delivery",
                                      .covers = "that message",
                                      .harms = {Harm::loss}};
inline constexpr Excuse requeued_message{.name = "queue.requeued",
                                         .clause = "S-QUE-21",
                                         .allowed_by = "at-least-once delivery",
                                         .when = "a message was delivered or published again",
                                         .covers = "messages whose body was processed before",
                                         .harms = {Harm::duplicates}};
inline constexpr Excuse unsynced_queue{.name = "queue.unsynced",
                                       .clause = "S-QUE-28",
                                       .allowed_by = "power loss before fsync",
                                       .when = "the node of a classic queue lost power",
                                       .covers = "messages that are missing at its next start",
                                       .harms = {Harm::loss}};
inline constexpr Excuse endless_requeue{.name = "queue.endless-requeue",
                                        .clause = "S-QUE-30",
                                        .allowed_by = "a consumer that rejects everything",
                                        .when = "a consumer rejects and requeues every message",
                                        .covers = "the messages of that queue",
                                        .harms = {Harm::outage}};
inline constexpr Excuse unwritten_ack{
    .name = "queue.unwritten-ack",
    .clause = "S-QUE-33",
    .allowed_by = "a broker crash",
    .when = "a node crashed before it had written an acknowledgement",
    .covers = "messages that were settled since its last write",
    .harms = {Harm::duplicates}};

inline constexpr std::array of_queue{
    &unroutable,    &transient_message, &queue_is_down,  &no_dead_letter_exchange,
    &automatic_ack, &requeued_message,  &unsynced_queue, &endless_requeue,
    &unwritten_ack};

}  // namespace logquake::scenario::excuses

// Causes that only the ledger names.
namespace logquake::scenario::causes {

inline constexpr CauseEntry not_mandatory{"queue.not-mandatory", "mandatory=false"};
inline constexpr CauseEntry no_confirms{"queue.no-confirms", "no publisher confirms"};
inline constexpr CauseEntry unconfirmed_publish{"queue.unconfirmed-publish",
                                                "an unconfirmed publish"};
inline constexpr CauseEntry at_least_once_acks{"queue.at-least-once-acks",
                                               "at-least-once acknowledgements"};
inline constexpr CauseEntry enqueued_again{"queue.enqueued-again", "dead-lettering"};
inline constexpr CauseEntry classic_queue{"queue.classic-queue", "a classic queue"};
inline constexpr CauseEntry damaged_queue_disk{"queue.damaged-queue-disk", "a damaged disk"};
inline constexpr CauseEntry auto_ack{"queue.auto-ack", "auto_ack=true"};
inline constexpr CauseEntry overflow{"queue.overflow", "overflow=reject-publish"};
inline constexpr CauseEntry dropped_message{"queue.dropped-message", "no dead_letter_exchange"};
inline constexpr CauseEntry dead_letter_exchange{"queue.dead-letter-exchange",
                                                 "dead_letter_exchange"};
inline constexpr CauseEntry nack{"queue.nack", "a nack from RabbitMQ"};

inline constexpr std::array of_queue{
    not_mandatory,  no_confirms,     unconfirmed_publish,  at_least_once_acks,
    enqueued_again, classic_queue,   damaged_queue_disk,   auto_ack,
    overflow,       dropped_message, dead_letter_exchange, nack};

}  // namespace logquake::scenario::causes
