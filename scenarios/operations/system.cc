#include "scenarios/operations/system.h"

#include "scenarios/common/checker_factory.h"
#include "scenarios/common/key_choices.h"
#include "scenarios/common/nodes.h"
#include "scenarios/kafka/plan/client_settings.h"
#include "scenarios/kafka/world/platform.h"
#include "scenarios/operations/workloads/caller.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace operations {
namespace {

constexpr auto checker_name = "calls-keep-contracts";

class CallsKeepContracts : public SelectiveChecker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    event.subscribe_to<ContractChecked>();
    const auto* checked = event.as<ContractChecked>();
    if (checked == nullptr) return;
    ++checks_;
    if (!checked->holds)
      findings.violation(checked->clause, format("{}: {}", event.node_name, checked->sentence()));
  }
  void at_end(const Ending& /*ending*/, Findings& findings) override {
    findings.promise("K-API-GV", Phrase("{} results of calls checked", checks_));
  }

 private:
  std::int64_t checks_ = 0;
};

class CallersWorld : public World {
 public:
  CallersWorld(Platform& platform, const std::vector<CallerPlan>& callers, const KafkaPlan& plan)
      : platform_(platform), callers_(callers), plan_(plan) {}

  void start_load() override {
    for (const auto& each : callers_) {
      loads_.push_back(platform_.add_client(
          "caller", [&each, &plan = plan_](sim::Node& node, Progress& progress) {
            Caller caller{node, each, plan, progress, node.random().split("operations")};
            each.run(caller);
          }));
    }
  }
  bool load_done() const override { return are_finished(loads_); }
  void stop_load() override { stop(loads_); }
  void healed(const std::set<std::string>& gone) override {
    for (std::size_t at = 0; at < loads_.size(); ++at) {
      if (gone.contains(format("caller-{}", at + 1))) loads_[at]->is_finished = true;
    }
  }
  std::vector<Pending> pending() const override {
    std::vector<Pending> waiting;
    for (std::size_t at = 0; at < loads_.size(); ++at) {
      if (!loads_[at]->is_finished)
        waiting.push_back(
            {Phrase("caller-{} has not finished its last call", at + 1), "", loads_[at]->trouble});
    }
    return waiting;
  }
  std::vector<Phrase> idle() const override {
    if (loads_.empty() || sum_done(loads_) > 0) return {};
    return {Phrase("no operation succeeded: {}", loads_.front()->trouble)};
  }
  std::map<std::string, std::int64_t> counts() const override {
    return {{"operations completed", sum_done(loads_)}};
  }

 private:
  Platform& platform_;
  const std::vector<CallerPlan>& callers_;
  const KafkaPlan& plan_;
  Loads loads_;
};

CallerPlan read_caller(TableReader& parameters, const KafkaPlan& plan) {
  CallerPlan caller;
  caller.every = parameters.duration("every", caller.every, 1ms);
  const auto api =
      parameters.choice("api", {"admin", "consumer", "producer", "protocol", "connect"}, "admin");
  if (api == "connect") {
    if (plan.operations.connectors.empty())
      parameters.fail("api", "expected a [[connector]], found none");
    caller.run = call_rest_api;
    return caller;
  }
  caller.topic = parameters.required_text("topic");
  if (std::ranges::count(plan.operations.topics, caller.topic, &kafka::NewTopic::name) == 0)
    parameters.fail("topic", format("no [[topic]] is called \"{}\"", caller.topic));
  if (api == "consumer") {
    caller.config = read_consumer(
        parameters, plan.cluster,
        {{"group.id", callers_group(caller.topic)}, {"auto.offset.reset", "earliest"}});
    caller.run = call_consumer;
  } else if (api == "producer") {
    caller.config = read_producer(parameters, plan.cluster);
    caller.run = call_producer;
  } else {
    caller.config = plan.operations.admin;
    // Chosen: one unreachable broker must not take the whole run.
    caller.config["request.timeout.ms"] = caller.config["default.api.timeout.ms"] = "2000";
    caller.run = api == "admin" ? call_admin : send_requests;
  }
  return caller;
}

class CallersPart : public Part {
 public:
  explicit CallersPart(KafkaPlan& plan) : plan_(plan) {}

  bool add_workload(const std::string& type, TableReader& parameters) override {
    if (type != "operations") return false;
    auto& caller = callers_.emplace_back(read_caller(parameters, plan_));
    if (caller.run == call_admin) plan_.cluster.follows_settings = true;
    if (caller.run == call_rest_api &&
        std::ranges::count(callers_, caller.run, &CallerPlan::run) > 1)
      parameters.fail("api",
                      "expected one workload for \"connect\": two would undo each other's calls");
    return true;
  }
  bool add_checker(const std::string& name, TableReader& /*parameters*/,
                   std::optional<CheckerFactory>& made) override {
    if (name != checker_name) return false;
    made = factory_of<CallsKeepContracts>(checker_name);
    return true;
  }
  std::vector<CheckerFactory> checkers() const override {
    if (callers_.empty()) return {};
    return {factory_of<CallsKeepContracts>(checker_name)};
  }
  void add_targets(FaultTargets& targets) const override {
    add_bystanders(targets, "caller", callers_.size());
  }
  Duration further_settle() const override { return {}; }
  std::unique_ptr<World> build(Platform& platform) const override {
    return callers_.empty() ? nullptr : std::make_unique<CallersWorld>(platform, callers_, plan_);
  }

 private:
  KafkaPlan& plan_;
  std::vector<CallerPlan> callers_;
};

Choice workload_choice() {
  return {
      "operations",
      "calls every operation of one API in random order, also with invalid arguments; needs `kit = "
      "\"services\"`",
      {{"api", "a word", "admin", "what it calls: admin, consumer, producer, protocol or connect"},
       text_key("topic", "",
                "a [[topic]], required except for `connect`. `protocol` writes raw batches to "
                "it; `admin` only changes topics of its own"),
       duration_key("every", CallerPlan{}.every, "the longest pause between two operations"),
       file_key("properties", "the settings of the consumer or producer")}};
}

}  // namespace
}  // namespace operations

System callers_system() {
  using namespace operations;
  return {.read = [](TableReader& /*root*/,
                     SharedSetup& setup) { return std::make_unique<CallersPart>(setup.plan); },
          .workloads = {workload_choice()},
          .checkers = {{checker_name,
                        "invalid calls of an `operations` workload are rejected, and valid ones "
                        "have their documented result"}},
          .facts = sim::shapes_of<sim::FactList<OperationEnded, ContractChecked>>};
}

}  // namespace logquake::scenario
