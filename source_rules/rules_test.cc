// Each rule fails on a planted breach and passes over its lawful neighbour.
#include "source_rules/rules.h"

#include <gtest/gtest.h>

namespace logquake::source_rules {
namespace {

Sources one(std::string path, std::string text) { return {{std::move(path), std::move(text)}}; }

bool finds(const Problems& problems, const std::string& path, int line) {
  for (const auto& problem : problems) {
    if (problem.path == path && problem.line == line) return true;
  }
  return false;
}

TEST(Layers, FailOnAnArrowThatPointsUp) {
  EXPECT_TRUE(finds(check_layers(one("sim/node.cc", "\n#include \"models/broker/log.h\"\n")),
                    "sim/node.cc", 2));
  EXPECT_TRUE(
      finds(check_layers(one("reports/story/story.cc", "#include \"models/broker/facts.h\"\n")),
            "reports/story/story.cc", 1));
  EXPECT_TRUE(
      finds(check_layers(one("models/broker/log.cc", "#include \"harness/scenario/kit.h\"\n")),
            "models/broker/log.cc", 1));
  EXPECT_TRUE(finds(check_layers(one("harness/run/runner.cc", "#include \"models/cluster.h\"\n")),
                    "harness/run/runner.cc", 1));
  EXPECT_TRUE(
      finds(check_layers(one("sim/base/id.h", "#include \"sim/node.h\"\n")), "sim/base/id.h", 1));
}

TEST(Layers, FailOnAnArrowBetweenStrangers) {
  EXPECT_FALSE(
      check_layers(one("models/database/engine.cc", "#include \"models/broker/log.h\"\n")).empty());
  EXPECT_FALSE(
      check_layers(one("models/broker/broker.cc", "#include \"models/client/producer.h\"\n"))
          .empty());
  EXPECT_FALSE(check_layers(one("sim/node.cc", "#include \"sim/testing/matchers.h\"\n")).empty());
}

TEST(Layers, StandBetweenTheRoomsOfAModelToo) {
  const std::string upward = "#include \"models/zookeeper/server/leader_role.h\"\n";
  EXPECT_FALSE(check_layers(one("models/zookeeper/zab/leadership.cc", upward)).empty());
  EXPECT_FALSE(check_layers(one("models/zookeeper/zab/leadership.h", upward)).empty());
  EXPECT_FALSE(
      check_layers(one("models/broker/broker_test.cc", "#include \"models/client/producer.h\"\n"))
          .empty());
  EXPECT_TRUE(check_layers(one("models/zookeeper/zab/leadership_test.cc", upward)).empty());
  EXPECT_TRUE(check_layers(one("models/zookeeper/zab/zab_harness.h", upward)).empty());
}

TEST(Layers, OrderTheSystemsAndTheirStages) {
  const auto may_include = [](const std::string& file, const std::string& header) {
    return check_layers(one("scenarios/" + file, "#include \"scenarios/" + header + "\"\n"))
        .empty();
  };
  EXPECT_TRUE(may_include("kafka/checkers/a.cc", "kafka/views/b.h"));
  EXPECT_TRUE(may_include("kafka/plan/a.cc", "kafka/excuses.h"));
  EXPECT_TRUE(may_include("connect/views/a.cc", "kafka/views/b.h"));
  EXPECT_TRUE(may_include("kafka/kafka_subsystem.cc", "kafka/world/b.h"));
  EXPECT_FALSE(may_include("kafka/views/a.cc", "kafka/checkers/b.h"));
  EXPECT_FALSE(may_include("connect/plan/a.cc", "kafka/workloads/b.h"));
  EXPECT_FALSE(may_include("kafka/world/a.cc", "kafka/kafka_subsystem.h"));
  EXPECT_FALSE(may_include("kafka/world/a.cc", "connect/plan/b.h"));
  EXPECT_FALSE(may_include("connect/world/a.cc", "platform/plan/b.h"));
  EXPECT_TRUE(may_include("kits/a.cc", "effects/system.h"));
  EXPECT_FALSE(may_include("platform/a.cc", "effects/system.h"));
  EXPECT_FALSE(may_include("effects/a.cc", "kits/services_kit.h"));
}

TEST(Layers, FailOnAnIncludeThatIsNotFromTheRoot) {
  EXPECT_FALSE(check_layers(one("sim/node.cc", "#include \"disk.h\"\n")).empty());
  EXPECT_FALSE(check_layers(one("elsewhere/a.cc", "")).empty());
}

TEST(Layers, AllowArrowsThatPointDown) {
  EXPECT_TRUE(check_layers(one("models/broker/broker.cc",
                               "#include \"models/groups/group.h\"\n#include \"sim/node.h\"\n"))
                  .empty());
  EXPECT_TRUE(
      check_layers(one("sim/node_test.cc", "#include \"sim/testing/matchers.h\"\n")).empty());
  EXPECT_TRUE(
      check_layers(one("models/cluster.h", "#include \"models/connect/worker.h\"\n")).empty());
}

TEST(Doors, FailOnAThirdPartyHeaderElsewhere) {
  EXPECT_TRUE(finds(check_doors(one("models/broker/log.cc", "#include <fmt/format.h>\n")),
                    "models/broker/log.cc", 1));
  EXPECT_FALSE(check_doors(one("sim/schedule/scheduler.cc", "#include <boost/context/fiber.hpp>\n"))
                   .empty());
  EXPECT_FALSE(check_doors(one("sim/node.cc", "#include <gtest/gtest.h>\n")).empty());
}

TEST(Doors, OpenForTheirOneFile) {
  EXPECT_TRUE(check_doors(one("sim/base/format.h", "#include <fmt/format.h>\n")).empty());
  EXPECT_TRUE(check_doors(one("sim/node_test.cc", "#include <gtest/gtest.h>\n")).empty());
}

TEST(Names, FailOnWhatLetsChanceIn) {
  for (const auto* code :
       {"std::unordered_map<int, int> m;", "auto h = std::hash<int>{}(1);", "std::random_device d;",
        "std::uniform_int_distribution<int> d;", "std::shuffle(a, b, c);", "double x;", "float x;",
        "std::thread t;", "auto now = std::chrono::system_clock::now();", "thread_local int x;",
        "std::map<Node*, int> m;", "std::set<const Node*> s;", "auto x = getenv(name);"}) {
    EXPECT_TRUE(finds(check_names(one("models/broker/a.cc", std::string("\n") + code)),
                      "models/broker/a.cc", 2))
        << code;
    EXPECT_FALSE(check_names(one("sim/a.h", code)).empty()) << code;
  }
}

TEST(Names, FailOnConnectionsThatCloseInTheLibrarysOrder) {
  for (const auto* code :
       {"std::map<int, std::unique_ptr<Channel>> m;", "std::vector<sim::Connection> v;",
        "struct A { Connection c; }; struct B { std::shared_ptr<A> a; }; std::map<int, B> m;"})
    EXPECT_FALSE(check_names(one("models/a.h", code)).empty()) << code;
  for (const auto* code : {"class A { ClosingMap<std::map<int, Channel>> m; };",
                           "std::vector<Channel*> v;", "std::vector<int> f(Channel& c);"})
    EXPECT_TRUE(check_names(one("models/a.h", code)).empty()) << code;
}

TEST(Names, FailOnStateOutsideObjects) {
  EXPECT_FALSE(
      check_names(one("models/a.cc", "int f() { static int calls = 0; return ++calls; }")).empty());
  EXPECT_FALSE(check_names(one("models/a.cc", "static std::vector<int> all;")).empty());
  EXPECT_TRUE(check_names(one("models/a.cc",
                              "static int f(int x) { return x; } static constexpr int y = 1;"))
                  .empty());
}

TEST(Names, FailOnACatchThatSwallowsTheKill) {
  EXPECT_FALSE(
      check_names(one("models/a.cc", "void f() { try { g(); } catch (...) { h(); } }")).empty());
  EXPECT_TRUE(
      check_names(one("models/a.cc", "void f() { try { g(); } catch (...) { h(); throw; } }"))
          .empty());
}

TEST(Names, PassOverCommentsAndText) {
  EXPECT_TRUE(
      check_names(
          one("sim/a.cc",
              "// std::thread\n/* double */ auto t = \"float\"; auto r = R\"x(double \")x\";"))
          .empty());
  EXPECT_TRUE(
      check_names(one("sim/a.cc", "std::map<NodeId, Node*> nodes; int hash; auto n = 1'000'000;"))
          .empty());
  EXPECT_TRUE(check_names(one("models/database/values/value.h", "double real;")).empty());
  EXPECT_TRUE(check_names(one("commands/cli/a.cc", "auto now = std::chrono::steady_clock::now();"))
                  .empty());
}

TEST(Shape, FailsOnALongFile) {
  EXPECT_FALSE(check_shape(one("sim/a.cc", std::string(601, '\n'))).empty());
  EXPECT_TRUE(check_shape(one("sim/a.cc", std::string(600, '\n'))).empty());
}

TEST(Shape, FailsOnAHeaderWithoutGuardAndANoteWithoutIssue) {
  EXPECT_FALSE(check_shape(one("sim/a.h", "int x;\n")).empty());
  EXPECT_TRUE(finds(check_shape(one("sim/a.cc", "\n// TODO later\n")), "sim/a.cc", 2));
  EXPECT_TRUE(check_shape(one("sim/a.cc", "// TODO(#12): later\n")).empty());
}

TEST(Catalogues, FailOnAnUnlistedDefect) {
  const std::string head =
      "inline constexpr sim::Defect one{\"a.one\"};\ninline constexpr sim::Defect "
      "two{\"a.two\"};\n";

  EXPECT_TRUE(finds(
      check_catalogues(one("models/a/defects.h",
                           head + "inline constexpr std::array<sim::Defect, 1> a_defects{one};")),
      "models/a/defects.h", 2));
  EXPECT_TRUE(check_catalogues(
                  one("models/a/defects.h",
                      head + "inline constexpr std::array<sim::Defect, 2> a_defects{one, two};"))
                  .empty());
}

TEST(Catalogues, MayLeaveTheTypeOfTheirElementsOut) {
  const std::string head = "inline constexpr sim::Probe one{\"a.one\", \"\"};\n";

  EXPECT_FALSE(check_catalogues(
                   one("models/a/probes.h", head + "inline constexpr std::array a_probes{two};"))
                   .empty());
  EXPECT_TRUE(check_catalogues(
                  one("models/a/probes.h", head + "inline constexpr std::array a_probes{one};"))
                  .empty());
}

TEST(Catalogues, HoldBuggifySitesToo) {
  const std::string site = "inline constexpr sim::BuggifySite rare{\"a.rare\", \"\"};\n";
  EXPECT_FALSE(check_catalogues(one("models/a/probes.h", site)).empty());
  EXPECT_FALSE(check_catalogues(one("models/a/log.cc", site)).empty());
  EXPECT_TRUE(check_catalogues(
                  one("models/a/probes.h", site + "inline constexpr std::array sites{rare};\n"))
                  .empty());
}

TEST(Catalogues, FailOnAProbeElsewhere) {
  EXPECT_FALSE(
      check_catalogues(one("models/a/log.cc", "constexpr sim::Probe full{\"a.full\", \"\"};"))
          .empty());
  EXPECT_FALSE(
      check_catalogues(one("models/a/log.cc", "inline constexpr YieldSite here{\"a.here\"};"))
          .empty());
}

TEST(Definitions, FailOnOneNameInTwoFiles) {
  for (const auto* code :
       {"struct Position { int at; };", "class Position final : public Base { int at; };",
        "template <class T> class [[nodiscard]] Position { T at; };",
        "enum class Position : std::uint8_t { here };", "union Position { int at; };"}) {
    const auto problems = check_definitions(
        {{"models/broker/a.h", "namespace logquake::kafka { struct Position {}; }"},
         {"models/client/b.cc", std::string("namespace logquake {\nnamespace kafka {\n") + code}});

    EXPECT_EQ(problems.size(), 1U) << code;
    EXPECT_TRUE(finds(problems, "models/client/b.cc", 3)) << code;
  }
  EXPECT_FALSE(check_definitions(
                   {{"a.cc", "struct Server::Shared {};"}, {"b.cc", "struct Server::Shared {};"}})
                   .empty());
}

TEST(Definitions, PassOverWhatCannotMeet) {
  for (const auto* code :
       {"namespace logquake { namespace { struct Position {}; } }",
        "namespace logquake { class Other { struct Position {}; }; }",
        "namespace logquake { void f() { struct Position {}; } }",
        "namespace logquake { struct Position; }", "namespace logquake { class Position f() {} }",
        "namespace logquake { enum class Position : int; }",
        "namespace logquake { template <> struct Position<int> {}; }",
        "namespace logquake { template <class Position> void f(Position p) {} }",
        "namespace logquake { friend class Position; }",
        "namespace logquake::other { struct Position {}; }",
        "namespace l = logquake; struct Position {};"}) {
    EXPECT_TRUE(
        check_definitions({{"models/broker/a.h", "namespace logquake { class Position {}; }"},
                           {"models/client/b.cc", code}})
            .empty())
        << code;
  }
}

TEST(Proofs, FailForADefectThatNoTestNames) {
  const SourceFile defects{"models/a/defects.h",
                           "inline constexpr sim::Defect one{\n    .name = \"a.one\"};\n"
                           "inline constexpr sim::Defect two{\n    .name = \"a.two\"};\n"};
  const SourceFile code{"models/a/log.cc", "bool broken = node.has(two);"};
  const auto problems_with = [&](std::string path, std::string test) {
    return check_defects_are_proved({defects, code, {std::move(path), std::move(test)}});
  };

  EXPECT_TRUE(finds(problems_with("models/a/log_test.cc", "run(one);"), "models/a/defects.h", 3));
  EXPECT_FALSE(finds(problems_with("models/a/log_test.cc", "run(one);"), "models/a/defects.h", 1));
  EXPECT_EQ(problems_with("models/a/log_test.cc", "// one, two\n").size(), 2U);
  EXPECT_EQ(problems_with("models/a/log.h", "run(one, two);").size(), 2U);
  EXPECT_TRUE(problems_with("scenarios/a_test.cc", "run(\"a.two\", one);").empty());
}

TEST(Planting, FailsForADefectThatTheWorkAsksFor) {
  const SourceFile defects{"models/a/defects.h",
                           "inline constexpr sim::Defect skip{\n    .name = \"a.skip\"};\n"};
  const auto problems_with = [&](std::string path, std::string code) {
    return check_defects_are_planted({defects, {std::move(path), std::move(code)}});
  };

  for (const auto* code :
       {"if (node.has(skip)) return;", "bool skips = node.has(skip);",
        "X::X() : a_(node.has(skip)) {}", "x.delay = is_slow ? node.has(skip) : 1;"}) {
    EXPECT_TRUE(finds(problems_with("models/a/log.cc", code), "models/a/log.cc", 1)) << code;
    EXPECT_TRUE(problems_with("models/a/log_test.cc", code).empty()) << code;
  }
  for (const auto* code :
       {"X::X() : mistakes_{.all = true, .skips = node.has(skip)} {}",
        "rules.skips = !node.has(skip);", "X x{.skips = node.has(skip) || node.has(skip)};",
        "if (names.has(other)) return;"}) {
    EXPECT_TRUE(problems_with("models/a/log.cc", code).empty()) << code;
  }
}

TEST(Callers, AreMissedWhereAFunctionIsOnlyDeclaredAndDefined) {
  const SourceFile header{
      "sim/log.h",
      "namespace a {\nclass Log : public Base {\n public:\n  int size() const;\n"
      "  bool is_full() const { return size() > 9; }\n};\nvoid close(Log& log);\n}"};
  const SourceFile source{
      "sim/log.cc",
      "namespace a {\nLog::Log() : end_{0}, begin_(0) {}\nint Log::size() const "
      "{ return 0; }\nvoid close(Log& log) {}\n}"};

  const auto problems = check_callers({header, source});

  EXPECT_EQ(problems.size(), 2U);
  EXPECT_TRUE(finds(problems, "sim/log.h", 5));
  EXPECT_TRUE(finds(problems, "sim/log.h", 7));
}

TEST(Callers, AreWhoeverNamesAFunction) {
  const SourceFile header{"sim/log.h", "struct Log {\n  bool is_full() const;\n};\n"};
  for (const auto* code :
       {"void f(Log& log) { log.is_full(); }", "const bool x = Log().is_full();",
        "#define FULL(log) \\\n  log.is_full()\n",
        "template <class T, bool B = is_full()> class X;", "const Filter filter(&Log::is_full);",
        "struct X { bool y = is_full(); };", "X::X(Log& log) : a_{1}, b_(log.is_full()) {}",
        "Answers all{{1, is_full}};"}) {
    EXPECT_TRUE(check_callers({header, {"sim/a_test.cc", code}}).empty()) << code;
  }
}

TEST(Callers, OfOverriddenFunctionsMayBeElsewhere) {
  EXPECT_TRUE(check_callers(one("sim/a.h", "class A : B { void SetUp() override; };")).empty());
  EXPECT_TRUE(
      check_callers(one("sim/a.h", "class A : B { const char* what() const noexcept final {} };"))
          .empty());
}

TEST(Citations, FailWithoutAClauseInTheRuleBook) {
  constexpr std::string_view rule_book =
      "# Kafka\n- K-API-3a All topics.\n| Z-OBS-1 | srvr |\nZ-INV-8 as Z-INV-9 says\n";
  const auto problems = check_citations(one("a.cc",
                                            "// K-API-3, K-API-3a, Z-OBS-1 and Z-INV-8\n// K-API-"
                                            "30 and Z-INV-9\n"),
                                        rule_book);

  EXPECT_EQ(problems.size(), 2U);
  EXPECT_TRUE(finds(problems, "a.cc", 2));
}

TEST(Citations, PassOverWhatOnlyLooksAlike) {
  EXPECT_TRUE(
      check_citations(one("a.cc", "// K-1, K-API, UTF-8-K-API-1, X-INV-1, K-INV-n, C-7-1"), "")
          .empty());
}

TEST(Subscriptions, ComeFirstAndCoverWhatHelpersRead) {
  const auto problems = [](const std::string& start) {
    return check_subscriptions(
        one("scenarios/a.cc",
            "class A : public SelectiveChecker { void on_fact(const TraceEvent& event) {" + start +
                "event.as<k::B>(); note(event); }\n void note(const TraceEvent& event) { "
                "event.as<k::C>(); } };"));
  };
  EXPECT_TRUE(problems("event.subscribe_to<k::B, k::C>();").empty());
  EXPECT_TRUE(finds(problems("event.subscribe_to<k::B>();"), "scenarios/a.cc", 2));
  EXPECT_EQ(problems("").size(), 2U);
  EXPECT_EQ(problems("if (!on_) return; event.subscribe_to<k::B, k::C>();").size(), 2U);
}

}  // namespace
}  // namespace logquake::source_rules
