// Sessions of one engine that wait for each other's locks, without a network and without a clock.
#pragma once

#include <boost/context/fiber.hpp>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "models/database/execution/session.h"

namespace logquake::database::conformance {

class Sessions {
 public:
  /// Where several sessions may go on, `turns` says which does, time after time; then the first.
  explicit Sessions(std::vector<std::size_t> turns = {});
  Sessions(const Sessions&) = delete;
  Sessions& operator=(const Sessions&) = delete;
  /// Who still waits, times out.
  ~Sessions();

  /// The lines of a recording: its own answer or "waits", then those of others that it lets go on.
  std::string play(int session, const std::string& statement);
  /// The turns that give the next order not yet tried; nothing after the last.
  std::optional<std::vector<std::size_t>> other_turns() const;

 private:
  struct Player {
    std::unique_ptr<Session> session;
    boost::context::fiber fiber;   // while a statement is under way
    boost::context::fiber caller;  // while it runs
    TransactionId waits_in;
    std::optional<std::string> answer;
  };

  EngineCarrier carrier();
  void go_on(Player& player);
  Player& take_turn();

  Engine engine_;
  std::map<int, Player> players_;
  Player* running_ = nullptr;
  std::deque<Player*> woken_;
  std::vector<std::size_t> turns_;
  std::vector<std::size_t> rivals_;  // how many there were at each turn so far
  bool is_over_ = false;
};

}  // namespace logquake::database::conformance
