// The usual cure for what a fault has left.
#pragma once

#include <cstdint>
#include <string>

#include "app/service_test/attacks.h"

namespace logquake::scenario::service_test {

enum class Cure : std::uint8_t {
  unknown,  // no single step explains the harm
  learn_again,
  skip_malformed,
  idempotency_key,
  upsert_sink,
  exactly_once,
  reconnect,
  take_again,
  outbox,
  one_transaction,
  acknowledge_last,
  keep_data,
  mark_after_send,
  await_send,
  keep_order,
  mark_last,
  do_not_skip,
  await_and_do_not_skip,
  commit_later,
  acknowledge_later,
  start_earliest,
  retry_until_known,
  no_fallback,
  honour_key,
  lock,
  claim_rows,
  acks_all,
  durable_commit,
  set_timeout,
  retry_connector,
  earliest_at_first,
  check_status,
  retry_transaction,
  commit_in_order,
  accept_dead_letter,
  accept_or_write_once
};

Cure cure_for(const Attacks& attacks, const StepFault& fault, const Deviation& failure);
/// By the harm alone.
Cure general_cure(const Deviation& failure);
std::string text_of(Cure cure);

}  // namespace logquake::scenario::service_test
