#include "models/broker/coordinator/internal_topic.h"

#include "models/protocol/wire/record_batch.h"

namespace logquake::kafka {
namespace {

constexpr std::int64_t load_chunk_bytes = 5 << 20;  // offsets.load.buffer.size

Outcome<> take_all(const RecordData& records, Offset& position,
                   const std::function<Outcome<>(const wire::RecordBatch&)>& take) {
  auto batches = wire::split(records.view());
  if (!batches) return batches.error();
  for (const auto& view : batches->batches) {
    position = view.header.last_offset() + 1;

    auto batch = wire::decode(view.bytes);
    if (!batch) return batch.error();
    if (auto taken = take(*batch); !taken) return taken;
  }
  return {};
}

}  // namespace

bool read_batches(sim::Node& node, const Log* log, const IsWanted& is_wanted,
                  const std::function<Outcome<>(const wire::RecordBatch&)>& take) {
  if (log == nullptr) return true;
  Offset position = log->log_start();
  const Offset end = log->log_end();
  while (position < end) {
    const Offset before = position;
    auto read = log->read(position, {.max_bytes = load_chunk_bytes, .upper = end});
    node.yield(between_load_chunks);
    if (!is_wanted()) return false;
    if (!read || !take_all(read->records, position, take) || position == before) break;
  }
  return true;
}

Outcome<RecordData> batch_of(std::vector<Record> records) {
  const auto bytes = wire::encode(wire::make_batch(std::move(records)));
  if (!bytes) return bytes.error();
  return RecordData(*bytes);
}

bool read_records(sim::Node& node, const Log* log, const IsWanted& is_wanted,
                  const std::function<Outcome<>(const Record&, Offset)>& take) {
  return read_batches(node, log, is_wanted, [&take](const wire::RecordBatch& batch) -> Outcome<> {
    if (batch.header.is_control) return {};
    for (const auto& [delta, record] : batch.records) {
      if (auto taken = take(record, batch.header.base_offset + delta); !taken) return taken;
    }
    return {};
  });
}

}  // namespace logquake::kafka
