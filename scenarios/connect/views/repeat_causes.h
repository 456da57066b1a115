// Whether anything has happened that makes Connect deliver a record twice. In a calm run
// at-least-once delivery is exactly once, and a duplicate is a bug.
#pragma once

#include <set>
#include <string>

#include "sim/trace/trace.h"

namespace logquake::scenario {

class RepeatCauses {
 public:
  static constexpr bool is_selective = true;  // once it stops reading, it never reads again

  void on_fact(const sim::TraceEvent& event);
  bool exist() const { return exist_; }

 private:
  std::set<std::string> sources_;
  std::set<std::string> sinks_;
  bool exist_ = false;
};

}  // namespace logquake::scenario
