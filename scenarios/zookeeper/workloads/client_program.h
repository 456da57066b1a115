// What every client of a ZooKeeper scenario is: a program with a session, paced, counted, and told
// when to stop.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/zookeeper/client/recipes/event_bell.h"
#include "models/zookeeper/client/zookeeper_client.h"
#include "reports/timing.h"
#include "scenarios/zookeeper/plan/zookeeper_plan.h"
#include "sim/node.h"

namespace logquake::scenario {

/// How far one client has come; shared with the world that waits for it.
struct ClientProgress {
  std::int64_t done_so_far = 0;  // operations that succeeded
  std::int64_t failed = 0;       // refused
  std::int64_t denied = 0;       // of these for what is in the tree: an answer like any other
  std::int64_t unknown = 0;      // of which nobody heard again
  std::string trouble;           // why the last one did not succeed, in the system's words
  bool is_stopped = false;       // set from outside: begin nothing more
  bool is_finished = false;
  std::optional<Instant> last_chance;  // until when it may go on though told to stop
  report::TimingMeter requests{};

  /// Whether to begin something. Who has achieved nothing when told to stop tries a while longer:
  /// the faults are healed then, and a load that had no chance before shows what it is for.
  bool goes_on(Instant now);
};

/// What one step gets to work with.
struct ClientAtWork {
  sim::Node& node;
  zookeeper::ZooKeeperClient& client;
  zookeeper::EventBell& bell;
  ClientProgress& progress;
  std::int64_t life;    // counts the starts of the program
  std::int64_t number;  // of the step, from 1
  /// Counts the outcome.
  template <class Outcome>
  void count(const Outcome& outcome) {
    if (outcome) {
      ++progress.done_so_far;
    } else {
      count_trouble(outcome.error().code, outcome.error().message);
    }
  }
  void count(const zookeeper::Result<zookeeper::MultiResult>& multi);
  void count(const std::vector<zookeeper::OperationResult>& results);
  void count_trouble(zookeeper::ErrorCode code, std::string_view what);
};

/// A new session whenever the old one has ended; a step only while connected. `make` is called once
/// a life, for state that steps share.
using ClientStep = std::function<void(ClientAtWork&)>;
sim::Program client_program(ClientPlan plan, std::function<ClientStep()> make,
                            std::shared_ptr<ClientProgress> progress);

/// Makes the node if it is missing; tries until it is there or the client may not go on. With a new
/// session where the old one has ended.
void ensure_node(ClientAtWork& work, const std::string& path, const std::string& data = {});

}  // namespace logquake::scenario
