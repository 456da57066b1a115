// How a family of models plugs into the runner, the hunter and the command line: a Kit reads its
// keys of the scenario file into a Setup, the Setup builds a World on a Simulation. scenarios/kafka
// and users' own models use the same three interfaces.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/endpoint/door.h"
#include "harness/endpoint/sight.h"
#include "harness/scenario/checker.h"
#include "harness/scenario/choice.h"
#include "harness/scenario/remedy.h"
#include "reports/link_status.h"
#include "reports/pipeline_view.h"
#include "reports/seen_program.h"
#include "reports/threads.h"
#include "reports/timing.h"
#include "sim/defect.h"
#include "sim/faults/fault_traits.h"
#include "sim/network/message_recorder.h"
#include "sim/probe.h"

namespace logquake::sim {
class Random;
class Simulation;
}  // namespace logquake::sim

namespace logquake::scenario {

/// What users may forbid though settings or faults excuse it: `forbid = "loss"`.
struct Bar {
  std::string name;                  // "loss"
  std::string about;                 // one sentence
  std::vector<std::string> clauses;  // by which checkers excuse it: "K-REP-26"
};

/// The families of swarm faults: `mix = "network, crash, disk, clock, partition, slowness,
/// refusal, succession, moment, hold, damage, bandwidth, deed, absence, client, aimed"`.
using sim::FaultFamily;
using sim::name_of;
/// Single faults: the default of a setup without attacks, see default_mix.h.
inline constexpr std::array<FaultFamily, 7> fault_families{
    FaultFamily::network,   FaultFamily::crash,    FaultFamily::disk,   FaultFamily::clock,
    FaultFamily::partition, FaultFamily::slowness, FaultFamily::refusal};
/// Those that a `mix` has to name.
inline constexpr std::array<FaultFamily, 8> asked_fault_families{
    FaultFamily::succession, FaultFamily::moment, FaultFamily::hold,    FaultFamily::damage,
    FaultFamily::bandwidth,  FaultFamily::deed,   FaultFamily::absence, FaultFamily::client};

/// A machine that faults may strike.
struct FaultTarget {
  std::string node;   // "broker-1"
  std::string group;  // "broker"
  /// Swarm faults leave it alone in these respects, by family or by the fault's key ("disk",
  /// "power_loss").
  std::vector<std::string> spared;

  bool is_spared(std::string_view respect) const;
  /// In one of the respects that the fault touches: its key, its family, the plain one it is like.
  bool is_spared(const sim::FaultTraits& fault) const;
};

/// A fact at which a swarm may strike whoever states it.
struct TellingMoment {
  std::string fact;   // "broker.became-leader"
  std::string group;  // of the nodes that state it
  /// Fields that it must have, as in `on = { fact = "...", where = { path = "/controller" } }`.
  std::map<std::string, std::string> where{};
};

/// Something that an operator may do to a running system: an `invoke`.
struct OperatorDeed {
  std::string action;
  std::string argument;
};

struct AttackScript;

/// One kind of fault sequence of the family `aimed`: see attack.h.
struct Attack {
  /// Adds the steps, and returns how long the system needs until the next attack may start.
  std::function<Duration(AttackScript&)> write;
  int weight = 4;              // the higher, the more likely it comes early in a run; at least 1
  bool is_only_first = false;  // it needs a system that no other attack has weakened
};

/// Where a scenario's faults may strike.
struct FaultTargets {
  std::vector<FaultTarget> nodes;
  /// Names that the model settles when a fault strikes: "controller", or with a colon at the end a
  /// prefix, "leader-of:".
  std::vector<std::string> roles;
  /// What `invoke` may call.
  std::vector<std::string> actions;
  /// How many nodes of a group swarm faults take down at once; without an entry a minority, at
  /// least one.
  std::map<std::string, int> most_down;
  /// Where `hold` may keep a task; unchecked where empty. Filled in from the kit's yield sites.
  std::vector<std::string> sites;
  /// Roles with their arguments whose holders a swarm lets die one after another:
  /// "leader-of:orders-0".
  std::vector<std::string> offices{};
  std::vector<TellingMoment> moments{};
  std::vector<OperatorDeed> deeds{};
  /// Machines that stand outside what is tested and may die or freeze all the same: whoever serves
  /// them has to bear it.
  std::vector<std::string> clients{};
  /// False where settings that say how many there are could not be read: then "broker-4" may be one.
  /// Filled in by whoever reads the scenario.
  bool are_all_known = true;
  std::vector<Attack> attacks{};
  /// What is wrong with the argument of an action, or an empty text. May be null.
  std::function<std::string(std::string_view action, std::string_view argument)> argument_problem{};
  /// Requests of users' programs that fail. They destroy no data, so they may overlap `attacks`.
  std::vector<Attack> errors{};
};

/// What must still happen before a run may be judged.
struct Pending {
  std::string line;    // who waits for what and why
  std::string clause;  // that promises it, "K-INV-80"; or empty
  std::string why{};   // what it waits for, in the system's own words: "ERROR 1170 ..."; or empty
  /// Who waits, whatever the wording of `line`: kind "group", subject "billing/orders-0".
  std::string kind{};
  std::string subject{};
  std::int64_t lag = 0;  // records, rows or transactions that are missing; zero where not counted
  std::string partition{};  // that it waits in, where the subject does not say so
  std::string client{};     // likewise, whose work it is

  /// The kind for a program or real server that cannot run at all.
  static constexpr const char* program_failure = "program failure";
};

/// Something pending that, by the system's own rules, can never happen any more.
struct Hopeless {
  std::string pending;        // the line of a Pending that it explains
  std::string clause;         // the rule
  std::string why;            // "broker-2, alone in sync, is gone"
  bool is_only_late = false;  // it would come after the time to converge: the run proves nothing
  const Excuse* excuse = nullptr;  // of the kit's catalogue; `clause` counts where there is none
  std::vector<std::string> scopes{};
  std::optional<Pending> work{};  // see about()

  /// The same dead end for that work.
  Hopeless about(const Pending& waiting) const;
  /// By kind and subject. Only work without a kind is known by its line.
  bool explains(const Pending& waiting) const;
};

/// A time for which the models may wait by their settings, although all faults are healed.
struct Timeout {
  Duration length{};
  std::string setting;             // "max.poll.interval.ms"
  const Excuse* excuse = nullptr;  // for the outage of a run that needs it
};

/// Failed requests, a fatal client error or a long stall, with the cause.
struct Outage {
  Breach what;
  Grant cause;
  bool is_unexplained = false;  // it has no known cause, and has not ended
  /// Of a stall without a known cause, which may only wait for an injected fault to end.
  std::optional<report::StallPeriod> wait{};
  /// Writes were slow, as they also are while they wait for such a fault.
  bool is_latency = false;
};

/// What of a kit's keys can be made smaller without changing what a scenario is about: for the
/// shrinker and for properties. The engine knows its own keys.
struct Shrinkable {
  enum class Way : std::uint8_t {
    fewer,    // a whole number, towards `least`
    shorter,  // a duration, towards `least` nanoseconds
    rarer,    // a duration before or between things done, towards `least`, which is longer
    absent,   // an element of a list, or a key: gone
  };
  std::string path;  // "gossip.nodes"; "*" stands for each element: "workload.*.count"
  Way way = Way::fewer;
  std::int64_t least = 1;
  std::optional<std::int64_t> otherwise{};  // what a missing key means; without: it is left alone
  /// The key beside it that says how often something is done: where that is missing, so is this. A
  /// number of things done that is zero or missing is as many as the scenario's length has room
  /// for.
  std::string paced_by{};
  /// Part of what the scenario claims, as its brokers and replicas are: reduced only on request.
  bool is_premise = false;
};

/// The models of one run, standing on its simulation; it dies before the simulation.
class World {
 public:
  virtual ~World() = default;
  /// Whether what the load needs is there (topics, tables, connectors). Faults strike and the load
  /// starts only then; asked ten times a simulated second.
  virtual bool is_ready() const { return true; }
  /// What it is at while it is not ready: "creates topic orders". As long as this changes it takes
  /// its time, and is not stuck.
  virtual std::string preparing() const { return {}; }
  /// Brings a ready platform into the state of one that has run for long, and returns what is still
  /// missing. A run that waits for this calls it ten times a simulated second, before start_load().
  virtual std::vector<Pending> warm_up() { return {}; }
  /// Starts the workloads. Called once, when ready.
  virtual void start_load() = 0;
  /// Whether the workloads have done what they had to do. Those without an end are told to stop by
  /// stop_load() when the scenario's length is over.
  virtual bool load_done() const = 0;
  virtual void stop_load() {}
  /// Machines without which all that must happen still can, so that they may stay away for ever; of
  /// several such sets one that `random` draws. Asked once, when the load is over, with the faults
  /// still there.
  virtual std::set<std::string> expendable(sim::Random& random) const {
    static_cast<void>(random);
    return {};
  }
  /// Called when the faults have been healed; the machines of `gone` never come back. Liveness is
  /// demanded from here on, of what the others can do.
  virtual void healed(const std::set<std::string>& gone) { static_cast<void>(gone); }
  /// Of what is pending that which can never happen, though every rule is kept. Asked when the time to converge is over.
  virtual std::vector<Hopeless> hopeless() const { return {}; }
  /// The parts of the load that were to do something and achieved nothing, each with the reason in
  /// the system's own words: "120 of 120 statements on shop failed: ERROR 1054 ...". Asked once, at
  /// the end: such a run proves nothing and does not pass.
  virtual std::vector<std::string> idle() const { return {}; }
  /// Whether anything is asked of the models at all. Without that and without faults a run proves
  /// nothing either.
  virtual bool has_load() const { return true; }
  /// What must still happen, after healing, before the run may be judged.
  virtual std::vector<Pending> pending() const = 0;
  /// Whether nothing is pending. Asked ten times a simulated second: a world that can tell it
  /// without naming what is missing does.
  virtual bool is_settled() const { return pending().empty(); }
  /// Whether work that no invariant demands would still change the ledger, as that of a restarted
  /// consumer which has yet to read again from its last commit. A settled run waits for it.
  virtual bool has_work_in_flight() const { return false; }
  /// What the workloads did, for the report: {"records acknowledged", 312}.
  virtual std::map<std::string, std::int64_t> counts() const { return {}; }
  /// What the requests of users' programs have shown, for the report.
  virtual std::vector<report::SeenProgram> seen_programs() const { return {}; }
  /// How things stand, for who watches a served platform or waits for it.
  virtual Sight sight() const { return {}; }
  /// The ledger: what has happened to the data so far. Asked at the end, and of slow runs before.
  /// `has_settled`: the time to converge was given, so what is not on its way will never come.
  virtual std::vector<report::Flow> flows(bool has_settled) const {
    static_cast<void>(has_settled);
    return {};
  }
  /// Latency and unavailable time of writes and flows. Asked once, with the last result of flows().
  virtual std::vector<report::Timing> timings(const std::vector<report::Flow>& /*flows*/) const {
    return {};
  }
  /// Asked once, with the timings of the whole run.
  virtual std::vector<Outage> outages(const std::vector<report::Timing>& /*timings*/) const {
    return {};
  }
  /// The state of each link of the pipeline. Asked once, when the time to converge is over.
  virtual std::vector<report::LinkStatus> links() const { return {}; }
};

/// What a scenario says about one kit's models: a value that builds any number of runs.
class Setup {
 public:
  virtual ~Setup() = default;
  /// One [[workload]] of a type that the kit lists; its keys but `type` are in `parameters`.
  virtual void add_workload(const std::string& type, TableReader& parameters) = 0;
  /// One [[expect]] with a checker that the kit lists; its keys but `checker` are in `parameters`.
  /// Nothing after a problem.
  virtual std::optional<CheckerFactory> checker(const std::string& name,
                                                TableReader& parameters) = 0;
  /// Judges what can be judged once everything is read: does the named table exist, is the URL
  /// known?
  virtual void finish(Problems& problems) { static_cast<void>(problems); }
  /// Tries what the file says against the initial state, without running the load: does a round of
  /// its statements work, will the partition that a fault names exist? Asked of files that people
  /// write, also where reading has found problems; not of runs that were recorded. `document` is
  /// the file, for its places.
  virtual void rehearse(const Value& document, Problems& problems) const {
    static_cast<void>(document);
    static_cast<void>(problems);
  }
  /// By how much the usual `settle` is too short for what these settings make systems wait for.
  virtual Duration further_settle() const { return {}; }
  /// A run that has not converged within the default `settle` is given this much more.
  virtual std::optional<Timeout> longest_timeout() const { return std::nullopt; }
  /// Scopes of the platform's own state, "topic=__consumer_offsets": see Bans::internal.
  virtual std::set<std::string> internal_scopes() const { return {}; }
  /// Returns the topics, tables, groups and queues that the scenario names, as in "topic=orders".
  virtual std::set<std::string> scopes() const { return {}; }
  /// The checkers that watch every run of this setup, whether asked for or not.
  virtual std::vector<CheckerFactory> checkers() const = 0;
  virtual FaultTargets targets() const = 0;
  /// What `check` prints and pages draw. `document` is the scenario, for the places of settings.
  virtual report::PipelineView pipeline_view(const Value& /*document*/) const { return {}; }
  /// Where real clients may come in: see docs/real-clients.md.
  virtual std::vector<Door> doors() const { return {}; }
  /// Puts nodes, programs, fault roles and actions on the simulation. Does not run it.
  virtual std::unique_ptr<World> build(sim::Simulation& simulation) const = 0;
};

class Kit {
 public:
  virtual ~Kit() = default;
  virtual std::string_view name() const = 0;   // "kafka"
  virtual std::string_view about() const = 0;  // one sentence
  /// The top-level keys of a scenario file that belong to this kit. A scenario is of the kit whose
  /// keys it uses, unless it says `kit = "..."`.
  virtual std::vector<Choice> keys() const = 0;
  /// The kit whose scenarios become this one's when they use one of its keys; empty for none.
  virtual std::string_view extends() const { return {}; }
  /// Reads those keys; what is wrong goes to `root.problems()`. Never null. The setup must not keep
  /// `root`.
  virtual std::unique_ptr<Setup> read(TableReader& root) const = 0;
  /// The keys, as paths such as "cluster.properties" or "database.*.sql", whose text may stand in a
  /// file of its own: its name relative to the scenario then stands here, or under the key with
  /// "_file" at its end.
  virtual std::vector<std::string> file_keys() const { return {}; }
  /// Rewrites texts that are in another tool's format, such as a compose file, as the settings that
  /// they mean. Called before `--set` is applied, and perhaps again after it; runs store the result.
  virtual void import_configuration(Value& /*document*/, Problems& /*problems*/) const {}
  virtual std::vector<Choice> workloads() const = 0;
  virtual std::vector<Choice> checkers() const = 0;
  /// Every clause that a checker of the kit may excuse something by belongs to one of these.
  virtual std::vector<Bar> bars() const { return {}; }
  /// Everything that its checkers excuse.
  virtual std::vector<const Excuse*> excuses() const { return {}; }
  /// Returns the names of the causes that its results print besides those of its excuses.
  virtual std::vector<std::string> causes() const { return {}; }
  virtual std::vector<sim::Defect> defects() const { return {}; }
  virtual std::vector<sim::Probe> probes() const { return {}; }
  virtual std::vector<sim::YieldSite> yield_sites() const { return {}; }
  virtual std::vector<sim::BuggifySite> buggify_sites() const { return {}; }
  /// What can be made smaller, the most rewarding first.
  virtual std::vector<Shrinkable> shrinkable() const { return {}; }
  /// What targets may name besides nodes, and what `invoke` may call, for `logquake list`.
  virtual std::vector<Choice> roles() const { return {}; }
  virtual std::vector<Choice> actions() const { return {}; }
  /// The kinds of facts that `on = { fact = "..." }` may name; unchecked where empty.
  virtual std::vector<std::string> fact_kinds() const { return {}; }
  /// Which facts deal with the same thing, so that reports can follow it: see docs/writing-a-model.md.
  virtual report::Threads threads() const { return {}; }
  /// What a message of the models is called in reports. Log-ins, passwords and what else is secret
  /// must not be in the text: reports are sent around.
  virtual sim::MessageTitle title_of(const sim::Payload& message) const {
    return sim::title_by_fields(message);
  }
  /// The tables of a running system that a report shows at any instant, as text in TOML: see
  /// docs/writing-a-model.md. Empty for none.
  virtual std::string views() const { return {}; }
  /// What `logquake advise` tries against a harm, the most promising first. `document` is a valid
  /// scenario with the changes so far; leave out what it already has.
  virtual std::vector<Remedy> remedies(const Value& /*document*/,
                                       const Symptom& /*symptom*/) const {
    return {};
  }
};

}  // namespace logquake::scenario
