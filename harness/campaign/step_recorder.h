// Records the waits, retries and disk writes that a run passes during its workload: the places that
// a guided hunt attacks.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "harness/campaign/outage_tracker.h"
#include "sim/network/message_recorder.h"
#include "sim/simulation.h"

namespace logquake::scenario {

/// One occurrence of a step, sampled uniformly from those in the same context.
struct RunStep {
  enum class Kind : std::uint8_t { yield, probe, write, sync, file_change, request, retry, event };
  Kind kind{};
  std::string name{};  // of the yield site, probe, file, request or trace event
  std::string node{};  // of a request: its sender
  std::string peer{};  // its receiver
  Duration at{};       // since the workload began; of a request: its arrival
  Duration sent{};
  int occurrence = 0;  // of a trace event, as a trigger counts
  /// Equal in all runs: hashes the kind, the name without numbers, and the node's group.
  std::uint64_t id = 0;
  /// Hashes `id`, what the node did just before, and whether a node is out.
  std::uint64_t context = 0;
  std::uint64_t count = 0;  // occurrences in this context
};

class StepRecorder {
 public:
  /// Ignores the steps up to `after`, since the workload began. `roles` are for outages().
  StepRecorder(sim::MessageNamer namer, std::vector<std::string> roles, Duration after);

  /// For RunRequest::watch; must outlive the run, and does not change it. Only the first call counts.
  void watch(sim::Simulation& simulation);

  const std::vector<RunStep>& steps() const { return steps_; }
  const OutageTracker& outages() const { return outages_; }

 private:
  struct NodeContext {
    std::uint64_t group = 0;
    std::uint64_t last_event = 0;  // of level info or above
    Duration last_at{};
  };
  /// One direction of a connection.
  struct MessageStream {
    std::uint64_t last_name = 0;
    int repeats = 0;
    bool awaits_response = false;
  };

  void on_fact(const sim::TraceEvent& event);
  void on_message(const sim::MessageEvent& message);
  /// The step if this occurrence is now its sample, otherwise null. `detail` joins its context.
  RunStep* add(RunStep::Kind kind, sim::NodeId node, std::string_view name,
               std::uint64_t detail = 0);
  NodeContext& context_of(sim::NodeId node);
  Duration now() const { return simulation_->now() - load_began_; }
  bool is_recording() const { return is_in_load_ && now() > after_; }

  sim::MessageNamer namer_;
  Duration after_;
  OutageTracker outages_;
  sim::Simulation* simulation_ = nullptr;
  sim::EventLog kernel_events_;
  bool is_in_load_ = false;
  Instant load_began_;
  std::vector<NodeContext> nodes_;
  std::vector<RunStep> steps_;
  // These are never iterated.
  std::unordered_map<std::uint64_t, std::size_t> positions_;  // in `steps_`, by context
  std::unordered_map<std::uint64_t, int> occurrences_;
  std::unordered_map<std::uint64_t, MessageStream> streams_;
  std::unordered_map<std::uint64_t, const MessageStream*> last_streams_;  // by both nodes and name
};

}  // namespace logquake::scenario
