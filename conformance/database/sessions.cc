#include "conformance/database/sessions.h"

#include <boost/context/protected_fixedsize_stack.hpp>
#include <utility>

#include "models/database/execution/execution_testing.h"
#include "sim/base/checksum.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::database::conformance {
namespace {

constexpr std::size_t stack_size = 1 << 20;

/// As events_in() of drawn_logs.py has them.
std::string events_of(const Engine& engine) {
  std::vector<std::string> events;
  for (const BinaryLog::File& file : engine.binlog()->files()) {
    ByteView rest = ByteView(file.bytes).subspan(first_event_offset);
    for (ByteView whole = rest; const auto event = take_event(rest); whole = rest) {
      ByteView body = whole.subspan(19, whole.size() - rest.size() - 23);
      if (const auto* query = event->as<QueryEvent>())
        body = body.last(query->database.size() + 1 + query->sql.size());
      if (event->as<TableMapEvent>() != nullptr || event->as<RowsEvent>() != nullptr)
        body = body.subspan(6);
      if (event->as<FormatEvent>() != nullptr) body = body.subspan(56);
      if (event->as<XidEvent>() != nullptr) body = {};
      events.push_back(
          format("{}:{}:{:x}", event->end, std::to_integer<int>(whole[4]), crc32_ieee(body)));
    }
  }
  return joined(events, " ");
}

}  // namespace

Sessions::Sessions(std::vector<std::size_t> turns)
    : engine_({.time_zone = "+00:00", .binlog = BinlogSettings{}}, carrier()),
      turns_(std::move(turns)) {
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

Sessions::Player& Sessions::take_turn() {
  auto next = woken_.begin();
  if (woken_.size() > 1) {
    if (turns_.size() == rivals_.size()) turns_.push_back(0);
    next += static_cast<std::ptrdiff_t>(turns_[rivals_.size()]);
    rivals_.push_back(woken_.size());
  }
  Player& player = **next;
  woken_.erase(next);
  return player;
}

std::optional<std::vector<std::size_t>> Sessions::other_turns() const {
  for (std::vector<std::size_t> turns = turns_; !turns.empty(); turns.pop_back()) {
    if (++turns.back() < rivals_[turns.size() - 1]) return turns;
  }
  return std::nullopt;
}

std::string Sessions::play(int session, const std::string& statement) {
  Player& player = players_[session];
  if (!player.session) {
    player.session = std::make_unique<Session>(
        engine_,
        SessionSettings{.connection = static_cast<std::uint32_t>(session) + 1, .database = "d"});
  }
  player.fiber = boost::context::fiber(
      std::allocator_arg, boost::context::protected_fixedsize_stack(stack_size),
      [&player, statement, engine = &engine_](boost::context::fiber&& caller) {
        player.caller = std::move(caller);
        player.answer =
            statement == "binlog" ? events_of(*engine) : brief(player.session->execute(statement));
        return std::move(player.caller);
      });
  for (go_on(player); !woken_.empty();) go_on(take_turn());

  std::string lines = format("{} {} => {}\n", session, statement,
                             std::exchange(player.answer, {}).value_or("waits"));
  for (auto& [number, other] : players_) {
    if (const auto answer = std::exchange(other.answer, {}))
      lines += format("{} ... => {}\n", number, *answer);
  }
  return lines;
}

}  // namespace logquake::database::conformance
