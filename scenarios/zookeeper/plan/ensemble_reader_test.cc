#include "scenarios/zookeeper/plan/ensemble_reader.h"

#include <gtest/gtest.h>

#include <string>

#include "harness/document/document.h"

namespace logquake::scenario {
namespace {

struct ReadOutcome {
  ReadEnsemble read;
  std::string problems;
  std::vector<Problem> notices;
};

ReadOutcome read(const std::string& text) {
  ReadOutcome outcome;
  Problems problems("x.toml");
  const auto document = parse_document(text, problems);
  EXPECT_TRUE(document.has_value()) << problems.to_text();
  {
    TableReader root(*document, "", problems);
    outcome.read = read_ensemble(root);
  }
  outcome.problems = problems.to_text();
  outcome.notices = problems.notices();
  return outcome;
}

std::vector<std::string> nodes_of(const ReadOutcome& outcome) {
  std::vector<std::string> nodes;
  for (const auto& member : outcome.read.ensemble.members)
    nodes.push_back(member.node + (member.is_observer ? " observes" : ""));
  return nodes;
}

TEST(EnsembleReader, MakesAnEnsembleOfNumbers) {
  const auto ensemble = read("[zookeeper]\nservers = 2\nobservers = 1\n");

  EXPECT_EQ(ensemble.problems, "");
  EXPECT_EQ(nodes_of(ensemble),
            (std::vector<std::string>{"zookeeper-1", "zookeeper-2", "zookeeper-3 observes"}));
  EXPECT_EQ(ensemble.read.settings.tick_time, 500ms);
  EXPECT_TRUE(read("").read.ensemble.is_standalone());
  EXPECT_TRUE(read("").read.settings.servers.empty());
}

// As the documents of ZooKeeper and of container images have it.
constexpr std::string_view brought = R"([zookeeper]
zoo_cfg = '''
tickTime=2000
dataDir=/var/lib/zookeeper
clientPort=2181
initLimit=5
syncLimit=2
admin.enableServer=false
server.1=zoo1:2888:3888
server.2=zoo2:2888:3888;2181
server.3=zoo3:2888:3888:observer
'''
)";

TEST(EnsembleReader, TakesTheServersOfAZooCfgAsSomebodyBringsIt) {
  const auto ensemble = read(std::string(brought));

  EXPECT_EQ(ensemble.problems, "");
  EXPECT_EQ(nodes_of(ensemble),
            (std::vector<std::string>{"zookeeper-1", "zookeeper-2", "zookeeper-3 observes"}));
  EXPECT_EQ(ensemble.read.settings.tick_time, 2s);
  ASSERT_EQ(ensemble.notices.size(), 2U);  // of the admin server, and of the names
  EXPECT_EQ(ensemble.notices.front().message,
            "zookeeper.zoo_cfg: zoo1 is called zookeeper-1, zoo2 is called zookeeper-2, zoo3 is "
            "called zookeeper-3 here");
}

TEST(EnsembleReader, RefusesNumbersThatTheLinesContradict) {
  auto text = std::string(brought) + "servers = 3\n";

  EXPECT_EQ(read(text).problems,
            "x.toml:13:11: zookeeper.servers: zoo_cfg names 2 voting servers\n");
}

TEST(EnsembleReader, RefusesObserversOfALonelyServer) {  // Z-OB-1
  EXPECT_EQ(read("[zookeeper]\nobservers = 2\n").problems,
            "x.toml:2:13: zookeeper.observers: ZooKeeper starts no observers beside a single "
            "server\n");
}

TEST(EnsembleReader, NamesEachWrongLineWhereItStands) {
  const auto problems =
      read("[zookeeper]\nzoo_cfg = '''\ntickTime=fast\nsnapCuont=20\n'''\n").problems;

  EXPECT_NE(problems.find("x.toml:3:10: zookeeper.zoo_cfg: "), std::string::npos) << problems;
  EXPECT_NE(problems.find("x.toml:4:1: zookeeper.zoo_cfg: "), std::string::npos) << problems;
  EXPECT_NE(problems.find("snapCount"), std::string::npos) << problems;
}

}  // namespace
}  // namespace logquake::scenario
