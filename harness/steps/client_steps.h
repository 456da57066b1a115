// The typed methods of a stepped run for its clients and for time. See docs/steps.md.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/scenario/step_result.h"
#include "sim/base/describe.h"
#include "sim/base/ratio.h"
#include "sim/base/time.h"

namespace logquake::scenario {

/// Collects the words of one step. A run stores its steps as text, so the methods write that text
/// and the run reads it once. A replay therefore cannot differ from the live run.
class StepWords {
 public:
  explicit StepWords(std::string_view verb) : line_(verb) {}

  /// Each adds NAME=VALUE, or only the value if the name is empty. A text must not contain a double
  /// quote; they throw std::invalid_argument for one.
  StepWords& add(std::string_view name, std::string_view text);
  StepWords& add(std::string_view name, std::int64_t number);
  StepWords& add(std::string_view name, Duration time);
  StepWords& add(std::string_view name, Ratio chance);
  StepWords& add(std::string_view name, const std::vector<std::string>& nodes);
  StepWords& add(std::string_view name, const std::vector<std::int64_t>& numbers);
  /// Adds each setting under its own name.
  StepWords& add(std::string_view name, const std::map<std::string, std::string>& settings);
  template <NamedEnum Enum>
  StepWords& add(std::string_view name, Enum choice) {
    return add(name, name_of(choice));
  }
  template <class Value>
  StepWords& add(std::string_view name, const std::optional<Value>& value) {
    return value ? add(name, *value) : *this;
  }
  StepWords& add_flag(std::string_view name, bool is_set) { return is_set ? add("", name) : *this; }

  /// `text` is the verbatim part after the colon of a client's step.
  std::string line(const std::optional<std::string>& text = {}) const {
    return text ? line_ + ": " + *text : line_;
  }

 private:
  std::string line_;
};

/// Without a key or a value, the producer sends those of its workload.
struct ProduceOptions {
  std::optional<std::string> key{};
  std::optional<std::string> value{};
  std::optional<std::int64_t> count{};
};

struct PartitionOffset {
  std::string partition;  // "orders-0"
  std::int64_t offset = 0;
};

/// Each method throws std::invalid_argument if the scenario lacks what it names.
class ClientSteps {
 public:
  virtual ~ClientSteps() = default;

  /// Takes any step of docs/steps.md as text.
  virtual StepResult step(std::string_view words) = 0;

  StepResult produce(const std::string& topic, const ProduceOptions& options = {});
  /// Each member of the group polls for up to 5 s. Returns every record that no earlier call has.
  StepResult consume(const std::string& group);
  /// Each member of the group polls and processes by itself, unless the test reads the group.
  StepResult poll(const std::string& group);
  /// Each member of the group commits its position, or one member commits `only`.
  StepResult commit(const std::string& group, const std::optional<PartitionOffset>& only = {});
  StepResult seek(const std::string& group, const PartitionOffset& position);
  /// The member of a share group that has got the record from consume() acknowledges it. Its next
  /// poll or commit() sends that. `type` is accept, release or reject.
  StepResult acknowledge(const std::string& group, const PartitionOffset& record,
                         std::string_view type = "accept");
  /// The topic's producer needs a transactional.id. Its sends join the transaction until it ends.
  StepResult begin_transaction(const std::string& topic);
  /// Adds the positions of the group's members, or `only`, to the transaction.
  StepResult send_offsets(const std::string& topic, const std::string& group,
                          const std::optional<PartitionOffset>& only = {});
  StepResult commit_transaction(const std::string& topic);
  StepResult abort_transaction(const std::string& topic);
  /// Without statements, the client runs one round of the database's workload.
  StepResult sql(const std::string& database, const std::optional<std::string>& statements = {});
  /// Runs the statements as an administrator of that server. The result's `message` is their output.
  StepResult query(const std::string& server, const std::string& statements,
                   const std::optional<std::string>& database = {});
  /// Runs Kafka's tools or curl on that node. The result's `message` is their output.
  StepResult shell(const std::string& node, const std::string& commands);
  StepResult pause_connector(const std::string& connector);
  StepResult resume_connector(const std::string& connector);
  StepResult delete_connector(const std::string& connector);
  StepResult set_connector(const std::string& connector, const std::string& key,
                           const std::string& value);
  StepResult create_connector(const std::string& connector, const std::string& json);

  /// Time passes while the clients are idle.
  StepResult advance(Duration time);
  /// Time passes while the clients run their workloads.
  StepResult work(Duration time);
  /// Time passes until a condition such as "isr of orders-0 = 3" holds.
  StepResult wait(const std::string& condition, Duration within = 2min);
  /// Starts one of a hunt's attacks. Its faults are injected during the following steps.
  StepResult attack(std::uint64_t number);
};

}  // namespace logquake::scenario
