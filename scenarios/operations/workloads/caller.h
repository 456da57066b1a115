// What the clients of the workload `operations` share: their pace, their draws and their events.
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>

#include "models/client/config.h"
#include "scenarios/common/plan/kafka_plan.h"
#include "scenarios/common/progress.h"
#include "sim/base/format.h"
#include "sim/random.h"
#include "sim/trace/fact.h"

namespace logquake::scenario::operations {

struct OperationEnded {
  static constexpr std::string_view kind = "workload.operation-ended";
  static constexpr sim::Level level = sim::Level::debug;
  std::string operation{};  // "Consumer::seek", "JoinGroup", "PUT /connectors/sink/pause"
  std::string result{};     // "done", or the error
  LOGQUAKE_FIELDS(operation, result);
  std::string sentence() const { return format("{}: {}", operation, result); }
};

/// The caller has compared a result with what its own earlier calls imply.
struct ContractChecked {
  static constexpr std::string_view kind = "workload.contract-checked";
  static constexpr sim::Level level = sim::Level::debug;
  std::string clause{};
  std::string contract{};
  bool holds = true;
  LOGQUAKE_FIELDS(clause, contract, holds);
  std::string sentence() const {
    return format("contract {}: {}", holds ? "kept" : "violated", contract);
  }
};

struct Caller;

struct CallerPlan {
  void (*run)(Caller&) = nullptr;
  std::string topic{};
  Duration every = 500ms;
  kafka::Config config{};
};

struct Caller {
  sim::Node& node;
  const CallerPlan& plan;
  const KafkaPlan& platform;
  Progress& progress;
  sim::Random random;

  /// Waits before the next operation; false once the workload is stopped. Some pauses are short, so
  /// that an operation meets the background work of the last one.
  bool next() {
    const Duration longest = one_in(3) ? 2ms : plan.every;
    rest(node, progress, random.between(Duration::zero(), longest));
    node.set_cause({});
    return !progress.is_stopped;
  }
  bool one_in(std::uint32_t cases) { return random.chance({1, cases}); }
  template <class T>
  T one_of(std::initializer_list<T> choices) {
    return choices.begin()[random.below(choices.size())];
  }

  /// Differs after each operation, also across restarts.
  std::string fresh_name() const {
    return format("{}-{}", node.name(), progress.done_so_far + progress.failed);
  }
  kafka::Config config() const {
    auto all = plan.config;
    all["client.id"] = fresh_name();
    return all;
  }

  void ended(std::string_view operation, const std::string& error = {}) {
    ++(error.empty() ? progress.done_so_far : progress.failed);
    if (!error.empty()) progress.trouble = format("{}: {}", operation, error);
    node.record(OperationEnded{std::string(operation), error.empty() ? "done" : error});
  }
  /// Returns whether it succeeded.
  template <class T>
  bool ended(std::string_view operation, const kafka::Outcome<T>& outcome) {
    ended(operation, std::string(outcome ? "" : name_of(outcome.error().code)));
    return outcome.ok();
  }
  void expect(bool holds, std::string_view clause, std::string_view contract) {
    node.record(ContractChecked{std::string(clause), std::string(contract), holds});
  }
};

/// The default group of the consumers on that topic.
inline std::string callers_group(const std::string& topic) { return topic + "-callers"; }

// Each blocks until the workload is stopped.
void call_admin(Caller& caller);
void call_consumer(Caller& caller);
void call_producer(Caller& caller);
void call_rest_api(Caller& caller);
void send_requests(Caller& caller);

}  // namespace logquake::scenario::operations
