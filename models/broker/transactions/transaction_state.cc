#include "models/broker/transactions/transaction_state.h"

#include <vector>

#include "models/protocol/by_topic.h"
#include "models/protocol/transactions.h"
#include "models/protocol/wire/field_reader.h"
#include "models/protocol/wire/field_writer.h"

namespace logquake::kafka {

namespace {

struct TransactionLogValue {
  TransactionState state;
  std::optional<std::vector<AddPartitionsToTxnTopic>> topics;
  std::int16_t client_version = 0;

  bool operator==(const TransactionLogValue&) const = default;
  template <class Io>
  void io(Io& io) {
    io("producer_id", state.producer_id);
    versioned(io, {.since = 1, .tag = 0, .ignorable = true}, "previous_id", state.previous_id);
    versioned(io, {.since = 1, .tag = 1, .ignorable = true}, "next_id", state.next_id);
    io("epoch", state.epoch);
    io("timeout_ms", state.timeout_ms);
    io("phase", state.phase);
    io("topics", topics);
    io("updated", state.updated);
    io("started", state.started);
    versioned(io, {.since = 1, .tag = 2, .ignorable = true}, "client_version", client_version);
  }
};

}  // namespace

Record transaction_record(const std::string& id, const std::optional<TransactionState>& state,
                          std::int16_t version, Timestamp now) {
  wire::Writer key;
  key.int16(0);
  key.string(id);
  Record record{.timestamp = now, .key = std::move(key).take()};
  if (!state) return record;
  TransactionLogValue value{.state = *state};
  if (state->is_v2) value.client_version = 2;
  if (state->phase != TransactionPhase::empty)
    value.topics = by_topic<AddPartitionsToTxnTopic>(state->partitions);
  wire::Writer out;
  out.int16(version);
  wire::FieldWriter(out, {version, version > 0}).structure(value);
  record.value = std::move(out).take();
  return record;
}

Outcome<TransactionLogEntry> read_transaction_record(const Record& record) {
  const Error damaged{ErrorCode::corrupt_message, "a record of __transaction_state"};
  if (!record.key) return damaged;
  wire::Reader key(*record.key);
  key.int16();
  TransactionLogEntry entry{.id = key.string()};
  if (!key.ok()) return damaged;
  if (!record.value) return entry;
  wire::Reader in(*record.value);
  const auto version = in.int16();
  TransactionLogValue value;
  wire::FieldReader(in, {version, version > 0}).structure(value);
  if (!in.ok() || value.state.phase > TransactionPhase::complete_abort) return damaged;
  value.state.is_v2 = value.client_version >= 2;
  for (const auto& topic : value.topics.value_or(std::vector<AddPartitionsToTxnTopic>{})) {
    for (const auto number : topic.partitions) value.state.partitions.insert({topic.name, number});
  }
  entry.state = std::move(value.state);
  return entry;
}

}  // namespace logquake::kafka
