#include "scenarios/program_traffic/code_changes.h"

#include <array>

#include "scenarios/common/section.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/program_traffic/excuses.h"

namespace logquake::scenario::traffic {
namespace {

struct CodeChange {
  CauseEntry cause;
  const char* text;
};

constexpr auto code_changes = std::to_array<CodeChange>({
    {excuses::program_early_commit,
     "Commit an offset only after the record's write is acknowledged: turn automatic commits off, "
     "and flush the producer or commit the database transaction first."},
    {excuses::program_lost_send,
     "Check the result of every send before you commit. If it failed, send again, or exit without "
     "committing."},
    {causes::program_ignored_error,
     "Check the result of every send and call. If it failed, retry, write the record to a "
     "dead-letter topic, or stop without committing or acknowledging the input. flush() does not "
     "report failed sends."},
    {causes::program_skipped_record,
     "Look for an error that is caught and only logged, such as a failed SQL statement or HTTP "
     "call: retry, or do not commit. Flush any buffer before the commit. If the program skips "
     "these records on purpose, say so with "
     "`where` in `leads-to`, or add its dead-letter topic to `to`."},
    {causes::program_dual_write,
     "A database commit and a send are not atomic. Write the event to an outbox table in the same "
     "transaction, and send it from there."},
    {causes::program_early_response,
     "Answer with 2xx only after the write is acknowledged. If the request both changes rows and "
     "sends an event, write the event to an outbox table in the same transaction."},
    {causes::program_early_delete,
     "Delete or mark an outbox row only after the broker has acknowledged its record."},
    {causes::program_unsynced_file,
     "If the program keeps its inputs in that file, fsync it before committing or answering; in "
     "SQLite, "
     "set synchronous=FULL. Otherwise, commit only after the output is acknowledged."},
    {causes::repeated_call,
     "A request without a response may have been executed. Send an idempotency key that is the "
     "same for every attempt, and name its header in the stub's `idempotency_key`."},
    {excuses::program_acks_0, "Set acks=all in the program's producer."},
    {excuses::program_zombie_write,
     "A paused consumer can still write after its partitions have moved. Use Kafka transactions, "
     "or store the offset with each row and update only if it is higher."},
    {excuses::program_rebalance_storm,
     "Poll more often than max.poll.interval.ms: lower max.poll.records, raise the interval, or "
     "pause the partitions during long work."},
    {excuses::program_lasting_lag,
     "Give every blocking call a timeout, and let the process exit if its consumer stops, so that "
     "it is restarted."},
    {excuses::program_open_transaction,
     "Commit or abort the transaction on every path, also after an error."},
    {excuses::program_connection_leak,
     "Create clients once and reuse them, and close connections on error paths too."},
    {causes::program_exit,
     "An exit loses nothing by itself. To stay up, retry the failed operation with a back-off; "
     "the program's last lines in the example's report show the error."},
    {excuses::acks_1, "If your program is the producer, set acks=all in its code."},
    {excuses::retry_without_idempotence,
     "If your program is the producer, set enable.idempotence=true in its code."},
    {excuses::begins_at_latest,
     "If your program is the consumer, set auto.offset.reset=earliest in its code."},
});

}  // namespace

const char* code_change_for(const Symptom& symptom) {
  for (const auto& change : code_changes) {
    if (remedies::has_cause(symptom, {change.cause})) return change.text;
  }
  if (!remedies::has_cause(symptom, {causes::application})) return nullptr;
  return symptom.kind == report::HarmKind::duplicates
             ? remedies::make_idempotent
             : "Look for a path on which the program takes an input and writes nothing, such as an "
               "error that is only logged, or a transaction that is aborted and not repeated.";
}

}  // namespace logquake::scenario::traffic
