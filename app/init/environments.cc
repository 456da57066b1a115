#include "app/init/environments.h"

#include <algorithm>
#include <span>

#include "app/init/development.h"
#include "harness/document/patterns.h"
#include "importers/deployment/strimzi.h"
#include "importers/importers.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::init {
namespace {

using config::captured;
using config::has_match;
using config::Role;
using FileFormat = config::ConfigFile::Format;

std::string folder_of(const std::string& name) { return captured(name, "(.*/)"); }

void count_brokers(Deployment& deployment, const Project& project) {
  Problems ignored("");
  auto symbols = variables_of(deployment, project);
  const auto cluster = cluster_in(deployment.file, symbols, ignored);
  deployment.has_cluster = cluster.has_cluster;
  deployment.version = cluster.version;
  deployment.brokers = number_value<int>(cluster.brokers.value).value_or(0);
}

bool add_overlay(Deployment& base, const Deployment& later, const Project& project) {
  Problems problems("");
  if (!base.file.overlay(later.file, variables_of(base, project).environment, problems) ||
      !problems.empty())
    return false;
  base.parts.push_back(later.parts.front());
  count_brokers(base, project);
  return true;
}

/// docker-compose.prod.yml and values-prod.yaml change the file beside them.
bool is_variant_of(const Deployment& later, const Deployment& base) {
  if (folder_of(base.name) != folder_of(later.name) || base.name == later.name) return false;
  if (base.file.format == FileFormat::other_yaml)
    return config::base_name(base.name).starts_with("values.y") &&
           has_match(later.name, "values[^/]*$");
  const auto brokers = with_role(base.file.services, Role::broker);
  return base.file.format == FileFormat::compose && !brokers.front().image.empty() &&
         std::ranges::any_of(later.file.services, [&](const auto& each) {
           return each.image.empty() &&
                  std::ranges::count(brokers, each.name, &config::ComposeService::name) > 0;
         });
}

/// Node pools, further brokers, ZooKeeper and descriptions may each have a file of their own.
bool completes(const Deployment& other, const Deployment& base) {
  if (other.name == base.name || other.file.format != base.file.format ||
      other.parts.front() != other.name || base.parts.front() != base.name)
    return false;
  const bool is_beside = folder_of(base.name) == folder_of(other.name);
  if (base.file.format != FileFormat::kubernetes)
    return is_beside && base.file.format == FileFormat::described;
  if (!resources_of(base.file.documents, "Kafka").empty())
    return (is_beside || base.brokers == 0) &&
           !resources_of(other.file.documents, "KafkaNodePool").empty();
  const auto stem = [](const Deployment& each) { return captured(each.name, R"(^(.*?)\d+\D*$)"); };
  return is_beside &&
         (other.has_cluster ? !stem(base).empty() && stem(base) == stem(other)
                            : has_match(other.file.text.text,
                                        R"(image:.*zookeeper|KAFKA_\w*(LISTENERS|FACTOR):)"));
}

/// One for each folder that uses the file's module, and each .tfvars there.
std::vector<Deployment> terraform_variants(const Deployment& base, const Project& project) {
  std::set<std::string> roots;
  for (const auto* file : project.find(R"(\.tf$)")) {
    for (const auto& source :
         config::all_matches(file->text.text, R"re(source\s*=\s*"(\.[^"]*))re")) {
      if (config::path_beside(file->name, source.groups[1] + "/" + config::base_name(base.name)) ==
          base.name)
        roots.insert(folder_of(file->name));
    }
  }
  if (roots.empty()) roots.insert(folder_of(base.name));
  std::vector<Deployment> variants;
  for (const auto& root : roots) {
    auto used = base;
    const bool is_module = root != folder_of(base.name);
    if (is_module && !root.empty()) used.name = root + " + " + base.name;
    for (const auto* file : project.find(R"((\.tf|(terraform|\.auto)\.tfvars)$)",
                                         R"((?m)^(module|variable|locals|\w+ *=))")) {
      if (is_module && folder_of(file->name) == root) used.variables.push_back(file->name);
    }
    variants.push_back(used);
    for (const auto* file : project.find(R"(\.tfvars$)")) {
      if (!file->name.starts_with(root) || file->name == root + "terraform.tfvars" ||
          file->name.ends_with(".auto.tfvars"))
        continue;
      variants.emplace_back(used).name += " + " + file->name;
      variants.back().variables.push_back(file->name);
    }
  }
  return variants;
}

std::vector<Deployment> combined(const Project& project) {
  constexpr std::size_t most_combined = 60;  // each is compared with all files
  std::vector<Deployment> all;
  std::set<std::string> absorbed;
  std::size_t clusters = 0;
  for (auto base : project.deployments) {
    if (base.file.format == FileFormat::source && ++clusters <= most_combined) {
      for (auto& variant : terraform_variants(base, project))
        count_brokers(all.emplace_back(std::move(variant)), project);
      continue;
    }
    std::vector<Deployment> variants;
    const bool is_combined =
        base.has_cluster && !absorbed.contains(base.name) && ++clusters <= most_combined;
    for (const auto& other :
         is_combined ? std::span(project.deployments) : std::span<const Deployment>()) {
      const bool is_included = other.name != base.name && !other.file.at.file.empty() &&
                               std::ranges::any_of(base.file.services, [&](const auto& each) {
                                 return each.at.file == other.file.at.file;
                               });
      if (is_included || (completes(other, base) && add_overlay(base, other, project))) {
        absorbed.insert(other.name);
      } else if (is_variant_of(other, base)) {
        auto variant = base;
        variant.name += " + " + other.name;
        if (!add_overlay(variant, other, project)) continue;
        absorbed.insert(other.name);
        variants.push_back(std::move(variant));
      }
    }
    all.push_back(std::move(base));
    std::ranges::move(variants, std::back_inserter(all));
  }
  std::erase_if(all, [&](const Deployment& each) {
    return absorbed.contains(each.name) || absorbed.contains(each.parts.front());
  });
  return all;
}

void report_unread_clusters(const Project& project, Draft& draft) {
  for (
      const auto* file : project.find(
          R"(\.tf$)",
          R"re(resource\s+"(?!confluent)\w*(_kafka|kafka_cluster|msk_serverless_cluster)"|chart\s*=\s*"[^"]*kafka")re")) {
    draft.skipped(file->name +
                  ": of Terraform's clusters, only provisioned MSK and Confluent Cloud are read");
  }
  for (const auto& each : project.deployments) {
    if (each.file.format == FileFormat::other_yaml && !each.has_cluster &&
        has_match(each.file.text.text, "(?is)kafka.*(replication.?factor|insync)"))
      draft.skipped(each.name + ": not the values of a known Kafka chart");
  }
}

std::set<std::string> spring_profiles(const Project& project) {
  std::set<std::string> profiles;
  for (const auto* file : project.find(R"((^|/)application[^/]*\.(ya?ml|properties)$)", "kafka")) {
    if (is_test_file(file->name)) continue;
    profiles.insert(captured(file->name, R"(application-([^/]+)\.\w+$)"));
    for (const auto& match :
         config::all_matches(file->text.text, R"re(on-profile *[:=] *["']?([\w-]+))re"))
      profiles.insert(match.groups[1]);
  }
  profiles.erase("");
  return profiles;
}

}  // namespace

config::Symbols variables_of(const Deployment& deployment, const Project& project) {
  config::Symbols symbols;
  for (const auto& name : deployment.variables) {
    const auto file = std::ranges::find(project.files, name, &ProjectFile::name);
    if (file == project.files.end()) continue;
    if (config::is_source_file(name))
      symbols.add_code(file->text, name);
    else
      symbols.environment.merge(config::keys_of(file->text));
  }
  return symbols;
}

void choose_environment(const std::string& wanted, Project& project, Draft& draft) {
  auto& all = project.deployments;
  for (auto& each : all) count_brokers(each, project);
  // A chart with a cluster template of its own gives its values another meaning.
  std::set<std::string> charts;
  for (const auto& each : all) {
    if (each.has_cluster && has_match(each.name, R"((^|/)(templates/|Chart\.))"))
      charts.insert(captured(each.name, R"((.*)(?:templates/|Chart\.))"));
  }
  std::erase_if(all, [&](const Deployment& each) {
    return each.file.format == FileFormat::other_yaml && charts.contains(folder_of(each.name));
  });
  all = combined(project);
  for (auto& each : all) each.is_development = is_for_development(each, project);
  std::ranges::stable_sort(all, std::greater<>(), [](const Deployment& each) {
    if (!each.has_cluster)
      return std::tuple(false, !is_test_file(each.name), false, false, false, 0, false);
    return std::tuple(true, !is_test_file(each.name), !each.is_development,
                      each.file.format == FileFormat::described, has_production_name(each.name),
                      each.brokers == 0 && each.file.format != FileFormat::kubernetes
                          ? 3
                          : std::min(each.brokers, 3),
                      each.brokers > 1 ? each.file.format != FileFormat::compose
                                       : each.file.format == FileFormat::compose);
  });

  report_unread_clusters(project, draft);

  const auto profiles = spring_profiles(project);
  std::vector<std::string> names(profiles.begin(), profiles.end());
  for (const auto& each : all) {
    if (each.has_cluster) names.push_back(each.name);
  }
  for (const auto& name : list_value(wanted)) {
    const auto fits = [&](const Deployment& each) {
      return each.has_cluster && each.name.find(name) != std::string::npos;
    };
    if (has_match(name, server_properties_files) &&
        std::ranges::count(project.files, name, &ProjectFile::name) > 0)
      project.server_properties = name;
    else if (profiles.contains(name))
      project.profile = name;
    else if (std::ranges::none_of(all, fits))
      return draft.fail(format("--environment: expected {}, found \"{}\"",
                               names.empty() ? "none in this project" : "one of " + joined(names),
                               name));
    prefer(all, fits);
    prefer(all, [&](const Deployment& each) { return each.has_cluster && each.name == name; });
    // The profile "docker" does not mean docker-compose.yml.
    if (!all.empty() && fits(all.front()) &&
        (!profiles.contains(name) || has_development_name(name)))
      all.front().is_development = false;
  }
  for (const auto& each : all) {
    if (each.has_cluster && names.size() > 1)
      draft.list_environment(
          format("{}: {} broker{}{}", each.name,
                 each.brokers == 0 ? "an unknown number of" : std::to_string(each.brokers),
                 each.brokers == 1 ? "" : "s",
                 each.is_development   ? " (development)"
                 : &each == all.data() ? " (taken)"
                                       : ""));
  }
  if (!profiles.empty())
    draft.list_environment(
        format("Spring profiles: {} (taken: {})", joined({profiles.begin(), profiles.end()}),
               project.profile.empty() ? "those that your files activate" : project.profile));

  if (all.empty()) return;
  const auto chosen = all.front().name;
  prefer(all, [&](const auto& each) { return each.name == chosen; });
  prefer(project.files, [&](const auto& each) { return each.name.starts_with(folder_of(chosen)); });
  prefer(project.files,
         [&](const auto& each) { return each.name == chosen && each.part != each.name; });
  prefer(project.files, [](const auto& each) { return !is_test_file(each.name); });
}

}  // namespace logquake::scenario::init
