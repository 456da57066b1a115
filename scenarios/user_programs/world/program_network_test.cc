// How programs find and wait for each other.
#include <cerrno>
#include <string>

#include "harness/run/concrete.h"
#include "harness/run/seed_choices.h"
#include "scenarios/user_programs/world/scripted_testing.h"

namespace logquake::scenario::scripted {
namespace {

class Addresses : public ScriptedPrograms {
 protected:
  /// Twenty connections from 2 s on.
  void call(const std::string& host, int port) {
    scripts["cache"] = [](Process& self) { self.listen(6379); };
    scripts["app"] = [host, port](Process& self) {
      for (int id = 1; id <= 20; ++id)
        self.at(2s + id * 10ms, [&self, host, port, id] { self.connect(id, host, port); });
    };
  }
  std::size_t accepted(const std::string& machine) {
    return frames(machine, Kind::incoming).size();
  }

  /// The registry's answer.
  std::string get(const std::string& host, const std::string& path, const std::string& more = "") {
    received.clear();
    scripts["app"] = [&](Process& self) {
      self.connect(1, host, 8081);
      self.on_frame = [&](const ProgramFrame& frame) {
        if (frame.kind == Kind::connected)
          self.emit(Kind::send, 1, 0, format("GET {} HTTP/1.1\r\nHost: {}\r\n\r\n", path, host));
      };
    };
    const runs::Played run("length = \"2s\"\n" + runs::one_broker + program("app", more));
    const auto data = frames("app-1", Kind::data);
    return data.empty() ? run.trouble() : data.front().bytes;
  }
};

TEST_F(Addresses, APortOfLocalhostMeansItsProgram) {
  call("localhost", 16379);
  const runs::Played run("length = \"3s\"\n" + program("cache", "ports = [\"16379:6379\"]") +
                         program("app"));

  EXPECT_EQ(run.trouble(), "");
  EXPECT_EQ(accepted("cache-1"), 20U);
}

TEST_F(Addresses, HostsMapsOnePortOfLocalhost) {
  for (const int port : {29092, 29093}) {
    call("localhost", port);
    const runs::Played run("length = \"3s\"\n" + runs::one_broker +
                           program("app", "hosts = { \"localhost:29092\" = \"broker-1\" }"));

    EXPECT_EQ(has(run.trouble(), "unsupported"), port == 29093) << run.trouble();
  }
  EXPECT_EQ(frames("app-1", Kind::connected).size(), 20U);
}

TEST_F(Addresses, ANameReachesAllCopiesThatListen) {
  call("cache.internal", 6379);
  const runs::Played run("length = \"3s\"\n" + program("cache", "copies = 3") +
                         program("app", "hosts = { \"cache.internal\" = \"cache\" }") +
                         fault("1s", "power_loss.node = \"cache-1\""));

  EXPECT_EQ(run.trouble(), "");
  EXPECT_GT(accepted("cache-2"), 0U);
  EXPECT_GT(accepted("cache-3"), 0U);
  EXPECT_EQ(frames("app-1", Kind::connected).size(), 20U);
}

TEST_F(Addresses, ANameRefusesWhileNoCopyListens) {
  call("cache", 80);
  const runs::Played run("length = \"3s\"\n" + program("cache", "copies = 2") + program("app"));

  EXPECT_EQ(frames("app-1", Kind::end).at(19).value, ECONNREFUSED);
}

TEST_F(Addresses, TheRegistryStartsForItsFirstClient) {
  for (const auto* host : {"schema-registry", "localhost"})
    EXPECT_TRUE(get(host, "/subjects").starts_with("HTTP/1.1 200 OK\r\nConnection: close\r\n"));
  EXPECT_TRUE(has(get("localhost", "/payments/7"), "add ports = [8081]"));
}

TEST_F(Addresses, FaultsMayNameTheRegistry) {
  EXPECT_TRUE(has(get("localhost", "/subjects", fault("1s", "restart.node = \"schema-registry\"")),
                  "200 OK"));
}

class Order : public ScriptedPrograms {
 protected:
  runs::Played play(std::string_view keys_of_first, const std::string& more = "") {
    scripts["app"] = [](Process&) {};
    return runs::Played("length = \"9s\"\n" + program("app", "after = [\"first\"]") +
                        program("first", keys_of_first) + more);
  }
  static std::int64_t seconds_to_start(const runs::Played& run) {
    const auto start = [&run](const char* name) {
      return run.facts("program.started", name).at(0).at;
    };
    return (start("app") - start("first") + 100ms) / 1s;
  }
};

TEST_F(Order, WaitsForAllListedPorts) {
  scripts["first"] = [](Process& self) {
    self.at(1s, [&self] { self.listen(9100); });
    self.at(3s, [&self] { self.listen(6379); });
  };

  EXPECT_EQ(seconds_to_start(play("ports = [6379, 9100]")), 3);
  EXPECT_EQ(seconds_to_start(play("")), 1);
}

TEST_F(Order, WaitsUntilAJobSucceeds) {
  int attempts = 0;
  scripts["first"] = [&attempts](Process& self) {
    self.at(2s, [&] { self.emit(Kind::exit, ++attempts == 2 ? 0 : 1); });
  };

  EXPECT_EQ(seconds_to_start(play("")), 5);
  EXPECT_TRUE(has(play("restart = \"never\"\nexits = [0, 1]").trouble(),
                  "app-1: never started: `after` waits for first-1"));
}

TEST_F(Order, AWaitWithoutEndIsNoViolation) {
  scripts["first"] = [](Process& self) { self.listen(80); };
  for (const auto* settle : {"", "settle = \"3s\"\n"}) {
    scripts["app"] = [](Process&) {};
    const runs::Played run(settle + program("app", "after = [\"first\"]") +
                           program("first", "ports = [6379]"));

    EXPECT_EQ(run.report.verdict, report::Verdict::unknown);
    EXPECT_TRUE(has(run.trouble(), "waits for first-1 to listen on port 6379")) << run.trouble();
  }
}

TEST_F(Order, DrawnFaultsSpareADependency) {
  for (const bool is_spared : {true, false}) {
    Catalog catalog;
    catalog.add(kafka_kit()).add(services_kit({}));
    Problems problems("test.toml");
    const auto text =
        "length = \"60s\"\n[faults]\nmix = \"aimed, network, crash, clock, partition, slowness, "
        "refusal, moment, bandwidth, absence\"\n[cluster]\n" +
        program("app") +
        program("cache", format("copies = 2\nevents = {{ set = \"SET\" }}\nspare = {}", is_spared));
    const auto scenario =
        read_scenario(parse_document(text, problems).value(), "test.toml", catalog, {}, problems);
    ASSERT_EQ(problems.to_text(), "");
    std::string plans;
    for (std::uint64_t seed = 1; seed <= 200; ++seed) {
      Value document;
      set_plan(document, plan_for(*scenario, seed));
      plans += to_toml(document);
    }

    EXPECT_TRUE(has(plans, "app-1"));
    EXPECT_EQ(has(plans, "cache"), !is_spared) << plans.substr(plans.find("cache") - 200, 300);
  }
}

}  // namespace
}  // namespace logquake::scenario::scripted
