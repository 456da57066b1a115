#include "app/init/rendered.h"

#include <algorithm>
#include <array>
#include <filesystem>

#include "app/init/tool_output.h"
#include "harness/document/patterns.h"
#include "harness/run/replay_command.h"
#include "reports/secrets/hidden_passwords.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::init {
namespace {

using config::has_match;

/// Kustomize would download whatever is no local file.
bool has_local_bases_only(const Project& project, const std::string& folder, int& visits_left) {
  const auto own = std::ranges::find_if(project.files, [&](const ProjectFile& each) {
    return each.name == folder + "kustomization.yaml" || each.name == folder + "kustomization.yml";
  });
  if (own == project.files.end() || --visits_left < 0) return false;
  Problems ignored("");
  const auto documents = config::parse_yaml(own->text, ignored);
  if (!documents || documents->size() != 1) return false;
  return std::ranges::all_of(
      config::flattened(documents->front()).all, [&](const config::Setting& field) {
        if (has_match(field.name, R"(\.(literals|patch)$)")) return true;
        if (has_match(field.value, "://") ||
            has_match(field.name, "(?i)^(helm|generators|transformers|validators)"))
          return false;
        return !has_match(field.name, "(?i)^(resources|bases|components)") ||
               std::ranges::all_of(list_value(field.value), [&](const std::string& name) {
                 const auto inner = config::path_beside(own->name, name + "/");
                 return !has_match(name, R"((?i)[:@]|^github\.com)") &&
                        (std::ranges::count(project.files, config::path_beside(own->name, name),
                                            &ProjectFile::name) > 0 ||
                         has_local_bases_only(project, inner == "." ? "" : inner, visits_left));
               });
      });
}

/// The scenario gets a copy of these, so Secrets and other applications stay out.
void add_resources(const std::string& name, const std::string& output, Project& project) {
  std::string cluster;
  std::string workers;
  for (const auto& match : config::all_matches(output, R"((?m)(?:^(?!---).*\n)++)")) {
    const auto document = report::Secrets().hide(match.groups[0]);
    const auto kind = config::captured(document, R"((?m)^kind: *(\w+))");
    if (kind == "KafkaConnector") project.files.push_back({name, {document, {1, 1}}, document});
    if (kind == "KafkaConnect") workers = document;
    if (has_match(kind, "^Kafka(NodePool|Topic)?$") ||
        (has_match(kind, "StatefulSet|Deployment") &&
         has_match(document, R"(name: KAFKA_(CFG_)?(ADVERTISED_)?LISTENERS)")))
      cluster += "---\n" + document;
  }
  for (const auto& text : {workers, cluster}) {
    Problems ignored("");
    if (!text.empty())
      project.deployments.insert(project.deployments.begin(),
                                 {name, config::ConfigFile({text, {1, 1}}, ignored), {text}});
  }
}

void render_chart(const std::string& folder, const std::string& chart, Project& project,
                  Draft& draft) {
  const auto is_template = [&](const auto& each) {
    return each.name.starts_with(chart + "templates/");
  };
  std::vector<std::string> unread;
  std::vector<std::string> values{""};
  for (const auto& file : project.files) {
    if (file.name.starts_with(chart) &&
        has_match(file.name.substr(chart.size()), R"(^values[-_./][^/]+\.ya?ml$)") &&
        values.size() < 5)
      values.push_back(file.name);
    if (is_template(file) && has_match(file.text.text, R"(strimzi\.io|KAFKA_\w*LISTENERS)") &&
        std::ranges::count(project.deployments, file.name, &Deployment::name) == 0)
      unread.push_back(file.name);
  }
  // Plain templates are read again for each run, which is better than a copy.
  if (unread.empty() &&
      (values.size() == 1 || std::ranges::none_of(project.deployments, is_template)))
    return;
  for (const auto& file : values) {
    // A schema may refer to a URL.
    const auto output = tool_output(
        format("helm template --skip-schema-validation {} {}", shell_quoted(folder + "/" + chart),
               file.empty() ? "" : "-f " + shell_quoted(folder + "/" + file)));
    if (output.empty()) {
      if (!file.empty() || !unread.empty())
        draft.skipped(format("{}: helm 3.16 or later is not installed, or cannot render the chart",
                             file.empty() ? joined(unread) : file));
      continue;
    }
    std::erase_if(project.deployments, is_template);
    std::erase_if(project.files, is_template);
    add_resources(file.empty() ? chart + "Chart.yaml" : file, output, project);
  }
}

}  // namespace

void add_rendered(const std::string& folder, Project& project, Draft& draft) {
  constexpr std::size_t most = 30;
  if (project.find(R"(\.ya?ml$)", R"(strimzi\.io|name: *KAFKA_\w*LISTENERS)").empty()) return;
  const auto root = std::filesystem::absolute(folder).string();
  std::vector<std::string> names;
  for (const auto* file : project.find(R"((^|/)(Chart|kustomization)\.ya?ml$)"))
    names.push_back(file->name);
  prefer(names, [](const std::string& name) { return has_match(name, "kafka|strimzi|prod"); });
  if (names.size() > most) draft.skipped(format("all but {} Helm charts and kustomizations", most));
  names.resize(std::min(names.size(), most));
  for (const auto& name : names) {
    const auto home = config::captured(name, "(.*/)");
    if (config::base_name(name).starts_with("Chart")) {
      render_chart(root, home, project, draft);
      continue;
    }
    const auto file = std::ranges::find(project.files, name, &ProjectFile::name);
    if (file == project.files.end() ||
        !has_match(file->text.text, "(?m)^(patches|replicas|replacements|components)"))
      continue;
    int visits_left = 100;
    const bool is_local = has_local_bases_only(project, home, visits_left);
    std::string output;
    for (const auto* tool : {"kustomize build", "kubectl kustomize"}) {
      if (is_local && output.empty())
        output = tool_output(format("{} {}", tool, shell_quoted(root + "/" + home)));
    }
    if (output.empty())
      draft.skipped(format("{}: its patches are not applied: {}", name,
                           is_local ? "neither kustomize nor kubectl renders it"
                                    : "it needs plugins, or files from elsewhere"));
    add_resources(name, output, project);
  }
}

}  // namespace logquake::scenario::init
