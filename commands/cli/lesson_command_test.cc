#include "commands/cli/command_line_testing.h"
#include "sim/testing/golden_file.h"

namespace logquake::scenario {
namespace {

const std::string testdata = LOGQUAKE_SOURCE_DIR + "/commands/lesson/testdata";

/// One lesson, about ticks, and no word from the environment.
class LessonCommand : public testing::CommandLineTest {
 protected:
  LessonCommand() {
    catalog_.add_lessons(std::string(testdata) + "/lessons");
    for (const char* name : {"LC_ALL", "LC_MESSAGES", "LANG", "LOGQUAKE_LANG"}) ::unsetenv(name);
  }

  static constexpr const char* file = "lessons/05-enough-ticks.toml";

  void edit(std::string_view from, std::string_view to) {
    auto text = testing::content_of(file);
    const auto at = text.find(from);
    ASSERT_NE(at, std::string::npos) << text;
    write(file, text.replace(at, from.size(), to));
  }

  /// What a learner does, and all that is said.
  std::string whole_flow(const std::string& language) {
    std::string flow;
    const auto step = [&](std::vector<std::string> words) {
      std::string line = "$ logquake";
      for (const auto& word : words) line += " " + word;
      const auto answer = ask(std::move(words));
      flow += line + "\n" + answer.out + answer.err + "(exit code " + std::to_string(answer.code) +
              ")\n\n";
    };
    step({"lesson", "--lang", language});
    EXPECT_FALSE(std::filesystem::exists("lessons"));
    step({"lesson", "5", "--check", "--lang", language});
    step({"lesson", "5"});
    step({"lesson", "5", "--answer", "a"});
    step({"lesson", "5", "--check"});
    step({"lesson", "5", "--solution"});
    edit("colour=red", "colour=green");
    step({"lesson", "5", "--check"});
    step({"lesson", "5", "--hint"});
    edit("count = 20", "count = 200");
    step({"lesson", "5", "--check"});
    step({"lesson", "5", "--check", "--free"});
    step({"lesson", "5", "--solution"});
    step({"lesson", "5", "--reset"});
    edit("nodes = 2", "nodes = 3");
    step({"lesson", "5", "--check"});
    step({"lesson", "enough-ticks", "--answer", "b"});
    step({"lesson"});
    return flow;
  }
};

TEST_F(LessonCommand, TeachesInEnglish) {
  sim::testing::expect_golden(std::string(testdata) + "/flow-en.txt", whole_flow("en"));
}

TEST_F(LessonCommand, TeachesInKorean) {
  sim::testing::expect_golden(std::string(testdata) + "/flow-ko.txt", whole_flow("ko"));
}

TEST_F(LessonCommand, TakesItsLanguageFromTheLocale) {
  ::setenv("LANG", "ko_KR.UTF-8", 1);
  EXPECT_NE(ask({"lesson"}).out.find("연습"), std::string::npos);
  ::setenv("LC_ALL", "C", 1);
  EXPECT_NE(ask({"lesson"}).out.find("Trials"), std::string::npos);
}

TEST_F(LessonCommand, BringsTheSolutionBackByItsName) {
  ask({"lesson", "5", "--answer", "b"});
  edit("nodes = 2", "nodes = 3");
  ASSERT_EQ(ask({"lesson", "5", "--check"}).code, 0);

  const auto progress = testing::content_of("lessons/progress.toml");
  const auto begin = progress.find("lq1:");
  ASSERT_NE(begin, std::string::npos) << progress;
  const auto replayed = ask({"replay", progress.substr(begin, progress.find('"', begin) - begin)});
  EXPECT_EQ(replayed.code, 0) << replayed.err;

  const auto verified = ask({"lesson", "verify", "lessons/progress.toml"});
  EXPECT_EQ(verified.code, 0) << verified.out;
  EXPECT_NE(verified.out.find("   x       1\n"), std::string::npos) << verified.out;
}

TEST_F(LessonCommand, WritesPagesThatBeginWithTheLesson) {
  ask({"lesson", "5", "--answer", "a", "--lang", "ko", "--page", "small"});
  edit("nodes = 2", "nodes = 3");
  ask({"lesson", "5", "--check"});

  const auto start = testing::content_of("lessons/05-enough-ticks/report.html");
  EXPECT_NE(start.find("똑딱이면 모두 60번일까요?</h2>"), std::string::npos);
  EXPECT_NE(start.find("네 <span class=\"soft\">(내 답)</span>"), std::string::npos);
  EXPECT_EQ(start.find("octet-stream"), std::string::npos);
  const auto own = testing::content_of("lessons/05-enough-ticks-yours/report.html");
  EXPECT_NE(own.find("id=\"other-run\""), std::string::npos);
  EXPECT_NE(own.find("<code>trial.nodes</code></th><td><code>3</code></td><td><code>2</code>"),
            std::string::npos);
}

TEST_F(LessonCommand, BeginsLessonsOfOnesOwn) {
  ASSERT_EQ(ask({"lesson", "new", "mine.toml", "--from", "gossip"}).code, 0);

  const auto again = ask({"lesson", "new", "mine.toml", "--from", "gossip"});
  const auto tested = ask({"lesson", "test", "mine.toml"});
  const auto run = ask({"run", "./mine.toml", "--out", "r"});

  EXPECT_EQ(again.err, "logquake: lesson new: mine.toml already exists\n");
  EXPECT_EQ(tested.code, 4);
  EXPECT_NE(tested.err.find("lesson.question.en: is still to be written"), std::string::npos)
      << tested.err;
  EXPECT_EQ(run.code, 0) << run.err;
}

TEST_F(LessonCommand, IsToldByCheckWhereALessonIsWrong) {
  write("mine.toml", "[trial]\n[lesson]\nnumbr = 3\n");

  const auto answer = ask({"check", "./mine.toml"});

  EXPECT_EQ(answer.code, 4);
  EXPECT_NE(answer.err.find("mine.toml:3:1: lesson.numbr: unknown key; did you mean \"number\"?"),
            std::string::npos)
      << answer.err;
}

}  // namespace
}  // namespace logquake::scenario
