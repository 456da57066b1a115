// Dead code: a function that a header declares and that nobody calls. Only names count, so of two
// functions with one name a dead one stays unseen; what is found is dead.
#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "source_rules/rules.h"

namespace logquake::source_rules {
namespace {

// Words of the language that may stand before a bracket.
constexpr std::array<std::string_view, 16> keywords{
    "alignas", "auto", "bool",     "char",     "const",    "decltype",      "double",   "explicit",
    "float",   "int",  "noexcept", "operator", "requires", "static_assert", "unsigned", "void"};

bool is_lower_name(std::string_view word) {
  return !word.empty() && ((word[0] >= 'a' && word[0] <= 'z') || word[0] == '_');
}

struct Declared {
  std::string_view name;
  int line = 0;
  bool overrides = false;  // somebody else's function, who calls it
};

// Tells the functions that a file declares or defines from the words that it uses.
class Census {
 public:
  explicit Census(const SourceFile& file) : tokens_(tokens_of(file)) {}

  void read() {
    for (; at_ < tokens_.size(); ++at_) step();
  }
  const std::vector<Declared>& declared() const { return declared_; }
  const std::vector<std::string_view>& used() const { return used_; }

 private:
  enum class Opens { body, scope };  // a function, a list of values; a namespace, a class

  // What the statement that is being read has shown so far.
  struct Statement {
    Opens opens = Opens::body;
    bool has_name = false;  // of the function that it declares
    bool has_value = false;
    bool has_bases = false;
  };

  std::string_view text(std::size_t at) const {
    return at < tokens_.size() ? tokens_[at].text : std::string_view();
  }
  bool declares_here() const {
    return std::find(scopes_.begin(), scopes_.end(), Opens::body) == scopes_.end();
  }

  void step() {
    const auto word = text(at_);
    if (word == "{") {
      scopes_.push_back(statement_.opens);
      if (scopes_.back() == Opens::scope) statement_ = {};
    } else if (word == "}") {
      if (!scopes_.empty()) scopes_.pop_back();
      // "a_{1}, b_(2) {": the statement goes on.
      if (text(at_ + 1) != ",") statement_ = {};
    } else if (!declares_here()) {
      used_.push_back(word);
    } else {
      declaration(word);
    }
  }

  void declaration(std::string_view word) {
    if (word == ";") {
      statement_ = {};
    } else if (word == "template") {
      skip_parameters();
    } else if (word == "enum") {
      while (text(at_ + 1) != "{" && text(at_ + 1) != ";" && at_ + 1 < tokens_.size()) ++at_;
    } else if (word == "namespace" || word == "class" || word == "struct" || word == "union" ||
               (word == "extern" && text(at_ + 1) == "{")) {
      if (!statement_.has_name && !statement_.has_value) statement_.opens = Opens::scope;
    } else if (word == "=") {
      statement_.has_value = true;
    } else if (word == ":") {
      const auto before = at_ == 0 ? std::string_view() : text(at_ - 1);
      const bool is_label = before == "public" || before == "private" || before == "protected";
      if (is_label && !statement_.has_bases && text(at_ + 1) != ":") statement_ = {};
      if (statement_.opens == Opens::scope) statement_.has_bases = true;
    } else if (text(at_ + 1) == "(" && !contains(keywords, word)) {
      call_or_name(word);
    } else {
      used_.push_back(word);
    }
  }

  // The first name before a bracket is what the statement declares.
  void call_or_name(std::string_view word) {
    const bool is_first = !statement_.has_name && !statement_.has_value;
    statement_.has_name = true;
    if (!is_first || !is_lower_name(word)) return used_.push_back(word);  // or a constructor
    if (!statement_.has_bases) statement_.opens = Opens::body;
    declared_.push_back({word, tokens_[at_].line, is_override()});
  }

  // "template <class T, int N = size()>"
  void skip_parameters() {
    int depth = 0;
    for (++at_; at_ < tokens_.size(); ++at_) {
      if (text(at_) == "<") ++depth;
      if (text(at_) == ">" && --depth == 0) return;
      used_.push_back(text(at_));
    }
  }

  bool is_override() const {
    int depth = 0;
    for (auto at = at_ + 1; at < tokens_.size(); ++at) {
      if (text(at) == "(") ++depth;
      if (text(at) == ")") --depth;
      if (depth > 0) continue;
      if (text(at) == "override" || text(at) == "final") return true;
      if (text(at) == "{" || text(at) == ";") return false;
    }
    return false;
  }

  std::vector<Token> tokens_;
  std::size_t at_ = 0;
  std::vector<Opens> scopes_;
  Statement statement_;
  std::vector<Declared> declared_;
  std::vector<std::string_view> used_;
};

// The words of macros: tokens_of() leaves them out.
void add_macros(std::string_view text, std::set<std::string_view>& used) {
  const auto is_word = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
  };
  for (auto at = text.find("#define"); at != text.npos; at = text.find("#define", at)) {
    while (at < text.size() && (text[at] != '\n' || text[at - 1] == '\\')) {
      const auto begin = at;
      while (at < text.size() && is_word(text[at])) ++at;
      if (at > begin) {
        used.insert(text.substr(begin, at - begin));
      } else {
        ++at;
      }
    }
  }
}

}  // namespace

Problems check_callers(const Sources& files) {
  struct Place {
    const SourceFile* file;
    int line;
  };
  std::map<std::string_view, Place> declared;
  std::set<std::string_view> used{"showValue"};  // RapidCheck finds it by argument-dependent lookup
  for (const auto& file : files) {
    Census reader(file);
    reader.read();
    used.insert(reader.used().begin(), reader.used().end());
    add_macros(file.text, used);
    // A generator writes a function for each row of its table, for users to call.
    if (!file.path.ends_with(".h") || file.text.starts_with("// Generated ")) continue;
    for (const auto& [name, line, overrides] : reader.declared()) {
      if (!overrides) declared.emplace(name, Place{&file, line});
    }
  }
  Problems problems;
  for (const auto& [name, place] : declared) {
    if (used.contains(name)) continue;
    problems.push_back({place.file->path, place.line,
                        format("nobody calls {}(): remove it, or let a test show what it does for "
                               "users",
                               name)});
  }
  return problems;
}

}  // namespace logquake::source_rules
