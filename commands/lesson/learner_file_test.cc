#include "commands/lesson/learner_file.h"

#include <gtest/gtest.h>

#include "harness/document/document.h"

namespace logquake::scenario {
namespace {

constexpr std::string_view file = R"([topic]
partitions = 1
properties = '''
a=1
b=2
'''

[lesson]
number = 3
)";

Value learner_document() {
  Problems problems("x.toml");
  auto parsed = parse_document(file, problems);
  EXPECT_TRUE(parsed.has_value()) << problems.to_text();
  return std::move(*parsed);
}

TEST(LearnerFile, HoldsTheScenarioWithMarksAndNoAnswers) {
  Lesson lesson;
  lesson.number = 3;
  lesson.task = {"Fix it.", "고쳐 보세요."};
  lesson.may_change = {"topic.partitions", "topic.properties/b"};

  EXPECT_EQ(learner_file(file, learner_document(), lesson, Language::english), R"(# Fix it.
# Change the marked lines only, then check: logquake lesson 3 --check

[topic]
# You may change this:
partitions = 1
properties = '''
a=1
# You may change this:
b=2
'''
)");
}

TEST(LearnerFile, MarksTheTextThatLacksAProperty) {
  Lesson lesson;
  lesson.may_change = {"topic.properties/c"};

  const auto text = learner_file(file, learner_document(), lesson, Language::korean);

  EXPECT_NE(text.find("# 여기를 바꿔 보세요:\nproperties = '''"), std::string::npos) << text;
}

}  // namespace
}  // namespace logquake::scenario
