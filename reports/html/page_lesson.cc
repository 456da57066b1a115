#include "reports/html/page_lesson.h"

#include "reports/html/html_clauses.h"
#include "reports/plain_text.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"

namespace logquake::report {
namespace {

std::string both_languages(const PageText& text) {
  return format(R"("en":{},"ko":{})", json_quoted(readable(text.english)),
                json_quoted(readable(text.korean)));
}

/// What the static part says itself.
struct LessonWords {
  std::string_view lesson;
  std::string_view yours;
  std::string_view right;
  std::string_view missing;
  std::string_view own_run;
  std::string_view own_missing;
  std::string_view why;
  std::string_view task;
};
constexpr LessonWords english_words{
    "Lesson",    "your answer",     "correct answer", "This does not happen in this run:",
    "Your run:", "does not happen", "Why?",           "Now fix it:"};
constexpr LessonWords korean_words{
    "레슨",     "내 답",         "정답",         "이 실행에서는 일어나지 않습니다:",
    "내 실행:", "일어나지 않음", "왜 그럴까요?", "이제 고쳐 보세요:"};

std::string answer_line(const PageLesson::Answer& answer, bool is_given, const LessonWords& words,
                        std::string_view language) {
  const auto sign = answer.is_right ? "✓" : is_given ? "✗" : "";
  std::string remark;
  if (is_given) remark = words.yours;
  if (answer.is_right) remark += format("{}{}", is_given ? ", " : "", words.right);
  return format(R"(<li><span class="sign {}">{}</span>{}{}</li>)"
                "\n",
                answer.is_right ? "ok" : "no", sign, marked_up(answer.text.in(language)),
                remark.empty() ? "" : format(R"( <span class="soft">({})</span>)", remark));
}

std::string place_of(const PageLesson::Station& station) {
  return format("<b>{}</b> {}", seconds_text(*station.at), html_escaped(station.node));
}

}  // namespace

std::string json_of(const PageLesson& lesson,
                    const std::function<std::int64_t(sim::EventId)>& row_of) {
  std::string answers;
  for (const auto& answer : lesson.answers) {
    answers += format("{}{{{}{}}}", answers.empty() ? "" : ",", both_languages(answer.text),
                      answer.is_right ? R"(,"right":true)" : "");
  }
  std::string stations;
  for (const auto& station : lesson.stations) {
    const auto at =
        station.at
            ? format(R"("at":{},)",
                     std::chrono::floor<std::chrono::microseconds>(station.at->time_since_epoch())
                         .count())
            : std::string();
    stations += format(R"({}{{"fact":{},{}"say":{{{}}}}})", stations.empty() ? "" : ",",
                       station.at ? row_of(station.fact) : -1, at, both_languages(station.say));
  }
  return format(
      R"({{"number":{},"seed":"{}","question":{{{}}},"answers":[{}],"given":{},"why":{{{}}},"task":{{{}}},"stations":[{}]}})",
      lesson.number, lesson.seed, both_languages(lesson.question), answers,
      lesson.given ? static_cast<std::int64_t>(*lesson.given) : -1, both_languages(lesson.why),
      both_languages(lesson.task), stations);
}

std::string lesson_section(const PageLesson& lesson, std::string_view language,
                           const PageLesson* start) {
  const auto& words = language == "ko" ? korean_words : english_words;
  auto text = format(
      R"(<section id="lesson" class="card" lang="{}">
<p class="soft">{} {}</p>
<h2>{}</h2>
<ul class="plain">
)",
      html_escaped(language), words.lesson, lesson.number, marked_up(lesson.question.in(language)));
  for (std::size_t at = 0; at < lesson.answers.size(); ++at)
    text += answer_line(lesson.answers[at], lesson.given == at, words, language);
  text += "</ul>\n<ol>\n";
  for (std::size_t at = 0; at < lesson.stations.size(); ++at) {
    const auto& own = lesson.stations[at];
    const auto& told = start == nullptr ? own : start->stations.at(at);
    text +=
        format("<li>{}<br>{}",
               told.at ? place_of(told) : format(R"(<span class="soft">{}</span>)", words.missing),
               marked_up(told.say.in(language)));
    if (start != nullptr)
      text += format(R"(<br><span class="soft">{} {}</span>)", words.own_run,
                     own.at ? place_of(own) : std::string(words.own_missing));
    text += "</li>\n";
  }
  return text + format("</ol>\n<p><b>{}</b> {}</p>\n<p><b>{}</b> {}</p>\n</section>\n", words.why,
                       marked_up(lesson.why.in(language)), words.task,
                       marked_up(lesson.task.in(language)));
}

}  // namespace logquake::report
