// The optional roles of a World. Each function has a default, so a model overrides only what it has.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "harness/endpoint/sight.h"
#include "harness/scenario/pending_work.h"
#include "reports/flow.h"
#include "reports/link_status.h"
#include "reports/seen_program.h"
#include "reports/timing.h"
#include "sim/base/phrase.h"

namespace logquake::sim {
class Random;
}  // namespace logquake::sim

namespace logquake::scenario {

class PictureSources;
class SteppedWorld;

/// The role of a world whose servers need time before the workloads can start.
class StartUp {
 public:
  /// Whether the topics, tables and connectors exist. Faults and workloads start only then.
  /// The engine asks ten times a simulated second.
  virtual bool is_ready() const { return true; }
  /// Describes the present task of a world that is not ready: "is creating topic orders". The engine
  /// keeps waiting as long as the text changes.
  virtual Phrase preparing() const { return {}; }
  /// Brings a ready platform into the state of one that has run for long, and returns what is still
  /// missing. A run that waits for this calls it ten times a simulated second, before start_load().
  virtual std::vector<Pending> warm_up() { return {}; }

 protected:
  ~StartUp() = default;
};

/// The role of a world that knows what it can recover from.
class Recovery {
 public:
  /// Returns nodes that may stay down for ever, because the others can finish all work. The engine
  /// asks once, when the workloads are done and before it heals.
  virtual std::set<std::string> expendable(sim::Random& /*random*/) const { return {}; }
  /// The engine has healed all faults, but the nodes in `gone` never come back. It demands liveness from now on.
  virtual void healed(const std::set<std::string>& /*gone*/) {}
  /// Returns the pending work that can never finish. The engine asks when the time to converge is over.
  virtual std::vector<DeadEnd> dead_ends() const { return {}; }
  /// Whether work that no invariant demands would still change the ledger. For example, a restarted
  /// consumer has yet to read again from its last commit. A settled run waits for that work.
  virtual bool has_work_in_flight() const { return false; }

 protected:
  ~Recovery() = default;
};

/// The role of a world that reports what its workloads achieved, and what happened to their data.
class Accounting {
 public:
  /// Whether the scenario asks anything of the models. A run without load and faults proves nothing.
  virtual bool has_load() const { return true; }
  /// Returns a line for each workload that achieved nothing: "120 of 120 statements on shop failed:
  /// ERROR 1054 ...". Such a run proves nothing, and does not pass.
  virtual std::vector<Phrase> idle() const { return {}; }
  /// Returns what the workloads did: {"records acknowledged", 312}.
  virtual std::map<std::string, std::int64_t> counts() const { return {}; }
  /// Returns the ledger so far. With `has_settled` the time to converge is over, so data that is
  /// not on its way will never arrive.
  virtual std::vector<report::Flow> flows(bool /*has_settled*/) const { return {}; }
  /// Returns the latency and the unavailable time of writes and flows. It gets the last result of flows().
  virtual std::vector<report::Timing> timings(const std::vector<report::Flow>& /*flows*/) const {
    return {};
  }
  /// It gets the timings of the whole run.
  virtual std::vector<Outage> outages(const std::vector<report::Timing>& /*timings*/) const {
    return {};
  }
  /// Returns the state of each link of the pipeline, when the time to converge is over.
  virtual std::vector<report::LinkStatus> links() const { return {}; }
  /// Returns what the requests of users' programs have shown.
  virtual std::vector<report::SeenProgram> seen_programs() const { return {}; }

 protected:
  ~Accounting() = default;
};

/// The role of a world that a test or a person drives while it runs.
class Interaction {
 public:
  /// Returns the tables that `logquake ctl` shows, and on which it can wait.
  virtual Sight sight() const { return {}; }
  /// Returns the clients that steps drive. Without them, steps can only inject faults and advance time.
  virtual SteppedWorld* steps() { return nullptr; }
  /// Adds what draws this world. The engine calls it before the first event of a filmed run.
  virtual void add_picture_sources(PictureSources& /*sources*/) const {}

 protected:
  ~Interaction() = default;
};

}  // namespace logquake::scenario
