#include "scenarios/effects/world/effects_world.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "reports/deviation_text.h"
#include "reports/plain_text.h"
#include "scenarios/common/checker_factory.h"
#include "scenarios/common/nodes.h"
#include "scenarios/common/outcome.h"
#include "scenarios/effects/ledger/deviations.h"
#include "scenarios/effects/ledger/item_log.h"
#include "scenarios/effects/ledger/race_outcome.h"
#include "scenarios/effects/plan/effect_text.h"
#include "scenarios/effects/views/program_log.h"
#include "scenarios/effects/workloads/input_client.h"
#include "scenarios/effects/workloads/mongodb_setup.h"
#include "scenarios/effects/world/spin_brake.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/workloads/start_up_facts.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/injector.h"

namespace logquake::scenario::effects {
namespace {

struct SharedResult {
  Observation observation;
  std::vector<Deviation> deviations;
  std::function<void()> refresh;

  /// It may have lost or repeated something, for which no input is to blame.
  bool may_blame_preparation() const {
    return observation.has_fault_in_preparation &&
           std::ranges::any_of(deviations, &Deviation::is_failure);
  }
};

/// How the checker and `logquake test` find the result of their run.
struct ResultLink {
  std::shared_ptr<SharedResult> result = std::make_shared<SharedResult>();
  void on_fact(const sim::TraceEvent& /*event*/) {}
};

class EffectsChecker : public Checker {
 public:
  explicit EffectsChecker(EffectsPlan plan) : plan_(std::move(plan)) {}
  void on_fact(const sim::TraceEvent& event, Findings& /*findings*/) override {
    link_.on_fact(event);
  }

  void at_end(const Ending& ending, Findings& findings) override {
    using enum report::DoubtKind;
    auto& result = *link_->result;
    result.refresh();
    const auto& observation = result.observation;
    if (!ending.pending.empty() && !ending.healed)
      return findings.doubt(not_checked,
                            Phrase("the effects cannot be compared: {}", ending.pending.front()));
    if (!observation.unreadable.empty())
      return findings.doubt(not_checked, observation.unreadable.front());
    if (!observation.failed_setup.empty())
      return findings.doubt(not_checked, Phrase("the setup fails: {}", observation.failed_setup));
    if (result.may_blame_preparation())
      return findings.doubt(
          not_checked, Phrase("the effects differ, but a fault struck in the first {} s, while the "
                              "inputs were prepared; `logquake test` aims its faults after that",
                              observation.first_input / 1s + 1));
    findings.deviate(
        std::make_shared<const report::Deviations>(report::Deviations{result.deviations}));
    const auto judged = std::ranges::count_if(observation.sent, [](const SentInput& each) {
      return each.is_judged && each.is_acknowledged;
    });
    if (std::ranges::none_of(plan_.inputs, &Input::is_checked)) {
      findings.doubt(no_work, Phrase("no input has an effect that is checked"));
    } else if (judged == 0) {
      findings.doubt(no_work, Phrase("no input was acknowledged"));
    } else {
      findings.promise(
          "", Phrase("the effects of {} compared", report::counted(judged, "acknowledged input")));
    }
  }

 private:
  EffectsPlan plan_;
  sim::SharedView<ResultLink> link_;
};

ledger::Outcome outcome_of(const Deviation& deviation, bool has_settled) {
  using enum ledger::Column;
  constexpr std::array columns{
      lost,    stale,      duplicated, pending, stale,   stale,
      removed, duplicated, stale,      pending, removed, duplicated};  // by Deviation::Kind
  const auto column = columns.at(static_cast<std::size_t>(deviation.kind));
  const auto text = report::state_text(deviation);
  if (!has_settled && column != duplicated) return ledger::pending(text);
  if (deviation.lost_by.empty()) return {column, causes::application, text};
  return {column, {causes::unknown, deviation.lost_by}, text, {}, true};
}

/// Whether more time may repair it.
bool may_heal(const Deviation& deviation) {
  using enum Deviation::Kind;
  // A second row or record stays.
  if (deviation.kind == race) return !deviation.has(Difference::Reason::too_many);
  if (deviation.kind == other_outcome)
    return std::ranges::any_of(deviation.differences, &Difference::is_lack);
  return deviation.kind != duplicated && deviation.kind != further_row &&
         deviation.kind != repeated;
}

class EffectsWorld : public World {
 public:
  EffectsWorld(sim::Simulation& simulation, const EffectsPlan& plan,
               const std::vector<ProgramPlan>& programs, std::string bootstrap_servers,
               Fields variables)
      : simulation_(simulation),
        plan_(plan),
        programs_(programs),
        bootstrap_servers_(std::move(bootstrap_servers)),
        variables_(std::move(variables)),
        result_(sim::SharedView<ResultLink>().fed_by(simulation.trace())->result),
        log_(programs, result_->observation),
        items_(simulation, plan) {
    result_->refresh = [this] { refresh(); };
    const auto in_setup = servers_in_setup(simulation);
    for (const auto& program : programs) {
      if (needs_mongodb_setup(program)) in_setup->insert(program.name);
    }
    // The trace outlives the world.
    simulation.trace().subscribe(
        [this, is_running = std::weak_ptr(has_begun_)](const sim::TraceEvent& event) {
          const auto alive = is_running.lock();
          if (alive) items_.note_topic(event);
          if (!alive || !*alive) return;
          log_.on_fact(event, items_.now());
          const bool is_tested = log_.is_tested(event.node_name);
          items_.on_fact(event, is_tested);
          if (is_tested && has_sent_malformed_) brake_.count_event(event.node);
        });
  }

  void start_load() override {
    items_.begin();
    *has_begun_ = true;
    simulation_.add_node(test_client_node, [this](sim::Node& node) {
      set_up_stores(node);
      node.spawn("stores", [this, &node] { watch_stores(node); });
      if (!plan_.malformed_topic.empty()) node.spawn("brake", [this, &node] { brake(node); });
      InputClient client(node,
                         {plan_, programs_, bootstrap_servers_, variables_, result_->observation},
                         progress_, [this] { return items_.has_lag(); });
      client.run();
      progress_.is_finished = true;
      changed_ = simulation_.now();
      for (;;) node.sleep_for(1h);
    });
  }

  bool load_done() const override { return progress_.is_finished; }
  void stop_load() override { progress_.is_stopped = true; }
  std::vector<Pending> pending() const override { return {}; }

  // A retry, a timer or a client's timeout may yet bring a missing effect.
  bool is_settled() const override {
    const auto now = simulation_.now();
    const bool is_learning = std::ranges::none_of(plan_.inputs, &Input::is_checked);
    if (plan_.inputs.empty()) return true;
    if (is_learning) return now > changed_ + (plan_.rounds > 1 ? learning_time : 10s);
    if (now >= next_comparison_ &&
        std::exchange(compared_, items_.revision()) != items_.revision()) {
      next_comparison_ = now + (now < changed_ + 30s ? 1s : 10s);
      refresh();
      // A serial order has nothing to be compared with, so only time shows that it is complete.
      const bool awaits_timer =
          plan_.race && plan_.race->serial.empty() && has_late_counter(plan_, result_->observation);
      const auto missing = std::ranges::count_if(result_->deviations, may_heal) + awaits_timer;
      if (std::exchange(missing_, missing) > missing) changed_ = now;
    }
    return (missing_ == 0 && now > changed_ + 2s) || now > changed_ + patience;
  }

  std::vector<report::Flow> flows(bool has_settled) const override {
    if (!*has_begun_) return {};
    refresh();
    const auto& seen = result_->observation;
    const bool is_certain = seen.unreadable.empty() && seen.failed_setup.empty();
    std::vector<report::Flow> flows;
    if (result_->may_blame_preparation()) return flows;
    for (const auto& input : plan_.inputs) {
      if (input.is_checked()) flows.push_back(flow_of(input, has_settled && is_certain));
      for (const auto& effect : input.effects) {
        if (effect.is_ignored() && effect.gap != Gap::none)
          flows.push_back({.kind = report::PipelineStage::outside,
                           .from = input.title(),
                           .to = report::place_text(effect.place),
                           .unit = "input",
                           .not_checked = gap_text(effect)});
      }
    }
    return flows;
  }

 private:
  report::Flow flow_of(const Input& input, bool has_settled) const {
    report::Flow flow{.kind = report::PipelineStage::leads_to,
                      .from = input.title(),
                      .to = Phrase("its effects"),
                      .unit = "input"};
    if (!input.sample.topic.empty()) flow.scopes.push_back(report::topic_scope(input.sample.topic));
    for (const auto& effect : input.effects) {
      const auto& [kind, name] = effect.place;
      if (is_topic(effect.place)) add_once(flow.scopes, report::topic_scope(name));
      if (kind == EffectPlace::Kind::table && name.find(' ') == std::string::npos)
        add_once(flow.scopes, report::table_scope(name));
    }
    const auto& observation = result_->observation;
    const auto& deviations = result_->deviations;
    // A counter that is off stands for one input that has no other deviation.
    std::vector<const Deviation*> counters;
    for (const auto& each : deviations) {
      if (each.number == 0 && !each.differences.empty() && each.input == input.title())
        counters.push_back(&each);
    }
    for (const auto& sent : observation.sent) {
      const auto own = std::ranges::find(deviations, sent.number, &Deviation::number);
      if (!sent.is_judged || sent.input != &input - plan_.inputs.data() ||
          (own == deviations.end() && !sent.is_acknowledged))
        continue;
      ++flow.total;
      const auto* deviation = own != deviations.end() ? &*own
                              : counters.empty()      ? nullptr
                                                      : std::exchange(counters, {}).front();
      ledger::count(flow,
                    deviation == nullptr ? ledger::Outcome{} : outcome_of(*deviation, has_settled));
    }
    return flow;
  }

  void refresh() const {
    auto& observation = result_->observation;
    items_.fill(observation);
    observation.missing_topics = log_.expected_topics();
    std::erase_if(observation.missing_topics,
                  [this](const auto& topic) { return items_.has_topic(topic); });
    for (const auto& program : programs_) {
      // The disk has a stand-in for each file that the program has synced, as SQLite does.
      for (const auto& machine : program.machines) {
        auto* node = simulation_.find_node(machine);
        if (node != nullptr && !node->disk().inspect_all("").empty())
          observation.stores[program.name].has_store = true;
      }
    }
    observation.unreadable.clear();
    for (const auto& [node, error] : read_errors_)
      observation.unreadable.push_back(format("{} cannot be read: {}", node, error));
    result_->deviations = deviations_of(plan_, observation);
  }

  void set_up_stores(sim::Node& node) {
    for (const auto& program : programs_) {
      if (!needs_mongodb_setup(program)) continue;
      if (const auto status = set_up_mongodb(node, program); !status)
        read_errors_[program.name] = "its setup has failed: " + status.error().message;
      servers_in_setup(simulation_)->erase(program.name);
    }
  }

  // Asks the real server, because its commands do not show what a Lua script or a pipeline has changed.
  [[noreturn]] void watch_stores(sim::Node& node) {
    for (std::map<std::string, Instant> last_read;; node.sleep_for(500ms)) {
      for (const auto& [name, store] : log_.stores()) {
        const auto now = simulation_.now();
        // A write may be on its way for long, behind a network fault.
        if (last_read[name] > store.written + 200ms &&
            now < last_read[name] + (read_errors_.contains(name) ? 1s : 10s))
          continue;
        last_read[name] = now;
        const auto entries = read_store(node, store.address);
        read_errors_.erase(name);
        if (entries) {
          items_.on_store_read(name, store.address.kind, *entries);
        } else {
          read_errors_[name] = entries.error().message;
        }
      }
    }
  }

  // The malformed record belongs to no input.
  [[noreturn]] void brake(sim::Node& node) {
    while (std::ranges::count(result_->observation.sent, -1, &SentInput::input) == 0)
      node.sleep_for(1s);
    has_sent_malformed_ = true;
    for (;; node.sleep_for(1s)) brake_.apply(simulation_);
  }

  sim::Simulation& simulation_;
  const EffectsPlan& plan_;
  const std::vector<ProgramPlan>& programs_;
  std::string bootstrap_servers_;
  Fields variables_;
  std::shared_ptr<SharedResult> result_;
  std::shared_ptr<bool> has_begun_ = std::make_shared<bool>(false);
  ProgramLog log_;
  ItemLog items_;
  Progress progress_;
  SpinBrake brake_;
  bool has_sent_malformed_ = false;
  std::map<std::string, std::string> read_errors_;
  // The runner polls is_settled().
  mutable Instant changed_{};
  mutable Instant next_comparison_{};
  mutable std::int64_t compared_ = -1;
  mutable std::int64_t missing_ = 0;
};

}  // namespace

std::unique_ptr<World> effects_world(sim::Simulation& simulation, const EffectsPlan& plan,
                                     const std::vector<ProgramPlan>& programs,
                                     std::string bootstrap_servers, Fields variables) {
  return std::make_unique<EffectsWorld>(simulation, plan, programs, std::move(bootstrap_servers),
                                        std::move(variables));
}

CheckerFactory effects_checker(const EffectsPlan& plan) {
  return factory_of<EffectsChecker>(std::string(report::effects_checker), plan);
}

std::shared_ptr<const Observation> observation_of(sim::Simulation& simulation) {
  const auto result = sim::SharedView<ResultLink>().fed_by(simulation.trace())->result;
  return {result, &result->observation};
}

}  // namespace logquake::scenario::effects
