// The request faults of one cluster. They are kept outside the brokers, so that a count is shared
// by all of them and survives their restarts.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/broker/request_fault.h"
#include "models/protocol/envelope.h"
#include "sim/simulation.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::kafka {

/// A request fault hit a request.
struct RequestFailed {
  static constexpr std::string_view kind = "broker.request-failed";
  static constexpr sim::Level level = sim::Level::warn;
  std::string node;
  std::string api;
  std::string client;
  ErrorCode error{};
  Duration delay{};
  std::string drop{};                        // "request", "response", "connection" or empty
  std::vector<TopicPartition> partitions{};  // of a Produce or Fetch
  bool is_held = false;                      // `delay` comes before the execution; not hashed
  LOGQUAKE_FIELDS(node, api, client, error, delay, drop, partitions);
  std::string sentence() const;
};

using RequestFaultFacts = sim::FactList<RequestFailed>;

struct ArmedRequestFault {
  RequestFault rule;
  std::string text;  // as the user wrote it
  Instant until = Instant::max();
  int step = -1;
  sim::EventId cause{};
  std::uint64_t matches = 0;  // of which the rule's share are hit
  std::int64_t hits = 0;
  bool is_cleared = false;  // releases the responses that it still holds
};

inline constexpr Duration cleared_fault_poll = 100ms;

/// Blocks for the fault's delay, or until it is cleared.
void wait_for_delay(sim::Node& node, const ArmedRequestFault& fault);

class RequestFaults {
 public:
  using Armed = std::shared_ptr<ArmedRequestFault>;

  RequestFaults(sim::Simulation& simulation, std::vector<std::string> brokers)
      : simulation_(simulation), brokers_(std::move(brokers)) {}

  /// Registers the two actions, and makes healing clear all faults.
  static std::shared_ptr<RequestFaults> install(sim::Simulation& simulation,
                                                std::vector<std::string> brokers);

  /// Oldest first. One that is used up or has expired stays until it is cleared.
  const std::vector<Armed>& all() const { return armed_; }
  bool is_active(const ArmedRequestFault& fault) const;

  /// The oldest fault that hits this request from `host` to `broker`, or null. Counts the hit.
  /// `fits_body` decides what depends on the request's body.
  Armed hit(const RequestEnvelope& request, const std::string& host, const std::string& broker,
            const std::function<bool(const RequestFault&)>& fits_body);

 private:
  Status arm(std::string_view text);
  /// Reports those that never hit a request as missed.
  void clear(std::optional<ApiKey> api);

  sim::Simulation& simulation_;
  std::vector<std::string> brokers_;
  std::vector<Armed> armed_;
};

}  // namespace logquake::kafka
