#include "reports/html/page_lesson.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "reports/html/html_report.h"
#include "reports/locales/english_page_testing.h"
#include "reports/sample_report.h"

namespace logquake::report {
namespace {

bool holds(const std::string& text, std::string_view what) {
  return text.find(what) != std::string::npos;
}

/// Its second station does not happen in the run.
PageLesson sample_lesson() {
  return {.number = 7,
          .question = {"Is `a<b` kept?", "`a<b`는 남을까요?"},
          .answers = {{{"yes", "네"}, false}, {{"no", "아니요"}, true}},
          .given = 0,
          .why = {"Because.", "그래서입니다."},
          .task = {"Mend it.", "고치세요."},
          .stations = {{.say = {"It dies.", "죽습니다."},
                        .at = Instant(5s),
                        .node = "leader",
                        .fact = sim::EventId(4)},
                       {.say = {"It <b>lives</b>.", "삽니다."}, .at = {}}}};
}

TEST(PageLesson, TellsTheAnswersAndEachStation) {
  const auto text = lesson_section(sample_lesson(), "en");

  EXPECT_TRUE(holds(text, "<h2>Is <code>a&lt;b</code> kept?</h2>"));
  EXPECT_TRUE(holds(text, "✗</span>yes <span class=\"soft\">(your answer)</span>")) << text;
  EXPECT_TRUE(holds(text, "✓</span>no <span class=\"soft\">(correct answer)</span>")) << text;
  EXPECT_TRUE(holds(text, "<b>5.000s</b> leader<br>It dies.")) << text;
  EXPECT_TRUE(holds(text, "This does not happen in this run:</span><br>It &lt;b&gt;lives")) << text;
}

TEST(PageLesson, SpeaksTheLearnersLanguage) {
  const auto text = lesson_section(sample_lesson(), "ko");

  EXPECT_TRUE(holds(text, "lang=\"ko\"")) << text;
  EXPECT_TRUE(holds(text, "<code>a&lt;b</code>는 남을까요?")) << text;
  EXPECT_FALSE(holds(text, "Mend it.")) << text;
}

TEST(PageLesson, TellsALearnersRunBesideTheStart) {
  const auto start = sample_lesson();
  auto own = start;
  own.stations[0].at.reset();

  const auto text = lesson_section(own, "en", &start);

  EXPECT_TRUE(holds(text,
                    "<b>5.000s</b> leader<br>It dies.<br><span class=\"soft\">Your run: does "
                    "not happen</span>"))
      << text;
}

TEST(PageLesson, GivesTheScriptRowsAndTimes) {
  const auto json = nlohmann::json::parse(
      json_of(sample_lesson(), [](sim::EventId fact) { return fact.value() * 10; }));

  EXPECT_EQ(json.at("given"), 0);
  EXPECT_EQ(json.at("answers").at(1).at("right"), true);
  EXPECT_EQ(json.at("stations").at(0).at("fact"), 40);
  EXPECT_EQ(json.at("stations").at(0).at("at"), 5'000'000);
  EXPECT_EQ(json.at("stations").at(1).at("fact"), -1);
  EXPECT_FALSE(json.at("stations").at(1).contains("at"));
}

TEST(PageLesson, OpensThePage) {
  const auto page = html_page(sample_violated_run(), {}, {},
                              PageOptions{.size = PageSize::small, .lesson = sample_lesson()});

  EXPECT_LT(page.find("id=\"lesson\""), page.find("class=\"verdict\""));
}

TEST(ComparedRun, StandsBelowThePagesOwn) {
  const auto report = sample_violated_run();
  const auto passed = sample_passed_run();
  PageOptions options{.size = PageSize::whole};
  options.other = ComparedRun{.report = &passed,
                              .title = "as it was",
                              .own_title = "yours",
                              .changes = {{"a.b", "<1>", ""}},
                              .parting = "both until 2s\n"};

  const auto page = without_translations(html_page(report, {}, {}, options));

  EXPECT_TRUE(holds(page, "<th scope=\"col\">yours</th><th scope=\"col\">as it was</th>"));
  EXPECT_TRUE(holds(page, "<code>a.b</code></th><td><code>&lt;1&gt;</code></td><td>–</td>"));
  EXPECT_TRUE(holds(page, "<pre class=\"drawing\">both until 2s\n</pre>"));
  EXPECT_TRUE(holds(page, "id=\"other-run\""));
  options.size = PageSize::small;
  const auto small = html_page(report, {}, {}, options);
  EXPECT_TRUE(holds(small, "as it was"));
  EXPECT_FALSE(holds(small, "other-run"));
}

}  // namespace
}  // namespace logquake::report
