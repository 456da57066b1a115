#include "models/queue/server/classic_queue.h"

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "models/queue/facts.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/packing.h"

namespace logquake::queue {
namespace {

struct QueueRecord {
  std::optional<Entry> stored;
  std::vector<std::int64_t> settled;  // serials
  LOGQUAKE_FIELDS(stored, settled);
};

}  // namespace

ClassicQueue::ClassicQueue(sim::Node& node, const DeclaredQueue& declared, QueueMistakes mistakes)
    : node_(node),
      id_(declared.id),
      mistakes_(mistakes),
      queue_(declared.spec, unix_milliseconds(node.wall_clock()), mistakes) {
  std::vector<Entry> entries;
  if (declared.spec.is_durable) {
    journal_.emplace(node, format("queues/{}.{}", declared.spec.name, declared.id));
    std::map<std::int64_t, std::size_t> places;  // by serial
    for (const auto& text : journal_->take_records()) {
      auto record = unpacked<QueueRecord>(text).value_or(QueueRecord{});
      for (const auto serial : record.settled) {
        if (const auto place = places.extract(serial)) entries[place.mapped()].id = 0;
      }
      if (!record.stored) continue;
      places[record.stored->message.serial] = entries.size();
      entries.push_back(std::move(*record.stored));
    }
  }
  QueueRecovered recovered{declared.spec.name};
  for (auto& entry : entries) {
    if (entry.id == 0) continue;
    recovered.serials.push_back(entry.message.serial);
    entry.id = std::ssize(recovered.serials);
    queue_.recover(std::move(entry));
  }
  node.record(recovered);
}

std::vector<Effect> ClassicQueue::apply(const Order& order) {
  auto effects = queue_.apply(order, unix_milliseconds(node_.wall_clock()));
  for (const auto& effect : effects) {
    if (!journal_ || effect.kind != Effect::Kind::moved || !effect.entry.message.is_persistent)
      continue;
    if (effect.move == Move::enqueued && !mistakes_.writes_nothing)
      journal_->append(packed(QueueRecord{effect.entry}));
    if (effect.move >= Move::acknowledged) settled_.push_back(effect.entry.message.serial);
  }
  return effects;
}

void ClassicQueue::write_settles() {
  if (settled_.empty()) return;
  if (!mistakes_.forgets_settles) journal_->append(packed(QueueRecord{{}, settled_}));
  settled_.clear();
  node_.record(SettlesWritten{queue_.spec().name});
}

}  // namespace logquake::queue
