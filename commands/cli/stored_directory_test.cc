// Directories that several processes want, that somebody else has written, or that an older build has.
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstdlib>
#include <nlohmann/json.hpp>

#include "commands/cli/command_line_testing.h"
#include "harness/inspect/directory_claim.h"
#include "harness/inspect/run_directory.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {
namespace stored_directory_test {

namespace fs = std::filesystem;
using Json = nlohmann::json;
using Words = std::vector<std::string>;
using testing::content_of;

bool has(const std::string& text, std::string_view part) {
  return text.find(part) != std::string::npos;
}

/// Another process that has begun a run in the directory. It is killed when this ends.
class OtherWriter {
 public:
  explicit OtherWriter(const std::string& directory) : process_(::fork()) {
    if (process_ == 0) {
      const auto claim = DirectoryClaim::take(directory);
      if (claim) std::ofstream((*claim)->work_path("trace.jsonl")) << "{}\n";
      ::raise(SIGSTOP);
      ::_exit(0);
    }
    EXPECT_EQ(::waitpid(process_, nullptr, WUNTRACED), process_);
  }
  ~OtherWriter() {
    if (process_ <= 0) return;
    ::kill(process_, SIGKILL);
    ::waitpid(process_, nullptr, 0);
  }

 private:
  pid_t process_;
};

class StoredDirectory : public testing::CommandLineTest {
 protected:
  StoredDirectory() {
    write("decoy.txt", "DECOY");
    write("text.toml", R"toml(name = "name \u001b[31m\n::error::forged"
about = "<img src=x> ![p](p.png)"
length = "3s"
gossip = { nodes = 2 }
workload = [{ type = "rumours" }]
expect = [{ checker = "counts", fact = "gossip.rumour-heard", most = 0, called = "a \u001b[31m\n::error::b" }]
)toml");
    EXPECT_EQ(ask({"run", "text.toml", "--out", "r"}).code, 1);
    EXPECT_EQ(ask({"hunt", "text.toml", "--seeds", "1..1", "--out", "h"}).code, 1);
  }
  void edit(const std::string& file, const std::string& from, const std::string& to) {
    auto text = content_of(file);
    write(file, text.replace(text.find(from), from.size(), to));
  }
  void expect_refused(const Words& words, std::string_view why) {
    const auto answer = ask(words);
    EXPECT_EQ(answer.code, 4) << words[0] << " " << words[1];
    EXPECT_TRUE(has(answer.err, why)) << answer.err;
    EXPECT_FALSE(has(answer.out + answer.err, "DECOY"));
  }
};

TEST_F(StoredDirectory, HasOneWriterAtATime) {
  {
    const OtherWriter other("d");
    for (Words words : std::vector<Words>{{"run", "text.toml"},
                                          {"hunt", "text.toml"},
                                          {"serve", "text.toml"},
                                          {"replay", "r"},
                                          {"shrink", "r"},
                                          {"merge", "h"}}) {
      words.insert(words.end(), {"--out", "d"});
      expect_refused(words, "d: another logquake process");
    }
    const OtherWriter hunter("h");
    expect_refused({"hunt", "--resume", "h"}, "h: another logquake process");
    const OtherWriter within("r/again");
    expect_refused({"run", "text.toml", "--out", "r"}, "another logquake process");
  }

  EXPECT_EQ(ask({"run", "text.toml", "--out", "d"}).code, 1);
  EXPECT_FALSE(fs::exists(fs::path("d") / work_folder));
}

TEST_F(StoredDirectory, InTheStoreIsGivenOutOnceAndRemovedAfterAKill) {
  const auto living = fresh_directory("store", "a");
  const auto killed = fresh_directory("store", "a");
  ASSERT_NE(living, killed);
  const OtherWriter stays(living);
  { const OtherWriter goes(killed); }

  EXPECT_EQ(ask({"run", "text.toml"}).code, 1);

  EXPECT_TRUE(fs::exists(fs::path(living) / work_folder / "trace.jsonl"));
  EXPECT_FALSE(fs::exists(killed));
}

// Permissions would not stop root, so the parent's modification time is the witness.
TEST_F(StoredDirectory, IsWrittenWithoutTouchingItsParent) {
  fs::create_directories("parent/out");
  const auto before = fs::last_write_time("parent") - 1h;
  fs::last_write_time("parent", before);

  EXPECT_EQ(ask({"run", "text.toml", "--out", "parent/out"}).code, 1);
  EXPECT_EQ(ask({"hunt", "text.toml", "--seeds", "1..1", "--out", "parent/out"}).code, 1);

  EXPECT_TRUE(fs::last_write_time("parent") == before);
  EXPECT_FALSE(fs::exists("parent/out/result.json"));
}

TEST_F(StoredDirectory, ThatCannotBeCreatedGivesAllCommandsOneExitCode) {
  write("store", "a file");
  for (const auto* command : {"run", "hunt", "serve"})
    EXPECT_EQ(ask({command, "text.toml"}).code, 125) << command;
}

TEST_F(StoredDirectory, CannotNameFilesOutsideIt) {
  const auto scenario = content_of("r/scenario.toml");
  for (const auto* link : {"r/link.txt", "h/link.txt"}) fs::create_symlink("../decoy.txt", link);
  for (const auto& name : Words{"../decoy.txt", (folder_ / "decoy.txt").string(), "link.txt"}) {
    write("r/scenario.toml", format("x_file = '{}'\n{}", name, scenario));
    expect_refused({"report", "r"}, "leads outside r");
    for (const auto* key : {"journal", "journal_file"}) {
      for (const auto* file : {"r/scenario.toml", "h/scenario.toml"})
        write(file, format("{} = '{}'\n{}", key, name, scenario));
      for (const auto& words :
           std::vector<Words>{{"replay", "r"}, {"shrink", "h"}, {"hunt", "--resume", "h"}})
        expect_refused(words, "leads outside");
    }
  }
}

TEST_F(StoredDirectory, CannotLinkOutsideIt) {
  for (const auto& [file, words] : std::vector<std::pair<std::string, Words>>{
           {"r/plan.toml", {"report", "r"}},
           {"r/trace.jsonl", {"replay", "r"}},
           {"h/hunt.json", {"report", "h", "--format", "json"}},
           {"h/scenario.toml", {"merge", "h"}},
           {"h/timings.jsonl", {"hunt", "--resume", "h"}},
           {"h/stories", {"hunt", "--resume", "h"}}}) {
    fs::rename(file, "aside");
    fs::create_symlink("../decoy.txt", file);
    expect_refused(words, file);
    fs::remove(file);
    fs::rename("aside", file);
  }
  fs::create_symlink("../decoy.txt", "h/junit.xml.new");
  fs::create_symlink("../decoy.txt", format("r/report.html.{}", ::getpid()));

  EXPECT_EQ(ask({"hunt", "--resume", "h"}).code, 1);
  EXPECT_EQ(ask({"report", "r"}).code, 0);
  EXPECT_EQ(content_of("decoy.txt"), "DECOY");
}

TEST_F(StoredDirectory, OfAHuntNeedsNoOtherFile) {
  fs::remove("text.toml");

  EXPECT_EQ(ask({"hunt", "--resume", "h"}).code, 1);
  EXPECT_EQ(ask({"replay", "h", "--out", "again"}).code, 1);
  EXPECT_FALSE(has(content_of("again/result.json"), "changed_from"));
}

TEST_F(StoredDirectory, ReplayedToAnotherEndSaysSoEverywhere) {
  const std::string fingerprint = Json::parse(content_of("r/result.json")).at("fingerprint");
  for (const std::string file : {"r/result.json", "h/hunt.jsonl"}) {
    edit(file, fingerprint, "00000000000000aa");
    edit(file, "\"violated\"", "\"crashed\"");

    const auto answer = ask({"replay", file.substr(0, 1), "--out", "again"});

    EXPECT_EQ(answer.code, 1);
    for (const auto& text :
         {answer.out, answer.err, content_of("again/report.html"), ask({"report", "again"}).out}) {
      EXPECT_TRUE(has(text, "it was crashed when recorded, and is violated now")) << file;
      EXPECT_TRUE(has(text, "00000000000000aa")) << file;
    }
    const auto change = Json::parse(content_of("again/result.json")).at("changed_from");
    EXPECT_EQ(change.at("verdict"), "crashed");
    EXPECT_EQ(change.at("fingerprint"), "00000000000000aa");
  }
}

TEST_F(StoredDirectory, WithControlCharactersIsPrintedEscapedByEveryCommand) {
  for (const auto& [words, code] : std::vector<std::pair<Words, int>>{
           {{"check", "text.toml"}, 0},
           {{"run", "text.toml", "--full", "--log", "info"}, 1},
           {{"hunt", "text.toml", "--seeds", "1..1", "--annotations", "github"}, 1},
           {{"report", "h"}, 0},
           {{"shrink", "h", "--runs", "2", "--out", "s"}, 0},
           {{"replay", "s"}, 1},
           {{"why", "r", "\033[2J"}, 4}}) {
    const auto answer = ask(words);
    EXPECT_EQ(answer.code, code) << words[0] << answer.err;
    EXPECT_FALSE(has(answer.out + answer.err, "\033")) << words[0];
    EXPECT_FALSE(has(answer.out + answer.err, "\n::error::")) << words[0];
  }
  EXPECT_TRUE(has(content_of("s/story.md"), R"(\<img src=x\> \!\[p\])"));
}

}  // namespace stored_directory_test
}  // namespace
}  // namespace logquake::scenario
