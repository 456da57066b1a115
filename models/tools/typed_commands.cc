#include "models/tools/typed_commands.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::kafka::tools {
namespace {

constexpr std::string_view line_blanks = " \t\r";

std::string_view first_word(std::string_view line) {
  return line.substr(0, std::min(line.find_first_of(" \t\r;"), line.size()));
}

/// "bin\windows\kafka-topics.bat" is "kafka-topics".
std::string tool_name(std::string_view word) {
  word.remove_prefix(word.find_last_of("/\\") + 1);  // npos + 1 is zero
  for (const std::string_view ending : {".sh", ".bat", ".cmd"}) {
    if (word.ends_with(ending)) word.remove_suffix(ending.size());
  }
  return std::string(word);
}

bool is_tool(std::string_view word) {
  if (word.find('>') != std::string_view::npos) return false;  // "C:\\kafka>bin"
  const auto name = tool_name(word);
  return name.starts_with("kafka-") || name.starts_with("zookeeper-") ||
         name.starts_with("connect-");
}

template <std::size_t size>
bool is_one_of(const std::array<std::string_view, size>& words, std::string_view word) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

/// Behind these another command may stand: `docker exec -it kafka kafka-topics --list`.
constexpr std::array<std::string_view, 7> carriers{"docker", "docker-compose", "kubectl", "podman",
                                                   "sudo",   "winpty",         "time"};
constexpr std::array<std::string_view, 4> writers{"echo", "printf", "cat", "sleep"};
/// What a tutorial does around its commands, and what means nothing here.
constexpr std::array<std::string_view, 14> bystanders{"jq",    "json_pp", "cd",  "export", "set",
                                                      "clear", "mkdir",   "ls",  "tar",    "wget",
                                                      "curl",  "exit",    "jps", "ps"};
/// Whatever these start runs in a scenario already.
constexpr std::array<std::string_view, 4> starters{"kafka-server-start", "zookeeper-server-start",
                                                   "connect-distributed", "kafka-storage"};

bool begins_command(std::string_view line) {
  const auto word = first_word(line);
  return is_tool(word) || is_one_of(carriers, word) || is_one_of(writers, word) ||
         is_one_of(bystanders, word);
}

/// "$", "[root@kafka ~]#", "bash-4.4$", "C:\kafka>", without its last sign.
bool is_prompt(std::string_view text) {
  text = trimmed_value(text);
  if (text.empty() || text.starts_with('[') || text.starts_with("PS ")) return true;
  const bool has_sign = std::any_of(text.begin(), text.end(), [](char c) {
    return !((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'));
  });
  return has_sign && text.find(' ') == std::string_view::npos;
}

/// Where the command begins behind a prompt.
std::optional<std::size_t> command_in(std::string_view line) {
  if (begins_command(line)) return 0;
  for (std::size_t at = 0; at < line.size(); ++at) {
    if (std::string_view("$#%>").find(line[at]) == std::string_view::npos) continue;
    const auto begin = std::min(line.find_first_not_of(line_blanks, at + 1), line.size());
    if (begins_command(line.substr(begin)) && is_prompt(line.substr(0, at))) return begin;
  }
  return std::nullopt;
}

std::vector<std::string> lines_of(std::string_view text) {
  std::vector<std::string> lines;
  while (!text.empty()) {
    const auto end = std::min(text.find('\n'), text.size());
    lines.emplace_back(text.substr(0, end));
    if (lines.back().ends_with('\r')) lines.back().pop_back();
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return lines;
}

/// `sleep 5`, `sleep 0.5`, `sleep 2m`.
std::optional<Duration> pause_of(std::string_view text) {
  Duration unit = 1s;
  if (text.ends_with('m')) unit = 60s;
  if (text.ends_with('s') || text.ends_with('m')) text.remove_suffix(1);
  const auto dot = std::min(text.find('.'), text.size());
  const auto whole = parse_number<std::int32_t>(text.substr(0, dot));
  const auto rest = text.substr(std::min(dot + 1, text.size()));
  const auto part = rest.empty() ? 0 : parse_number<std::int32_t>(rest);
  if (!whole || !part || *whole < 0 || *part < 0 || rest.size() > 3) return std::nullopt;
  auto digits = Duration(unit.count() * *part);
  for (std::size_t digit = 0; digit < rest.size(); ++digit) digits /= 10;
  return unit * *whole + digits;
}

/// Of `echo -e "a\nb"` and of printf: what stands for the end of a line, and for a tab.
std::string with_escapes(std::string_view text) {
  std::string out;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const bool is_escape = text[at] == '\\' && at + 1 < text.size();
    if (is_escape && text[at + 1] == 'n') {
      out += '\n';
      ++at;
    } else if (is_escape && text[at + 1] == 't') {
      out += '\t';
      ++at;
    } else {
      out += text[at];
    }
  }
  return out;
}

class TextReader {
 public:
  explicit TextReader(std::string_view text) : text_(text) {}

  TypedText read() && {
    while (at_ < text_.size()) {
      if (at_ == here_begin_) {
        at_ = here_end_;
        continue;
      }
      const auto end = std::min(text_.find('\n', at_), text_.size());
      const auto line = text_.substr(at_, end - at_);
      const auto indent = std::min(line.find_first_not_of(line_blanks), line.size());
      if (!takes(line.substr(indent))) {
        at_ = end + 1;
        continue;
      }
      at_ += indent + command_in(line.substr(indent)).value_or(0);
      command();
    }
    if (pause_ > Duration::zero())
      done_.commands.push_back({.offset = text_.size(), .pause = pause_});
    return std::move(done_);
  }

 private:
  /// Whether the line begins a command; what it is otherwise is dealt with.
  bool takes(std::string_view line) {
    const auto begin = command_in(line);
    if (trimmed_value(line).empty()) return false;
    if (trimmed_value(line) == "^C") {
      is_typing_ = false;
      return false;
    }
    if (is_typing_ && !(begin && leaves_producer(line, *begin))) {
      if (!line.starts_with('#')) type(line);
      return false;
    }
    if (line.starts_with('#')) return false;
    if (begin) {
      has_prompt_ = has_prompt_ || *begin > 0;
      return true;
    }
    if (has_prompt_) {
      done_.notices.push_back(
          {at_, Phrase("skipped, because it is not a command: {}", shortened(line))});
    } else {
      done_.problems.push_back({at_, Phrase("expected a command such as \"kafka-topics.sh --list "
                                            "--bootstrap-server localhost:9092\", found {}",
                                            shortened(line))});
    }
    return false;
  }

  static std::string shortened(std::string_view line) {
    constexpr std::size_t enough = 40;
    const auto text = trimmed_value(line);
    return format("\"{}{}\"", text.substr(0, enough), text.size() > enough ? "..." : "");
  }

  /// What is typed into a producer may be anything; a command has a prompt or options.
  static bool leaves_producer(std::string_view line, std::size_t begin) {
    const auto word = first_word(line.substr(begin));
    return (begin > 0 && !line.starts_with('>')) ||
           ((is_tool(word) || is_one_of(carriers, word)) &&
            line.find(" --") != std::string_view::npos) ||
           (word == "sleep" && pause_of(trimmed_value(line.substr(begin + word.size()))));
  }

  void type(std::string_view line) {
    if (line.ends_with('\r')) line.remove_suffix(1);
    if (line.starts_with('>')) line.remove_prefix(1);
    if (line.starts_with(' ')) line.remove_prefix(1);
    done_.commands.back().input.emplace_back(line);
  }

  void command() {
    const auto begin = at_;
    const auto line = text_.substr(at_, std::min(text_.find('\n', at_), text_.size()) - at_);
    const bool is_windows = first_word(line).find('\\') != std::string_view::npos ||
                            line.find(".bat ") != std::string_view::npos ||
                            trimmed_value(line).ends_with(" ^");
    auto read = read_shell_command(text_, at_, is_windows ? Shell::windows : Shell::posix);
    at_ = read.end;
    const bool was_piped = std::exchange(is_piped_, read.ending == "|");
    if (read.words.empty()) return;
    const auto& first = read.words.front().text;
    const auto tool = is_tool(first) || calls_platform(read.words) ? read.words.begin()
                      : is_one_of(carriers, first)                 ? carried_tool(read.words)
                                                                   : read.words.end();
    if (tool != read.words.end()) {
      // The tool's folder does not matter, so it may be $KAFKA_HOME.
      const auto options = tool + 1 == read.words.end() ? read.end : (tool + 1)->offset;
      for (auto& problem : read.problems) {
        const bool is_in_folder = problem.offset >= tool->offset && problem.offset < options &&
                                  text_[problem.offset] == '$';
        if (!is_in_folder && !is_one_of(starters, tool_name(tool->text)))
          done_.problems.push_back(std::move(problem));
      }
      read.words.erase(read.words.begin(), tool);
      add(std::move(read), begin);
    } else if (is_one_of(writers, first) && !was_piped) {
      write(read);
    } else {
      done_.notices.push_back({begin, Phrase("skipped: \"{}\" does nothing here", first)});
    }
  }

  /// Whether it is curl, and asks a worker or a schema registry: others fetch a download.
  static bool calls_platform(const std::vector<ShellWord>& words) {
    constexpr std::array<std::string_view, 4> signs{":8083", ":8081", "/connector", "/subjects"};
    return words.front().text == "curl" && std::ranges::any_of(words, [&](const ShellWord& word) {
             return !word.text.ends_with(".jar") && !word.text.ends_with("gz") &&
                    !word.text.ends_with(".zip") && std::ranges::any_of(signs, [&](auto sign) {
                      return word.text.find(sign) != std::string::npos;
                    });
           });
  }

  /// Containers have such names too, but options stand behind the tool alone.
  static std::vector<ShellWord>::iterator carried_tool(std::vector<ShellWord>& words) {
    for (auto word = words.begin(); word != words.end(); ++word) {
      const auto next = word + 1;
      if (is_tool(word->text) &&
          (next == words.end() || (next->text.starts_with('-') && next->text != "--")))
        return word;
    }
    return words.end();
  }

  void add(ShellCommand read, std::size_t begin) {
    const auto name = tool_name(read.words.front().text);
    if (is_one_of(starters, name)) {
      done_.notices.push_back(
          {begin, Phrase("skipped: the server that {} starts is already running", name)});
      return;
    }
    TypedCommand command{.tool = name, .offset = read.words.front().offset};
    command.shown = shown(command.offset, read);
    command.words.assign(read.words.begin() + 1, read.words.end());
    command.pause = std::exchange(pause_, {});
    command.files = files_;
    auto input = std::exchange(piped_, std::nullopt);
    for (const auto& redirection : read.redirections) {
      if (auto text = redirected(redirection)) input = std::move(text);
    }
    if (read.ending == "&") {
      done_.problems.push_back(
          {read.end - 1,
           Phrase("nothing runs in the background: give it a [[workload]] of its own")});
    }
    is_typing_ = name == "kafka-console-producer" && !input;
    if (input) command.input = lines_of(*input);
    done_.commands.push_back(std::move(command));
  }

  /// What the command reads instead of what is typed.
  std::optional<std::string> redirected(const Redirection& redirection) {
    const auto& [sign, target] = redirection;
    if (sign == "<<<") return target.text + "\n";
    if (sign.starts_with("<<")) return here_document(target.text);
    if (sign != "<") {
      if (sign.starts_with('>'))
        done_.notices.push_back(
            {target.offset, Phrase("output is not redirected: it appears in the timeline")});
      return std::nullopt;
    }
    if (const auto found = files_.find(target.text); found != files_.end()) return found->second;
    done_.problems.push_back({target.offset, no_such_file(target.text)});
    return std::nullopt;
  }

  /// The lines below this one up to `end`.
  std::string here_document(std::string_view end) {
    here_begin_ = std::min(text_.find('\n', at_ == 0 ? 0 : at_ - 1), text_.size() - 1) + 1;
    std::string body;
    for (here_end_ = here_begin_; here_end_ < text_.size();) {
      const auto line_end = std::min(text_.find('\n', here_end_), text_.size());
      const auto line = text_.substr(here_end_, line_end - here_end_);
      here_end_ = std::min(line_end + 1, text_.size());
      if (trimmed_value(line) == end) break;
      body += format("{}\n", line);
    }
    return body;
  }

  /// echo, printf, cat, sleep.
  void write(const ShellCommand& read) {
    const auto& name = read.words.front().text;
    std::vector<std::string> words;
    for (std::size_t at = 1; at < read.words.size(); ++at) words.push_back(read.words[at].text);
    if (name == "sleep") {
      is_typing_ = false;
      const auto pause = pause_of(words.empty() ? "" : words.front());
      if (!pause)
        done_.problems.push_back(
            {read.words.front().offset, Phrase("expected a time, as in \"sleep 5\"")});
      pause_ += pause.value_or(Duration::zero());
      return;
    }
    const bool has_escapes = name == "printf" || (!words.empty() && words.front() == "-e");
    if (!words.empty() && words.front() == "-e") words.erase(words.begin());
    auto text = name == "cat" ? contents_of(read) : joined(words, " ");
    if (has_escapes) text = with_escapes(text);
    if (name == "echo") text += '\n';
    if (read.ending == "|") piped_ = text;
    for (const auto& [sign, target] : read.redirections) {
      if (sign == "<<" || sign == "<<-") {
        text = here_document(target.text);
        if (read.ending == "|") piped_ = text;
      }
    }
    for (const auto& [sign, target] : read.redirections) {
      if (sign == ">") files_[target.text] = text;
      if (sign == ">>") files_[target.text] += text;
    }
  }

  std::string contents_of(const ShellCommand& read) {
    std::string text;
    for (std::size_t at = 1; at < read.words.size(); ++at) {
      const auto found = files_.find(read.words[at].text);
      if (found != files_.end()) {
        text += found->second;
      } else {
        done_.problems.push_back({read.words[at].offset, no_such_file(read.words[at].text)});
      }
    }
    return text;
  }

  /// As it was typed, on one line.
  std::string shown(std::size_t begin, const ShellCommand& read) const {
    const auto end = read.end - std::min(read.end, read.ending.size());
    std::string line;
    for (const char c : text_.substr(begin, end - begin)) {
      if (c == '\n') {
        while (!line.empty() && std::string_view(" \t\r\\^").find(line.back()) != line.npos)
          line.pop_back();
        line += ' ';
      } else if (!(line.ends_with(' ') && (c == ' ' || c == '\t'))) {
        line += c;
      }
    }
    return std::string(trimmed_value(line));
  }

  std::string_view text_;
  std::size_t at_ = 0;
  TypedText done_;
  Duration pause_{};
  std::map<std::string, std::string> files_;
  std::optional<std::string> piped_;  // what is written into the next command
  bool is_piped_ = false;             // the next command reads what this one prints
  bool is_typing_ = false;            // into the last command
  bool has_prompt_ = false;           // so lines without one are what was printed
  std::size_t here_begin_ = std::string_view::npos;
  std::size_t here_end_ = 0;
};

}  // namespace

Phrase no_such_file(const std::string& name) {
  return Phrase("there is no file {}: write it first, with cat > {} <<EOF", name, name);
}

TypedText read_commands(std::string_view text) { return TextReader(text).read(); }

}  // namespace logquake::kafka::tools
