#include "app/service_test/cures.h"

#include <algorithm>

namespace logquake::scenario::service_test {

Cure general_cure(const Deviation& failure) {
  using enum Deviation::Kind;
  const auto is_in_store = [](const report::Difference& each) {
    return each.place.kind == report::EffectPlace::Kind::topic_by_key &&
           effects::is_changelog(each.place.name);
  };
  if (failure.kind == duplicated)
    return std::ranges::any_of(failure.differences, is_in_store) ? Cure::exactly_once
                                                                 : Cure::idempotency_key;
  if (failure.is_mild())
    return failure.kind == dead_letter ? Cure::accept_dead_letter : Cure::accept_or_write_once;
  if (failure.kind == race) return Cure::lock;
  if (failure.has(report::Difference::Reason::left_over) && failure.backlog.program.empty())
    return Cure::take_again;
  if (failure.kind == stuck) return Cure::reconnect;
  if (failure.kind == new_outcome) return Cure::no_fallback;
  // A key or a counter that a failed request has left is no other status.
  if (failure.is_diverted() && !failure.has(report::Difference::Reason::too_high))
    return Cure::retry_until_known;
  if (failure.kind != half_done) return Cure::acknowledge_last;
  const auto is_stored = [](const report::Difference& each) {
    return !effects::is_topic(each.place) && each.place.kind != report::EffectPlace::Kind::stub;
  };
  return std::ranges::any_of(failure.differences, is_stored) &&
                 std::ranges::none_of(failure.present, effects::is_topic)
             ? Cure::one_transaction
             : Cure::outbox;
}

Cure cure_for(const Attacks& attacks, const StepFault& fault, const Deviation& failure) {
  using enum Step::Kind;
  using Reason = report::Difference::Reason;
  const auto& steps = attacks.steps();
  const auto& step = steps[fault.step];
  if (failure.is_mild()) return general_cure(failure);
  if (failure.kind == Deviation::Kind::duplicated) {
    const auto* writer = writer_of(failure.differences.front().place, steps, fault.step);
    if (writer != nullptr && writer->is_modelled && writer->kind == sql) return Cure::upsert_sink;
    return step.kind == stream ? Cure::exactly_once : general_cure(failure);
  }
  if (step.is_modelled && step.kind == sql) return Cure::retry_connector;
  if (fault.kind == FaultKind::failover && !failure.lost_by.empty())
    return step.kind == sql ? Cure::durable_commit : Cure::acks_all;
  if (fault.kind == FaultKind::hang && failure.kind == Deviation::Kind::stuck)
    return Cure::set_timeout;
  if (failure.kind != Deviation::Kind::lost || failure.is_diverted()) return general_cure(failure);
  if (failure.has(Reason::gone)) return Cure::keep_data;
  const bool has_written = attacks.follows(fault.step, sql) || attacks.follows(fault.step, store);
  const bool is_error = fault.kind == FaultKind::error || fault.kind == FaultKind::failed_commit ||
                        fault.kind == FaultKind::outage || fault.kind == FaultKind::lost_reply ||
                        (fault.kind >= FaultKind::failover && fault.kind != FaultKind::overtake);
  if (!attacks.follows(fault.step, fetch)) {
    const auto is_own_send = [&step](const Step& each) {
      return each.kind == produce && each.program == step.program;
    };
    if (std::none_of(&step, steps.data() + steps.size(), is_own_send)) return general_cure(failure);
    return has_written ? Cure::mark_after_send : Cure::await_send;
  }
  const bool was_executed = fault.kind == FaultKind::lost_reply ||
                            fault.kind == FaultKind::sigterm || fault.kind == FaultKind::failover;
  if (!attacks.input().update.empty() && failure.has(Reason::unfinished)) return Cure::keep_order;
  const auto is_own_commit = [&step](const Step& each) {
    return each.kind == commit && each.program == step.program;
  };
  const bool commits = std::ranges::any_of(steps, is_own_commit);
  // An encoded record hides its marker, but a kill before the commit is sure to bring it again.
  const bool comes_again =
      fault.kind == FaultKind::kill && commits && !attacks.follows(fault.step, commit);
  // A record that came again and again was retried until the program gave up.
  if (((failure.deliveries > 1 && (fault.kind != FaultKind::outage || failure.deliveries == 2)) ||
       comes_again) &&
      (has_written || (was_executed && (step.kind == sql || step.kind == store))))
    return Cure::mark_last;
  if (is_error && !attacks.follows(fault.step, commit) && fault.kind >= FaultKind::status_429)
    return fault.kind <= FaultKind::status_503 ? Cure::check_status : Cure::retry_transaction;
  if (is_error && !attacks.follows(fault.step, commit))
    return step.kind == produce ? Cure::await_and_do_not_skip : Cure::do_not_skip;
  if (commits && attacks.is_in_share_group(step.program)) return Cure::acknowledge_later;
  if (commits && fault.kind == FaultKind::overtake && !attacks.follows(fault.step, commit))
    return Cure::commit_in_order;
  return commits ? Cure::commit_later : Cure::start_earliest;
}

std::string text_of(Cure cure) {
  switch (cure) {
    case Cure::unknown:
      break;
    case Cure::learn_again:
      return "if the service is meant to do this, repeat the command with --learn, or edit the "
             "effects file";
    case Cure::skip_malformed:
      return "catch the parse error, send the record to a dead letter topic or skip it, and "
             "commit its offset";
    case Cure::idempotency_key:
      return "use an idempotency key: store the input's id in one transaction with the change, or "
             "pass it to the service that you call";
    case Cure::upsert_sink:
      return "make the sink idempotent: insert.mode=upsert, with a primary key from the record";
    case Cure::exactly_once:
      return "set processing.guarantee=exactly_once_v2, so that the store and the offsets change "
             "in one transaction";
    case Cure::reconnect:
      return "after an error, reconnect and retry, or exit with a failure so that the process is "
             "restarted";
    case Cure::take_again:
      return "let the program take such an item again: a claim on it must expire, and its reader "
             "must reconnect or exit after an error";
    case Cure::outbox:
      return "use an outbox: write the event in one transaction with the data, and let a relay "
             "send it";
    case Cure::one_transaction:
      return "make these writes in one transaction, with an outbox for any event or call; or "
             "finish such inputs later";
    case Cure::acknowledge_last:
      return "answer a request, or commit an offset, only after all writes have succeeded";
    case Cure::keep_data:
      return "do not drop data at a start or a stop, as ddl-auto=create does";
    case Cure::mark_after_send:
      return "use an outbox, and delete or mark its row only after the send is acknowledged";
    case Cure::await_send:
      return "await the send, and answer with an error if it fails";
    case Cure::keep_order:
      return "keep the updates of one key in order: retry in place, or write only if the version "
             "is newer";
    case Cure::mark_last:
      return "the record came again, but an earlier write made it look done: mark it last, or in "
             "one transaction with the other writes (an outbox)";
    case Cure::do_not_skip:
      return "do not skip a record after an error: retry it or send it to a dead letter topic, "
             "and commit later";
    case Cure::await_and_do_not_skip:
      return "await the send, and " + text_of(Cure::do_not_skip);
    case Cure::commit_later:
      return "commit later: commit the offset yourself, when the last write is acknowledged";
    case Cure::acknowledge_later:
      return "accept the record later: when its last write is acknowledged";
    case Cure::start_earliest:
      return "no offset commit reached Kafka between two inputs: commit after the last write, and "
             "start at the earliest offset without one";
    case Cure::retry_until_known:
      return "retry until the step succeeds; a call that failed may still have been executed";
    case Cure::no_fallback:
      return "if this is a fallback after an error, retry instead";
    case Cure::honour_key:
      return "store the request's key under a unique constraint, in one transaction with the "
             "change, and answer a retry from that row";
    case Cure::lock:
      return "check and write in one statement, or lock the row first (SELECT ... FOR UPDATE), or "
             "let a unique constraint or a version column refuse the second write";
    case Cure::claim_rows:
      return "let one copy claim the work, as with FOR UPDATE SKIP LOCKED until it is done; if the "
             "program never runs twice, write copies = 1 in its [[program]]";
    case Cure::acks_all:
      return "send with acks=all, so that the next leader has every acknowledged record";
    case Cure::durable_commit:
      return "let a commit wait for its sync, as with synchronous_commit=on, "
             "innodb_flush_log_at_trx_commit=1 and sync_binlog=1";
    case Cure::set_timeout:
      return "give the call a timeout, and retry it";
    case Cure::retry_connector:
      return "a failed task waits for an operator: raise the connector's connection.attempts and "
             "max.retries, or restart failed tasks automatically";
    case Cure::earliest_at_first:
      return "set auto.offset.reset=earliest (KafkaJS: fromBeginning; sarama: OffsetOldest): a "
             "group without a committed offset skips what is already in the topic";
    case Cure::check_status:
      return "check the status of the response, and retry after a 429 or a 5xx before you commit";
    case Cure::retry_transaction:
      return "repeat the transaction after a deadlock, a serialization failure or a lock timeout";
    case Cure::commit_in_order:
      return "commit an offset only when all earlier records of its partition are done";
    case Cure::accept_dead_letter:
      return "accept this if somebody replays that topic; otherwise retry in place";
    case Cure::accept_or_write_once:
      return "accept this if it may be inexact; otherwise write it in one transaction with the "
             "input's id";
  }
  return {};
}

}  // namespace logquake::scenario::service_test
