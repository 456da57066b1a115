// What the programs ask for at their start, and the steps that they take.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "models/protocol/ids.h"
#include "scenarios/effects/plan/observation.h"
#include "scenarios/effects/workloads/store_reader.h"
#include "scenarios/user_programs/plan/program_plan.h"
#include "sim/trace/trace.h"

namespace logquake::scenario::effects {

struct WatchedStore {
  StoreAddress address{};
  Instant written{};
};

class ProgramLog {
 public:
  /// Fills in `programs`, `steps` and `stores` of `observation`, which must outlive it.
  ProgramLog(const std::vector<ProgramPlan>& programs, Observation& observation);
  void on_fact(const sim::TraceEvent& event, Duration at);

  /// The programs that others talk to as Redis or MongoDB, by node.
  const std::map<std::string, WatchedStore>& stores() const { return stores_; }
  /// Those that a program has looked up, and that none creates.
  std::vector<std::string> expected_topics() const;
  /// Whether the node runs a program that faults do not spare.
  bool is_tested(std::string_view node) const;

 private:
  struct SqlSession {
    Duration last_request{};
    bool has_marker = false;
    std::string request_head{};
  };

  using Connection = std::pair<std::string, std::int64_t>;  // a server, and its number there

  void note_rows(const sim::TraceEvent& event, Duration at);
  void note_command(const sim::TraceEvent& event, Duration at);
  void note_model(const sim::TraceEvent& event, Duration at);
  void note_kafka(const sim::TraceEvent& event, Step step);
  void note_sql(const sim::TraceEvent& event, Step step);
  void note_bytes(std::string_view bytes, Instant now, Step step);
  void add(Step step, Step::Kind kind, std::string title);

  Observation& observation_;
  std::map<std::string, const ProgramPlan*, std::less<>> programs_;  // by node
  std::map<std::string, WatchedStore> stores_;
  std::map<std::string, bool> topics_;  // whether a program creates it
  std::map<std::pair<std::string, std::string>, SqlSession> sessions_;  // by node and server
  std::map<Connection, Duration> first_writes_;                         // of open transactions
  std::map<Connection, std::vector<std::string>> committed_;  // "INSERT orders", of its last commit
  std::vector<std::string> changes_;      // of the commit that is being reported
  Step last_commit_;                      // of any client
  std::map<std::string, Duration> puts_;  // by sink connector: its last one began
  std::set<std::pair<std::string, kafka::TopicPartition>> without_offset_;  // nodes and partitions
  Fields last_brokers_;                                                     // by node
  std::map<std::pair<std::string, kafka::TopicPartition>, std::int64_t>
      uncommitted_;  // by node and partition
};

/// Named by the line's first words, without numbers and ids.
EffectPlace log_place(const std::string& program, const std::string& line);

}  // namespace logquake::scenario::effects
