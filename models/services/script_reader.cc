// How a script's lines become steps.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "models/services/script.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/suggestion.h"

namespace logquake::services {
namespace {

using StepKind = ScriptStep::Kind;

bool is_name_letter(char letter) {
  return letter == '_' || (letter >= '0' && letter <= '9') || (letter >= 'a' && letter <= 'z') ||
         (letter >= 'A' && letter <= 'Z') || static_cast<unsigned char>(letter) >= 0x80U;
}

/// The length of the "{name}" that the text begins with; zero where it begins otherwise.
std::size_t place_length(std::string_view text) {
  if (!text.starts_with('{')) return 0;
  std::size_t end = 1;
  while (end < text.size() && is_name_letter(text[end])) ++end;
  return end > 1 && text.substr(end).starts_with('}') ? end + 1 : 0;
}

class LineReader {
 public:
  LineReader(std::string_view line, std::size_t offset) : rest_(line) { step_.offset = offset; }

  Result<ScriptStep> read() {
    if (takes("if")) read_condition();
    if (problem_.empty()) read_step();
    if (!rest_.empty()) expected("the end of the step");
    if (!problem_.empty()) return Error{ErrorCode::invalid_argument, problem_};
    return step_;
  }

 private:
  std::string_view next() const { return rest_.substr(0, rest_.find_first_of(" \t\r\n")); }

  void expected(std::string_view what) {
    if (!problem_.empty()) return;
    problem_ = format("expected {}, found {}", what,
                      rest_.empty() ? "the end of the line" : format("\"{}\"", next()));
  }

  std::string word(std::string_view what) {
    if (rest_.empty()) expected(what);
    std::string taken(next());
    rest_ = trimmed_value(rest_.substr(taken.size()));
    const bool is_quoted = taken.size() >= 2 && taken.front() == '"' && taken.back() == '"';
    return is_quoted ? taken.substr(1, taken.size() - 2) : taken;
  }

  bool takes(std::string_view phrase) {
    const auto after = rest_.substr(std::min(phrase.size(), rest_.size()));
    if (lower_case(rest_.substr(0, phrase.size())) != phrase ||
        (!after.empty() && after.front() > ' ' && after != ";"))
      return false;
    rest_ = after == ";" ? "" : trimmed_value(after);
    return true;
  }

  Duration duration() {
    const auto read = parse_duration(next());
    if (!read || *read < Duration::zero()) expected("a duration such as 50ms");
    word({});
    return read ? *read : Duration();
  }

  void read_condition() {
    if (takes("no rows:")) {
      step_.when = ScriptStep::When::no_rows;
    } else if (takes("rows:")) {
      step_.when = ScriptStep::When::rows;
    } else {
      constexpr std::string_view forms =
          R"("rows:", "no rows:", "{field} == value:" or "{field} != value:")";
      if (!rest_.starts_with('{')) return expected(forms);
      step_.compared[0] = word(forms);
      step_.when = takes("!=") ? ScriptStep::When::unequal : ScriptStep::When::equal;
      if ((step_.when == ScriptStep::When::equal && !takes("==")) || !next().ends_with(':'))
        return expected(forms);
      step_.compared[1] = word(forms);
      step_.compared[1].pop_back();
    }
  }

  bool is(std::string_view phrase, StepKind kind) {
    if (!takes(phrase)) return false;
    step_.kind = kind;
    return true;
  }

  void read_step() {
    if (is("begin", StepKind::begin) || is("start transaction", StepKind::begin) ||
        is("commit", StepKind::commit) || is("rollback", StepKind::rollback) ||
        is("acknowledge", StepKind::acknowledge) || is("stop", StepKind::stop))
      return;
    if (is("send", StepKind::send) || is("outbox", StepKind::outbox)) {
      step_.subject = word("a topic");
      if (takes("key")) step_.arguments = {word("a key such as {order}")};
    } else if (is("call", StepKind::call)) {
      read_call();
    } else if (is("work", StepKind::work)) {
      step_.duration = duration();
    } else if (is("emit", StepKind::emit) || is("push", StepKind::push)) {
      step_.subject = word("an id such as {id}");
      if (!takes("to")) expected("\"to\"");
      step_.arguments = {word("an audience such as {user}")};
      if (step_.kind == StepKind::push && takes("for")) step_.push.time_to_live = duration();
      if (step_.kind == StepKind::push && takes("collapse"))
        step_.push.collapse_key = word("a collapse key");
    } else if (is("let", StepKind::let)) {
      step_.subject = word("a field's name");
      if (!takes("=")) expected("\"=\"");
      step_.arguments = {std::string(std::exchange(rest_, {}))};
    } else if (is("fail", StepKind::fail)) {
      step_.subject = std::exchange(rest_, {});
    } else {
      read_sql();
    }
  }

  void read_call() {
    const auto slash = next().find('/');
    if (slash == std::string_view::npos)
      return expected("a service and its path, such as stock/reserve");
    const auto target = word({});
    step_.subject = target.substr(0, slash);
    step_.arguments = {target.substr(slash)};
    if (takes("timeout")) step_.call.timeout = duration();
    if (!takes("retries")) return;
    constexpr std::int64_t most = 100;  // chosen
    const auto retries = whole_number_value(next(), 0, most);
    if (!retries) return expected(format("a number up to {}", most));
    word({});
    step_.call.retries = *retries;
    step_.call.retries_sent = takes("even if sent");
  }

  // A field becomes a parameter, so that its text stays text.
  void read_sql() {
    const std::vector<std::string> verbs{"select",  "insert",   "update", "delete",
                                         "replace", "truncate", "set"};
    if (!contains(verbs, lower_case(next()))) {
      auto known = verbs;
      known.insert(known.end(), {"begin", "commit", "rollback", "send", "outbox", "call", "work",
                                 "emit", "push", "let", "acknowledge", "fail", "stop", "if"});
      const auto hint = suggestion(next(), known);
      expected("a step");
      problem_ += hint;
      return;
    }
    for (char quote = 0; !rest_.empty() && rest_ != ";";) {
      const char first = rest_.front();
      const auto quoted = quote == 0 && first == '\'' ? place_length(rest_.substr(1)) : 0;
      const bool is_whole = quoted > 0 && rest_.substr(1 + quoted).starts_with('\'');
      const auto length = is_whole ? quoted : place_length(rest_);
      if (length > 0 && quote != 0) {
        problem_ =
            format("{} is inside a quoted string: expected it by itself, as in concat('a', {})",
                   rest_.substr(0, length), rest_.substr(0, length));
        return;
      }
      if (length > 0) step_.arguments.emplace_back(rest_.substr(is_whole ? 1 : 0, length));
      if (length == 0 && (first == '\'' || first == '"') && (quote == 0 || quote == first))
        quote = quote == 0 ? first : '\0';
      step_.subject += length > 0 ? '?' : first;
      rest_.remove_prefix(length > 0 ? length + (is_whole ? 2 : 0) : 1);
    }
    rest_ = {};
  }

  std::string_view rest_;
  ScriptStep step_;
  std::string problem_;
};

}  // namespace

Script Script::parse(std::string_view text) {
  Script script;
  std::optional<std::size_t> open;  // the transaction's place
  const auto indent_at = [&text](std::size_t line) {
    return text.find_first_not_of(" \t", line) - line;
  };
  for (std::size_t from = 0, end = 0; from < text.size(); from = end + 1) {
    // A step goes on in the lines that are indented further.
    end = std::min(text.find('\n', from), text.size());
    const auto first = trimmed_value(text.substr(from, end - from));
    if (first.empty() || first.starts_with('#') || first.starts_with("--")) continue;
    while (end + 1 < text.size() && indent_at(end + 1) > indent_at(from))
      end = std::min(text.find('\n', end + 1), text.size());
    const auto offset = from + indent_at(from);
    auto step = LineReader(trimmed_value(text.substr(from, end - from)), offset).read();
    if (!step) {
      script.problems.push_back({offset, step.error().message});
      continue;
    }
    if (step->kind == StepKind::begin) open = offset;
    if (step->kind == StepKind::commit || step->kind == StepKind::rollback) open.reset();
    script.steps.push_back(std::move(*step));
  }
  if (open && script.problems.empty())
    script.problems.push_back({*open, "this transaction never ends: expected a commit"});
  return script;
}

}  // namespace logquake::services
