// A small service as a value: what it answers, listens to and does by the clock.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/client/config.h"
#include "models/database/client/database_client.h"
#include "models/scheduling/job.h"
#include "models/services/discovery.h"
#include "models/services/fields.h"
#include "models/services/http.h"

namespace logquake::services {

class Work;

/// Its error is an exception in Java. `corrupt` is one that no retry mends (S-LSN-4).
using Handler = std::function<Status(Work&)>;

/// When a container commits. Source: S-LSN-1.
enum class AckMode : std::uint8_t {
  batch,
  record,
  time,
  count,
  count_time,
  manual,
  manual_immediate
};

/// As @KafkaListener with its container and error handler.
struct Listener {
  std::vector<std::string> topics{};
  std::string group{};  // "{instance}" in it is the machine's name
  Handler handler{};
  AckMode ack_mode = AckMode::batch;
  Duration ack_time = 5s;
  std::int64_t ack_count = 1;
  std::int64_t attempts = 10;  // zero: without end
  Duration back_off{};
  bool has_dead_letters = false;  // what fails for good goes to TOPIC.DLT, and is not just skipped
  std::int64_t concurrency = 1;
  kafka::Config consumer{};
  bool acknowledges_last = false;  // the handler does nothing after it acknowledges
  bool is_own_code = false;        // the handler is a function of the user's
  bool only_sends = false;         // the handler changes nothing outside Kafka

  std::string group_on(const std::string& instance) const;
};

/// `name` with the instance's node in place of "{instance}".
std::string with_instance(std::string name, const std::string& instance);

struct ServiceJob {
  scheduling::Job job{};
  Handler handler{};
};

struct Service {
  std::string name{};
  std::int64_t instances = 1;
  std::optional<database::ConnectionSettings> database{};
  kafka::Config producer{};                    // without bootstrap.servers it has none
  std::map<std::string, Handler> endpoints{};  // by path
  std::vector<Listener> listeners{};
  std::vector<ServiceJob> jobs{};
  /// How often its first instance looks into the outbox; nothing: it has none.
  std::optional<Duration> relay_every{};
  /// A query for the ids that a device has missed; its parameters are the audience and the last id.
  std::string replay{};

  /// "stock-1" ...
  std::vector<std::string> nodes() const;
  /// "stock_outbox".
  std::string outbox_table() const;
  /// Its listeners handle each record in a Kafka transaction. The id is Spring's transaction-id-prefix.
  bool is_transactional() const { return producer.contains("transactional.id"); }
};

/// What an instance finds around it, and what it tells whoever waits for the services to rest.
struct Surroundings {
  Directory directory{};
  std::optional<DiscoverySettings> discovery{};   // instead
  std::map<std::string, std::int64_t> rewinds{};  // asked of each service
  std::map<std::string, std::int64_t> rewound{};  // made by each consumer
  std::map<std::string, Instant> emptied{};       // when each service last found its outbox empty
};

/// The program of each of its machines.
sim::Program instance_of(Service service, std::shared_ptr<Surroundings> surroundings);

}  // namespace logquake::services
