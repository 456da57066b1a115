// What several listeners of one run would each work out from the same facts, worked out once: the
// logs of all replicas, the rows of a table.
#pragma once

#include <any>
#include <memory>
#include <string>
#include <utility>

#include "sim/trace/trace.h"

namespace logquake::sim {

/// Stands where a listener would keep a `View` of its own: something with on_fact() whose state
/// follows from the facts alone. Those of one trace with the same type and name become one with the
/// first fact that they are given. Facts that no trace has stated, as in tests, leave each its own.
///
/// Give it every fact, and read it only afterwards: another listener may have given it that fact
/// already. Who needs the state before a fact keeps a plain `View`.
template <class View>
class SharedView {
 public:
  SharedView() = default;
  /// `name` tells views of one type apart that begin differently.
  SharedView(std::string name, View view)
      : common_(std::make_shared<Common>(Common{std::move(name), std::move(view)})) {}
  /// A copy goes on by itself from the same state.
  SharedView(const SharedView& other)
      : common_(std::make_shared<Common>(*other.common_)), has_begun_(other.has_begun_) {}
  SharedView(SharedView&&) noexcept = default;
  SharedView& operator=(SharedView other) noexcept {
    common_ = std::move(other.common_);
    has_begun_ = other.has_begun_;
    return *this;
  }
  ~SharedView() = default;

  void on_fact(const TraceEvent& event) {
    if (event.trace != nullptr) {
      if (!has_begun_) join(*event.trace);
      if (std::exchange(common_->last, event.id) == event.id) return;
    }
    common_->view.on_fact(event);
  }

  /// For whoever is no listener: the trace gives the view its facts from now on.
  std::shared_ptr<const View> fed_by(Trace& trace) && {
    join(trace);
    std::shared_ptr<const View> view(common_, &common_->view);
    trace.subscribe([self = std::make_shared<SharedView>(std::move(*this))](
                        const TraceEvent& event) { self->on_fact(event); });
    return view;
  }

  const View& operator*() const { return common_->view; }
  const View* operator->() const { return &common_->view; }

 private:
  struct Common {
    std::string name;
    View view;
    EventId last{};  // the fact that it has taken in
  };

  void join(Trace& trace) {
    has_begun_ = true;
    for (const auto& each : trace.views_) {
      const auto* same = std::any_cast<std::shared_ptr<Common>>(&each);
      if (same == nullptr || (*same)->name != common_->name) continue;
      common_ = *same;
      return;
    }
    trace.views_.emplace_back(common_);
  }

  std::shared_ptr<Common> common_ = std::make_shared<Common>();
  bool has_begun_ = false;
};

}  // namespace logquake::sim
