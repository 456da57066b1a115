#include "models/protocol/wire/transaction_marker.h"

#include "models/protocol/wire/primitives.h"

namespace logquake::kafka::wire {

Bytes encode_marker(ProducerId id, ProducerEpoch epoch, TransactionMarker marker, Timestamp now) {
  Writer key;
  key.int16(0);
  key.int16(static_cast<std::int16_t>(marker.commits ? ControlType::commit : ControlType::abort));
  Writer value;
  value.int16(0);
  value.int32(marker.coordinator_epoch);
  auto batch = make_batch({{now, std::move(key).take(), std::move(value).take()}});
  batch.header.is_transactional = true;
  batch.header.is_control = true;
  batch.header.producer_id = id;
  batch.header.producer_epoch = epoch;
  return encode(batch).value();
}

std::optional<TransactionMarker> marker_in(const RecordBatch& batch) {
  if (!batch.header.is_control || batch.records.empty()) return std::nullopt;
  const Record& record = batch.records.front().record;
  const auto type = control_type(record);
  if (!record.value || (type != ControlType::commit && type != ControlType::abort))
    return std::nullopt;
  Reader value(*record.value);
  value.int16();
  return TransactionMarker{type == ControlType::commit, value.int32()};
}

std::optional<TransactionMarker> marker_in(ByteView batch) {
  const auto decoded = decode(batch);
  return decoded ? marker_in(*decoded) : std::nullopt;
}

}  // namespace logquake::kafka::wire
