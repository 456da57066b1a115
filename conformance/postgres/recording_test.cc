// Replays a recording of the real server on the model. See README.md.
#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <map>

#include "models/postgres/client/client.h"
#include "models/postgres/server/server.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"
#include "sim/simulation.h"

namespace logquake::postgres::recording_test {
namespace {

struct Step {
  int line = 0;
  char session = 'x';
  std::string operation;
  std::string answer;
};

std::vector<std::vector<Step>> read_scripts(const std::string& path) {
  std::vector<std::vector<Step>> scripts;
  std::ifstream file(path);
  int number = 0;
  for (std::string line; std::getline(file, line);) {
    ++number;
    const auto arrow = line.find(" => ");
    if (line.starts_with("== "))
      scripts.emplace_back();
    else if (!scripts.empty())
      scripts.back().push_back(
          {number, line.at(0), line.substr(2, arrow - 2), line.substr(arrow + 4)});
  }
  return scripts;
}

std::string row_text(const TextRow& row, const std::vector<std::size_t>& unchanged = {}) {
  std::vector<std::string> columns;
  for (const auto& value : row) {
    const auto text = contains(unchanged, columns.size()) ? "UNCHANGED" : value.value_or("NULL");
    columns.push_back(text.size() <= 40 ? text : format("{} bytes", text.size()));
  }
  return row.empty() ? "" : "(" + joined(columns, ",") + ")";
}

std::string answer_text(const SqlResult<TextResult>& result) {
  if (!result) return "error " + result.error().sqlstate;
  auto text = result->tag;
  for (const auto& row : result->rows) text += row_text(row);
  return text;
}

/// Empty for the messages that a recording leaves out.
std::string message_text(const StreamMessage& message) {
  const auto change = [&message](char letter) {
    return format("{}:{}{}{}", letter, message.relation->name, row_text(message.old_row),
                  row_text(message.new_row, message.unchanged));
  };
  switch (message.kind) {
    case StreamMessage::Kind::insert:
      return change('I');
    case StreamMessage::Kind::update:
      return change('U');
    case StreamMessage::Kind::erase:
      return change('D');
    case StreamMessage::Kind::truncate:
      return "truncate";
    case StreamMessage::Kind::commit:
      return "commit";
    default:
      return {};
  }
}

class Player {
 public:
  Player(sim::Node& node, bool& wants_crash) : node_(node), wants_crash_(wants_crash) {}

  /// Stops at the first difference, because later answers depend on it.
  void play(const std::vector<Step>& script) {
    for (const auto& step : script)
      ASSERT_EQ(perform(step), step.answer) << "line " << step.line << ": " << step.operation;
  }

 private:
  struct Session {
    Client client;
    std::optional<std::string> answer;
  };

  Client connect(bool is_replication = false) {
    return Client::connect(node_, {"server", 5432}, {.is_replication = is_replication}).value();
  }

  std::string perform(const Step& step) {
    if (step.operation == "slot") return read_slot();
    if (step.operation == "crash") return crash();
    auto& session = sessions_[step.session];
    if (step.operation == "cancel") {
      EXPECT_TRUE(connect().query(format("SELECT pg_cancel_backend({})", session.client.pid())));
    } else if (step.operation != "...") {
      for (const auto& [name, other] : sessions_) {
        if (other.answer) return format("session {} no longer waits: {}", name, *other.answer);
      }
      if (!session.client.is_open()) session.client = connect();
      node_.spawn("statement", [&session, &step] {
        session.answer = answer_text(session.client.query(step.operation));
      });
    }
    node_.sleep_for(1500ms);  // beyond deadlock_timeout
    return std::exchange(session.answer, {}).value_or("waits");
  }

  std::string crash() {
    wants_crash_ = true;
    node_.sleep_for(10s);
    sessions_.clear();
    return "recovered";
  }

  std::string read_slot() {
    auto reader = connect(true);
    const auto started = reader.start_replication({"reader", position_, {"changes"}});
    if (!started) return to_string(started.error());
    std::vector<std::string> words;
    while (const auto message = reader.next(1s).value()) {
      if (auto text = message_text(*message); !text.empty()) words.push_back(std::move(text));
      if (message->kind == StreamMessage::Kind::commit) position_ = message->lsn;
    }
    EXPECT_TRUE(reader.send_status({.written = position_, .flushed = position_}));
    reader.close();
    node_.sleep_for(1s);
    return words.empty() ? "nothing" : joined(words, " ");
  }

  sim::Node& node_;
  bool& wants_crash_;
  std::map<char, Session> sessions_;
  Lsn position_ = 0;
};

void replay(const std::vector<Step>& script) {
  // The recording has no timed checkpoint, which would change how far a sequence skips.
  ServerSettings settings{.databases = {{"postgres", ""}}};
  static_cast<void>(read_postgresql_conf("wal_level=logical\ncheckpoint_timeout=1h", settings));
  bool wants_crash = false;
  bool is_done = false;
  sim::Simulation simulation(sim::Options{});
  const auto server =
      simulation.add_node("server", [&](sim::Node& node) { run_postgres(node, settings); }).id();
  simulation.add_node("client", [&](sim::Node& node) {
    node.sleep_for(5s);
    Player player(node, wants_crash);
    player.play(script);
    is_done = true;
    node.sleep_for(1h);  // waiting statements still refer to the player
  });
  while (!is_done) {
    const auto stop = simulation.run_until([&] { return wants_crash || is_done; }, 1h);
    ASSERT_EQ(stop.reason, sim::Stop::Reason::condition) << stop.message;
    if (!std::exchange(wants_crash, false)) continue;
    simulation.crash_process(server);
    static_cast<void>(simulation.run_for(1s));
    simulation.restart(server);
  }
}

// PG-TXN-2 to 9, PG-WAL-6, PG-WAL-9, PG-SLOT-3, PG-OUT-3 to 6
TEST(PostgresRecording, GetsTheAnswersOfTheRealServer) {
  const char* other = std::getenv("LOGQUAKE_POSTGRES_RECORDING");
  const auto scripts =
      read_scripts(other ? other : LOGQUAKE_SOURCE_DIR + "/conformance/postgres/recording.txt");

  ASSERT_FALSE(scripts.empty());
  for (const auto& script : scripts) replay(script);
}

}  // namespace
}  // namespace logquake::postgres::recording_test
