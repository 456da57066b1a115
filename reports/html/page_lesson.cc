#include "reports/html/page_lesson.h"

#include "reports/html/html_clauses.h"
#include "reports/locales/catalogue.h"
#include "reports/plain_text.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::report {
namespace {

std::string both_languages(const PageText& text) {
  return format(R"("en":{},"ko":{})", json_quoted(readable(text.english)),
                json_quoted(readable(text.korean)));
}

std::string in(std::string_view language, const Phrase& phrase) {
  return language == "ko" ? korean().render(phrase) : phrase.text();
}

std::string answer_line(const PageLesson::Answer& answer, bool is_given,
                        std::string_view language) {
  const auto sign = answer.is_right ? "✓" : is_given ? "✗" : "";
  std::string remark;
  if (is_given) remark = in(language, Phrase("your answer"));
  if (answer.is_right)
    remark += format("{}{}", is_given ? ", " : "", in(language, Phrase("correct answer")));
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
  auto text = format(
      R"(<section id="lesson" class="card" lang="{}">
<p class="soft">{} {}</p>
<h2>{}</h2>
<ul class="plain">
)",
      html_escaped(language), in(language, Phrase("Lesson")), lesson.number,
      marked_up(lesson.question.in(language)));
  for (std::size_t at = 0; at < lesson.answers.size(); ++at)
    text += answer_line(lesson.answers[at], lesson.given == at, language);
  text += "</ul>\n<ol>\n";
  for (std::size_t at = 0; at < lesson.stations.size(); ++at) {
    const auto& own = lesson.stations[at];
    const auto& told = start == nullptr ? own : start->stations.at(at);
    text += format("<li>{}<br>{}",
                   told.at ? place_of(told)
                           : format(R"(<span class="soft">{}</span>)",
                                    in(language, Phrase("This does not happen in this run:"))),
                   marked_up(told.say.in(language)));
    if (start != nullptr)
      text += format(R"(<br><span class="soft">{} {}</span>)", in(language, Phrase("Your run:")),
                     own.at ? place_of(own) : in(language, Phrase("does not happen")));
    text += "</li>\n";
  }
  return text + format("</ol>\n<p><b>{}</b> {}</p>\n<p><b>{}</b> {}</p>\n</section>\n",
                       in(language, Phrase("Why?")), marked_up(lesson.why.in(language)),
                       in(language, Phrase("Now fix it:")), marked_up(lesson.task.in(language)));
}

}  // namespace logquake::report
