#include "models/connect/transforms/transform_chain.h"

#include <algorithm>
#include <set>
#include <utility>

#include "models/connect/data/debezium_version.h"
#include "models/connect/data/limits.h"
#include "models/connect/transforms/event_router.h"
#include "models/connect/transforms/field_transforms.h"
#include "models/connect/transforms/header_transforms.h"
#include "models/connect/transforms/logical_table_router.h"
#include "models/connect/transforms/new_record_state.h"
#include "models/connect/transforms/predicates.h"
#include "models/connect/transforms/routers.h"
#include "models/connect/transforms/timestamp_converter.h"
#include "models/connect/transforms/value_transforms.h"
#include "sim/base/built_once.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/suggestion.h"

namespace logquake::connect {
namespace {

constexpr std::string_view transforms_package = "org.apache.kafka.connect.transforms.";
constexpr std::string_view predicates_package = "org.apache.kafka.connect.transforms.predicates.";

/// A class as `type` may name it.
struct KnownClass {
  std::string name;   // in full
  std::string alias;  // a worker knows those without sides by their simple names, too
  ConfigDefinition settings;
  std::optional<TransformationClass> transformation{};
  Side side = Side::value;
  std::optional<PredicateClass> predicate{};
};

std::vector<KnownClass> build_known_classes() {
  std::vector<KnownClass> known;
  for (const auto& family :
       {field_transformations(), value_transformations(), std::vector{timestamp_converter()},
        header_transformations(), routers(),
        std::vector{new_record_state(), event_router(), logical_table_router()}}) {
    for (const TransformationClass& each : family) {
      ConfigDefinition settings({key("predicate", ConfigType::string, std::nullopt),
                                 key("negate", ConfigType::boolean, "false")});
      settings.add(each.settings);
      if (each.package.starts_with("io.debezium."))
        settings.add(ConfigDefinition({key("plugin.version", ConfigType::string, "")}));
      const auto name = each.package + each.name;
      if (each.has_sides) {
        known.push_back({name + "$Key", name + "$Key", settings, each, Side::key});
        known.push_back({name + "$Value", name + "$Value", settings, each, Side::value});
      } else {
        known.push_back({name, each.name, settings, each});
      }
    }
  }
  for (const PredicateClass& each : predicate_classes()) {
    known.push_back({.name = format("{}{}", predicates_package, each.name),
                     .alias = each.name,
                     .settings = each.settings,
                     .predicate = each});
  }
  return known;
}

const std::vector<KnownClass>& known_classes() { return built_once<build_known_classes>(); }

/// One of the names in `transforms` or in `predicates`.
class Member {
 public:
  Member(const Properties& connector, const std::string& list, const std::string& alias)
      : prefix_(format("{}.{}.", list, alias)),
        is_predicate_(list == "predicates"),
        own_(transform_settings_of(connector, prefix_)) {
    type_ = trimmed_value(setting_in(own_, "type"));
    for (const KnownClass& each : known_classes()) {
      if (each.name == type_ || each.alias == type_) known_ = &each;
    }
  }

  /// Null where `type` names none of its kind.
  const KnownClass* known() const {
    return known_ && known_->predicate.has_value() == is_predicate_ ? known_ : nullptr;
  }
  const Properties& settings() const { return own_; }
  const std::string& prefix() const { return prefix_; }

  std::vector<ConfigProblem> problems() const {
    if (known() == nullptr) return {problem_of_type()};
    if (own_.contains("negate") && !own_.contains("predicate") && !is_predicate_) {
      return {{prefix_ + "negate",
               format("Config '{0}negate' was provided but there is no config '{0}predicate' "
                      "defining a predicate to be negated.",
                      prefix_),
               "a predicate beside it"}};
    }
    return known()->settings.validate_behind(prefix_, own_);
  }

 private:
  ConfigProblem problem_of_type() const {
    const std::string name = prefix_ + "type";
    const std::string_view kind = is_predicate_ ? "Predicate" : "Transformation";
    if (!own_.contains("type")) {
      return {name,
              format("Missing required configuration \"{}\" which has no default value.", name),
              "a class"};
    }
    if (known_) {
      return {name,
              format("Class class {} does not implement the {} interface", known_->name, kind), ""};
    }
    const auto names = transformation_names();
    if (std::ranges::count(names, type_ + "$Key") > 0) {
      return {
          name,
          format("This class is abstract and cannot be created. Did you mean {0}$Value, {0}$Key?",
                 type_),
          ""};
    }
    const auto about = format("Invalid value {} for configuration {}: ", type_, name);
    if (type_.starts_with("io.debezium.") || type_.starts_with("io.confluent.")) {
      return {name,
              about +
                  "Not modelled by this simulation, which has ByLogicalTableRouter, EventRouter, "
                  "ExtractNewRecordState and those that come with Kafka",
              format("a class of {}*", transforms_package), true};
    }
    const auto simple = type_.substr(type_.rfind('.') + 1);
    const auto meant = nearest(
        format("{}{}", is_predicate_ ? predicates_package : transforms_package, simple), names);
    return {name, about + format("Class {} could not be found.", type_), meant.value_or("")};
  }

  std::string prefix_;
  bool is_predicate_;
  Properties own_;
  std::string type_;
  const KnownClass* known_ = nullptr;
};

std::vector<Member> members_of(const Properties& connector) {
  std::vector<Member> members;
  for (const std::string list : {"transforms", "predicates"}) {
    std::set<std::string> seen;
    for (const auto& alias : split_list(setting_in(connector, list))) {
      if (seen.insert(alias).second) members.emplace_back(connector, list, alias);
    }
  }
  return members;
}

/// Errors: config, the first problem.
Result<ParsedConfig> parsed(const Member& member) {
  if (const auto problems = member.problems(); !problems.empty())
    return Error{ErrorCode::config, problems.front().message};
  return member.known()->settings.parse(member.settings());
}

}  // namespace

std::vector<ConfigProblem> transform_problems(const Properties& connector) {
  std::vector<ConfigProblem> problems;
  for (const Member& member : members_of(connector)) {
    for (ConfigProblem& problem : member.problems()) problems.push_back(std::move(problem));
  }
  if (!problems.empty()) return problems;
  for (const auto& alias : split_list(setting_in(connector, "transforms"))) {
    if (const auto stage = TransformChain::stage_of(connector, alias); !stage)
      problems.push_back(
          {format("transforms.{}.type", alias), stage.error().message, "", false, true});
  }
  return problems;
}

std::vector<std::string> transformation_names() {
  std::vector<std::string> names;
  for (const KnownClass& each : known_classes()) names.push_back(each.name);
  return names;
}

std::vector<std::string> transform_keys(const Properties& connector) {
  std::vector<std::string> keys;
  for (const Member& member : members_of(connector)) {
    keys.push_back(member.prefix() + "type");
    if (const KnownClass* known = member.known()) {
      for (const ConfigKey& each : known->settings.keys())
        keys.push_back(member.prefix() + each.name);
    } else {  // that is told, and nobody knows what it would read
      for (const auto& [name, value] : member.settings()) keys.push_back(member.prefix() + name);
    }
  }
  return keys;
}

Result<TransformChain::Stage> TransformChain::stage_of(const Properties& connector,
                                                       const std::string& alias) {
  const Member member(connector, "transforms", alias);
  const auto config = parsed(member);
  if (!config) return config.error();
  const KnownClass& known = *member.known();
  const TransformationClass& kind = known.transformation.value();
  auto transform = kind.make(*config, known.side);
  if (!transform) return transform.error();
  Stage stage{alias, known.name, std::move(transform).value(), kind.only_routes,
              kind.routes_by_content || !setting_in(member.settings(), "route.by.field").empty()};
  const auto guard_alias = config->maybe("predicate");
  if (!guard_alias) return stage;
  if (std::ranges::count(split_list(setting_in(connector, "predicates")), *guard_alias) == 0)
    return Error{ErrorCode::config,
                 format("Unknown configuration 'predicates.{}.type'", *guard_alias)};
  const Member guard(connector, "predicates", *guard_alias);
  const auto guard_config = parsed(guard);
  if (!guard_config) return guard_config.error();
  stage.guard = guard.known()->predicate.value().make(*guard_config);
  stage.is_negated = config->flag("negate");
  stage.asks_for_header = guard.known()->alias == "HasHeaderKey";
  return stage;
}

Result<TransformChain> TransformChain::of(const Properties& connector) {
  if (connector.size() > most_settings) return connect_error("The connector has too many settings");
  TransformChain chain;
  for (const auto& alias : split_list(setting_in(connector, "transforms"))) {
    auto stage = stage_of(connector, alias);
    if (!stage) return connect_error(to_string(stage.error()));
    chain.stages_.push_back(std::move(stage).value());
  }
  return chain;
}

std::optional<TransformChain::Stop> TransformChain::apply(ConnectRecord& record) const {
  for (const Stage& stage : stages_) {
    if (!stage.meets(record)) continue;
    if (const Status done = stage.transform(record); !done)
      return Stop{stage.alias, stage.class_name, done.error()};
    if (record.is_dropped) return Stop{stage.alias, stage.class_name, std::nullopt};
  }
  return std::nullopt;
}

TransformChain::Course TransformChain::course_of(const std::string& topic) const {
  Course course;
  ConnectRecord sample{.topic = topic, .value = {nullptr, true}};
  for (const Stage& stage : stages_) {
    course.is_certain = course.is_certain && !stage.asks_for_header;
    if (!stage.meets(sample)) continue;
    course.aliases.push_back(stage.alias);
    if (stage.routes_by_content) course.is_certain = false;
    if (!stage.only_routes) continue;
    // The sample has no time stamp, so that it fails where the topic depends on one.
    if (!stage.transform(sample)) course.is_certain = false;
    if (sample.is_dropped) return course;
  }
  if (course.is_certain) course.topic = sample.topic;
  return course;
}

}  // namespace logquake::connect
