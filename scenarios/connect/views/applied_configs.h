// What each Connect worker must know, given the records of the config topic that its consumers
// returned. It shares no code with the workers' own ConfigFold. Source: C-CFG-4 to 6.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "models/client/facts.h"
#include "models/connect/group/work.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

class AppliedConfigs {
 public:
  static constexpr bool is_selective = true;

  struct Record {
    enum class Kind : std::uint8_t { other, connector, task, commit, target, fencing, restart };
    Kind kind = Kind::other;
    std::string connector{};
    int number = 0;       // a task's id, or the task count of a commit or fencing record
    std::string state{};  // of a target state record
    bool is_tombstone = false;
  };
  struct Connector {
    bool exists = false;
    std::string target = "STARTED";
    int tasks = 0;
    bool is_inconsistent = false;
    std::set<int> buffered;
    int fenced_tasks = 0;
    std::int64_t commit_offset = -1;
  };
  struct Worker {
    /// False once a consumer was reset or returned a record that no worker sent.
    bool is_known = true;
    std::int64_t next = 0;
    std::map<std::string, Connector> connectors;
    std::map<std::int64_t, connect::Work> configured{{0, {}}};  // by the value of `next`
  };
  /// What a delivery made a worker apply.
  struct Step {
    sim::EventId event;
    Record record;
    bool did_exist = false;  // its connector
  };

  AppliedConfigs(std::string topic, const std::string& group)
      : topic_(std::move(topic)), client_(group + "-config") {}

  void on_fact(const sim::TraceEvent& event);

  const Worker& of(std::string_view node) const;
  const Step& last_step() const { return step_; }
  /// The appended record with these digests, or null.
  const Record* find(std::int64_t key_digest, std::int64_t value_digest) const;
  /// Whether a fencing record of the connector follows that offset, or the log was rewritten.
  bool may_be_fenced_after(const std::string& connector, std::int64_t offset) const;
  /// The client.id of the workers' consumers and plain producers.
  const std::string& client() const { return client_; }

 private:
  void append(ByteView bytes, std::int64_t base_offset);
  void deliver(const kafka::client::RecordDelivered& fact, const sim::TraceEvent& event);

  std::string topic_;
  std::string client_;
  std::set<std::pair<std::int64_t, std::int64_t>> sent_;  // by workers: digests of key and value
  std::map<std::pair<std::int64_t, std::int64_t>, Record> records_;
  std::map<std::string, std::int64_t> fenced_at_;
  std::int64_t last_batch_ = -1;
  bool was_rewritten_ = false;
  std::map<std::string, Worker, std::less<>> workers_;
  Worker fresh_;
  Step step_;
};

}  // namespace logquake::scenario
