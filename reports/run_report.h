// One run as a value: all that a report tells, filled in by whoever ran it. Nothing here knows
// Kafka.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "reports/covers.h"
#include "reports/diagnosis.h"
#include "reports/doubt.h"
#include "reports/flow.h"
#include "reports/link_status.h"
#include "reports/pipeline_view.h"
#include "reports/seen_program.h"
#include "reports/threads.h"
#include "reports/timing.h"
#include "sim/base/phrase.h"
#include "sim/base/time.h"
#include "sim/network/message_recorder.h"
#include "sim/trace/trace.h"

namespace logquake::report {

struct Account;     // reports/account.h
struct Deviations;  // reports/deviation.h

/// How a run ended.
enum class Verdict : std::uint8_t {
  passed,            // every promise held; excused anomalies are listed
  violated,          // a checker proved a broken promise
  crashed,           // failed check, overflow, deadlock, watchdog, signal
  unknown,           // could not be judged; `stop` says why
  nondeterministic,  // two runs of one name parted
};
std::string_view name_of(Verdict verdict);

/// A promise that was watched and how it went, also where nothing is wrong: "312 records judged".
struct Promise {
  std::string checker;  // "acked-records-survive"
  std::string clause;   // "K-INV-1"; may be empty
  Phrase summary;       // what was judged, one line
};

/// What went against the naive expectation and is excused by a clause.
struct Anomaly {
  std::string checker;
  std::string clause;
  Phrase message;
  std::int64_t count = 1;
  std::vector<sim::EventId> facts;  // a few examples
  // Of those that a catalogue's excuse allows; a plain Findings::anomaly() leaves them empty.
  std::optional<Harm> harm{};
  std::string excuse{};  // its name: "kafka.unclean-election"
  Phrase allowed_by{};   // the setting or fault
  std::vector<std::string> scopes{};
  bool is_internal = false;  // about the platform's own topics, not about the user's data
  std::string unit{};        // what `count` counts, "failed send"; empty: findings of the checker
  /// The same for harm that the ledger may count too, which then wins: "overwritten record".
  std::string item{};
  std::string entry{};  // see FlowCause
  Phrase why{};         // the end of `message`, or else when the excuse applies
  /// The harm may end, or never reach the user's data, so only a flow fails the run on it. Not stored.
  bool is_indirect = false;
  std::optional<Stall> stall{};  // not stored

  /// Whether the user's program is at fault, and not a setting.
  bool is_program_bug() const { return excuse.starts_with("program."); }
};

/// A broken promise with the facts that prove it, in the order of the story.
struct Violation {
  std::string checker;
  std::string clause;
  Phrase message;
  Instant at{};
  std::vector<sim::EventId> facts;
  std::string detail;         // lines to be shown as they are, below the message; may be empty
  bool is_forbidden = false;  // it has an excuse, which the scenario does not accept; not stored
  /// What it is about: a partition, or "group/partition". Known hazards match these; not stored.
  std::vector<std::string> subjects{};
  /// What it would be without `forbid`. Where a flow counts the harm, only `harm` is set.
  std::optional<Anomaly> forbidden{};
  /// Set if the harm fails by default: the value for --allow, which is empty without a known cause.
  std::optional<std::string> allow{};
};

/// A step of the fault plan that struck.
struct StruckFault {
  /// What it waited for.
  enum class Trigger : std::uint8_t {
    untold,  // only `when` says it
    instant,
    fact,
    step,     // a while after another step
    healing,  // the end of all others: it stays for good
  };

  Phrase sentence;  // "broker-1 loses power"
  Phrase when;      // "on the 3rd broker.isr-shrank of partition=orders-0"
  Instant at{};
  std::string node;   // whom it struck; empty where it is no single node
  sim::EventId fact;  // the fact that states it; zero where none was stated
  Trigger trigger = Trigger::untold;
  std::map<std::string, std::string> where{};  // of such a fact: partition, orders-0
};
std::string_view name_of(StruckFault::Trigger trigger);
constexpr std::array<StruckFault::Trigger, 5> every(StruckFault::Trigger) {
  using enum StruckFault::Trigger;
  return {untold, instant, fact, step, healing};
}

/// The faults of a run, without the steps that only end them, such as a restart after a crash.
struct FaultSummary {
  std::int64_t count = 0;
  Phrase text = Phrase("no fault");  // "2 broker crashes and 1 broker power loss within 36 s"
  LOGQUAKE_FIELDS(count, text);
};

struct NodeOfRun {
  std::string name;
  std::string group;  // "broker"
};

/// How a run ended when it was recorded, as far as that is known.
struct Recording {
  std::optional<Verdict> verdict{};
  std::optional<std::uint64_t> fingerprint{};
  bool has_other_scenario = false;  // than the one that is replayed
};

/// What is needed to tell one run.
struct RunReport {
  std::string scenario;
  std::string about;  // one sentence
  std::uint64_t seed = 1;
  std::string strategy;               // "fifo", "pct:3:20ms"
  std::vector<std::string> defects;   // switched on in this run
  std::vector<std::string> settings;  // that the seed drew: "cluster.brokers = 5"
  std::string name;                   // the token by which `replay` finds the run again
  std::string content_hash;           // of the effective scenario, 16 hex digits
  std::string version;                // of logquake

  Verdict verdict = Verdict::passed;
  Phrase stop;  // why the run ended, for a person; more where the verdict is crashed or unknown
  std::vector<Phrase> doubts;  // why a run that broke nothing has proved nothing
  bool is_idle = false;  // and it was drawn faults that left nothing to judge, not the scenario
  std::uint64_t fingerprint = 0;
  std::int64_t events = 0;        // kernel events and facts
  std::int64_t facts_stated = 0;  // may be more than are kept in `facts`
  Duration simulated{};
  Duration wall{};  // real time; the only figure here that differs from run to run
  std::map<std::string, std::int64_t>
      counts;  // what the workloads did: "records acknowledged": 312

  std::vector<NodeOfRun> nodes;     // in the order they were added
  std::vector<StruckFault> faults;  // in the order they struck
  std::vector<Promise> promises;
  std::vector<Violation> violations;
  std::vector<Anomaly> anomalies;
  std::vector<Phrase> pending;           // what was still missing at the end, and why
  std::vector<sim::RecordedFact> facts;  // ascending ids
  std::string replay_command;  // "logquake run NAME --seed 17"; the last line of every failure
  Threads threads{};           // which facts deal with the same thing; the kit says so
  std::vector<sim::RecordedMessage> messages{};  // in the order they arrived or were lost

  /// Of a long run `facts` and `messages` have everything from here on only; of what was before,
  /// facts of level info and above and what the rest of the report cites.
  Instant whole_since{};
  /// So many more are in trace.jsonl and messages.jsonl only.
  std::int64_t facts_left_out = 0;
  std::int64_t messages_left_out = 0;
  /// Then: how many were kept of each machine, in each slice of the run (Timeline::slices).
  std::map<std::string, std::vector<std::int64_t>> activity{};

  std::vector<Flow> flows{};  // the ledger
  /// What real clients asked of a served platform and were refused, a line for each kind.
  std::vector<Phrase> refusals{};
  /// Of a replay whose verdict or fingerprint is not the recorded one.
  std::optional<Recording> changed_from{};
  Covers covers{};
  FaultSummary fault_summary{};  // not stored
  PipelineView pipeline{};       // only of recorded runs
  std::vector<SeenProgram> programs{};
  std::vector<DoubtKind> doubt_kinds{};  // of `doubts`; empty in the runs of 0.4.0 and earlier
  std::vector<LinkStatus> links{};       // of a run that had its time to recover
  std::vector<Diagnosis> experiments{};  // on the worst harm
  /// Null unless the effects of a service's inputs were compared. Not stored.
  std::shared_ptr<const Deviations> deviations{};
  /// What to do, in a sentence, by HarmExplanation::harm.
  std::map<HarmKind, Phrase> actions{};
  /// The frames of a recorded run, one JSON object on each line. harness/picture/film.h describes them.
  std::string film{};
  bool attacks_first_start =
      false;  // the scenario asked for faults before the platform had settled
  /// The run is unknown only because a writer wrote nothing. Not stored.
  bool wrote_nothing = false;
  /// Null if the process died, or if the run was stored by 0.6.0 or earlier.
  std::shared_ptr<const Account> account{};
};

/// "The verdict changed: ..." for such a replay; empty for every other run.
Phrase change_text(const RunReport& report);

/// Whether the process was interrupted or died. It has no fingerprint, and its counts are those of
/// its trace file.
bool was_cut_off(const RunReport& report);

/// 16 hex digits.
std::string hex(std::uint64_t fingerprint);

/// The fact of that id, or null where it was not kept. `report.facts` ascends by id.
const sim::RecordedFact* find_fact(const RunReport& report, sim::EventId id);

/// What the fact says, without the name of its own node in front: "starts again" for "broker-1
/// starts again".
std::string_view said(const sim::RecordedFact& fact);

/// A link of a chain of causes; `skipped` links of the same kind and node before it are not shown.
struct CauseLink {
  const sim::RecordedFact* fact;
  std::int64_t skipped = 0;
};

/// The chain of causes that ends in `id`, oldest first. Of a row of links of one kind on one node
/// only the first and the last stay, and of the whole the last `limit`. Facts that were not kept
/// end it.
std::vector<CauseLink> causes_of(const RunReport& report, sim::EventId id, std::size_t limit = 32);

/// What proves the violation: the last of its facts that was kept, or null where none was.
const sim::RecordedFact* proof_of(const RunReport& report, const Violation& violation);
/// The last of these facts that was kept, or null.
const sim::RecordedFact* last_kept(const RunReport& report, const std::vector<sim::EventId>& facts);

}  // namespace logquake::report
