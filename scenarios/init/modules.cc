#include "scenarios/init/modules.h"

#include <algorithm>

#include "scenarios/config/code_settings.h"
#include "scenarios/config/definitions.h"
#include "scenarios/config/patterns.h"
#include "scenarios/config/spring.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::init {
namespace {

using config::captured;
using config::has_match;
using config::SourceCode;

struct LibraryMark {
  std::string_view language;
  std::string_view import;
  std::string_view library;
};

constexpr LibraryMark library_marks[] = {
    {"jvm", R"(springframework\.kafka|@KafkaListener|KafkaTemplate)", "spring"},
    {"jvm", R"(org\.apache\.kafka|reactor\.kafka)", "java"},
    {"py", R"(aiokafka|faststream\.kafka)", "aiokafka"},
    {"py", R"(confluent_kafka|quixstreams)", "confluent-kafka"},
    {"py", R"((from|import) kafka\b)", "kafka-python"},
    {"go", "/sarama", "sarama"},
    {"go", "confluent-kafka-go", "confluent-kafka-go"},
    {"go", "segmentio/kafka-go", "kafka-go"},
    {"go", "twmb/franz-go", "franz-go"},
    {"js", R"(Transport\.KAFKA|ClientKafka|(?s)kafkajs.*@(Message|Event)Pattern)", "nestjs"},
    {"js", "node-rdkafka|kafka-javascript", "node-rdkafka"},
    {"js", "kafkajs", "kafkajs"},
    {"cs", R"(Confluent\.Kafka|I(Producer|Consumer)<\w+,|(Producer|Consumer)Builder<)",
     "confluent-kafka-dotnet"},
    {"rs", "rdkafka", "rust-rdkafka"}};

/// Where a client of that role gets its settings.
std::string construction_of(const std::string& role) {
  if (role == "streams") return R"(StreamsConfig\.|"application\.id")";
  const bool produces = role == "producer";
  return format(
      R"(Kafka{0}Factory\s*[<(]|(?<!class |def |func |public )\b(AIOKafka|Kafka|Serializing|Deserializing|Avro)?{0}(<[^(]*>)?\([^)]|{0}Builder<|\.{1}\(|(sarama|kafka)\.New\w*{0}|kgo\.NewClient|ClientConfig::new|{2})",
      produces ? "Producer" : "Consumer", role,
      produces ? R"(\.Writer(Config)?\s*\{|ClientsModule\.reg)"
               : R"(\.ReaderConfig\s*\{|(create|connect)Microservice)");
}

// Source: the dependency versions of each Spring Boot release.
std::string clients_of_boot(const std::string& version) {
  constexpr std::array clients{"1.0", "2.0", "2.3", "2.5", "2.6", "2.7", "3.0", "3.1"};
  const auto minor = parse_number<std::size_t>(captured(version, R"(^2\.([0-7])\.)"));
  return minor ? clients.at(*minor) : "";
}

}  // namespace

bool SpringModule::configures(std::string_view prefix) const {
  return std::ranges::any_of(properties.all,
                             [&](const auto& each) { return each.name.starts_with(prefix); });
}

Modules::Modules(Project& project, Draft& draft)
    : project_(project),
      dependencies_(project.find(
          R"((pom\.xml|\.gradle(\.kts)?|\.sbt|package\.json|go\.mod|requirements[^/]*\.txt|(pyproject|Cargo)\.toml|\.lock|\.csproj)$)")) {
  auto& symbols = project.symbols;
  for (const auto& deployment : project.deployments) {
    if (deployment.file.format != config::ConfigFile::Format::compose ||
        is_test_file(deployment.name))
      continue;
    for (const auto& service : deployment.file.services) {
      if (role_of(service) != config::Role::other) continue;
      services_.emplace_back(deployment.parts.front() + "#" + service.name, &service);
      symbols.add_keys(service.environment, services_.back().first, service.folder, 3);
      symbols.add_options(service.command, services_.back().first);
    }
  }
  for (const auto* file :
       project.find(R"(Dockerfile[^/]*$|\.sh$)", "(?i)ack|offset|commit|idempot")) {
    if (!is_test_file(file->name)) symbols.add_file(file->text, file->name);
  }
  for (const auto* file : project.find(R"((^|/)application[^/]*\.(ya?ml|properties)$)"))
    add_spring_module(*file, draft);
  for (const auto& module : spring_) {
    if (!module.properties.all.empty())
      symbols.add_keys(module.properties, module.file,
                       config::scope_of(module.properties.all.front().at.file), 1);
  }
  std::ranges::stable_sort(spring_, std::greater<>(),
                           [](const auto& each) { return each.folder.size(); });

  constexpr std::size_t most_files = 3000;
  std::int64_t bytes_left = 12 << 20;
  auto files = project.find(
      R"(^(?!.*(\.tf|\.tfvars|\.min\.js|\.d\.ts|\.pb\.go|lock\.\w+|application[^/]*\.(ya?ml|properties))$))",
      "(?i)kafka|sarama|topic|group.?id|produce|publish|consum|event|pattern|acks|enum|const");
  prefer(files,
         [](const auto* each) { return has_match(each->text.text, "(?i)kafka|sarama|topic"); });
  for (const auto* file : files) {
    const auto& text = file->text.text;
    const bool is_settings =
        has_match(file->name, R"(\.(ya?ml|json|properties|toml|ini|cfg|conf)$|\benv\b[^/]*$)") &&
        text.size() < 100'000 && has_match(text, "(?i)kafka|topic") &&
        !has_match(text, R"((?m)^services:|connector\.class)");
    if (is_test_file(file->name) || (!is_settings && !config::is_source_file(file->name))) continue;
    if ((bytes_left -= std::ssize(text)) < 0 || symbols.codes.size() == most_files ||
        symbols.keys.size() > 20'000) {
      draft.skipped(format("{} and further files: init reads at most 12 MiB of code in {} files",
                           file->name, most_files));
      break;
    }
    symbols.add_file(file->text, file->name);
  }
  for (const auto& code : symbols.codes) {
    const auto* mark = std::ranges::find_if(library_marks, [&](const auto& each) {
      return each.language == code.language() && has_match(code.text(), each.import);
    });
    if (mark != std::end(library_marks)) imports_[&code] = mark->library;
  }
}

void Modules::add_spring_module(const ProjectFile& file, Draft& draft) {
  SpringModule module{config::scope_of(file.name), file.name};
  const auto known = std::ranges::find(spring_, module.folder, &SpringModule::folder);
  const auto has_kafka = [](const SpringModule& each) {
    return std::ranges::any_of(each.properties.all, [](const auto& key) {
      return has_match(key.name, R"(^(?!logging).*kafka|cloud\.stream|mp\.messaging)");
    });
  };
  const bool is_production =
      has_match(file.name, R"(-prod(uction)?\.\w+$)") && project_.profile.empty();
  if (is_test_file(file.name) || (known != spring_.end() && has_kafka(*known) &&
                                  (!is_production || known->configures("spring.profiles.active"))))
    return;

  config::Settings environment;
  for (const auto& [part, service] : services_) {
    const bool is_own = service->folder == config::scope_of(config::location_in(file.text).file) ||
                        ("/" + module.folder).ends_with("/" + service->name + "/");
    if (!is_own || !module.variables.empty() || service->environment.all.empty()) continue;
    environment = service->environment;
    module.variables.insert(part);
  }
  if (!project_.profile.empty()) {
    environment.set({"SPRING_PROFILES_ACTIVE", project_.profile});
    module.variables.insert("SPRING_PROFILES_ACTIVE=" + project_.profile);
  }
  Problems problems("");
  module.properties = config::read_spring(file.text, problems, environment);
  if (!problems.empty()) return draft.skipped(draft.described(problems.sorted().front()));
  if (known == spring_.end())
    spring_.push_back(module);
  else if (has_kafka(module))
    *known = module;
}

const SpringModule& Modules::spring_of(const std::string& file) const {
  static const SpringModule missing;
  const auto nearest = std::ranges::max_element(spring_, {}, [&](const SpringModule& each) {
    return std::tuple(file.starts_with(each.folder),
                      file.starts_with(each.folder) || each.configures("spring.kafka."),
                      config::closeness(each.folder, file));
  });
  return nearest == spring_.end() ? missing : *nearest;
}

std::string Modules::root_of(const std::string& file) const {
  std::string root;
  for (const auto* each : dependencies_) {
    const auto folder = std::string_view(each->name).substr(0, each->name.rfind('/') + 1);
    if (file.starts_with(folder) && folder.size() > root.size()) root = folder;
  }
  return root;
}

std::vector<const SourceCode*> Modules::neighbours(const SourceCode& code) const {
  std::vector<const SourceCode*> near;
  const auto root = root_of(code.part());
  for (const auto& other : project_.symbols.codes) {
    if (other.language() != code.language() ||
        (!imports_.contains(&other) && other.uses("bootstrapservers").empty() &&
         other.uses("acks").empty()))
      continue;
    const auto home = root_of(other.part());
    const auto own_steps =
        home.substr(static_cast<std::size_t>(std::ranges::mismatch(home, root).in1 - home.begin()));
    const bool is_application = std::ranges::count(spring_, home, &SpringModule::folder) > 0;
    if (home == root || code.language() == "cs" ||
        has_match(own_steps,
                  is_application
                      ? "(?i)common|shared|infra"
                      : "(?i)common|shared|lib|core|kafka|infra|pkg|packages|messag|config"))
      near.push_back(&other);
  }
  std::ranges::stable_sort(near, std::greater<>(), [&](const SourceCode* each) {
    return config::closeness(each->part() + "/", code.part() + "/");
  });
  return near;
}

std::string Modules::library_of(const SourceCode& code) const {
  if (imports_.contains(&code)) return imports_.at(&code);
  const bool is_nest = has_match(code.text(), "nestjs/microservices");
  for (const auto* other : neighbours(code)) {
    if (imports_.contains(other) && (!is_nest || imports_.at(other) == "nestjs"))
      return imports_.at(other);
  }
  return {};
}

std::string Modules::with_version(const std::string& library, const std::string& file) const {
  auto files = dependencies_;
  std::ranges::stable_sort(files, std::greater<>(), [&](const auto* each) {
    return std::pair(config::closeness(each->name, file),
                     file.starts_with(captured(each->name, "(.*/)")));
  });
  for (const auto* each : files) {
    const auto& text = each->text.text;
    auto version =
        library == "kafka-python"
            ? captured(
                  text,
                  R"re((?i)kafka[-_]python(?:-ng)?(?:\[.*\])?(?:"\nversion)? *(?:[=~]= *|= *"[\^~]?)(\d[\d.]*))re")
            : "";
    // The fork stayed at the defaults of 2.0.
    if (library == "kafka-python" && has_match(text, "kafka-python-ng")) version = "2.0";
    if (library == "java" || library == "spring") {
      version = captured(
          text,
          R"re((?:kafka-clients(?:</artifactId>\s*<version>|:|["'], *version: *["']|" % ")|<kafka\.version>|kafkaVersion *= *["'])([0-4]\.[\d.]+))re");
      const auto boot = captured(
          text,
          R"re((?:spring-boot-(?:starter-parent|dependencies)</artifactId>\s*<version>|springframework\.boot["']\)? version ["']|spring.boot\.version>)([\d.]+))re");
      if (version.empty()) version = clients_of_boot(boot);
      if (version.empty() && !boot.empty()) break;
    }
    if (!version.empty()) return library + " " + version;
  }
  return library;
}

std::vector<const SourceCode*> Modules::configuring(const SourceCode& code,
                                                    const std::string& role) const {
  const auto library = library_of(code);
  auto near = neighbours(code);
  near.resize(std::min<std::size_t>(near.size(), 60));
  const auto construction = library == "spring" && role != "streams"
                                ? format(R"((?i)Kafka{0}Factory\s*[<(]|{0}Config\.BOOTSTRAP)", role)
                                : construction_of(role);
  const auto has_settings = [&](const SourceCode* each) {
    return !settings_in_code(*each, role, project_.symbols).settings.all.empty();
  };
  const auto maker = std::ranges::find_if(near, [&](const SourceCode* each) {
    return (library_of(*each) == library || code.language() == "jvm") &&
           has_match(each->text(), construction);
  });
  std::vector<const SourceCode*> found;
  if (maker != near.end()) found.push_back(*maker);
  // The settings may be built elsewhere, but not in a file that makes a client of its own.
  if (maker != near.end() &&
      !has_match(
          (*maker)->text(),
          R"((?i)bootstrap|NewConfig\(|(Writer|Reader)(Config)?\{|kgo\.|\.(producer|consumer)\(|brokers:|build\w+Properties)")) {
    const auto shared = std::ranges::find_if(near, [&](const SourceCode* each) {
      return !has_match(each->text(), construction) && has_settings(each);
    });
    if (shared != near.end()) found.insert(found.begin(), *shared);
  }
  // Whether kafka-go commits early shows where the reader is used.
  if (library == "kafka-go" && role == "consumer") {
    const auto reads = [](const SourceCode& each) {
      return !each.uses("fetchmessage").empty() || !each.uses("readmessage").empty();
    };
    const auto& user =
        *std::ranges::max_element(project_.symbols.codes, {}, [&](const SourceCode& each) {
          return std::pair(reads(each), config::closeness(each.part() + "/", code.part() + "/"));
        });
    if (reads(user) && !contains(found, &user)) found.insert(found.begin(), &user);
  }
  if (!contains(found, &code) &&
      (has_settings(&code) || (found.empty() && library != "spring") || library == "kafkajs"))
    found.push_back(&code);
  return found;
}

ClientFiles Modules::files_of(const SourceCode& code, const std::string& role,
                              const std::string& name) const {
  const auto library = library_of(code);
  ClientFiles files{with_version(library, code.part())};
  bool is_complete = false;
  auto sources = configuring(code, role);
  std::string bean;
  if (library == "spring") {
    for (const auto* other : neighbours(code)) {
      if (!bean.empty() || other->uses(config::plain_name(name)).empty() ||
          !has_match(other->text(), "DefaultKafka") || !functions_of(*other).contains(name))
        continue;
      sources = {other};
      bean = name;
    }
  }
  for (const auto* each : sources) {
    auto settings = settings_in_code(*each, role, project_.symbols);
    const bool has_several =
        !bean.empty() &&
        each->after(format(R"((?i)DefaultKafka{}Factory(<.*>)?\()", role)).size() > 1;
    // A factory that is injected by its type would be cut off.
    const auto own =
        has_several
            ? config::only_function(
                  std::ranges::find(project_.files, each->part(), &ProjectFile::name)->text, bean)
            : std::nullopt;
    files.parts.push_back(each->part() + (own && has_match(own->text, R"(DefaultKafka\w+(<.*>)?\()")
                                              ? "#" + bean
                                              : ""));
    files.variables.merge(settings.parts);
    is_complete |=
        has_match(each->text(),
                  R"((?i)bootstrap.?servers\w*["'\]]* *([,=:]|to)|sarama|kafka-go|kgo|kafkajs)") &&
        !has_match(each->text(), R"(\.build\w+Properties)");
  }
  for (const auto* each : sources) files.variables.erase(each->part());
  // A factory bean with a map of its own replaces all of spring.kafka.
  if (const auto& module = spring_of(code.part());
      code.language() == "jvm" && (library == "spring" || module.configures("spring.kafka."))) {
    // A file on the class path may be in another module.
    const auto imports = config::spring_value(module.properties, "spring.config.import");
    for (const auto* shared : project_.find(R"(main/resources/.*\.(ya?ml|properties)$)",
                                            R"((?m)^spring\.kafka|^ +kafka:)")) {
      const auto file = config::base_name(shared->name);
      const auto names_it = [&](const SourceCode& each) {
        return each.part().starts_with(module.folder) &&
               !each.uses(config::plain_name("classpath:" + file)).empty();
      };
      if (!is_complete && !file.starts_with("application.") &&
          (imports.find(file) != std::string::npos ||
           std::ranges::any_of(project_.symbols.codes, names_it)))
        files.parts.insert(files.parts.begin(), shared->name);
    }
    if (!is_complete && module.configures("spring.kafka."))
      files.parts.insert(files.parts.begin(), module.file);
    files.variables.insert(module.variables.begin(), module.variables.end());
  } else if (!is_complete) {
    auto near = project_.find(R"(\.properties$|appsettings\.json$|config[^/]*\.(ya?ml|json|toml)$)",
                              "(?i)bootstrap.?servers");
    std::erase_if(near, [&](const auto* each) {
      return is_test_file(each->name) ||
             has_match(config::base_name(each->name),
                       role == "producer" ? "consumer|connect" : "producer|connect") ||
             (!code.part().starts_with(config::scope_of(each->name)) && code.language() != "cs");
    });
    if (!near.empty())
      files.parts.insert(files.parts.begin(),
                         (*std::ranges::max_element(near, {}, [&](const auto* each) {
                           return config::closeness(each->name, code.part());
                         }))->name);
  }
  return files;
}

}  // namespace logquake::scenario::init
