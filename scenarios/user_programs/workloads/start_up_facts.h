// What a program asks for as it starts. Only runs with `effects` record it, so that stored runs keep their fingerprints.
#pragma once

#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <string_view>

#include "sim/base/format.h"
#include "sim/node.h"
#include "sim/simulation.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {

/// The node that sends the inputs of `effects`.
inline constexpr const char* test_client_node = "test-client-1";

struct ProgramListening {
  static constexpr std::string_view kind = "program.listening";
  static constexpr sim::Level level = sim::Level::debug;
  std::string program{};
  std::int64_t port = 0;
  LOGQUAKE_FIELDS(program, port);
  std::string sentence() const { return format("listens on port {}", port); }
};

struct TopicRequested {
  static constexpr std::string_view kind = "traffic.topic-requested";
  static constexpr sim::Level level = sim::Level::trace;
  std::string topic{};
  bool creates = false;
  LOGQUAKE_FIELDS(topic, creates);
  std::string sentence() const {
    return format("{} topic {}", creates ? "creates" : "looks up", topic);
  }
};

/// Unlike ProgramUnsupported, it is recorded each time.
struct HostMissed {
  static constexpr std::string_view kind = "program.host-missed";
  static constexpr sim::Level level = sim::Level::trace;
  std::string host{};
  LOGQUAKE_FIELDS(host);
  std::string sentence() const { return format("calls {}, which the scenario lacks", host); }
};

/// The servers that the test client has yet to set up. A program with one in its `after` waits.
inline std::shared_ptr<std::set<std::string>> servers_in_setup(sim::Simulation& simulation) {
  struct Link {
    std::shared_ptr<std::set<std::string>> names = std::make_shared<std::set<std::string>>();
    void on_fact(const sim::TraceEvent& /*event*/) {}
  };
  return sim::SharedView<Link>().fed_by(simulation.trace())->names;
}

template <class Fact>
void record_start_up(sim::Node& node, const Fact& fact) {
  if (node.simulation().find_node(test_client_node) != nullptr) node.record(fact);
}

}  // namespace logquake::scenario
