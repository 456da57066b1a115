// Under exactly_once_v2, what tasks do counts only if their transaction commits. This view keeps their
// trace events until then. Share it with SharedView. Source: S-EOS-2, S-EOS-8.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include "scenarios/kafka/views/clean_history.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario {

class CommittedWork {
 public:
  struct Step {
    sim::TraceEvent event;
    std::shared_ptr<const void> fact;  // what `event` points to
  };
  struct Commit {
    std::string application{};
    std::vector<Step> steps{};
    std::shared_ptr<const TransactionLog::Transaction> transaction{};
  };

  void on_fact(const sim::TraceEvent& event);

  /// The latest event is a step of an open transaction.
  bool is_held() const { return is_held_; }
  /// What the latest event has shown to be committed.
  const std::vector<Commit>& just_committed() const { return committed_; }
  /// Why Kafka has committed only a part of a transaction of the application, if it has (K-INV-89).
  Grant why_torn(const std::string& application) const;
  const CleanHistory& history() const { return *history_; }

 private:
  using Producer = std::pair<sim::NodeId, std::string>;
  struct Thread {
    std::string application;
    bool is_transactional = false;
    std::vector<Step> steps;
  };

  template <class Fact>
  bool hold(const sim::TraceEvent& event);
  Thread* thread_of(const Producer& producer);
  void note_outcomes();

  sim::SharedView<CleanHistory> history_;
  std::map<Producer, Thread> threads_;
  std::map<std::int64_t, Producer> producers_;  // by life
  std::map<sim::EventId, Commit> ending_;       // by transaction
  std::vector<Commit> committed_;
  std::map<std::string, Grant> torn_;
  bool is_held_ = false;
};

}  // namespace logquake::scenario
