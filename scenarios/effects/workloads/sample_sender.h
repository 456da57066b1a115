// Sends one request or record, or runs one command, from the test client's node.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/client/producer.h"
#include "scenarios/effects/plan/observation.h"
#include "scenarios/user_programs/workloads/command_runner.h"
#include "scenarios/user_programs/workloads/http_workload.h"

namespace logquake::scenario::effects {

/// What the test client knows of its run.
struct ClientContext {
  const EffectsPlan& plan;
  const std::vector<ProgramPlan>& programs;
  std::string bootstrap_servers;
  Fields variables;          // see server_variables()
  Observation& observation;  // its `programs` are kept up to date
};

struct Delivery {
  bool is_acknowledged = false;
  std::int64_t status = 0;  // of the last HTTP response; zero without one
  std::string response{};   // or the output, or the error
  Fields values{};          // that it hands on
  std::string topic{};      // the first that a command has written
};

/// Two tasks may send at once. Must live as long as the node's tasks.
class SampleSender {
 public:
  /// A `second_input` may overtake the one before it, so its record goes to another partition.
  enum class Purpose : std::uint8_t { setup, preparation, input, second_input };

  SampleSender(sim::Node& node, const ClientContext& context);

  /// Blocks until the answer. Fills in the marker of that number, and the values.
  Delivery send(Sample sample, int number, const Fields& values, Purpose purpose);
  /// Blocks. The sample is sent as it is.
  Result<ReceivedResponse> call(const Sample& sample);
  /// Whether the programs that it needs have opened their ports.
  bool is_served(const Sample& sample) const;
  void close_producer() { producer_.reset(); }

 private:
  /// What a command has done on the network.
  struct Traffic {
    std::int64_t status = 0;
    std::string topic{};
  };

  const ProgramPlan& program_called(const std::string& name) const;
  std::uint16_t port_on(const std::string& machine, const Sample& request) const;
  Delivery send_request(const Sample& sample, Purpose purpose);
  Delivery send_record(const Sample& sample, Purpose purpose);
  std::int32_t partition_beside_first(const std::string& topic) const;
  Result<Bytes> avro_bytes(const Sample& sample);
  Delivery run_command(const Sample& sample, int number, const Fields& values, Purpose purpose);
  void remember_login(const ReceivedResponse& response);

  sim::Node& node_;
  const ClientContext& context_;
  CommandRunner commands_;
  bool hands_values_on_;
  std::shared_ptr<Traffic> traffic_;
  std::optional<kafka::Producer> producer_;
  std::size_t turn_ = 0;
  std::string token_;
  Fields cookies_;
};

}  // namespace logquake::scenario::effects
