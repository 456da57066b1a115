#include <fstream>
#include <sstream>
#include <string>

#include "harness/run/journaled_run.h"
#include "scenarios/user_programs/world/scripted_testing.h"

namespace logquake::scenario::scripted {
namespace {

using FailedStart = ScriptedPrograms;

void refuse(Process& self, const std::string& what) { self.emit(Kind::unsupported, 0, 0, what); }

TEST_F(FailedStart, ListsEveryObstacleOnceWithItsOwnAdvice) {
  scripts["app"] = [](Process& self) {
    refuse(self, "io_uring_setup");
    refuse(self, "lookup of the unknown host kafka.prod (map it to a machine in `hosts`)");
    self.connect(1, "localhost", 6379);
    self.connect(2, "localhost", 5432);
    self.connect(3, "kafka", 9092);
    self.at(1s, [&self] { self.emit(Kind::send, 3, 0, "\x16\x03\x01\x02 a ClientHello"); });
    self.at(9s, [&self] { refuse(self, "mknod (devices)"); });
  };
  const runs::Played run("length = \"2s\"\n" + runs::one_broker + program("app", "copies = 2"));

  EXPECT_EQ(run.report.verdict, report::Verdict::unknown);
  const auto& lines = run.report.doubts;
  ASSERT_EQ(lines.size(), 4U) << run.trouble();
  EXPECT_TRUE(has(lines[0], R"(tolerate = ["io_uring_setup", "mknod"])")) << lines[0];
  EXPECT_TRUE(has(lines[1], R"(hosts = { "kafka.prod" = "broker-1" })")) << lines[1];
  EXPECT_TRUE(has(lines[2], "add ports = [6379]") && has(lines[2], "engine = \"postgres\""));
  EXPECT_TRUE(has(lines[3], "add the line [tls]")) << lines[3];
  EXPECT_EQ(run.trouble().find("tolerate"), run.trouble().rfind("tolerate"));
}

TEST_F(FailedStart, DoesNotBlameTheProgramForWhatFollows) {
  for (const auto* consequence : {"logquake: never lost\n", "Traceback\n"}) {
    scripts["app"] = [consequence](Process& self) {
      refuse(self, "mknod (Xy7-hunter2)");
      self.emit(Kind::print, 1, 0, consequence);
      self.emit(Kind::exit, 139);
    };
    const auto keys = std::string("env.PASSWORD = \"Xy7-hunter2\"\n");
    const runs::Played refused(program("app", keys));
    const runs::Played tolerated(program("app", keys + "tolerate = [\"mknod\"]"));

    EXPECT_EQ(refused.report.verdict, report::Verdict::unknown);
    EXPECT_TRUE(has(refused.trouble(), "unsupported: mknod") && !has(refused.trouble(), "hunter2"));
    EXPECT_EQ(tolerated.report.verdict, report::Verdict::violated);
  }
}

TEST_F(FailedStart, IsNoForbiddenOutage) {
  const auto text = program("app") + R"([cluster]
[[topic]]
name = "orders"
[[topic]]
name = "invoices"
[[workload]]
type = "produce"
topic = "orders"
[[expect]]
checker = "leads-to"
from = "orders"
to = "invoices"
[[expect]]
forbid = "outage"
)";
  scripts["app"] = [](Process& self) { self.emit(Kind::exit, 1); };
  const runs::Played failing(text);
  scripts["app"] = [](Process&) {};
  const runs::Played idle(text);

  EXPECT_EQ(failing.report.verdict, report::Verdict::unknown);
  EXPECT_TRUE(has(failing.trouble(), "crash loop"));
  EXPECT_EQ(idle.report.verdict, report::Verdict::violated);
}

TEST_F(FailedStart, IsRepeatedAfterDoubledDelaysUpToTheirLimit) {
  scripts["app"] = [](Process& self) { self.emit(Kind::exit, 1); };
  const auto length_with = [](const std::string& most) {
    return runs::Played(
               program("app", "restart_delay = \"10s\"\nrestart_delay_max = \"" + most + "\""))
        .report.simulated;
  };

  // The third start shows the crash loop.
  EXPECT_EQ(std::chrono::round<std::chrono::seconds>(length_with("20s") - length_with("10s")), 10s);
}

TEST_F(FailedStart, AHarmlessCallIsOnlyNoted) {
  scripts["app"] = [](Process& self) { self.emit(Kind::unsupported, 0, 1, "UDP to port 8125"); };
  const runs::Played run("length = \"1s\"\n" + program("app"));

  EXPECT_EQ(run.trouble(), "");
  EXPECT_TRUE(std::ranges::any_of(run.report.promises, [](const auto& promise) {
    return has(promise.summary, "UDP to port 8125");
  }));
}

TEST_F(FailedStart, ReplaysFromItsJournal) {
  scripts["app"] = [](Process& self) {
    refuse(self, "mknod");
    self.at(3s, [&self] { refuse(self, "io_uring_setup"); });
  };
  Catalog catalog;
  catalog.add(kafka_kit()).add(services_kit({}));
  Problems problems("test.toml");
  const auto scenario =
      read_scenario(parse_document(program("app", "copies = 2"), problems).value(), "test.toml",
                    catalog, {}, problems);
  ProgramJournal journal;
  const auto recorded = run(*scenario, {}, {.record = &journal}).report;
  const auto stored = ProgramJournal::decode(journal.encode());
  const auto replayed = run(*scenario, {}, {.replay = &*stored}).report;

  EXPECT_TRUE(has(replayed.stop, "mknod, io_uring_setup")) << replayed.stop;
  EXPECT_EQ(replayed.fingerprint, recorded.fingerprint);
}

// Recorded when a name meant one copy, and the first unsupported call ended the run.
TEST_F(FailedStart, AJournalOfVersion1KeepsItsRules) {
  const std::string stored = LOGQUAKE_SOURCE_DIR + "/scenarios/user_programs/testdata/version-1";
  Catalog catalog;
  catalog.add(kafka_kit()).add(services_kit({}));
  Problems problems("");
  const auto scenario = load_scenario(stored + ".toml", catalog, {}, problems);
  std::ostringstream file;
  file << std::ifstream(stored + ".journal", std::ios::binary).rdbuf();
  const auto journal = ProgramJournal::decode(file.str());
  ProgramJournal copy;
  const auto report = run(*scenario, {.seed = 1}, {.replay = &*journal, .record = &copy}).report;

  EXPECT_TRUE(has(report.stop, R"(add tolerate = ["127.0.0.1:8081"])")) << report.stop;
  EXPECT_EQ(copy.version, 1);
  EXPECT_TRUE(copy.turns() == journal->turns());
}

}  // namespace
}  // namespace logquake::scenario::scripted
