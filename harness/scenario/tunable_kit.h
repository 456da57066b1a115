// What experiments ask a plugin: which settings could be different, and how does a node stop?
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "harness/document/value.h"
#include "harness/scenario/remedy.h"

namespace logquake::scenario {

/// Another value for one setting.
struct Alternative {
  std::string set;  // for --set
  /// Neighbours with the same batch can be tried in one run, because they do not cancel each
  /// other: for example longer timeouts. Empty: it needs a run of its own.
  std::string batch{};
  /// Reads the user's file for the place and the spelling. It refers to the document.
  std::function<SettingChange()> change{};
};

/// See Kit::tuning().
class TunableKit {
 public:
  virtual ~TunableKit() = default;

  /// For the harmed link and those that feed it, the most promising first.
  virtual std::vector<Alternative> alternatives(const Value& document,
                                                const Symptom& symptom) const = 0;
  /// The admin operation that restarts the node gracefully; empty if there is none.
  virtual std::string stop_action(const Value& document, const std::string& group,
                                  const std::string& node) const = 0;
  /// The scenario with initial rows that are in no log any more, as in a database that has run for years.
  virtual Value with_rows_older_than_log(Value document) const { return document; }
};

}  // namespace logquake::scenario
