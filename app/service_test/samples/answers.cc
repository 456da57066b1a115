#include "app/service_test/samples/answers.h"

#include <algorithm>
#include <set>

#include "sim/base/ascii.h"
#include "sim/base/format.h"

namespace logquake::scenario::service_test::samples {
namespace {

/// Returns what stands for the value in later samples.
std::string hand_on(Sample& request, const std::string& variable, const std::string& source) {
  const auto name = rewritten(variable, R"(\W+)", [](const Regex::Match&) { return "_"; });
  request.values[name] = source;
  return "${" + name + "}";
}

/// Of the commands that the answer is piped through. Empty if it is not known.
std::string source_behind(const std::vector<ShellCommand>& filters, const std::string& variable) {
  std::string source = "body";
  for (const auto& command : filters) {
    const auto& words = command.words;
    if (words.empty() || words[0] == "tr") continue;
    const auto path = std::find_if(words.begin() + 1, words.end(),
                                   [](const std::string& each) { return !each.starts_with('-'); });
    source = words[0] == "jq" && path != words.end() && source == "body"
                 ? body_source(captured(*path, R"(^(.*?)(?: *// *empty)?$)"))
                 : "";
    // What grep, cut or python take from it is nearly always the id.
    if (source.empty()) return has_match(variable, "(?i)id$") ? "id" : "";
  }
  return source;
}

}  // namespace

std::string body_source(const std::string& path) {
  const auto steps =
      rewritten(captured(path, R"(^\$?(.*?)\.?\*?$)"), R"(\.?\[ *["']?([\w-]+)["']? *\])",
                [](const Regex::Match& match) { return "." + match.groups[1]; });
  return has_match(steps, R"(^(\.[\w-]+)*$)") ? "body" + steps : "";
}

void hand_on_output(ExampleFile& file, const std::string& variable, const ShellPipeline& pipeline,
                    bool has_request) {
  auto& all = file.found.samples;
  auto filters = pipeline.commands;
  auto request = all.rbegin();
  if (!has_request) {
    const auto& first = filters.front();
    const bool is_echo =
        !first.input && has_match(first.words.empty() ? "" : first.words[0], "^(echo|printf)$");
    const auto answer =
        captured(is_echo ? first.words.back() : first.input.value_or(""), R"(^\$\{(\w+)\}$)");
    request = std::find_if(all.rbegin(), all.rend(), [&answer](const Sample& each) {
      return each.values.contains(answer) && each.values.at(answer) == "body";
    });
    if (is_echo) filters.erase(filters.begin());
  } else {
    filters.erase(filters.begin());
  }
  if (request == all.rend() || !request->is_request()) return;
  if (const auto source = source_behind(filters, variable); !source.empty())
    file.variables[variable] = hand_on(*request, variable, source);
}

void hand_on_from_script(ExampleFile& file, const std::string& script) {
  std::string body = R"(response\.body|pm\.response\.json\(\))";
  for (const auto& alias : all_matches(
           script, format(R"((\w+) *= *(?:{}|JSON\.parse\(responseBody\))(?![.\[]))", body)))
    body += "|" + alias.groups[1];
  for (
      const auto& match : all_matches(
          script,
          R"((?m)\.set(?:\w+Variable)?\( *["']([\w.-]+)["'] *, *((?:[^()\n]|\([^()\n]*\))*?) *\))")) {
    const auto& value = match.groups[2];
    const auto header = captured(value, R"(response\.headers\.(?:valueOf|get)\( *["']([\w-]+))");
    const auto field = all_matches(value, format(R"(^(?:{})([.\[].*|)$)", body));
    const auto source = !header.empty() ? "header." + lower_case(header)
                        : field.empty() ? ""
                                        : body_source(field.front().groups[1]);
    if (!source.empty())
      file.variables[match.groups[1]] = hand_on(file.found.samples.back(), match.groups[1], source);
  }
}

std::string with_named_answers(ExampleFile& file, const std::map<std::string, std::size_t>& named,
                               const std::string& text) {
  return rewritten(text, R"(\{\{ *([\w-]+)\.response\.(body|headers)\.?([^{}\s]*) *\}\})",
                   [&](const Regex::Match& match) {
                     const auto request = named.find(match.groups[1]);
                     const auto& path = match.groups[3];
                     const auto source =
                         match.groups[2] == "headers"
                             ? "header." + lower_case(path)
                             : body_source(has_match(path, R"(^\w)") ? "." + path : path);
                     if (request == named.end() || source.empty() || source == "header.")
                       return match.groups[0];
                     const auto field = source.substr(source.find('.') + 1);
                     return hand_on(file.found.samples.at(request->second),
                                    format("{}_{}", match.groups[1], field), source);
                   });
}

void settle_values(ExampleFile& file) {
  std::set<std::string> used;
  std::set<std::string> provided;
  for (auto& sample : file.found.samples) {
    auto text = format("{} {} {}", sample.path, sample.key, sample.body);
    for (auto& [name, value] : sample.headers) {
      const auto token = captured(value, R"(\$\{(\w+)\}$)");
      if (file.unknown == UnknownVariables::are_invented &&
          has_match(name, "authorization|token") && !token.empty() && !provided.contains(token))
        value = replaced(value, "${" + token + "}", "{token}");
      text += " " + value;
    }
    for (const auto& match : all_matches(text, R"(\$\{(\w+)\})")) used.insert(match.groups[1]);
    for (const auto& [name, source] : sample.values) provided.insert(name);
  }
  for (auto& sample : file.found.samples)
    std::erase_if(sample.values, [&used](const auto& each) { return !used.contains(each.first); });
}

}  // namespace logquake::scenario::service_test::samples
