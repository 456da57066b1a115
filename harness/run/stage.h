// A run while its load comes from outside. A journal and the living world act on it through the
// same two calls, and so the one repeats the other bit for bit.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "harness/endpoint/journal.h"
#include "harness/endpoint/visitors.h"
#include "harness/scenario/scenario.h"
#include "reports/account.h"
#include "sim/fault.h"
#include "sim/simulation.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {

class Stage {
 public:
  /// Lets that much time pass, or less if the condition, which may be empty, holds after an event.
  /// Returns whether the run goes on.
  using RunFor = std::function<bool(Duration, const std::function<bool()>&)>;

  /// All is lent; faults join `plan`.
  Stage(const Scenario& scenario, sim::Simulation& simulation, const World& world,
        sim::FaultPlan& plan, RunFor run_for);
  Stage(const Stage&) = delete;
  Stage& operator=(const Stage&) = delete;
  ~Stage();  // hangs up on everybody

  /// Since the platform was ready.
  Duration now() const { return simulation_.now() - began_; }
  /// Lets all happen that is due up to that instant. In how many steps one gets there changes
  /// nothing. False once the run has come to its end by itself: a promise is broken.
  bool run_to(Duration instant);
  /// The same for at most `limit`, up to the end of the instant in which `done` holds.
  bool run_until(const std::function<bool()>& done, Duration limit);
  /// Takes the entry now, whatever its instant. Of a fault it returns what struck, in sentences.
  /// Errors: invalid_argument for words that are no fault, not_found where it finds nobody.
  Result<std::string> enter(const JournalEntry& entry);
  /// Injects the faults now, and returns their descriptions. Errors: not_found if one has no target.
  Result<std::string> inject(const std::vector<sim::Fault>& faults);
  void play(const Journal& journal);

  bool goes_on() const { return goes_on_; }
  bool was_visited() const { return visitors_->were_heard(); }
  /// Why the session ended before its clients were done; empty where it did not.
  const std::string& cut_short() const { return cut_short_; }
  const Scenario& scenario() const { return scenario_; }
  sim::Simulation& simulation() const { return simulation_; }
  const World& world() const { return world_; }
  Visitors& visitors() const { return *visitors_; }
  /// What the checkers have found so far. The runner lends them.
  const std::vector<const Findings*>& findings() const { return findings_; }
  /// Returns what is unhealthy now, and the trouble so far.
  report::Account account() const { return account_(); }
  void set_account(std::function<report::Account()> account) { account_ = std::move(account); }
  void set_findings(std::vector<const Findings*> findings) { findings_ = std::move(findings); }

 private:
  Result<std::string> add_to_plan(const std::vector<sim::Fault>& faults);

  const Scenario& scenario_;
  sim::Simulation& simulation_;
  const World& world_;
  sim::FaultPlan& plan_;
  RunFor run_for_;
  Instant began_;
  std::shared_ptr<Visitors> visitors_;
  std::shared_ptr<std::vector<sim::FaultMissed>> misses_ =
      std::make_shared<std::vector<sim::FaultMissed>>();
  bool goes_on_ = true;
  std::string cut_short_;
  std::vector<const Findings*> findings_;
  std::function<report::Account()> account_;
};

}  // namespace logquake::scenario
