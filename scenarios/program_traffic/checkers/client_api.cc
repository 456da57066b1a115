#include "scenarios/program_traffic/checkers/client_api.h"

#include <set>
#include <utility>

#include "scenarios/common/checker_factory.h"
#include "scenarios/kafka/excuses.h"
#include "scenarios/program_traffic/views/driver_history.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/suggestion.h"
#include "sim/base/text.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::traffic {
namespace {

/// In the order of ClientRule.
std::vector<std::string> client_rule_names() {
  return {"lost", "flush",  "duplicate",  "order",       "transaction", "rewind",  "skip",
          "read", "commit", "send-error", "fatal-error", "progress",    "handover"};
}

class ClientApi : public Checker {
 public:
  explicit ClientApi(ExpectedClientApi expected) : expected_(std::move(expected)) {}

  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    history_.on_fact(event);
    for (const auto& problem : history_->problems()) judge(problem, findings);
  }

  void at_end(const Ending& ending, Findings& findings) override {
    if (!history_->doubt().empty())
      return findings.doubt(report::DoubtKind::not_checked, history_->doubt());
    const bool had_time =
        ending.healed && ending.gone.empty() &&
        ending.now - history_->healed_at().value_or(ending.now) >= expected_.recovery;
    for (auto problem : history_->unfinished()) {
      if (!had_time)
        return findings.doubt(report::DoubtKind::not_checked,
                              Phrase("the clients had no time to recover: {}", problem.message));
      problem.message = Phrase("{} after healing, {}", expected_.recovery, problem.message);
      if (problem.progressed && ending.now - *problem.progressed < expected_.recovery / 3) {
        findings.doubt(report::DoubtKind::not_checked,
                       Phrase("{}, and is still catching up", problem.message));
      } else {
        judge(problem, findings);
      }
    }
    const auto sends = history_->sends().acknowledged();
    const auto reads = history_->reads().delivered();
    if (sends + reads == 0)
      return findings.unknown(Phrase("no driver reported an acknowledged or a consumed record"));
    findings.promise("", Phrase("{} acknowledged and {} consumed records checked{}", sends, reads,
                                expected_.ignored.empty()
                                    ? ""
                                    : Phrase(", except for {}", joined(expected_.ignored))));
  }

 private:
  void judge(const ClientProblem& problem, Findings& findings) {
    using enum ClientRule;
    const auto number = static_cast<std::size_t>(problem.rule);
    const auto name = client_rule_names().at(number);
    const auto clause = format("S-PRG-{}", 21 + number);
    if (contains(expected_.ignored, name)) return;
    if ((problem.rule == send_error || problem.rule == fatal_error) &&
        (problem.waited >= expected_.timeout || !history_->were_all_errors_retriable()))
      return;
    if (!reported_.emplace(problem.rule, problem.follows_sequence_gap).second) return;
    const auto message = Phrase("{}: {}", name, problem.message);
    if (!problem.follows_sequence_gap) return findings.violation(clause, message, problem.facts);
    const Phrase why =
        Phrase("a leader with no state for the producer accepted a later batch first");
    if (problem.rule != duplicate && problem.rule != order)
      return findings.doubt(report::DoubtKind::not_checked, Phrase("{}; {}", message, why));
    const auto harm = problem.rule == order ? report::Harm::reordering : report::Harm::duplicates;
    findings.breach({clause, harm, message, {}, 1, problem.facts},
                    {&excuses::unknown_producer, why});
  }

  ExpectedClientApi expected_;
  sim::SharedView<DriverHistory> history_;
  std::set<std::pair<ClientRule, bool>> reported_;  // one record stands for its whole batch
};

}  // namespace

Choice client_api_keys() {
  return {
      std::string(client_api_name),
      "what a client library tells a driver agrees with the brokers' logs",
      {{"recovery", "a duration", "90s", "time after healing in which all work must be done"},
       {"timeout", "a duration", "60s",
        "time after which the library may give up a send or a transaction"},
       {"ignore", "a list of words", "", "checks to leave out: " + joined(client_rule_names())}}};
}

ExpectedClientApi read_client_api(TableReader& table) {
  ExpectedClientApi expected;
  expected.recovery = table.duration("recovery", expected.recovery, 1s);
  expected.timeout = table.duration("timeout", expected.timeout, 1ms);
  expected.ignored = table.texts("ignore");
  const auto names = client_rule_names();
  for (const auto& name : expected.ignored) {
    if (!contains(names, name))
      table.fail("ignore", format("unknown check \"{}\"{}", name, suggestion(name, names)));
  }
  return expected;
}

CheckerFactory client_api_checker(const ExpectedClientApi& expected) {
  return factory_of<ClientApi>(std::string(client_api_name), expected);
}

}  // namespace logquake::scenario::traffic
