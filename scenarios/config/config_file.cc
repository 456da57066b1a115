#include "scenarios/config/config_file.h"

#include <algorithm>
#include <set>
#include <utility>

#include "scenarios/config/embedded_connectors.h"
#include "scenarios/config/patterns.h"
#include "scenarios/config/spring.h"
#include "scenarios/config/strimzi.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario::config {
namespace {

/// Blanks the Markdown fence around a pasted text; line numbers stay.
void remove_fence(std::string& text) {
  if (!trimmed_value(text).starts_with("```")) return;
  const auto fences = all_matches(text, "(?m)^[ \t]*```.*");
  if (fences.size() != 2 || !trimmed_value(text).ends_with("```")) return;
  for (const auto& fence : fences)
    text.replace(fence.begin, fence.end - fence.begin, fence.end - fence.begin, ' ');
}

}  // namespace

ConfigFile::ConfigFile(PlacedText written, Problems& problems)
    : text(std::move(written)), at(location_in(text)) {
  remove_fence(text.text);
  if (has_match(at.file, R"((?i)\.(sql|md|sh|py)$)")) return;
  const bool is_deployment =
      has_match(text.text, R"((?m)^[ {]*"?(services"?:\s*($|[{#])|apiVersion"?:))");
  if (is_spring(text) && (!is_deployment || base_name(at.file).starts_with("application"))) {
    format = Format::spring;
    return;
  }
  if (!is_deployment && !has_match(at.file, R"((?i)\.ya?ml$)")) return;
  auto parsed = parse_yaml(text, problems);
  if (!parsed) format = Format::broken;
  if (!parsed || parsed->empty()) return;
  documents = std::move(*parsed);
  const auto& root = documents.front();
  if (!root["kind"].is_null()) {
    format = Format::kubernetes;
  } else if (is_compose(root)) {
    format = Format::compose;
    services = read_compose(root, problems);
    if (documents.size() > 1)
      documents[1].at.fail(problems, "expected one YAML document in a compose file");
  } else if (root.is_map() && std::ranges::any_of(root.children, [](const auto& each) {
               return !each.children.empty();
             })) {
    format = Format::other_yaml;
  } else if (root.is_map()) {
    text = as_properties(flattened(root));
  }
}

std::string ConfigFile::description() const {
  if (format == Format::compose) return "a compose file";
  if (format == Format::spring) return "a Spring configuration file";
  if (format == Format::kubernetes) return "a Kubernetes " + documents.front()["kind"].text;
  return format == Format::native ? "none" : "YAML of another kind";
}

std::vector<Settings> ConfigFile::connectors(Problems& problems) const {
  std::vector<Settings> found;
  for (const auto& resource : resources_of(documents, "KafkaConnector"))
    found.push_back(strimzi_connector_settings(resource, problems));
  if (found.empty()) found = embedded_connectors(text, problems);
  if (found.empty() && format == Format::native &&
      has_match(text.text, R"((?m)^\s*connector\.class\s*[=:])") &&
      !has_match(at.file, R"(\.(sh|md)$)"))
    found.push_back(parse_settings(text));
  if (found.empty()) found = embedded_properties(text);
  std::set<std::string> names;
  for (std::size_t index = 0; found.size() > 1 && index < found.size(); ++index) {
    auto name = found[index].value("name", "connector");
    if (!names.insert(name).second) name += "-" + std::to_string(index + 1);
    found[index].set({"name", name, at});
  }
  return found;
}

}  // namespace logquake::scenario::config
