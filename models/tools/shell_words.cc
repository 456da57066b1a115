#include "models/tools/shell_words.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "sim/base/format.h"

namespace logquake::kafka::tools {
namespace {

constexpr std::string_view blanks = " \t\r";

bool is_name_character(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c == '{' || c == '(';
}

class Reader {
 public:
  Reader(std::string_view text, std::size_t at, Shell shell)
      : text_(text), at_(at), shell_(shell) {}

  ShellCommand read() && {
    while (at_ < text_.size()) {
      if (const auto next = joined_line()) {
        check_joint(*next);
        at_ = *next;
      } else if (text_[at_] == '\n') {
        ++at_;
        break;
      } else if (is_blank()) {
        ++at_;
      } else if (text_[at_] == '#' && shell_ == Shell::posix) {
        at_ = std::min(text_.find('\n', at_), text_.size());
      } else if (take_ending()) {
        break;
      } else if (!take_redirection()) {
        command_.words.push_back(word());
      }
    }
    command_.end = at_;
    return std::move(command_);
  }

 private:
  bool is_blank() const {
    return at_ < text_.size() && blanks.find(text_[at_]) != std::string_view::npos;
  }
  char at(std::size_t place) const { return place < text_.size() ? text_[place] : '\n'; }

  /// Where the next line begins, if the sign that joins it to this one stands here.
  std::optional<std::size_t> joined_line() const {
    if (text_[at_] != (shell_ == Shell::posix ? '\\' : '^')) return std::nullopt;
    const auto next = std::min(text_.find_first_not_of(blanks, at_ + 1), text_.size());
    if (next < text_.size() && text_[next] != '\n') return std::nullopt;
    return std::min(next + 1, text_.size());
  }
  void check_joint(std::size_t next) {
    if (text_.substr(at_, next - at_).find_first_of(" \t") != std::string_view::npos)
      problem(at_, "a space follows this character: a shell would end the command here");
  }

  bool take_ending() {
    for (const std::string_view sign : {"&&", "||", "|", ";", "&"}) {
      if (!text_.substr(at_).starts_with(sign)) continue;
      if (shell_ == Shell::windows && sign == ";") return false;
      command_.ending = sign;
      at_ += sign.size();
      return true;
    }
    return false;
  }

  bool take_redirection() {
    for (const std::string_view sign : {"2>&1", "2>>", "2>", "<<<", "<<-", "<<", "<", ">>", ">"}) {
      if (!text_.substr(at_).starts_with(sign)) continue;
      Redirection redirection{std::string(sign), {{}, at_}};
      at_ += sign.size();
      while (is_blank()) ++at_;
      if (sign != "2>&1" && at(at_) != '\n') redirection.target = word();
      command_.redirections.push_back(std::move(redirection));
      return true;
    }
    return false;
  }

  ShellWord word() {
    ShellWord word{{}, at_};
    while (at_ < text_.size()) {
      const char c = text_[at_];
      if (c == '\n' || is_blank() || std::string_view("|&<>").find(c) != std::string_view::npos ||
          (c == ';' && shell_ == Shell::posix) || joined_line())
        break;
      if (c == '"' || (c == '\'' && shell_ == Shell::posix)) {
        quoted(c, word.text);
      } else if (c == '\\' && shell_ == Shell::posix) {
        word.text += at(at_ + 1);
        at_ += 2;
      } else {
        check_variable();
        word.text += c;
        ++at_;
      }
    }
    return word;
  }

  void quoted(char quote, std::string& word) {
    const auto begin = at_;
    for (++at_; at_ < text_.size(); ++at_) {
      const char c = text_[at_];
      if (c == quote) {
        ++at_;
        return;
      }
      const bool escapes = c == '\\' && quote == '"' &&
                           std::string_view("\"\\$`").find(at(at_ + 1)) != std::string_view::npos;
      if (escapes) {
        ++at_;
      } else if (quote == '"') {
        check_variable();
      }
      word += text_[at_];
    }
    problem(begin, "this quote is never closed");
  }

  void check_variable() {
    if (shell_ == Shell::posix && text_[at_] == '$' && is_name_character(at(at_ + 1)))
      problem(at_, "shell variables are not expanded here: write the value itself");
  }

  void problem(std::size_t offset, std::string message) {
    command_.problems.push_back({offset, std::move(message)});
  }

  std::string_view text_;
  std::size_t at_;
  Shell shell_;
  ShellCommand command_;
};

}  // namespace

ShellCommand read_shell_command(std::string_view text, std::size_t at, Shell shell) {
  return Reader(text, at, shell).read();
}

}  // namespace logquake::kafka::tools
