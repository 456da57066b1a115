// Groups the errors of one run by kind and reason, and keeps its abnormal events for the chains.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "harness/scenario/monitor.h"
#include "reports/account.h"

namespace logquake::scenario {

/// An event that a healthy run does not have.
struct AbnormalEvent {
  report::CitedEvent event{};
  std::string reason{};
  Concern::Kind concerns = Concern::Kind::cluster;
  std::string name{};
  std::int32_t partition = -1;
  bool may_discard = false;
};

class TroubleTally final : public TroubleLog {
 public:
  explicit TroubleTally(bool keeps_events) : keeps_events_(keeps_events) {}

  void note(const sim::TraceEvent& event, Concern about) override;
  void discard(const sim::TraceEvent& event, Concern about) override;
  void fail(const sim::TraceEvent& event, Concern about, std::string_view reason,
            Work work) override;
  void retry(const sim::TraceEvent& event, Concern about, std::string_view reason,
             Work work) override;
  void succeed(const sim::TraceEvent& event, Work work) override;

  /// The node's process has ended, so its work loses no more time.
  void end_work_of(sim::NodeId node);
  /// Forgets the errors of the platform's start.
  void clear() { *this = TroubleTally(keeps_events_); }

  /// Returns the groups that occurred at three or more instants.
  std::vector<report::Trouble> repeated() const;
  const std::vector<AbnormalEvent>& events() const { return events_; }

 private:
  struct Group {
    report::Trouble trouble{};
    bool is_retry = false;
    std::int64_t instants = 0;
    Instant last = Instant::min();
    Instant counted_until{};  // so that work that waits at the same time counts once
  };
  struct HeldWork {
    Group* group = nullptr;
    Instant since{};
    sim::NodeId node{};
  };

  Group& add(const sim::TraceEvent& event, Concern about, std::string_view reason, Work work);
  void keep(const sim::TraceEvent& event, Concern about, std::string_view reason);
  static void add_time(const HeldWork& held, Instant now);

  bool keeps_events_;
  std::map<std::uint64_t, Group> groups_;   // by the hash of kind and reason
  std::map<std::uint64_t, HeldWork> held_;  // by the hash of the work
  std::vector<AbnormalEvent> events_;
};

}  // namespace logquake::scenario
