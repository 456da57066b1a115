#include "harness/document/problems.h"

#include <algorithm>
#include <string_view>
#include <tuple>
#include <utility>

#include "sim/base/contains.h"
#include "sim/base/format.h"

namespace logquake::scenario {

namespace {

constexpr std::size_t longest_message = 2000;  // chosen: a paragraph; some lists are long

/// A problem is told in one line, however long and many the lines that it quotes are.
std::string one_line(const std::string& message) {
  std::string line;
  for (std::size_t at = 0; at < message.size(); ++at) {
    if (line.size() >= longest_message) {
      while (!line.empty() && (static_cast<unsigned char>(message[at]) & 0xC0U) == 0x80U) {
        --at;  // not within a character
        line.pop_back();
      }
      return line + "…";
    }
    if (message[at] != '\n' && message[at] != '\r') {
      line += message[at];
      continue;
    }
    while (at + 1 < message.size() && (message[at + 1] == ' ' || message[at + 1] == '\n')) ++at;
    line += ' ';
  }
  return line;
}

/// Returns the phrase itself if `text` is its text, so that it can still be translated.
Phrase rewritten(const Phrase& phrase, std::string text) {
  return phrase == text ? phrase : Phrase(std::move(text));
}

Phrase with_place(const Problem& problem) {
  const auto& [line, column] = problem.place;
  return (line == 0 ? format("{}: ", problem.file)
                    : format("{}:{}:{}: ", problem.file, line, column)) +
         problem.message;
}

std::vector<Problem> by_place(std::vector<Problem> problems, const std::string& own_file) {
  const auto key = [&own_file](const Problem& problem) {
    return std::tuple(problem.file != own_file, std::string_view(problem.file), problem.place);
  };
  std::stable_sort(
      problems.begin(), problems.end(),
      [&key](const Problem& left, const Problem& right) { return key(left) < key(right); });
  return problems;
}

}  // namespace

std::string to_string(const Problem& problem) { return with_place(problem); }

void Problems::add(Place place, const Phrase& message, ProblemCause cause) {
  add_in(file_, place, message, std::move(cause));
}

void Problems::add_in(const std::string& file, Place place, const Phrase& message,
                      ProblemCause cause) {
  if (problems_.size() == most) {
    ++left_out_;
  } else {
    cause.detail = one_line(cause.detail);
    problems_.push_back({file, place, rewritten(message, one_line(message)), std::move(cause)});
  }
}

void Problems::notice(Place place, const Phrase& message) { notice_in(file_, place, message); }

void Problems::notice_in(const std::string& file, Place place, const Phrase& message,
                         ProblemCause cause) {
  Problem notice{file, place, rewritten(message, one_line(message)), std::move(cause)};
  const bool is_known = std::any_of(notices_.begin(), notices_.end(), [&notice](const auto& other) {
    return other.message == notice.message;
  });
  if (!is_known && notices_.size() < most) notices_.push_back(std::move(notice));
}

std::vector<Problem> Problems::notices() const { return by_place(notices_, file_); }

void Problems::leave_out(const std::string& part) {
  if (!contains(parts_left_out_, one_line(part))) parts_left_out_.push_back(one_line(part));
}

void Problems::note_file(const std::string& path) {
  if (!contains(files_, path)) files_.push_back(path);
}

void Problems::take(const Problems& others, bool they_fail) {
  for (const auto& problem : others.problems_) {
    if (they_fail) {
      add_in(problem.file, problem.place, problem.message, problem.cause);
    } else {
      notice_in(problem.file, problem.place, problem.message, problem.cause);
    }
  }
  for (const auto& part : others.parts_left_out_) leave_out(part);
  for (const auto& path : others.files_) note_file(path);
  if (they_fail) left_out_ += others.left_out_;
  for (const auto& notice : others.notices_)
    notice_in(notice.file, notice.place, notice.message, notice.cause);
}

void Problems::reword(const std::function<std::string(const std::string&)>& change) {
  for (auto* list : {&problems_, &notices_}) {
    for (auto& problem : *list) {
      problem.message = rewritten(problem.message, change(problem.message));
      problem.cause.detail = change(problem.cause.detail);
    }
  }
}

std::vector<Problem> Problems::sorted() const { return by_place(problems_, file_); }

Phrase Problems::to_phrase() const {
  Phrase text;
  for (const auto& problem : sorted()) text += with_place(problem) + std::string("\n");
  if (left_out_ > 0)
    text += Phrase("{}: and {} more problems", file_, left_out_) + std::string("\n");
  return text;
}

}  // namespace logquake::scenario
