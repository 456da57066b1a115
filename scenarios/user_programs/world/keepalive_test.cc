#include <cerrno>
#include <string>

#include "scenarios/user_programs/world/scripted_testing.h"

namespace logquake::scenario::scripted {
namespace {

/// app-1 connects to server-1 at 1 s, with probes after 5 s, then every 2 s, three times.
class Keepalive : public ScriptedPrograms {
 protected:
  /// How and when the client's connection ends: "ETIMEDOUT at 12s", or "open".
  std::string ending(const std::string& faults) {
    received.clear();
    turns.clear();
    scripts["server"] = [](Process& self) { self.listen(80); };
    scripts["app"] = [this](Process& self) {
      self.at(1s, [this, &self] {
        self.connect(1, "server", 80);
        self.keepalive(1, idle, 2s, 3, user_timeout);
      });
      if (sends) self.at(3s, [&self] { self.emit(Kind::send, 1, 0, "hello"); });
    };
    const runs::Played run("length = \"60s\"\n" + program("server") + program("app") + faults);
    EXPECT_EQ(run.trouble(), "");
    EXPECT_LT(run.report.simulated, 65s);
    const auto ends = frames("app-1", Kind::end);
    if (ends.empty()) return "open";
    EXPECT_EQ(run.count("program.connection-lost"), 1U);
    return format("{} at {}s",
                  ends[0].value == ETIMEDOUT    ? "ETIMEDOUT"
                  : ends[0].value == ECONNRESET ? "ECONNRESET"
                                                : "end",
                  ends[0].at / 1'000'000'000);
  }

  const std::string power_loss = fault("2s", "power_loss.node = \"server-1\"");
  static std::string isolation(std::string_view length) {
    return fault("2s", format("isolate = {{ node = \"server-1\", for = \"{}\" }}", length));
  }

  Duration idle = 5s;
  Duration user_timeout{};
  bool sends = false;
};

TEST_F(Keepalive, EndsAConnectionToADeadOrPartitionedPeer) {
  EXPECT_EQ(ending(power_loss), "ETIMEDOUT at 12s");
  EXPECT_EQ(ending(isolation("30s")), "ETIMEDOUT at 12s");
  idle = 0s;
  EXPECT_EQ(ending(power_loss), "open");
}

TEST_F(Keepalive, DrawsAResetFromARestartedPeer) {
  EXPECT_EQ(ending(power_loss + fault("7s", "restart.node = \"server-1\"")), "ECONNRESET at 8s");
}

TEST_F(Keepalive, SurvivesAPausedPeerAndAShortPartition) {
  EXPECT_EQ(ending(fault("2s", "pause = { node = \"server-1\", for = \"40s\" }")), "open");
  EXPECT_EQ(ending(isolation("7s")), "open");
}

TEST_F(Keepalive, ProbesWhileItsOwnProcessIsPaused) {
  EXPECT_EQ(ending(isolation("15s") + fault("3s", "pause = { node = \"app-1\", for = \"20s\" }")),
            "ETIMEDOUT at 23s");
}

TEST_F(Keepalive, DoesNotWakeTheProgramOfAHealthyConnection) {
  EXPECT_EQ(ending(""), "open");
  EXPECT_EQ(turns["app-1"], 3);
}

TEST_F(Keepalive, SendsNoProbeWhileDataIsUnacknowledged) {
  sends = true;
  EXPECT_EQ(ending(isolation("20s")), "open");
  EXPECT_EQ(frames("server-1", Kind::data).size(), 1U);
}

TEST_F(Keepalive, UserTimeoutReplacesTheNumberOfProbes) {
  user_timeout = 20s;
  EXPECT_EQ(ending(power_loss), "ETIMEDOUT at 22s");
}

TEST_F(Keepalive, UserTimeoutDiscardsUnacknowledgedData) {
  idle = 0s;
  user_timeout = 10s;
  sends = true;
  EXPECT_EQ(ending(isolation("20s")), "ETIMEDOUT at 13s");
  EXPECT_EQ(frames("server-1", Kind::data).size(), 0U);
  EXPECT_EQ(frames("server-1", Kind::end).at(0).value, ECONNRESET);

  EXPECT_EQ(ending(isolation("5s")), "open");
  EXPECT_EQ(frames("server-1", Kind::data).size(), 1U);
}

TEST_F(Keepalive, AnAbortiveCloseResetsThePeer) {
  for (const int error : {0, ECONNRESET}) {
    received.clear();
    scripts["server"] = [](Process& self) { self.listen(80); };
    scripts["app"] = [error](Process& self) {
      self.at(1s, [&self] { self.connect(1, "server", 80); });
      self.at(2s, [&self, error] { self.emit(Kind::close, 1, error); });
    };
    const runs::Played run("length = \"3s\"\n" + program("server") + program("app"));

    EXPECT_EQ(frames("server-1", Kind::end).at(0).value, error);
    EXPECT_EQ(frames("server-1", Kind::data).size(), 0U);
  }
}

}  // namespace
}  // namespace logquake::scenario::scripted
