#include "scenarios/real_kafka/fault_translation.h"

#include <algorithm>
#include <array>
#include <utility>
#include <variant>

#include "harness/run/concrete.h"
#include "harness/run/database_servers.h"
#include "harness/scenario/real_databases.h"
#include "harness/scenario/real_servers.h"
#include "models/broker/storage_facts.h"
#include "reports/plain_text.h"
#include "scenarios/common/nodes.h"
#include "scenarios/real_database/model_needs.h"
#include "scenarios/real_kafka/world/placed_servers.h"
#include "sim/base/contains.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario::real {
namespace {

struct TargetCollector {
  std::vector<sim::Target*> single;
  std::vector<sim::Target*> all;  // also the sides of a partition

  void operator()(sim::field::Whom /*name*/, sim::Target& target) {
    single.push_back(&target);
    all.push_back(&target);
  }
  void operator()(sim::field::Side /*name*/, std::vector<sim::Target>& side) {
    for (auto& target : side) all.push_back(&target);
  }
  template <class Field>
  void operator()(std::string_view /*name*/, const Field& /*field*/) const {}
};

TargetCollector targets_of(sim::Fault& fault) {
  TargetCollector targets;
  std::visit([&targets](auto& kind) { kind.io(targets); }, fault);
  return targets;
}

/// Replaces roles by nodes until the fault reads as it did when it struck. False if it never does.
bool resolve(const sim::Fault& fault, std::span<sim::Target* const> targets,
             const StruckSteps::Step& struck) {
  if (sim::sentence_of(fault) == struck.sentence) return true;
  if (targets.empty()) return false;
  auto& target = *targets.front();
  auto candidates = struck.nodes;
  if (target.empty() || target == "*" || target.starts_with("all ")) candidates.clear();
  candidates.push_back(target);
  return std::ranges::any_of(candidates, [&](const std::string& node) {
    target = node;
    return resolve(fault, targets.subspan(1), struck);
  });
}

/// The others are missing on a real library, or come at another moment or with other fields.
bool is_event_of_real_clients(std::string_view kind) {
  constexpr auto kinds = std::to_array<std::string_view>(
      {"client.record-acknowledged", "client.record-delivered", "client.offset-committed",
       "client.transaction-began", "client.transaction-offset-sent", "client.transaction-ending",
       "client.transaction-ended"});
  return !kind.starts_with("client.") || contains(kinds, kind);
}

class FaultTranslator {
 public:
  FaultTranslator(bool had_zookeeper, const std::set<std::string>& real_clients,
                  RealTranslation& result)
      : had_zookeeper_(had_zookeeper), real_clients_(real_clients), result_(result) {}

  void add(sim::FaultStep step, int number, const StruckSteps::Step& struck) {
    step.number = number;
    if (!translate_action(step.what, struck))
      return result_.dropped_faults.push_back(struck.sentence);
    const bool keeps_trigger = translate_trigger(step.when, struck);
    translate_targets(step.what, struck, has_teller_[number] = keeps_trigger);
    plan_.steps.push_back(std::move(step));
  }

  void finish() {
    set_plan(result_.document, plan_);
    if (timed_ > 0)
      result_.changes.push_back(
          format("{} at the time at which an event inside a model triggered it",
                 report::counted(timed_, "fault")));
    if (has_unregistered_)
      result_.changes.emplace_back("unregister-broker in place of expire-session");
  }

 private:
  bool is_real_database(std::string_view node) const {
    return has_real_databases(result_.document) &&
           database_software(result_.document).contains(std::string(node));
  }

  bool is_real(std::string_view node) const {
    if (is_real_database(node) || real_clients_.contains(std::string(node))) return true;
    const auto group = without_number(node);
    return group == "broker" || group == "controller" || group == "zookeeper" ||
           (group == "connect" && runs_real_code(result_.document, "connect"));
  }

  /// False for a fault that only a model can get.
  bool translate_action(sim::Fault& fault, const StruckSteps::Step& struck) {
    if (const auto* hold = std::get_if<sim::Hold>(&fault))
      return !struck.nodes.empty() && hold->node != "*" &&
             std::ranges::none_of(struck.nodes, [this](auto& each) { return is_real(each); });
    auto* invoke = std::get_if<sim::Invoke>(&fault);
    if (invoke == nullptr) return true;
    const auto& action = invoke->action;
    if (action != "expire-session")
      return action != "remove-znode" && action != "impersonate" && action != "add-controller" &&
             action != "remove-controller";
    // Attacks expire the session of a dead broker only to save the wait for its timeout.
    if (invoke->argument != "crashed" &&
        !(broker_of_node(invoke->argument) && struck.down.contains(invoke->argument)))
      return false;
    invoke->action = unregister_broker_action;
    has_unregistered_ = true;
    return true;
  }

  /// Whether the event at the start of the step's chain still triggers it, and so names a `teller`.
  bool translate_trigger(sim::Trigger& when, const StruckSteps::Step& struck) {
    const Duration offset = struck.at - *result_.model.load_began;
    if (const auto* after = std::get_if<sim::AfterStep>(&when);
        after != nullptr && has_teller_.contains(after->step))
      return has_teller_.at(after->step);
    if (auto* on = std::get_if<sim::OnFact>(&when)) {
      const auto& [node, partition] = struck.trigger;
      on->until.reset();  // The step came in time on the models, and real servers can be slower.
      if (!is_real(node) || (is_real_database(node) && !real_database::is_model_event(on->kind)))
        return true;
      if (real_clients_.contains(node) && is_event_of_real_clients(on->kind)) return true;
      if (!partition.empty()) {
        on->where = {{"as_leader", "true"}, {"partition", to_string(partition)}};
        if (std::exchange(on->occurrence, 1) > 1) on->since = offset;
        return true;
      }
      ++timed_;
    }
    when = sim::AtInstant{offset};
    return false;
  }

  // Roles stay, because they say what the fault is about: the real controller is another node.
  void translate_targets(sim::Fault& fault, const StruckSteps::Step& struck,
                         bool has_teller) const {
    auto resolved = fault;
    const auto nodes = targets_of(resolved).single;
    resolve(resolved, nodes, struck);
    const auto targets = targets_of(fault);
    for (std::size_t at = 0; at < nodes.size(); ++at) {
      auto& target = *targets.single[at];
      if (target.starts_with("any ") || target == "zk-leader" ||
          (target == "teller" && !has_teller) || (target == "controller" && had_zookeeper_))
        target = *nodes[at];
    }
    constexpr std::string_view zookeeper = "zookeeper-";
    for (auto* target : targets.all) {
      if (*target == "all zookeeper") *target = "all kraft";
      if (target->starts_with(zookeeper)) target->replace(0, zookeeper.size(), "controller-");
    }
  }

  bool had_zookeeper_;
  const std::set<std::string>& real_clients_;
  RealTranslation& result_;
  sim::FaultPlan plan_;
  std::map<int, bool> has_teller_;  // of each step that was kept
  std::int64_t timed_ = 0;
  bool has_unregistered_ = false;
};

}  // namespace

StruckSteps::StruckSteps(const sim::FaultPlan& plan, std::set<std::string> internal_topics)
    : internal_topics_(std::move(internal_topics)) {
  for (const auto& step : plan.steps) {
    if (const auto* on = std::get_if<sim::OnFact>(&step.when)) awaited_kinds_.insert(on->kind);
  }
}

void StruckSteps::on_fact(const sim::TraceEvent& event) {
  if (awaited_kinds_.contains(event.type->kind)) {
    const auto* appended = event.as<kafka::BatchAppended>();
    // Real servers write their internal topics at other times than the models.
    const bool is_of_user = appended != nullptr && appended->as_leader &&
                            !appended->partition.topic.starts_with("__") &&
                            !internal_topics_.contains(appended->partition.topic);
    triggers_[event.id] = {std::string(event.node_name),
                           is_of_user ? appended->partition : kafka::TopicPartition{}};
  }
  if (const auto* struck = event.as<sim::FaultStruck>()) {
    steps_.try_emplace(
        static_cast<int>(struck->step),
        Step{event.at, struck->sentence(), struck->nodes, triggers_[event.cause], down_});
  } else if (const auto* started = event.as<sim::NodeStarted>()) {
    down_.erase(started->node);
  } else if (auto node = machine_lost(event); !node.empty()) {
    down_.insert(std::move(node));
  }
}

const StruckSteps::Step* StruckSteps::find(int number) const {
  const auto step = steps_.find(number);
  return step == steps_.end() ? nullptr : &step->second;
}

std::set<std::string> StruckSteps::nodes() const {
  std::set<std::string> all;
  for (const auto& [number, step] : steps_) all.insert(step.nodes.begin(), step.nodes.end());
  return all;
}

void translate_faults(const sim::FaultPlan& plan, const StruckSteps& struck, bool had_zookeeper,
                      const std::set<std::string>& real_clients, RealTranslation& result) {
  FaultTranslator translator(had_zookeeper, real_clients, result);
  const auto numbers = sim::numbers_of(plan);
  for (std::size_t at = 0; at < numbers.size(); ++at) {
    if (const auto* step = struck.find(numbers[at]))
      translator.add(plan.steps[at], numbers[at], *step);
  }
  translator.finish();
}

}  // namespace logquake::scenario::real
