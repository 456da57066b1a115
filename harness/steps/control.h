// What a person or a test asks of a served platform in words, and what it shows of itself.
#pragma once

#include <deque>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "harness/scenario/condition.h"
#include "harness/steps/control_reply.h"
#include "harness/steps/entrance.h"
#include "harness/steps/live_verdict.h"
#include "reports/secrets/hidden_passwords.h"

namespace logquake::scenario {

class Control {
 public:
  using Respond = std::function<void(const ControlReply&)>;

  /// `addresses` are those of the machines' doors.
  Control(Entrance& entrance, std::map<std::string, std::string> addresses, Say say);

  /// Answers at once, or when what is waited for has come. `end` is not for here.
  void obey(const std::string& line, Respond respond);
  /// Answers those whose waiting is over.
  void attend();
  /// Answers all who wait.
  void give_up();
  /// Nodes, links, tables, recent events and the verdict so far: see docs/real-clients.md.
  std::string state_json() const;

 private:
  struct Waiter {
    std::optional<Condition> condition;  // nothing: only for the time to pass
    /// As Entrance::unskipped_time(), because a condition may need a real client to act.
    Duration until{};
    Respond respond;
    Duration skips_until{};  // as Entrance::skipped()
  };
  struct Told {
    Instant at;
    std::string machine;
    std::string sentence;
    bool is_fault = false;
  };
  ControlReply strike(const std::string& line);
  void answer_waiters();
  Duration room_to_skip() const;
  Sight sight() const;
  std::string status() const;

  Entrance& entrance_;
  std::map<std::string, std::string> addresses_;
  report::Secrets secrets_;
  mutable LiveVerdict verdict_{entrance_.stage()};  // a cache, refreshed when it is read
  std::list<Waiter> waiters_;
  Duration last_look_{};
  Duration timed_faults_end_{};  // as Stage::now()
  /// The trace outlives this, and listens only as long as the story lives.
  std::shared_ptr<std::deque<Told>> story_ = std::make_shared<std::deque<Told>>();
};

}  // namespace logquake::scenario
