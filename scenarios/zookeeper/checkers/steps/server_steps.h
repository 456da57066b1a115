// Checkers that compare each step of a server with what its earlier messages allow.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/step_checker.h"
#include "models/zookeeper/service/steps.h"
#include "scenarios/zookeeper/plan/zookeeper_plan.h"
#include "scenarios/zookeeper/views/lost_history.h"

namespace logquake::scenario::zookeeper_steps {

CheckerFactory election_steps(const ZookeeperPlan& plan);
CheckerFactory leader_steps(const ZookeeperPlan& plan);
CheckerFactory learner_steps(const ZookeeperPlan& plan);
CheckerFactory request_steps(const ZookeeperPlan& plan);

struct WrongStep {
  std::string clause;
  std::string message;
};

/// One life of a server's process.
struct WatchedServer {
  const ZookeeperPlan& plan;
  zookeeper::ServerId id;
  Instant now{};  // on its own clock
  std::optional<WrongStep> wrong{};

  /// `deed` continues a sentence that begins with the server's name.
  void fail(std::string_view clause, std::string_view deed);
  void require(bool holds, std::string_view clause, std::string_view deed) {
    if (!holds) fail(clause, deed);
  }
  bool is_voter(zookeeper::ServerId server) const;
  bool is_quorum(const std::function<bool(zookeeper::ServerId)>& includes) const;
};

class StepRules {
 public:
  virtual ~StepRules() = default;
  /// Gets only the server's own trace events, of the kinds that ServerSteps subscribes to.
  virtual void on_fact(const sim::TraceEvent& event) = 0;
  /// Returns whether the step is one that these rules check.
  virtual bool on_step(const sim::TraceEvent& step) = 0;
};

/// Reports the first wrong step at the end of the run, unless the run fails anyway: lost data or an
/// outage tells a user more than the step that led to it.
class ServerSteps : public StepChecker {
 public:
  using MakeRules = std::function<std::unique_ptr<StepRules>(WatchedServer&)>;

  ServerSteps(ZookeeperPlan plan, std::string clause, MakeRules make);

  void on_fact(const sim::TraceEvent& event, Findings& findings) override;
  void at_end(const Ending& ending, Findings& findings) override;

 private:
  struct Process {
    std::string name;
    WatchedServer server;
    std::unique_ptr<StepRules> rules{};
  };
  void on_step(const sim::TraceEvent& step);
  void start(const sim::TraceEvent& event);
  Process* process_of(sim::NodeId node);

  ZookeeperPlan plan_;
  std::string clause_;
  MakeRules make_;
  sim::SharedView<LostHistory> history_;
  std::vector<std::unique_ptr<Process>> processes_;  // by node
  const Process* culprit_ = nullptr;
  std::optional<sim::EventId> evidence_;  // the first trace event since the wrong step
  Instant wrong_at_;
  std::int64_t steps_ = 0;
};

template <class Rules>
CheckerFactory step_checker(std::string name, const char* clause, const ZookeeperPlan& plan) {
  return {std::move(name), [plan, clause] {
            return std::make_unique<ServerSteps>(plan, clause, [](WatchedServer& server) {
              return std::make_unique<Rules>(server);
            });
          }};
}

}  // namespace logquake::scenario::zookeeper_steps
