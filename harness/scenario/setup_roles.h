// The optional roles of a Setup. Each function has a default, so a model overrides only what it has.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/endpoint/door.h"
#include "harness/scenario/pending_work.h"
#include "reports/pipeline_view.h"

namespace logquake::sim {
class Simulation;
}  // namespace logquake::sim

namespace logquake::scenario {

class Monitors;
class SteppedSetup;

/// The role of a setup that finds mistakes in a scenario before it runs.
class SetupChecks {
 public:
  /// Checks what needs the whole scenario, such as whether a named table exists.
  virtual void finish(Problems& /*problems*/) {}
  /// Tries the scenario against its initial state, without running the workloads: for example, whether
  /// its statements work. The engine calls it for the files that people write, also after other
  /// problems, and not for recorded runs. `document` has the places for messages.
  virtual void rehearse(const Value& /*document*/, Problems& /*problems*/) const {}

 protected:
  ~SetupChecks() = default;
};

/// The role of a setup whose settings can make recovery slow.
class SettleTimes {
 public:
  /// Returns the time that these settings add to the default `settle`.
  virtual Duration further_settle() const { return {}; }
  /// A run that has not converged within the default `settle` is given this much more time.
  virtual std::optional<Timeout> longest_timeout() const { return std::nullopt; }

 protected:
  ~SettleTimes() = default;
};

/// The role of a setup that describes where its data goes.
class DataPaths {
 public:
  /// Returns the topics, tables, groups and queues that the scenario names, as in "topic=orders".
  virtual std::set<std::string> scopes() const { return {}; }
  /// Returns the scopes of the platform's own state, such as "topic=__consumer_offsets". See Bans::internal.
  virtual std::set<std::string> internal_scopes() const { return {}; }
  /// Returns what `check` prints and the pages draw. `document` has the places of the settings.
  virtual report::PipelineView pipeline_view(const Value& /*document*/) const { return {}; }
  /// Adds the monitors of one run, before its world is built. See harness/scenario/monitor.h.
  virtual void add_monitors(sim::Simulation& /*simulation*/, Monitors& /*monitors*/) const {}

 protected:
  ~DataPaths() = default;
};

/// The role of a setup that clients outside the scenario can use.
class OutsideAccess {
 public:
  /// Returns the listeners for real clients. See docs/real-clients.md.
  virtual std::vector<Door> doors() const { return {}; }
  /// Returns the steps that the scenario's clients take, or null if there are none.
  virtual const SteppedSetup* steps() const { return nullptr; }

 protected:
  ~OutsideAccess() = default;
};

}  // namespace logquake::scenario
