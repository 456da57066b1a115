// The moves of messages in a queue, each seen once.
#pragma once

#include <cstdint>
#include <string_view>

#include "models/queue/facts.h"

namespace logquake::scenario {

/// Lets each move of a message pass once, although a new leader may state it again.
class MoveFilter {
 public:
  /// Null for any other fact.
  const queue::MessageMoved* new_move(const sim::TraceEvent& event) {
    const auto* moved = event.as<queue::MessageMoved>();
    if (moved == nullptr || moved->index == 0) return moved;
    if (moved->index < index_ || (moved->index == index_ && moved->term != term_)) return nullptr;
    index_ = moved->index;
    term_ = moved->term;
    return moved;
  }

 private:
  std::int64_t index_ = 0;
  std::int64_t term_ = 0;
};

inline bool is_removal(std::string_view move) {
  return move != "enqueued" && move != "delivered" && move != "requeued" && move != "refused";
}

}  // namespace logquake::scenario
