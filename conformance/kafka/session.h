// The player's hold on a cluster: it asks, writes down, and waits until the cluster is at rest, so
// that a real one answers the same each time.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <stdexcept>
#include <string>
#include <utility>

#include "conformance/kafka/platform.h"
#include "conformance/kafka/transcript.h"
#include "models/protocol/envelope.h"
#include "models/protocol/metadata.h"
#include "sim/base/format.h"
#include "sim/random.h"

namespace logquake::kafka::conformance {

/// A request that is sent and not yet answered.
struct Asked {
  Link* link = nullptr;
  ApiKey key{};
  std::string line;
};

class Session {
 public:
  Session(Platform& platform, std::uint64_t seed, Transcript& transcript)
      : platform_(platform), random_(seed), transcript_(transcript) {}

  Platform& platform() { return platform_; }
  sim::Random& random() { return random_; }
  Transcript& transcript() { return transcript_; }
  bool once_in(std::uint32_t times) { return random_.chance({1, times}); }

  /// `lane` tells connections to one broker apart: a request that waits holds up its own.
  template <class Request>
  Asked send(BrokerId broker, const Request& request, int lane = 0) {
    return send(broker, Request::api_key, sim::Payload(request), lane);
  }
  /// Throws where none comes.
  template <class Response>
  Response await(const Asked& asked) {
    const auto body = await(asked);
    if (!body) throw std::runtime_error("no answer to " + asked.line);
    return *body->template as<Response>();
  }
  template <class Response>
  void write(const Asked& asked, const Response& response) {
    transcript_.add(format("{} -> {}", asked.line, transcript_.text_of(DescribedView(response))));
  }
  /// Asks without writing it down.
  template <class Request>
  typename Request::Response look(BrokerId broker, const Request& request) {
    return await<typename Request::Response>(send(broker, request));
  }
  template <class Request>
  typename Request::Response call(BrokerId broker, const Request& request) {
    const auto asked = send(broker, request);
    auto response = await<typename Request::Response>(asked);
    write(asked, response);
    return response;
  }

  /// Throws where it does not hold within a minute.
  void until(std::string_view what, const std::function<bool()>& holds);

  // ---- the cluster, as it was when it was last at rest ----
  const std::set<BrokerId>& live() const { return live_; }
  BrokerId any_live();
  const std::map<TopicPartition, MetadataPartition>& partitions() const { return partitions_; }
  /// Of a topic of the player's; now and then one that there is not.
  TopicPartition any_partition();
  /// Its leader; now and then, or where it has none, anybody.
  BrokerId broker_for(const TopicPartition& partition);
  /// Mostly none or the right one; now and then one that is over, or has not begun.
  LeaderEpoch epoch_for(const TopicPartition& partition);

  void start(BrokerId broker);
  void end(BrokerId broker, bool in_order);
  /// Waits until all brokers know the same, play their roles, and have their groups.
  void come_to_rest();

 private:
  Asked send(BrokerId broker, ApiKey key, sim::Payload body, int lane);
  std::optional<sim::Payload> await(const Asked& asked);
  bool do_all_agree();
  bool are_roles_taken();

  Platform& platform_;
  sim::Random random_;
  Transcript& transcript_;
  std::map<std::pair<BrokerId, int>, std::unique_ptr<Link>> links_;
  std::set<BrokerId> live_;
  std::map<TopicPartition, MetadataPartition> partitions_;
};

}  // namespace logquake::kafka::conformance
