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

#include "conformance/kafka/plan.h"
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
  std::int16_t version = 0;
  std::string line;
};

class Session {
 public:
  Session(Platform& platform, const Plan& plan, Transcript& transcript)
      : platform_(platform),
        release_(plan.release()),
        random_(plan.seed),
        transcript_(transcript) {}

  bool is_kafka_4() const { return release_.is_kafka_4(); }
  Platform& platform() { return platform_; }
  sim::Random& random() { return random_; }
  Transcript& transcript() { return transcript_; }
  bool once_in(std::uint32_t times) { return random_.chance({1, times}); }

  /// `lane` tells connections to one broker apart: a request that waits holds up its own.
  /// The version is the newest that the simulated brokers handle, up to `newest`.
  template <class Request>
  Asked send(BrokerId broker, const Request& request, int lane = 0,
             std::int16_t newest = INT16_MAX) {
    return send(broker, Request::api_key, sim::Payload(request), lane, newest);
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
  typename Request::Response call(BrokerId broker, const Request& request,
                                  std::int16_t newest = INT16_MAX) {
    const auto asked = send(broker, request, 0, newest);
    auto response = await<typename Request::Response>(asked);
    write(asked, response);
    return response;
  }

  /// Throws where it does not hold within three minutes.
  void until(std::string_view what, const std::function<bool()>& holds);

  // ---- the cluster, as it was when it was last at rest ----
  const std::set<BrokerId>& live() const { return live_; }
  BrokerId any_live();
  /// Takes admin requests. With ZooKeeper it is broker 1, which starts first and is never stopped. KRaft brokers forward them.
  BrokerId controller() const { return *live_.begin(); }
  /// The leader of the partition of an internal topic that holds this group or transactional id.
  BrokerId coordinator(std::string_view topic, std::string_view key) const;
  const std::map<TopicPartition, MetadataPartition>& partitions() const { return partitions_; }
  /// Of a topic of the player's; now and then one that there is not.
  TopicPartition any_partition();
  /// Its leader; now and then, or where it has none, anybody.
  BrokerId broker_for(const TopicPartition& partition);
  /// Mostly none or the right one; now and then one that is over, or has not begun.
  LeaderEpoch epoch_for(const TopicPartition& partition);

  void start_all();
  void start(BrokerId broker);
  void end(BrokerId broker, bool in_order);
  /// Waits until all brokers know the same, play their roles, and have their groups.
  void come_to_rest();
  /// Waits until the group coordinators have committed what they wrote, so that reads see it.
  void await_group_writes();

 private:
  Asked send(BrokerId broker, ApiKey key, sim::Payload body, int lane, std::int16_t newest);
  std::optional<sim::Payload> await(const Asked& asked);
  bool do_all_agree();
  bool are_roles_taken();
  bool are_coordinators_loaded();
  void await_metadata();

  Platform& platform_;
  Release release_;
  sim::Random random_;
  Transcript& transcript_;
  std::map<std::pair<BrokerId, int>, std::unique_ptr<Link>> links_;
  std::set<BrokerId> live_;
  std::map<TopicPartition, MetadataPartition> partitions_;
  int barriers_ = 0;
};

}  // namespace logquake::kafka::conformance
