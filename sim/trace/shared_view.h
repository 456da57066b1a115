// What several listeners of one run would each work out from the same facts, worked out once: the
// logs of all replicas, the rows of a table.
#pragma once

#include <any>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sim/trace/trace.h"

namespace logquake::sim {

/// Stands where a listener would keep a `View` of its own: something with on_fact() whose state
/// follows from the facts alone. Those of one trace with the same type and name become one with the
/// first fact that they are given. Facts that no trace has stated, as in tests, leave each its own.
///
/// Give it every fact, and read it only afterwards: another listener may have given it that fact
/// already. Who needs the state before a fact gives it a `Preview`.
template <class View>
class SharedView {
 public:
  /// Sees each fact before the view takes it in, whichever listener brings it, from the second on.
  using Preview = std::function<void(const TraceEvent&)>;

  SharedView() = default;
  explicit SharedView(Preview preview) : preview_(std::make_shared<Preview>(std::move(preview))) {
    static_assert(!Selective<View>, "a preview sees every fact");
    common_->previews.emplace_back(preview_, preview_.get());
  }
  /// `name` tells views of one type apart that begin differently.
  SharedView(std::string name, View view)
      : common_(std::make_shared<Common>(Common{std::move(name), std::move(view)})) {}
  /// A copy goes on by itself from the same state, without a preview.
  SharedView(const SharedView& other)
      : common_(std::make_shared<Common>(*other.common_)), has_begun_(other.has_begun_) {
    common_->previews.clear();
  }
  SharedView(SharedView&&) noexcept = default;
  SharedView& operator=(SharedView other) noexcept {
    common_ = std::move(other.common_);
    preview_ = std::move(other.preview_);
    has_begun_ = other.has_begun_;
    return *this;
  }
  ~SharedView() = default;

  [[gnu::always_inline]] void on_fact(const TraceEvent& event) {
    // All listeners but the first get here with an event that the view has already.
    if (common_->last != event.id || event.trace == nullptr || !has_begun_) feed(event);
    if constexpr (Selective<View>) event.was_read |= common_->was_read;
  }

  /// For whoever is no listener: the trace gives the view its facts from now on.
  std::shared_ptr<const View> fed_by(Trace& trace) && {
    join(trace);
    std::shared_ptr<const View> view(common_, &common_->view);
    trace.add({[self = std::make_shared<SharedView>(std::move(*this))](const TraceEvent& event) {
                 self->on_fact(event);
               },
               Selective<View>});
    return view;
  }

  const View& operator*() const { return common_->view; }
  const View* operator->() const { return &common_->view; }

 private:
  struct Common {
    std::string name;
    View view;
    EventId last{};         // the fact that it has taken in
    bool was_read = false;  // that fact, by a selective view
    // With its address, which saves a lock for each fact.
    std::vector<std::pair<std::weak_ptr<Preview>, Preview*>>
        previews{};  // a listener may end before the others
  };

  void feed(const TraceEvent& event) {
    if (event.trace != nullptr) {
      if (!has_begun_) [[unlikely]]
        join(*event.trace);
      if (std::exchange(common_->last, event.id) == event.id) return;
    }
    for (const auto& [owner, preview] : common_->previews) {
      if (!owner.expired()) (*preview)(event);
    }
    if constexpr (Selective<View>) {
      const bool was_read = std::exchange(event.was_read, false);
      common_->view.on_fact(event);
      common_->was_read = std::exchange(event.was_read, was_read);
    } else {
      event.was_read = true;
      common_->view.on_fact(event);
    }
  }

  [[gnu::noinline]] void join(Trace& trace) {
    has_begun_ = true;
    for (const auto& each : trace.views_) {
      const auto* same = std::any_cast<std::shared_ptr<Common>>(&each);
      if (same == nullptr || (*same)->name != common_->name) continue;
      common_ = *same;
      if (preview_) common_->previews.emplace_back(preview_, preview_.get());
      return;
    }
    trace.views_.emplace_back(common_);
  }

  std::shared_ptr<Common> common_ = std::make_shared<Common>();
  std::shared_ptr<Preview> preview_;
  bool has_begun_ = false;
};

}  // namespace logquake::sim
