#include "conformance/database/sessions.h"

#include <boost/context/protected_fixedsize_stack.hpp>
#include <utility>

#include "models/database/execution/execution_testing.h"
#include "sim/base/format.h"

namespace logquake::database::conformance {
namespace {

constexpr std::size_t stack_size = 1 << 20;

}  // namespace

Sessions::Sessions() : engine_({}, carrier()) {
  LOGQUAKE_CHECK(engine_.create_database("d").ok(), "a new engine has no databases");
}

Sessions::~Sessions() {
  is_over_ = true;
  for (auto& [number, player] : players_) {
    if (player.fiber) go_on(player);
  }
  players_.clear();
}

EngineCarrier Sessions::carrier() {
  EngineCarrier carrier;
  carrier.now = [] { return WallTime{}; };
  carrier.wait = [this](TransactionId transaction, Duration /*timeout*/) {
    Player& player = *running_;
    player.waits_in = transaction;
    if (!is_over_) player.caller = std::move(player.caller).resume();
    return !is_over_;
  };
  carrier.wake = [this](TransactionId transaction) {
    if (is_over_) return;
    for (auto& [number, player] : players_) {
      if (player.fiber && player.waits_in == transaction) woken_.push_back(&player);
    }
  };
  return carrier;
}

void Sessions::go_on(Player& player) {
  running_ = &player;
  player.fiber = std::move(player.fiber).resume();
}

std::string Sessions::play(int session, const std::string& statement) {
  Player& player = players_[session];
  if (!player.session) {
    player.session = std::make_unique<Session>(
        engine_,
        SessionSettings{.connection = static_cast<std::uint32_t>(session) + 1, .database = "d"});
  }
  player.fiber = boost::context::fiber(std::allocator_arg,
                                       boost::context::protected_fixedsize_stack(stack_size),
                                       [&player, statement](boost::context::fiber&& caller) {
                                         player.caller = std::move(caller);
                                         player.answer = brief(player.session->execute(statement));
                                         return std::move(player.caller);
                                       });
  for (woken_.push_back(&player); !woken_.empty(); woken_.pop_front()) go_on(*woken_.front());

  std::string lines = format("{} {} => {}\n", session, statement,
                             std::exchange(player.answer, {}).value_or("waits"));
  for (auto& [number, other] : players_) {
    if (const auto answer = std::exchange(other.answer, {}))
      lines += format("{} ... => {}\n", number, *answer);
  }
  return lines;
}

}  // namespace logquake::database::conformance
