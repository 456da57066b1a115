// What connector code and the framework promise each other. Source: C-HRD-5, C-TSK-1, C-SNK-4;
// Apache Kafka 3.7.0, connect-api.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "models/connect/data/config_definition.h"
#include "models/connect/data/error.h"
#include "models/connect/data/sink_record.h"
#include "models/connect/data/source_record.h"
#include "models/connect/data/task_id.h"
#include "sim/base/result.h"
#include "sim/network/connection.h"
#include "sim/node.h"
#include "sim/schedule/sync.h"

namespace logquake::connect {

/// Tells a running connector or task to end; whoever sleeps on it wakes at once.
class StopFlag {
 public:
  explicit StopFlag(sim::Node& node) : signal_(node, "a stop of connector or task") {}
  void raise() {
    raised_ = true;
    signal_.notify_all();
  }
  bool raised() const { return raised_; }
  /// Blocks for `duration`, or until raised. Whether to go on.
  bool sleep(Duration duration) {
    signal_.wait_until([this] { return raised_; }, duration);
    return !raised_;
  }

 private:
  sim::Signal signal_;
  bool raised_ = false;
};

/// Where a name such as "localhost:3306" leads in the simulated world. Errors list the hosts that
/// exist.
using Resolver = std::function<logquake::Result<sim::Address>(std::string_view host_and_port)>;

/// How the JDBC driver behaves where drivers differ (C-JSO-5, C-JSO-25). By default it is MariaDB
/// Connector/J 2.7.6, which takes jdbc:mysql: as well as jdbc:mariadb:. With both set it is in
/// these two points as MySQL Connector/J 8.
struct DriverSettings {
  /// Metadata look-ups see all databases of the server, or the URL's only.
  bool all_databases = false;
  /// A connection that is lost during a statement is an error to be retried.
  bool lost_connection_is_transient = false;
};

/// What a connector may ask of the framework. Lent for the connector's life.
struct ConnectorContext {
  sim::Node& node;
  std::string name;
  Resolver resolve;
  DriverSettings driver;
  StopFlag& stop;
  std::function<void()> request_task_reconfiguration;  // C-HRD-6; does not block
  std::function<void(Error)> raise_error;  // the connector becomes FAILED; does not block
};

/// Plans the work of its tasks. All calls may block.
class Connector {
 public:
  virtual ~Connector() = default;
  virtual Status start(const Properties& properties) = 0;
  /// At most `max_tasks` configurations.
  virtual Result<std::vector<Properties>> task_configs(int max_tasks) = 0;
  /// Ends every task of its own that start() spawned before it returns.
  virtual void stop() = 0;
};

struct TaskContext {
  sim::Node& node;
  TaskId id;
  Resolver resolve;
  DriverSettings driver;
  StopFlag& stop;
};

struct SourceTaskContext : TaskContext {
  /// The stored offsets of these source partitions, null where there is none (C-OFF-3). Blocks.
  std::function<Result<std::vector<Json>>(const std::vector<Json>& partitions)> stored_offsets;
  std::string brokers{};  // the worker's bootstrap.servers
};

class SourceTask {
 public:
  virtual ~SourceTask() = default;
  virtual Status start(const Properties& properties) = 0;
  /// Blocks for records; may return none. Errors end the task.
  virtual Result<std::vector<SourceRecord>> poll() = 0;
  /// Called after offsets were stored.
  virtual void commit() {}
  virtual void stop() = 0;
};

struct SinkTaskContext : TaskContext {
  /// After a retriable error: when to deliver the batch again (SinkTaskContext.timeout).
  Duration retry_after{};
  /// There is an errant-record reporter (C-ERR-2).
  bool has_reporter = false;
  /// Hands it a record of the batch that cannot be written. May block. Errors: connect, where
  /// nothing is tolerated, as without this function.
  std::function<Status(const SinkRecord&, const Error&)> report{};
};

class SinkTask {
 public:
  virtual ~SinkTask() = default;
  virtual Status start(const Properties& properties) = 0;
  /// Errors: retriable keeps the batch for redelivery after the context's retry_after; others end
  /// the task.
  virtual Status put(const std::vector<SinkRecord>& records) = 0;
  virtual void stop() = 0;
};

}  // namespace logquake::connect
