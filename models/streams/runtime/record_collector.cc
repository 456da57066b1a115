#include "models/streams/runtime/record_collector.h"

#include <utility>

namespace logquake::streams {

// If it fails, the next call of the producer fails with the same error.
void RecordCollector::begin() {
  if (is_initialized_ && !std::exchange(is_in_transaction_, true))
    (void)producer_.begin_transaction();
}

void RecordCollector::send(kafka::ProducerRecord record,
                           std::function<void(kafka::Offset)> on_stored) {
  begin();
  producer_.send(std::move(record),
                 [first = failure_, tell = std::move(on_stored)](const auto& outcome) {
                   if (!outcome && !*first) *first = outcome.error();
                   if (outcome && tell) tell(outcome->offset);
                 });
}

kafka::Outcome<> RecordCollector::initialize() {
  if (is_initialized_) return {};
  auto done = producer_.init_transactions();
  is_initialized_ = done.ok();
  return done;
}

kafka::Outcome<> RecordCollector::commit(const kafka::Offsets& offsets,
                                         const kafka::ConsumerGroupMetadata& group) {
  if (offsets.empty() && !is_in_transaction_) return {};
  begin();
  auto done = producer_.send_offsets_to_transaction(offsets, group);
  if (done && failure()) done = *failure();
  if (done) done = producer_.commit_transaction();
  if (done) is_in_transaction_ = false;
  return done;
}

void RecordCollector::reset() {
  if (std::exchange(is_in_transaction_, false)) (void)producer_.abort_transaction();
  producer_ = std::move(*kafka::Producer::create(node_, settings_));
  is_initialized_ = false;
  failure().reset();
}

}  // namespace logquake::streams
