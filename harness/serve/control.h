// What a person or a test asks of a served platform in words, and what it shows of itself.
#pragma once

#include <deque>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "harness/serve/condition.h"
#include "harness/serve/control_reply.h"
#include "harness/serve/entrance.h"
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
  /// Machines, links, tables and the latest of the story: docs/serve.md has its form.
  std::string state_json() const;

 private:
  struct Waiter {
    std::optional<Condition> condition;  // nothing: only for the time to pass
    Duration until{};
    Respond respond;
  };
  struct Told {
    Instant at;
    std::string machine;
    std::string sentence;
    bool is_fault = false;
  };
  ControlReply strike(const std::string& line);
  Sight sight() const;
  std::string status() const;

  Entrance& entrance_;
  std::map<std::string, std::string> addresses_;
  report::Secrets secrets_;
  std::list<Waiter> waiters_;
  Duration last_look_{};
  /// The trace outlives this, and listens only as long as the story lives.
  std::shared_ptr<std::deque<Told>> story_ = std::make_shared<std::deque<Told>>();
};

}  // namespace logquake::scenario
