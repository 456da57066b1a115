#include "scenarios/user_programs/plan/program_reader.h"

#include <gtest/gtest.h>

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "harness/document/document.h"
#include "scenarios/user_programs/plan/program_paths.h"

namespace logquake::scenario {
namespace {

/// The keys are those of the program "b".
std::vector<ProgramPlan> two_programs(const std::string& keys, Problems& problems) {
  auto document = parse_document(
                      "[[program]]\nname = 'a'\ncommand = ['a']\nports = [80]\nafter = ['b']\n"
                      "[[program]]\nname = 'b'\ncommand = ['b']\n" +
                          keys,
                      problems)
                      .value();
  resolve_program_paths(document, "/project/test.toml");
  TableReader root(document, "", problems);
  return read_programs(root, {{{"broker-1", 9092}, "kafka", 9092, {}}});
}

TEST(ProgramKeys, ResolvesPaths) {
  Problems problems("test.toml");
  const auto plain =
      two_programs("directory = 'b'\nvolumes = ['state/', 'db:/var/db']", problems)[1];
  const auto mounted = two_programs(
      "workdir = '/app/'\nmounts = { '/app' = '.', '/run/secrets/' = '../s' }\nvolumes = ['state']",
      problems)[1];

  EXPECT_EQ(problems.to_text(), "");
  EXPECT_EQ(plain.volumes, (std::vector<std::string>{"/project/b/state", "/var/db"}));
  EXPECT_EQ(mounted.workdir, "/app");
  EXPECT_EQ(mounted.volumes, std::vector<std::string>{"/app/state"});
  EXPECT_EQ(mounted.mounts,
            (std::map<std::string, std::string>{{"/app", "/project"}, {"/run/secrets", "/s"}}));
}

TEST(ProgramKeys, RejectsBadValuesWithOneError) {
  for (const auto& [keys, error] : std::vector<std::pair<std::string, std::string>>{
           {"ports = [70000]", "expected ports such as"},
           {"ports = ['1:2:3']", "expected ports such as"},
           {"ports = [80]", "localhost:80 is already a"},
           {"ports = ['9092:1']", "localhost:9092 is already broker-1"},
           {"after = ['kafka']", "no [[program]] is called \"kafka\""},
           {"after = ['a']", "cycle: a -> b -> a"},
           {"after = ['b']", "cycle: b -> b"},
           {"hosts = { 'cache:6379' = 'a' }", "without a port"},
           {"workdir = 'app'", "absolute path"},
           {"mounts = { app = '.' }", "absolute path"},
           {"mounts = { '/proc/x' = '.' }", "other than"},
           {"mounts = { '/app' = 1 }", "file or folder"},
           {"volumes = ['./data:/data']", "mounts = { \"/data\" = \"./data\" }"},
           {"volumes = ['v:/data:ro']", "NAME:PATH"},
           {"volumes = ['/']", "other than"}}) {
    Problems problems("test.toml");
    two_programs(keys, problems);

    EXPECT_EQ(problems.size(), 1U) << problems.to_text();
    EXPECT_NE(problems.to_text().find(error), std::string::npos) << keys << problems.to_text();
  }
}

}  // namespace
}  // namespace logquake::scenario
