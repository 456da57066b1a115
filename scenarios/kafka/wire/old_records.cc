#include "scenarios/kafka/wire/old_records.h"

#include <utility>

#include "models/protocol/wire/frame.h"
#include "models/protocol/wire/old_message.h"
#include "models/protocol/wire/record_batch.h"

namespace logquake::kafka::door {

Outcome<RecordData> as_batch(const RecordData& messages) {
  if (messages.empty() || wire::read_header(messages.view())) return messages;
  std::vector<Record> records;
  auto compression = wire::BatchHeader{}.compression;
  std::size_t bytes = 0;
  for (auto rest = messages.view(); !rest.empty();) {
    auto message = wire::decode_old_message(rest);
    if (!message) return message.error();
    compression = message->header.compression;
    for (auto& each : message->records) {
      bytes += sizeof(Record) + wire::record_bytes(each.record, 0, each.record.timestamp);
      records.push_back(std::move(each.record));
    }
    if (bytes > wire::longest_frame)
      return Error{ErrorCode::corrupt_message, "its messages are too large"};
    rest = rest.subspan(message->header.total_bytes());
  }
  if (records.empty()) return RecordData();
  auto batch = wire::make_batch(std::move(records));
  batch.header.compression = compression;
  return RecordData(wire::encode(batch).value());
}

RecordData as_old_messages(const RecordData& batches, std::int8_t magic) {
  Bytes messages;
  auto rest = batches.view();
  for (auto batch = wire::decode(rest); batch; batch = wire::decode(rest)) {
    const auto bytes = wire::encode_old_messages(*batch, magic);
    messages.insert(messages.end(), bytes.begin(), bytes.end());
    rest = rest.subspan(batch->header.total_bytes());
  }
  return RecordData(std::move(messages));
}

}  // namespace logquake::kafka::door
