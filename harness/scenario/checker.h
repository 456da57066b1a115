// A checker tests invariants against trace events, messages, disks and tables.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "harness/scenario/bans.h"
#include "harness/scenario/excuse.h"
#include "reports/run_report.h"
#include "sim/base/phrase.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

/// What one checker found in one run.
class Findings {
 public:
  explicit Findings(std::string checker) : checker_(std::move(checker)) {}

  /// A promise is broken: the run ends with this event. `facts` prove it; the fact that is being
  /// judged is added by itself. `detail`: lines that are shown as they are, a drawing. At most
  /// `most` are kept.
  void violation(std::string clause, Phrase message, std::vector<sim::EventId> facts = {},
                 std::string detail = {});
  /// The same with Violation::subjects.
  void violation_about(std::vector<std::string> subjects, std::string clause, Phrase message,
                       std::vector<sim::EventId> facts = {}, std::string detail = {});
  /// Against the naive expectation, but excused by `clause`. Equal (clause, message) pairs are
  /// counted as one; the first few examples are kept. Where the scenario forbids the clause's
  /// excuse, a violation.
  void anomaly(std::string clause, Phrase message, std::int64_t count = 1,
               std::vector<sim::EventId> facts = {});
  /// An invariant is broken. With a grant for that harm it is an anomaly, unless the scenario
  /// forbids the harm or the excuse's clause; otherwise it is a violation.
  void breach(Breach breach, const Grant& grant);
  /// What was watched and held, one line: "312 records judged". Call from at_end().
  void promise(std::string clause, Phrase summary);
  /// The same for so many `items`, such as "records judged".
  void checked(std::string clause, std::int64_t count, const Phrase& items);
  /// Whether it has a promise other than one about zero items.
  bool has_checked_any() const { return promises_.size() > empty_promises_; }
  /// The run cannot be judged, and why. Any violation still counts for more.
  void doubt(report::DoubtKind kind, Phrase why);
  /// A doubt of the kind no_work: the checker saw nothing to compare. A hunt tolerates a few.
  void unknown(Phrase why);

  /// Hands them to the judge, which decides what they mean. Call from at_end().
  void deviate(std::shared_ptr<const report::Deviations> found) { deviations_ = std::move(found); }

  /// Whether the judge will find a violation in these findings.
  bool has_failed() const;
  const std::shared_ptr<const report::Deviations>& deviations() const { return deviations_; }
  const std::string& checker() const { return checker_; }
  const std::vector<report::Violation>& violations() const { return violations_; }
  const std::vector<report::Anomaly>& anomalies() const { return anomalies_; }
  const std::vector<report::Promise>& promises() const { return promises_; }
  const std::vector<std::string>& unknowns() const { return unknowns_; }
  /// The same with their kinds, each after the name of the checker.
  const std::vector<report::Doubt>& doubts() const { return doubts_; }

  /// For the runner: clauses whose excuses do not count in this run, "K-REP-26".
  void forbid(std::set<std::string> clauses) { forbidden_ = std::move(clauses); }
  /// For the runner: what breach() may not excuse. `bans` must outlive this.
  void forbid_harms(const Bans& bans) { bans_ = &bans; }
  /// For the runner: what is being judged now.
  void judge(Instant now, sim::EventId fact) {
    now_ = now;
    fact_ = fact;
  }

  static constexpr std::size_t most = 16;  // chosen: one is the reason, some more show the pattern

 private:
  /// Equal anomalies that are forbidden: one violation.
  struct Folded {
    std::size_t violation = 0;
    std::int64_t count = 0;
  };
  void add_anomaly(report::Anomaly anomaly);
  void forbid_anomaly(report::Anomaly anomaly);

  std::string checker_;
  std::set<std::string> forbidden_;
  const Bans* bans_ = nullptr;
  Instant now_{};
  sim::EventId fact_{};
  std::vector<report::Violation> violations_;
  std::vector<report::Anomaly> anomalies_;
  std::vector<report::Promise> promises_;
  std::size_t empty_promises_ = 0;
  std::vector<std::string> unknowns_;
  std::vector<report::Doubt> doubts_;
  std::shared_ptr<const report::Deviations> deviations_;
  std::map<std::pair<std::string, std::string>, Folded> folded_;  // by clause and message
};

/// Something that was pending after healing, and did not change for at least `length`.
struct PendingStall {
  Phrase line;
  std::string clause;
  Duration length{};
  Instant since{};
};

/// How the run came to its end.
struct Ending {
  Instant now{};
  // The faults have been healed, the time to converge was given, and nothing is beyond recovery.
  bool healed = false;
  std::vector<Phrase> pending;   // what had to happen and did not, as the world says
  std::set<std::string> gone{};  // machines that never came back
  // Of `pending` what, by the system's own rules, can never happen any more: told as excused by the
  // runner, so nobody else needs to.
  std::vector<std::string> excused{};
  std::vector<PendingStall> stalls{};  // the longest of each clause
};

/// Where users plug in. Memory linear in what is live; never draws, blocks or states facts.
class Checker {
 public:
  virtual ~Checker() = default;
  /// Every fact of the run, in order; those of sim and harness/scenario/run_facts.h included.
  virtual void on_fact(const sim::TraceEvent& event, Findings& findings) = 0;
  /// Once, where no promise was broken before. Promises of liveness hold only of endings that are
  /// healed.
  virtual void at_end(const Ending& ending, Findings& findings) = 0;

  enum class Selection : std::uint8_t {
    all_events,
    subscribed_events,
    subscribed_events_and_steps
  };
  virtual Selection selection() const { return Selection::all_events; }
  /// Returns the known hazard that caused another checker's violation, if this checker saw one.
  virtual Grant explain(const report::Violation& /*violation*/) const { return {}; }
};

/// A checker that is given only the kinds of events that it reads. Its on_fact() declares them first, `event.subscribe_to<A, B>();`, and then feeds its views. An undeclared kind is delivered again only if an `event.as<T>()` matched it the first time.
class SelectiveChecker : public Checker {
 public:
  Selection selection() const override { return Selection::subscribed_events; }
};

/// Makes one checker per run.
struct CheckerFactory {
  std::string name;  // "acked-records-survive"
  std::function<std::unique_ptr<Checker>()> make;
  bool is_internal = false;  // checks a server's internals: reports list it after the user's data
  /// It can only find a bug of a model, and never reports a harm. A hunt may leave it out.
  bool checks_only_models = false;
};

}  // namespace logquake::scenario
