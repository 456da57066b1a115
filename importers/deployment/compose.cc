#include "importers/deployment/compose.h"

#include <algorithm>
#include <map>
#include <utility>

#include "harness/document/patterns.h"
#include "importers/damage.h"
#include "importers/deployment/dockerfile.h"
#include "importers/variables.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::config {
namespace {

/// Files of version 1 have their services at the top.
const YamlNode& services_of(const YamlNode& root) {
  return root["services"].is_null() && root["include"].is_null() ? root : root["services"];
}

/// A service while its definitions are merged. `environment` wins over every env_file, whichever
/// file names it.
struct ServiceLayers {
  ComposeService service;
  Settings from_env_files;
};

class ComposeReader {
 public:
  ComposeReader(Settings variables, Problems& problems)
      : problems_(problems), variables_(std::move(variables)) {}

  std::vector<ComposeService> read(const std::vector<YamlNode>& roots,
                                   const ComposeCommand& command) {
    const auto first = file_of(roots.front());
    project_ = command.project_directory.empty() ? first : command.project_directory + "/";
    project_files_ = command.files;
    project_files_.push_back(first);
    set_variables(command);
    add_file(roots.front());
    for (std::size_t at = 1; at < command.files.size(); ++at)
      add_file(load_path(command.files[at], command.at, problems_));
    for (std::size_t at = 1; at < roots.size(); ++at) add_file(roots[at]);
    if (command.files.empty() && first == file_of(roots.back())) add_implied_files(roots.front());
    std::vector<ComposeService> services;
    for (auto& layers : services_) {
      auto& service = layers.service;
      for (const auto& variable : layers.from_env_files.all)
        service.environment.set_default(variable);
      if (!service.launch.context.empty()) apply_dockerfile(service);
      services.push_back(std::move(service));
    }
    return services;
  }

 private:
  void set_variables(const ComposeCommand& command) {
    variables_.merge(command.variables);
    for (const auto& name : command.env_files) {
      if (const auto file = load_env_file(name, command.at, problems_))
        variables_.merge(parse_env_file(*file, variables_));
      variables_.merge(command.variables);
    }
    if (command.env_files.empty()) add_dot_env(project_);
    if (!command.profiles.empty())
      variables_.set({"COMPOSE_PROFILES", joined(command.profiles, ",")});
  }

  void add_dot_env(const std::string& beside) {
    for (const auto& variable : dot_env_beside(beside, variables_, problems_).all)
      variables_.set_default(variable);
  }

  static std::optional<PlacedText> load_env_file(const std::string& path, const Location& from,
                                                 Problems& problems) {
    const auto name = file_or_example(path);
    if (name != path)
      from.leave_out(problems,
                     format("{} is missing; {} is read instead", base_name(path), base_name(name)));
    return load_file(name, from, problems);
  }

  void add_implied_files(const YamlNode& root) {
    const auto file = file_of(root);
    auto names =
        list_value(replaced(replaced(variables_.value("COMPOSE_FILE"), ";", ","), ":", ","));
    if (!names.empty() && base_name(names.front()) == base_name(file)) {
      names.erase(names.begin());
    } else {
      names = {"compose.override.yml", "compose.override.yaml", "docker-compose.override.yml",
               "docker-compose.override.yaml"};
      std::erase_if(names, [&](const auto& name) {
        return !has_match(base_name(file), R"(^(docker-)?compose\.ya?ml$)") ||
               !is_file(path_beside(file, name));
      });
      names.resize(std::min<std::size_t>(names.size(), 1));
    }
    for (const auto& name : names) {
      root.at.notice(problems_, format("{} is applied too, as docker compose does", name),
                     {.is_informative = true});
      if (may_follow(root)) add_file(load(name, root, problems_));
    }
  }

  std::string file_of(const YamlNode& node) const {
    return node.at.file.empty() ? problems_.file() : node.at.file;
  }
  std::string text(const YamlNode& node) const {
    return interpolated({{}, node.text}, variables_).value;
  }
  /// Paths in the files of the command line are relative to the project, wherever those files are.
  std::string base_of(const YamlNode& node) const {
    return contains(project_files_, file_of(node)) ? project_ : file_of(node);
  }
  std::string path(const YamlNode& node) const { return path_beside(base_of(node), text(node)); }

  bool may_follow(const YamlNode& reference) {
    constexpr int most = 200;  // chosen; it also ends cycles
    if (++references_ == most)
      reference.at.fail(
          problems_,
          format("expected fewer than {} uses of include and extends; is there a cycle?", most));
    return references_ < most;
  }

  YamlNode load(const std::string& name, const YamlNode& from, Problems& problems) const {
    return load_path(path_beside(base_of(from), name), from.at, problems);
  }

  static YamlNode load_path(const std::string& path, const Location& from, Problems& problems) {
    const auto file = load_file(path, from, problems);
    const auto documents = file ? parse_yaml(*file, problems) : std::nullopt;
    return documents && !documents->empty() ? documents->front() : YamlNode{};
  }

  void add_file(const YamlNode& root) {
    if (root.is_null()) return;
    const auto outer = variables_;
    if (path_beside(base_of(root), ".") != path_beside(project_, ".")) add_dot_env(file_of(root));
    variables_.set_default({"PWD", "."});
    for (const auto& include : root["include"].as_list()) {
      for (const auto& key : include.children) {
        if (key.key != "path" && key.key != "env_file")
          key.at.fail(problems_,
                      format("include: {} is not supported; expected path or env_file", key.key));
      }
      const auto own = variables_;
      for (const auto& name : include["env_file"].as_list()) {
        if (const auto file = load_file(path(name), name.at, problems_))
          variables_.merge(parse_env_file(*file, variables_));
      }
      variables_.merge(own);
      for (const auto& name : (include.is_map() ? include["path"] : include).as_list()) {
        if (may_follow(name)) add_file(load(text(name), name, problems_));
      }
      variables_ = own;
    }
    for (const auto& node : services_of(root).children) {
      auto found = std::ranges::find_if(
          services_, [&](const auto& each) { return each.service.name == node.key; });
      const auto fresh = [&] {
        return ServiceLayers{{.name = node.key,
                              .at = node.at,
                              .hosts = {node.key},
                              .deferred = Problems(problems_.file())}};
      };
      if (found == services_.end()) found = services_.insert(found, fresh());
      if (node.tag == "!override" || node.tag == "!reset") *found = fresh();
      if (node.tag == "!reset") {
        services_.erase(found);
      } else {
        apply(node, root, *found);
      }
    }
    variables_ = outer;
  }

  void extend(const YamlNode& extends, const YamlNode& root, ServiceLayers& layers) {
    const auto other =
        extends["file"].is_null() ? YamlNode{} : load(text(extends["file"]), extends, problems_);
    const auto& home = extends["file"].is_null() ? root : other;
    const auto name = text(extends.is_map() ? extends["service"] : extends);
    const auto& base = services_of(home)[name];
    if (base.is_null() && !home.is_null())
      extends.at.fail(problems_, format("extends: there is no service \"{}\"", name));
    apply(base, home, layers);
  }

  void apply(const YamlNode& node, const YamlNode& root, ServiceLayers& layers) {
    auto& service = layers.service;
    if (!node["extends"].is_null() && may_follow(node["extends"]))
      extend(node["extends"], root, layers);
    for (const auto& entry : node.children) {
      const auto& key = entry.key;
      const bool replaces = entry.tag == "!override" || entry.tag == "!reset";
      if (replaces) forget(key, layers);
      if (entry.tag == "!reset") {
        if (key == "image") service.image = service.launch.image = "";
        if (key == "command" || key == "entrypoint")
          (key == "command" ? service.command : service.entrypoint) = {};
        if (key == "profiles") service.is_active = true;
        continue;  // its value is ignored
      }
      apply_launch(entry, root, service);
      note_unset(entry, service);
      if (key == "image") {
        service.image = service.launch.image = text(entry);
      } else if (key == "environment") {
        add_variables(entry, service.environment, service.deferred);
      } else if (key == "env_file") {
        for (const auto& file : entry.as_list()) add_env_file(file, layers);
      } else if (key == "command" || key == "entrypoint") {
        (key == "command" ? service.command : service.entrypoint) = command_line(entry);
      } else if (key == "volumes") {
        for (const auto& volume : entry.as_list()) add_volume(volume, service);
      } else if (key == "configs") {
        for (const auto& use : entry.as_list())
          add_config(root["configs"][text(use["source"])], use, service);
      } else if (key == "container_name" || key == "hostname") {
        service.hosts.push_back(text(entry));
      } else if (key == "networks") {
        for (const auto& network : entry.children) {
          for (const auto& alias : network["aliases"].as_list())
            service.hosts.push_back(text(alias));
        }
      } else if (key == "ports") {
        for (const auto& port : entry.as_list()) service.ports.push_back(port_text(port));
      } else if (key == "scale" || key == "deploy") {
        apply_replicas(key == "scale" ? entry : entry["replicas"], service);
      } else if (key == "profiles") {
        const auto enabled = list_value(variables_.value("COMPOSE_PROFILES"));
        service.is_active =
            entry.children.empty() || std::ranges::any_of(entry.children, [&](const auto& each) {
              return contains(enabled, each.text) || contains(enabled, "*");
            });
      } else if (has_match(key, "^(env|[A-Z0-9_]+$)")) {
        entry.at.fail(service.deferred, format("{} is not a key of a compose service; expected "
                                               "variables indented under \"environment\"",
                                               key));
      }
    }
  }

  /// Drops what earlier files gave for a key whose values would otherwise be merged.
  static void forget(const std::string& key, ServiceLayers& layers) {
    auto& service = layers.service;
    auto& launch = service.launch;
    if (key == "environment") service.environment = {};
    if (key == "env_file") layers.from_env_files = {};
    if (key == "ports") service.ports.clear();
    if (key == "expose") launch.expose.clear();
    if (key == "depends_on") launch.depends_on.clear();
    if (key == "scale" || key == "deploy") service.replicas = 1;
    if (key == "command") launch.command = {};
    if (key == "entrypoint") launch.entrypoint = {};
    if (key == "build") {
      launch.context = launch.dockerfile = launch.target = {};
      launch.build_arguments = {};
    }
    if (key != "volumes") return;
    service.mounts.clear();
    launch.binds.clear();
    launch.volumes.clear();
    launch.anonymous_volumes.clear();
  }

  void note_unset(const YamlNode& node, ComposeService& service) const {
    for (const auto& name : unset_variables_in(node.text, variables_))
      service.unset.set_default({name, {}, node.at});
    for (const auto& child : node.children) note_unset(child, service);
  }

  void apply_replicas(const YamlNode& written, ComposeService& service) const {
    if (written.is_null() && written.tag != "!reset") return;
    const auto count = number_value<std::uint8_t>(written.tag == "!reset" ? "1" : text(written));
    service.replicas = count.value_or(1);
    if (!count)
      leave_out_at(written.at, service.deferred,
                   format("service {}: its number of replicas cannot be resolved", service.name));
  }

  void apply_launch(const YamlNode& entry, const YamlNode& root, ComposeService& service) const {
    auto& launch = service.launch;
    const auto& key = entry.key;
    if (key == "build") {
      if (launch.context.empty() || !entry.is_map() || !entry["context"].is_null())
        launch.context = path_beside(base_of(entry),
                                     text(entry.is_map() ? entry["context"] : entry) +
                                         (entry.is_map() && entry["context"].is_null() ? "." : ""));
      if (!entry["dockerfile"].is_null()) launch.dockerfile = text(entry["dockerfile"]);
      if (const auto& lines = entry["dockerfile_inline"]; !lines.is_null()) {
        TextAssembly dockerfile;
        dockerfile.add(text(lines), lines.at);
        launch.dockerfile_inline = dockerfile.text();
      }
      if (!entry["target"].is_null()) launch.target = text(entry["target"]);
      add_variables(entry["args"], launch.build_arguments, service.deferred);
    } else if ((key == "command" || key == "entrypoint") && !entry.is_null()) {
      auto words = shell_words(text(entry));
      for (const auto& word : entry.children) words.push_back(text(word));
      (key == "command" ? launch.command : launch.entrypoint) = std::move(words);
    } else if (key == "working_dir" || key == "restart") {
      (key == "restart" ? launch.restart : launch.working_dir) = text(entry);
    } else if (key == "stop_signal" || key == "stop_grace_period") {
      (key == "stop_signal" ? launch.stop_signal : launch.stop_grace_period) = text(entry);
    } else if (key == "deploy" && !entry["restart_policy"].is_null()) {
      const auto condition = text(entry["restart_policy"]["condition"]);
      launch.restart = condition == "none"         ? "no"
                       : condition == "on-failure" ? condition
                                                   : "always";
    } else if (key == "depends_on" || key == "links") {
      for (const auto& other : entry.children) {
        const auto name = entry.is_map() ? other.key : text(other);
        launch.depends_on[name.substr(0, name.find(':'))] = text(other["condition"]);
      }
    } else if (key == "expose") {
      for (const auto& port : entry.as_list()) launch.expose.push_back(text(port));
    } else if (key == "secrets") {
      for (const auto& use : entry.as_list()) {
        const auto name = text(use.is_map() ? use["source"] : use);
        const auto target = use["target"].is_null() ? name : text(use["target"]);
        if (const auto& file = root["secrets"][name]["file"]; !file.is_null())
          launch.binds.push_back({path(file), path_beside("/run/secrets/", target), use.at});
      }
    }
  }

  std::string port_text(const YamlNode& port) const {
    if (!port.is_map()) return text(port);
    return (port["published"].is_null() ? "" : text(port["published"]) + ":") +
           text(port["target"]);
  }

  void add_variables(const YamlNode& node, Settings& into, Problems& problems) const {
    if (node.kind == YamlNode::Kind::scalar)
      node.at.fail(problems,
                   format("{}: expected lines of `NAME: value` or `- NAME=value`", node.key));
    for (const auto& entry : node.children) {
      const auto equals = entry.text.find('=');
      const std::string name = node.is_map() ? entry.key : entry.text.substr(0, equals);
      if (!entry.children.empty()) {
        entry.at.fail(problems, format("{}: expected `NAME: value` or `- NAME=value`", node.key));
      } else if (entry.tag == "!reset") {
        into.erase(name);
      } else if (node.is_map() ? entry.is_null() : equals == std::string::npos) {
        // A bare name passes the variable through.
        into.set(
            {name, variables_.value(name), entry.at, variables_.find(name) == nullptr ? name : ""});
      } else {
        into.set(interpolated({name, entry.text.substr(node.is_map() ? 0 : equals + 1), entry.at},
                              variables_));
      }
    }
  }

  void add_env_file(const YamlNode& entry, ServiceLayers& layers) const {
    const auto name = path(entry.is_map() ? entry["path"] : entry);
    if (entry["required"].text == "false" && !is_file(name)) return;
    const auto file = load_env_file(name, entry.at, layers.service.deferred);
    if (!file) return;
    auto known = layers.from_env_files;
    known.merge(variables_);
    layers.from_env_files.merge(entry["format"].text == "raw" ? parse_raw_env_file(*file, known)
                                                              : parse_env_file(*file, known));
  }

  Setting command_line(const YamlNode& node) const {
    auto line = interpolated({node.key, node.text, node.at}, variables_);
    for (const auto& element : node.children) {
      const auto word = interpolated({{}, element.text}, variables_);
      line.value += " '" + replaced(word.value, "'", R"('"'"')") + "'";
      if (!word.unresolved.empty()) line.unresolved = word.unresolved;
    }
    return line;
  }

  void add_volume(const YamlNode& volume, ComposeService& service) const {
    const auto source =
        volume.is_map() ? text(volume["source"]) : captured(text(volume), "^([^:]*):");
    const auto target =
        volume.is_map() ? text(volume["target"]) : captured(text(volume), ":([^:]*)");
    const bool is_named_volume = source.find_first_of("./") == std::string::npos;
    if (!is_named_volume) {
      service.mounts.push_back({path_beside(base_of(volume), source), target, volume.at});
      service.launch.binds.push_back(service.mounts.back());
    } else if (!source.empty()) {
      service.launch.volumes.push_back(target);
    } else if (text(volume["type"]) != "tmpfs") {
      service.launch.anonymous_volumes.push_back(volume.is_map() ? target : text(volume));
    }
  }

  void add_config(const YamlNode& config, const YamlNode& use, ComposeService& service) const {
    if (!config["file"].is_null()) {
      service.mounts.push_back({path(config["file"]), text(use["target"]), use.at});
      service.launch.binds.push_back(service.mounts.back());
    }
    if (!config["content"].is_null())
      service.mounts.push_back(
          {{}, text(use["target"]), config["content"].at, text(config["content"])});
  }

  Problems& problems_;
  Settings variables_;
  std::string project_;  // a name in the project's folder
  std::vector<std::string> project_files_;
  std::vector<ServiceLayers> services_;
  int references_ = 0;
};

}  // namespace

std::vector<std::string> ComposeService::words() const {
  std::vector<std::string> all;
  for (const auto& word : command_words(entrypoint.value + " " + command.value)) {
    if (word == ";") continue;  // Compose splits a command itself; no shell sees the line ends
    const bool is_script = !all.empty() && has_match(all.back(), "^-[a-z]*c[a-z]*$");
    for (auto& part : is_script ? command_words(word) : std::vector{word})
      all.push_back(std::move(part));
  }
  return all;
}

void ComposeService::report_unset(Problems& problems) const {
  for (const auto& each : unset.all)
    problems.notice_in(each.at.file.empty() ? problems.file() : each.at.file, each.at.place,
                       format("the variable {} is not set, so it is empty", each.name),
                       {ProblemCause::Kind::missing_setting, each.name});
}

std::vector<PlacedText> ComposeService::mounted(std::string_view pattern,
                                                Problems& problems) const {
  std::map<std::string, Mount> by_target;
  for (const auto& mount : mounts) {
    if (!is_folder(mount.source)) by_target[mount.target] = mount;
    for (const auto& file : files_in(mount.source))
      by_target[replaced(mount.target + "/", "//", "/") + base_name(file)] = {file, {}, mount.at};
  }
  std::vector<PlacedText> texts;
  for (const auto& [target, mount] : by_target) {
    if (!has_match(target, pattern)) continue;
    if (mount.content) {
      TextAssembly content;
      content.add(*mount.content, mount.at);
      texts.push_back(content.text());
    } else if (auto file = load_file(mount.source, mount.at, problems)) {
      texts.push_back(std::move(*file));
    }
  }
  return texts;
}

bool is_compose(const YamlNode& root) {
  // Version 1 has only services at the top. A .gitlab-ci.yml has jobs with an image, and a list of stages.
  if (&services_of(root) == &root && !std::ranges::all_of(root.children, &YamlNode::is_map))
    return false;
  return !root["include"].is_null() ||
         std::ranges::any_of(services_of(root).children, [&](const YamlNode& service) {
           return !service["image"].text.empty() || !service["build"].is_null() ||
                  !service["environment"].is_null() || !service["extends"].is_null() ||
                  (!root["services"].is_null() &&
                   (service["deploy"].is_map() || !service["scale"].is_null() ||
                    !service["env_file"].is_null()));
         });
}

std::vector<ComposeService> read_compose(const std::vector<YamlNode>& roots,
                                         const Settings& variables, const ComposeCommand& command,
                                         Problems& problems) {
  return ComposeReader(variables, problems)
      .read(roots, command.starts_with(roots.front().at.file) ? command : ComposeCommand());
}

}  // namespace logquake::scenario::config
