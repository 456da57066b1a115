// A classic queue on its node's disk. It never syncs, and writes what has left it only now and then.
// Source: S-QUE-7, S-QUE-28, S-QUE-33.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "models/queue/rules/queue.h"
#include "models/queue/server/journal.h"

namespace logquake::queue {

class ClassicQueue {
 public:
  ClassicQueue(sim::Node& node, const DeclaredQueue& declared, QueueMistakes mistakes);

  std::vector<Effect> apply(const Order& order);
  void write_settles();
  Queue& queue() { return queue_; }
  std::int64_t id() const { return id_; }

 private:
  sim::Node& node_;
  std::int64_t id_;
  QueueMistakes mistakes_;
  Queue queue_;
  std::optional<Journal> journal_;  // of a durable one
  std::vector<std::int64_t> settled_;
};

}  // namespace logquake::queue
