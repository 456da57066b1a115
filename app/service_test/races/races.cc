#include "app/service_test/races/races.h"

#include <algorithm>
#include <functional>
#include <optional>
#include <set>
#include <utility>

#include "app/service_test/races/pairs.h"
#include "reports/deviation_text.h"
#include "reports/plain_text.h"
#include "scenarios/effects/ledger/race_outcome.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test {
namespace {

using effects::Race;
using effects::tables_at;
using effects::text_at;

/// A request of the first input that waits.
struct Hold {
  Step step{};
  Duration at{};

  std::string what() const {
    return format("{}\"{}\"", at > step.at ? "the commit of " : "", step.title);
  }
};

/// A transaction is held twice: before it writes, and before others can see that.
std::vector<Hold> holds_in(const std::vector<Step>& steps) {
  constexpr std::size_t most = 16;
  std::vector<Hold> holds;
  for (const auto& step : steps) {
    if (step.is_modelled || (!step.is_write() && step.kind != Step::Kind::read)) continue;
    holds.push_back({step, step.at});
    if (step.last_at > step.at) holds.push_back({step, step.last_at});
  }
  holds.resize(std::min(holds.size(), most));
  return holds;
}

/// Those that write, unless the scenario says that there is one copy.
std::vector<std::string> programs_to_double(const std::vector<Step>& steps, const Value& scenario) {
  std::vector<std::string> names;
  for (const auto& program : tables_at(scenario, "program")) {
    const auto name = text_at(program, "name");
    const auto* copies = program.find("copies");
    const auto writes = [&name](const Step& each) {
      return each.program == name && each.is_write();
    };
    if ((copies == nullptr || copies->integer() > 1) && std::ranges::any_of(steps, writes))
      names.push_back(name);
  }
  return names;
}

/// Two copies of a consumer overlap only with two partitions, which a topic without settings gets.
void set_copies(const std::vector<std::string>& programs, const std::vector<Step>& steps,
                int copies, int partitions, Value& scenario) {
  for (const auto& name : programs)
    effects::named_table(scenario, "program", name).set("copies", Value::of_integer(copies));
  for (const auto& topic : partitions == 1 ? std::vector<Value>() : tables_at(scenario, "topic")) {
    const auto name = text_at(topic, "name");
    const auto is_read = [&name](const Step& each) {
      return each.kind == Step::Kind::fetch && each.topic == name;
    };
    if (topic.entries().size() == 1 && std::ranges::any_of(steps, is_read))
      effects::named_table(scenario, "topic", name)
          .set("partitions", Value::of_integer(partitions));
  }
}

class RaceAttack {
 public:
  RaceAttack(AttackLog& log, const Attacks& attacks, const Trial& reference,
             const Observation& calm)
      : log_(log),
        attacks_(attacks),
        reference_(reference),
        calm_(calm),
        doubled_(programs_to_double(attacks.steps(), log.bench.document())),
        // Longer than the way of an input, and shorter than the usual request timeout.
        hold_(std::min<Duration>(reference.plan.every - 4s, 20s)) {}

  void run() {
    if (holds_in(attacks_.steps()).empty()) return;
    for (const auto& pair :
         race_pairs(attacks_.input(), log_.bench.file.plan.inputs, attacks_.steps(), calm_)) {
      auto trial = trial_of(pair);
      const auto serial = run_serially(pair, trial);
      if (!serial) continue;
      overlap(pair, trial, serial->observation, 1);
      if (doubled_.empty() || !can_double_) continue;
      trial.adapt = copies_as(2, 2);
      if (const auto two = run_on_two_copies(pair, trial)) overlap(pair, trial, *two, 2);
    }
    for (const auto& program : held_) {
      if (!overlapped_.contains(program))
        add_once(
            log_.result.not_checked,
            format("races of {} in {}: it took no second input meanwhile, as with one partition",
                   attacks_.input().title(), program));
    }
  }

 private:
  std::function<void(Value&)> copies_as(int copies, int partitions) const {
    return [programs = doubled_, steps = attacks_.steps(), copies, partitions](Value& scenario) {
      set_copies(programs, steps, copies, partitions, scenario);
    };
  }

  Trial trial_of(const RacePair& pair) const {
    auto trial = reference_;
    trial.plan.inputs.back().update.clear();
    trial.plan.race = pair.race;
    // Where equal inputs leave different numbers of items, so do two runs of one order.
    for (auto* input : {&trial.plan.inputs.back(), &trial.plan.race->second}) {
      for (auto& effect : input->effects) {
        if (effect.gap == effects::Gap::count_varies && effect.is_own())
          effect = {.place = effect.place, .check = Effect::Check::ignore};
      }
    }
    trial.adapt = copies_as(1, 1);
    // The input before the race has long ended then.
    if (!pair.sql.empty())
      trial.faults.steps.push_back({sim::AtInstant{calm_.first_input + trial.plan.every - 2s},
                                    sim::Invoke{"run-sql", pair.sql}});
    trial.length += hold_;
    return trial;
  }

  void leave_out(const std::string& what, const TrialResult& run) {
    if (run.is_interrupted) return add_once(log_.result.doubts, run.doubt);
    const auto why = run.deviations.empty() ? run.violation + run.doubt
                                            : report::state_text(run.deviations.front());
    add_once(log_.result.not_checked, format("races of {}, {}: {}", attacks_.input().title(), what,
                                             report::clipped(why.substr(0, why.find('\n')), 300)));
  }

  /// Adds the allowed outcomes to the trial. Returns the run of the first input and then the second.
  std::optional<TrialResult> run_serially(const RacePair& pair, Trial& trial) {
    using enum Race::Order;
    std::vector<Trial> trials;
    for (const auto order : {first_then_second, second_then_first, first_only, second_only}) {
      const bool is_mirror =
          pair.is_same_input && (order == second_then_first || order == second_only);
      // Kafka acknowledges every record.
      if (is_mirror || (order >= first_only && attacks_.input().sample.is_record())) continue;
      trials.emplace_back(trial).plan.race->order = order;
    }
    auto runs = log_.bench.run(trials, "serial orders of " + pair.title);
    auto& serial = trial.plan.race->serial;
    for (const auto& run : runs) {
      if (!run.doubt.empty() || !run.checker.empty() || run.observation.raced.first == 0) {
        leave_out(pair.title + ", which fail one after the other", run);
        return std::nullopt;
      }
      serial.push_back(effects::race_outcome_of(trial.plan, run.observation));
    }
    if (pair.is_same_input) {
      // 201 twice is as good as 201 and 409, and either of the two may be the refused one.
      serial.front().acknowledges_second = true;
      auto mirror = serial.back();
      std::swap(mirror.acknowledges_first, mirror.acknowledges_second);
      add_once(serial, mirror);
    }
    return std::move(runs.front());
  }

  /// Without overlap. Nothing if that already differs from one copy.
  std::optional<Observation> run_on_two_copies(const RacePair& pair, Trial trial) {
    trial.plan.race->counts_repeats = true;
    auto run = std::move(log_.bench.run({trial}, "two copies").front());
    if (!has_failure(run) && run.doubt.empty()) return std::move(run.observation);
    const auto is_surplus = [this](const report::Difference& each) {
      const auto further = parse_number<double>(each.found).value_or(0) -
                           parse_number<double>(each.expected).value_or(0);
      const auto has_moved_too_far = [&](const Effect& effect) {
        return effect.place == each.place && effect.field == each.field && effect.by * further > 0;
      };
      return each.reason == report::Difference::Reason::too_many ||
             std::ranges::any_of(attacks_.input().effects, has_moved_too_far);
    };
    // Otherwise it keeps its state in memory, or cannot start twice, and is not meant to.
    if (run.deviations.empty() ||
        std::ranges::none_of(run.deviations.front().differences, is_surplus)) {
      can_double_ = false;
      leave_out("on two copies, which differ from one without any overlap", run);
      return std::nullopt;
    }
    // A service that stores its offsets has a row for each partition, also on one copy.
    auto alone = trial;
    alone.adapt = copies_as(1, 2);
    if (const auto control = log_.bench.run({alone}, "one copy with two partitions").front();
        has_failure(control)) {
      can_double_ = false;
      leave_out("on two copies, because a second partition alone changes the outcome", control);
      return std::nullopt;
    }
    const auto repeated = step_of_both_copies(run.observation);
    const auto cure = pair.is_same_input && !repeated ? Cure::idempotency_key : Cure::claim_rows;
    log_.tested().other_runs.push_back(log_.record(
        run,
        {trial,
         repeated ? format("two copies of {} both do \"{}\"", repeated->program, repeated->title)
                  : format("two copies get {}, one after the other", pair.title),
         repeated ? number_of(*repeated) : 0, repeated ? repeated->program : "",
         [cure](const Deviation&) { return cure; }}));
    return std::nullopt;
  }

  /// The first write that both copies have made for the one input before the race.
  std::optional<Step> step_of_both_copies(const Observation& run) const {
    const auto steps = steps_between(run.first_input, start_of(run), attacks_.input(), run);
    const auto found = std::ranges::find_if(steps, [&steps](const Step& one) {
      return one.is_write() && std::ranges::any_of(steps, [&one](const Step& other) {
               return other.title == one.title && other.program == one.program &&
                      other.node != one.node;
             });
    });
    return found == steps.end() ? std::nullopt : std::optional(*found);
  }

  /// Of that step in the input's diagram, from 1; zero if it has none.
  std::int64_t number_of(const Step& step) const {
    const auto& steps = attacks_.steps();
    const auto found = std::ranges::find_if(steps, [&step](const Step& each) {
      return each.program == step.program && each.title == step.title;
    });
    return found == steps.end() ? 0 : found - steps.begin() + 1;
  }

  static Duration start_of(const Observation& run) {
    return run.sent.at(static_cast<std::size_t>(run.raced.first) - 1).at;
  }

  Trial held(Trial trial, const Hold& hold, Duration overlap) const {
    trial.plan.race->overlap = overlap;
    trial.faults.steps.push_back(delay_of(hold.step, hold.at, hold_));
    trial.length =
        std::max<Duration>(trial.length, std::chrono::ceil<std::chrono::seconds>(hold.at + hold_));
    return trial;
  }

  /// `serial` is a run of `trial`, which has the first input's steps.
  void overlap(const RacePair& pair, const Trial& trial, const Observation& serial, int copies) {
    const auto start = start_of(serial);
    const auto own = steps_between(start, start + trial.plan.every, attacks_.input(), serial);
    auto holds = holds_in(own);
    std::erase_if(holds, [this](const Hold& each) {
      return harmful_.contains(each.step.program + each.what());
    });
    std::vector<Trial> trials;
    for (const auto& hold : holds) trials.push_back(held(trial, hold, hold.at - start + 1ms));
    const auto where = copies == 1 ? "on one copy" : "on two copies";
    const auto runs = log_.bench.run(trials, format("races of {}, {}", pair.title, where));
    FaultOutcome worst;
    for (std::size_t at = 0; at < runs.size(); ++at) {
      note_overlap(holds[at], runs[at].observation);
      auto outcome = judge(pair, own, holds[at], trials[at], runs[at], copies);
      if (worst.finding == 0 && outcome.outcome != AttackResult::ok) worst = std::move(outcome);
    }
    worst.fault = format("{}, {}: the first waits at {}", pair.title, where,
                         report::counted(std::ssize(holds), "point"));
    if (!holds.empty()) log_.tested().other_runs.push_back(std::move(worst));
  }

  void note_overlap(const Hold& hold, const Observation& run) {
    held_.insert(hold.step.program);
    const auto is_meanwhile = [&](const Step& each) {
      return each.program == hold.step.program && each.last_at > hold.at &&
             each.last_at < hold.at + hold_ - 1ms &&
             (each.kind != Step::Kind::fetch || each.node != hold.step.node);
    };
    if (std::ranges::any_of(run.steps, is_meanwhile)) overlapped_.insert(hold.step.program);
  }

  FaultOutcome judge(const RacePair& pair, const std::vector<Step>& own, const Hold& hold,
                     const Trial& trial, const TrialResult& run, int copies) {
    const auto waits = format("{} waits {} s before {}", hold.step.node, hold_ / 1s, hold.what());
    const auto attempt_of = [&](const Trial& tried, const Observation& seen, std::string fault,
                                Cure cure) {
      // Without overlap, the second input comes after these steps.
      const auto end = tried.plan.race->overlap > 0s ? Duration::max() : hold.at + hold_ + 1s;
      auto raced = seen.steps;
      std::erase_if(raced, [&](const Step& each) {
        return each.at < start_of(seen) || each.at > end || each.kind == Step::Kind::log;
      });
      raced.resize(std::min<std::size_t>(raced.size(), 60));
      return Attempt{tried,
                     std::move(fault),
                     number_of(hold.step),
                     hold.step.program,
                     [cure](const Deviation&) { return cure; },
                     interleaving_of(raced, own, hold.step, hold.at, hold_)};
    };
    if (run.observation.raced.first == 0) return log_.record(run, {trial, waits});
    // The wait alone may do it: another copy takes the same row, or a timeout expires.
    if (!run.deviations.empty() &&
        cleared_.insert(format("{} {} {}", copies, hold.step.program, hold.what())).second) {
      auto alone = trial;
      alone.plan.race->overlap = 0s;
      alone.plan.race->counts_repeats = true;
      const auto control = log_.bench.run({alone}, "the same wait without overlap").front();
      if (has_failure(control) && control.observation.raced.first > 0) {
        harmful_.insert(hold.step.program + hold.what());
        if (copies == 1) {
          leave_out(format("where {}, which alone changes the outcome", waits), control);
          return {waits, AttackResult::other_outcome};
        }
        return log_.record(
            control, attempt_of(alone, control.observation, waits + ", while another copy runs",
                                Cure::claim_rows));
      }
    }
    return log_.record(run, attempt_of(trial, run.observation,
                                       format("{}, while {} handles {}", waits,
                                              copies == 1 ? "it" : "another copy", pair.other),
                                       Cure::lock));
  }

  AttackLog& log_;
  const Attacks& attacks_;
  const Trial& reference_;
  const Observation& calm_;
  std::vector<std::string> doubled_;
  Duration hold_;
  bool can_double_ = true;
  std::set<std::string> cleared_;  // the holds that have run without overlap
  std::set<std::string> harmful_;  // those of them that change the outcome
  std::set<std::string> held_;     // programs
  std::set<std::string> overlapped_;
};

}  // namespace

void attack_with_races(AttackLog& log, const Attacks& attacks, const Trial& reference,
                       const Observation& calm) {
  RaceAttack(log, attacks, reference, calm).run();
}

}  // namespace logquake::scenario::service_test
