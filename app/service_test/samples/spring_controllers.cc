// Requests for the routes of Spring's controllers, by way of an OpenAPI document that is made of their text.
// Source: Spring Framework Reference, "Annotated Controllers".
#include <algorithm>
#include <filesystem>
#include <set>

#include "app/service_test/samples/java_classes.h"
#include "app/service_test/samples/readers.h"
#include "app/service_test/samples/requests.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test::samples {
namespace {

namespace fs = std::filesystem;

/// Relative to `root`, and in order. Below src/main any name may be that of a package.
std::set<std::string> jvm_source_paths(const fs::path& root) {
  constexpr std::size_t most_entries = 50'000;  // chosen: a repository of many services
  constexpr int deepest = 20;
  std::set<std::string> paths;
  std::error_code error;
  std::size_t entries = 0;
  for (fs::recursive_directory_iterator
           entry(root, fs::directory_options::skip_permission_denied, error),
       end;
       !error && entry != end && ++entries < most_entries; entry.increment(error)) {
    const auto path = entry->path().lexically_relative(root).string();
    if (has_match(path, R"((^|/)src/main/)")) {
      if (has_match(path, R"(\.(java|kt)$)")) paths.insert(path);
    } else if (has_match(
                   path,
                   R"((^|/)(\.[^/]*|node_modules|venv|vendor|build|target|out|store|src/test)$)")) {
      entry.disable_recursion_pending();
    }
    if (entry.depth() == deepest) entry.disable_recursion_pending();
  }
  return paths;
}

/// Of the module's application.properties or application.yml, without a ${VARIABLE:…} around it.
std::string spring_setting(const ExampleFile& source, const std::string& name) {
  const auto resources = captured(source.name, "^(.*?src/main/)") + "resources/application.";
  std::string value;
  if (const auto text = source.read(resources + "properties"))
    value = captured(*text, format(R"((?m)^\Q{}\E *[=:] *(.*\S))", name));
  for (const auto* ending : {"yml", "yaml"}) {
    const auto text = source.read(resources + ending);
    if (!text || !value.empty()) continue;
    auto node = json_or_yaml(*text);
    for (const auto& step : all_matches(name, "[^.]+")) node = Json(member(node, step.groups[0]));
    value = plain(node);
  }
  return captured(value, R"(^(?|\$\{[^:]*:?(.*)\}|(.*))$)");
}

/// The first path in the arguments of a mapping. A constant of the same file is looked up.
std::string mapped_path(const std::string& arguments, const std::string& source) {
  const auto value = captured(
      arguments, R"((?:^\(|\b(?:value|path) *=)\s*[{\[]?\s*("[^"]*"|[A-Z][\w.]*+(?!\s*=)))");
  const auto path = value.starts_with('"') || value.empty()
                        ? captured(value, R"re("(.*)")re")
                        : captured(source, format(R"re(\b\Q{}\E *= *"([^"]*)")re",
                                                  value.substr(value.rfind('.') + 1)));
  const auto plain = rewritten(path, R"(\{(\w+):[^/]*\})", [](const Regex::Match& match) {
    return "{" + match.groups[1] + "}";
  });
  return plain.empty() || plain.starts_with('/') ? plain : "/" + plain;
}

Json operation_of(const std::vector<JavaVariable>& parameters, const std::string& path,
                  JavaClasses& classes) {
  Json operation = Json::Object();
  Json::Array others;
  for (const auto& each : parameters) {
    const auto kind =
        captured(each.annotations, R"(@(RequestBody|PathVariable|RequestParam|RequestHeader)\b)");
    if (kind.empty()) continue;
    const auto schema = classes.schema_of(each, path);
    if (kind == "RequestBody") {
      const Json media = Json::Object{{"schema", schema}};
      const Json content =
          Json::Object{{each.type == "String" ? "text/plain" : "application/json", media}};
      operation.set("requestBody", Json::Object{{"content", content}});
      continue;
    }
    const auto name = captured(each.annotations,
                               format(R"re({}\((?:[^)]*\b(?:value|name) *= *)?"([^"]+)")re", kind));
    others.emplace_back(
        Json::Object{{"in", kind == "PathVariable"   ? "path"
                            : kind == "RequestParam" ? "query"
                                                     : "header"},
                     {"name", name.empty() ? each.name : name},
                     {"required", !has_match(each.annotations, "required *= *false|defaultValue")},
                     {"schema", schema}});
  }
  operation.set("parameters", std::move(others));
  return operation;
}

/// Each mapping is a document of its own, so that its sample can name its line.
void read_controller(ExampleFile& file, JavaClasses& classes, std::vector<Sample>& all) {
  const auto& text = file.text;
  const auto declared = all_matches(text, R"((?<![.:\w])class\s+[A-Z])");
  auto prefix = spring_setting(file, "server.servlet.context-path");
  const auto port = parse_number<std::uint16_t>(spring_setting(file, "server.port")).value_or(8080);
  for (const auto& match : all_matches(text, R"(@(Post|Put|Patch|Delete|Request)Mapping\b\s*)")) {
    if (declared.empty() || !file.budget.spend(text.size())) return;
    const auto end =
        text.substr(match.end, 1) == "(" ? behind_brackets(text, match.end) : match.end;
    const auto arguments = text.substr(match.end, end - match.end);
    if (prefix.ends_with('/')) prefix.pop_back();
    if (match.begin < declared.front().begin) {
      prefix += mapped_path(arguments, text);
      continue;
    }
    const auto method = lower_case(match.groups[1] == "Request"
                                       ? captured(arguments, R"(\b(POST|PUT|PATCH|DELETE)\b)")
                                       : match.groups[1]);
    // The first bracket that belongs to no annotation.
    auto open = text.find('(', end);
    while (open != std::string::npos && has_match(text.substr(end, open - end), R"(@[\w.]+\s*$)"))
      open = text.find('(', behind_brackets(text, open));
    if (method.empty() || open == std::string::npos) continue;
    const auto parameters =
        java_parameters(text.substr(open + 1, behind_brackets(text, open) - open - 2));
    const Json item = Json::Object{{method, operation_of(parameters, file.name, classes)}};
    const Json document =
        Json::Object{{"openapi", "3"},
                     {"paths", Json::Object{{prefix + mapped_path(arguments, text), item}}},
                     {"components", Json::Object{{"schemas", classes.components()}}}};
    for (auto& sample : api_samples(document, file.origin_at(match.begin), nullptr)) {
      sample.port = port;
      all.push_back(std::move(sample));
    }
  }
}

}  // namespace

void read_spring_controllers(const std::string& root, FoundSamples& found) {
  constexpr std::size_t most_routes = 200;  // chosen: far more than a test can try
  ExampleFile project{.folder = root, .root = root};
  std::vector<ExampleFile> sources;
  for (const auto& path : jvm_source_paths(root)) {
    if (project.budget.left < 0) {
      found.skipped.push_back(
          path + ": the search for controllers ends here, because the project is too large");
      break;
    }
    if (const auto text = project.read(path))
      sources.push_back(
          {.name = path, .text = without_java_comments(*text), .folder = root, .root = root});
  }
  const auto is_controller = [](const ExampleFile& each) {
    return has_match(each.text, R"(@(Rest)?Controller\b)");
  };
  if (std::ranges::none_of(sources, is_controller)) return;
  JavaClasses classes;
  for (const auto& source : sources) classes.add(source.name, source.text);
  for (auto& source : sources) {
    if (found.from_code.size() < most_routes && is_controller(source))
      read_controller(source, classes, found.from_code);
  }
  sort_by_stage(found.from_code);
}

}  // namespace logquake::scenario::service_test::samples
