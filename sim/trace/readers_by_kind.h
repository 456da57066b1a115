// Gives each trace event only to the listeners that read its kind.
#pragma once

#include <array>
#include <span>
#include <utility>
#include <vector>

#include "sim/base/index.h"
#include "sim/trace/fact.h"

namespace logquake::sim {

/// The first event of a kind goes to all readers, and later ones to those that left `was_read` set.
template <class Reader>
class ReadersByKind {
 public:
  ReadersByKind() = default;
  /// A copy starts empty: it has other readers.
  ReadersByKind(const ReadersByKind&) {}
  ReadersByKind& operator=(const ReadersByKind&) {
    reset();
    return *this;
  }

  /// Call it when the list of readers has changed.
  void reset() {
    by_kind_ = {};
    recent_ = {};
  }

  /// A reader for which `is_selective` is false gets every event.
  template <class IsSelective, class Deliver>
  [[gnu::always_inline]] void deliver(std::vector<Reader>& all, const TraceEvent& event,
                                      IsSelective is_selective, Deliver deliver_to) {
    const auto kind = event.type->kind_hash;
    auto& recent = recent_[kind % recent_.size()];
    if (recent.kind != kind) [[unlikely]] {
      if (const auto* known = by_kind_.find(kind)) recent = {kind, *known};
    }
    if (recent.kind == kind) [[likely]] {
      for (Reader* reader : recent.readers) deliver_to(*reader);
      return;
    }
    const bool was_first = std::exchange(event.is_first_of_kind, true);
    auto& readers = by_kind_[kind];
    for (auto& reader : all) {
      event.was_read = false;
      deliver_to(reader);
      if (event.was_read || !is_selective(reader)) readers.push_back(&reader);
    }
    event.is_first_of_kind = was_first;
  }

 private:
  struct Recent {
    std::uint64_t kind = 0;
    std::span<Reader* const> readers{};
  };

  Index<std::vector<Reader*>> by_kind_;
  std::array<Recent, 128> recent_{};  // in front of by_kind_
};

/// A view or listener that declares `static constexpr bool is_selective = true`. It must keep the rule of Trace::subscribe_selective().
template <class T>
concept Selective = T::is_selective;

}  // namespace logquake::sim
