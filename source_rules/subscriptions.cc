// Selective listeners declare the events that they read.
#include <algorithm>
#include <set>
#include <span>

#include "sim/base/format.h"
#include "source_rules/rules.h"

namespace logquake::source_rules {
namespace {

using TokenRange = std::span<const Token>;

/// What follows the bracket at `open`, up to its closing one.
TokenRange enclosed(TokenRange tokens, std::size_t open, std::string_view closing) {
  auto end = open + 1;
  for (int depth = 1; end < tokens.size(); ++end) {
    if (tokens[end].text == tokens[open].text) ++depth;
    if (tokens[end].text == closing && --depth == 0) break;
  }
  return tokens.subspan(open + 1, end - open - 1);
}

bool has_token(TokenRange tokens, std::string_view text) {
  return std::ranges::count(tokens, text, &Token::text) > 0;
}

/// The body of the function of that name which takes an event. Empty if there is none.
TokenRange body_of(std::string_view name, TokenRange scope) {
  for (std::size_t at = 0; at + 1 < scope.size(); ++at) {
    if (scope[at].text != name || scope[at + 1].text != "(" ||
        !has_token(enclosed(scope, at + 1, ")"), "TraceEvent"))
      continue;
    while (at + 1 < scope.size() && scope[at].text != "{" && scope[at].text != ";") ++at;
    if (scope[at].text == "{") return enclosed(scope, at, "}");
  }
  return {};
}

/// A message inside an event has `as<T>` too, and needs no subscription.
bool is_message(std::string_view name) {
  return name == "request" || name == "response" || name == "body";
}

/// The T of each `as<T>` in `body` and in the functions of `scope` that it calls.
std::vector<Token> reads_of(TokenRange body, TokenRange scope) {
  std::vector<Token> reads;
  std::set<std::string_view> called{"on_fact", "]"};  // those of views, and lambdas
  for (std::vector<TokenRange> bodies{body}; !bodies.empty();) {
    const auto next = bodies.back();
    bodies.pop_back();
    for (std::size_t at = 0; at + 2 < next.size(); ++at) {
      if (next[at].text == "as" && next[at + 1].text == "<" &&
          !(at >= 2 && is_message(next[at - 2].text)))
        reads.push_back(enclosed(next, at + 1, ">").back());
      if (next[at + 1].text == "(" && called.insert(next[at].text).second)
        bodies.push_back(body_of(next[at].text, scope));
    }
  }
  return reads;
}

bool starts_with_subscription(TokenRange body) {
  return body.size() > 3 && body[2].text == "subscribe_to";
}

void check_listener(TokenRange body, TokenRange scope, const std::string& path,
                    Problems& problems) {
  const auto declared = starts_with_subscription(body) ? enclosed(body, 3, ">") : TokenRange();
  for (const auto& read : reads_of(body, scope)) {
    if (!has_token(declared, read.text))
      problems.push_back(
          {path, read.line,
           format("{} is read, but the listener does not begin with event.subscribe_to<{}>()",
                  read.text, read.text)});
  }
}

}  // namespace

Problems check_subscriptions(const Sources& files) {
  Problems problems;
  for (const auto& file : files) {
    if (!file.path.starts_with("scenarios/") || file.path.ends_with("_test.cc")) continue;
    const auto all = tokens_of(file);
    const TokenRange tokens(all);
    for (std::size_t at = 1; at < tokens.size(); ++at) {
      if (tokens[at].text != "{") continue;
      if (tokens[at - 1].text == "SelectiveChecker" || tokens[at - 1].text == "StepChecker" ||
          tokens[at - 1].text == "HazardWatch") {
        const auto members = enclosed(tokens, at, "}");
        check_listener(body_of("on_fact", members), members, file.path, problems);
        at += members.size();
      } else if (starts_with_subscription(tokens.subspan(at + 1))) {
        check_listener(enclosed(tokens, at, "}"), tokens, file.path, problems);
      }
    }
  }
  return problems;
}

}  // namespace logquake::source_rules
