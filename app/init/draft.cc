#include "app/init/draft.h"

#include <algorithm>

#include "harness/document/document.h"
#include "harness/document/patterns.h"
#include "harness/document/text_files.h"
#include "harness/scenario/covers_table.h"
#include "harness/scenario/scenario.h"
#include "importers/client_libraries.h"
#include "importers/import.h"
#include "importers/safe_values.h"
#include "models/connect/data/json.h"
#include "reports/secrets/hidden_passwords.h"
#include "scenarios/platform/platform_setup.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::init {
namespace {

using config::captured;
using config::has_match;

// Errors of the real Kafka Connect, Debezium and databases.
constexpr std::string_view missing_setting_error =
    R"re((?|Missing required configuration "([^"]+)|The '([^']+)'.*is required))re";
constexpr std::string_view refused_login_error = "Access denied|password authentication failed";

/// Users' names are in comments too, so no control character may end the line.
std::string comment_lines(std::string text) {
  std::ranges::replace_if(
      text, [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7f; }, ' ');
  std::string lines;
  for (const auto& line : config::all_matches(text, R"(\S.{0,105}(?= |$)|\S+)"))
    lines += "# " + line.groups[0] + "\n";
  return lines;
}

/// The setting that the message names first.
std::string setting_named_in(const std::string& message, const config::Settings& settings) {
  for (const auto& word : config::all_matches(message, R"([\w.-]*\w)")) {
    if (settings.find(word.groups[0]) != nullptr) return word.groups[0];
  }
  return {};
}

/// Whether the real system refuses the value. A placeholder may get a valid one in production, and
/// client libraries other than Java's have values of their own.
bool is_mistake(const DraftTable& table, const ProblemCause& cause) {
  constexpr std::string_view placeholder = "[$<{%]|^$";  // "${ACKS}", "<acks>", or nothing
  const auto is_other_library = [](const auto& key) {
    const auto library = config::client_library(captured(key.second, "\"(.*)\""));
    return key.first == "library" && library && !library->is_java;
  };
  return cause.kind == ProblemCause::Kind::invalid_value && !has_match(cause.detail, placeholder) &&
         std::ranges::none_of(table.keys, is_other_library);
}

std::string compose_line(const config::ComposeCommand& command) {
  return command.has_options() ? format("compose = {}\n", toml_text(command.text())) : "";
}

}  // namespace

std::string toml_text(const std::string& text) {
  if (text.find('\n') != std::string::npos && !has_match(text, "'''|'$|\r"))
    return "'''\n" + text + "'''";
  std::string literal;
  connect::append_json_string(literal, text);
  return literal;
}

std::string toml_list(const std::vector<std::string>& texts) {
  std::vector<std::string> literals;
  for (const auto& text : texts) literals.push_back(toml_text(text));
  const auto line = joined(literals);
  return line.size() <= 90 ? "[" + line + "]" : "[\n  " + joined(literals, ",\n  ") + ",\n]";
}

void DraftTable::override_with(const std::string& line, const std::string& why) {
  parts.push_back(line);
  guesses.push_back(
      format("{}: {}", line.starts_with('-') ? "without " + line.substr(1) : line, why));
  const std::size_t start = line.starts_with('-') ? 1 : 0;
  overrides[guesses.back()] = line.substr(start, line.find('='));
  if (line.starts_with('-')) removed.insert(line.substr(1));
  if (has_match(line, "transform|converter|^-?predicates")) guessed.insert(Guessed::conversion);
  if (has_match(line, "producer")) guessed.insert(Guessed::producer);
}

std::string DraftTable::toml() const {
  auto text = "\n" + comment_lines(comment);
  text += header + "\n";
  for (const auto& [key, value] : keys) text += format("{} = {}\n", key, value);
  if (!alternatives.empty()) {
    text += "alternatives = [    # hunts try them too; delete those that you can rule out\n";
    for (const auto& each : alternatives)
      text += format("  {{ key = {}, values = {}, text = {} }},\n", toml_text(each.key),
                     toml_list(each.values), toml_text(each.text));
    text += "]\n";
  }
  if (!parts.empty() && !variables.empty())
    text += format("variables = {}\n", toml_list(variables));
  return text + settings_toml();
}

std::string DraftTable::settings_toml() const {
  if (parts.empty()) return {};
  const bool is_one_file = parts.size() == 1 && has_match(parts.front(), R"(^[\w./-]+\.\w+$)");
  return format("{} = {}\n", text_key, is_one_file ? toml_text(parts.front()) : toml_list(parts));
}

Draft::Draft(const std::string& folder, const Catalog& catalog)
    : file_(config::path_beside(folder + "/", "logquake.toml")), catalog_(catalog) {
  result_.toml =
      "# Written by `logquake init`. The files that it names are read again for every run.\n"
      "# To try another setting, add it after the file: properties = [\"FILE\", "
      "\"min.insync.replicas=2\"]\n"
      "about = \"Does this pipeline lose or duplicate data under faults?\"\n"
      "length = \"60s\"    # of simulated time\n";
}

void Draft::use_compose(const config::ComposeCommand& command) {
  compose_ = command;
  result_.toml += compose_line(command);
}

std::string Draft::without_compose_variables(const std::string& toml) const {
  auto saved = compose_;
  saved.variables = {};
  return compose_.variables.all.empty()
             ? toml
             : config::replaced(toml, compose_line(compose_), compose_line(saved));
}

void Draft::note(std::vector<std::string>& lines, const std::string& line) {
  if (std::ranges::count(lines, line) == 0) lines.push_back(line);
}

std::string Draft::described(const Problem& problem) const {
  auto text = captured(
      problem.message.text(),
      R"(^(?:\w+(?:\.\d+)?\.(?:json|properties|sql|my_cnf|postgresql_conf|zoo_cfg): )?(.*))");
  text = report::Secrets().hide(text);
  if (problem.file != file_) text = format("{}:{}: {}", problem.file, problem.place.line, text);
  const auto folder = file_.substr(0, file_.rfind('/') + 1);
  return folder.size() < 2 ? text : config::replaced(text, folder, "");
}

Value Draft::imported(const std::string& toml, Problems& problems) const {
  auto document = parse_document(toml, problems).value_or(Value());
  for (const auto& kit : catalog_.get().kits())
    read_text_files(document, kit->file_keys(), problems);
  config::import_configuration(document, problems);
  return document;
}

Value Draft::imported_text(const DraftTable& table, Problems& problems) const {
  auto as_list = table;
  as_list.parts.emplace_back(" ");  // so that JSON, too, is rewritten as properties
  return imported(compose_line(compose_) + as_list.toml(), problems);
}

Result<PlacedText> Draft::text_of(const DraftTable& table) const {
  if (table.parts.empty()) return PlacedText{};
  Problems problems(file_);
  const auto document = imported_text(table, problems);
  if (!problems.empty())
    return Error{ErrorCode::invalid_argument, described(problems.sorted().front())};
  const auto& first = document.entries().front().value;
  return placed(
      *(first.elements().empty() ? first : first.elements().front()).find(table.text_key));
}

config::Settings Draft::settings_of(const std::string& name) const {
  Problems ignored(file_);
  const auto document = imported(result_.toml, ignored);
  const auto* text =
      document.find(name) == nullptr ? nullptr : document.find(name)->find("properties");
  return text == nullptr ? config::Settings{} : config::parse_settings(placed(*text));
}

void Draft::found_workers(const std::string& source) {
  workers_source_ = source;
  found("Kafka Connect: " + source);
}

std::vector<std::string> Draft::topics() const {
  std::vector<std::string> names;
  for (const auto& [id, store] : pipeline_->stores) {
    if (id.kind == StoreId::Kind::topic && store.is_declared) names.push_back(id.name);
  }
  return names;
}

void Draft::skipped(const std::string& line, const std::string& part,
                    std::vector<std::string> topics) {
  skipped(line);
  for (auto& topic : topics) topic = toml_text(topic_id(topic).title());
  subjects_[line] = "part = " + toml_text(part) +
                    (topics.empty() ? "" : format(", reads = [{}]", joined(topics)));
}

std::string Draft::covers_entry(const std::string& line) const {
  const auto subject = subjects_.find(line);
  return subject == subjects_.end()
             ? toml_text(line)
             : format("{{ text = {}, {} }}", toml_text(line), subject->second);
}

std::vector<std::string> Draft::files() const {
  Problems problems(file_);
  static_cast<void>(imported(result_.toml, problems));
  return files_read(problems);
}

std::vector<std::string> Draft::outside_files() const {
  auto outside = files();
  std::erase_if(outside, [](const std::string& path) { return !path.starts_with("../"); });
  return outside;
}

bool Draft::repair_text(DraftTable& table) const {
  Problems problems(file_);
  static_cast<void>(imported_text(table, problems));
  if (problems.empty()) return false;
  const auto first = problems.sorted().front();
  return repair(table, described(first), first.cause);
}

bool Draft::repair(DraftTable& table, const std::string& message, const ProblemCause& cause) const {
  if (table.text_key != "properties" && table.text_key != "json") return false;
  // The whole draft depends on the cluster, whose brokers would not start with that value.
  if (table.header == "[cluster]" && is_mistake(table, cause)) return false;
  const auto why = message.substr(0, message.find("; "));
  const auto apply = [&](const std::string& line) {
    if (std::ranges::count(table.parts, line) > 0) return false;
    if (is_mistake(table, cause)) {
      table.parts.push_back(line);
      table.mistakes.emplace(line, message);
      return true;
    }
    // Without the setting an unsafe default could apply, and be blamed.
    if (auto values = config::values_by_safety(line.substr(1));
        line.starts_with('-') && !values.empty()) {
      const auto key = format("{}/{}", table.text_key, line.substr(1));
      const auto safest = format("{}={}", line.substr(1), values.front());
      if (std::erase_if(table.alternatives, [&key](const auto& each) { return each.key == key; }) ==
          0) {
        table.parts.push_back(safest);
        table.alternatives.push_back({key,
                                      {values.begin() + 1, values.end()},
                                      format("{}; {} is assumed", why, values.front())});
        return true;
      }
      std::erase(table.parts, safest);
    }
    table.override_with(line, why);
    return true;
  };
  if (cause.kind == ProblemCause::Kind::unusable_setting) return apply("-" + cause.subject);
  if (cause.kind == ProblemCause::Kind::missing_setting)
    return apply(cause.subject + "=" + cause.detail);
  const auto text = text_of(table);
  if (!text) return false;
  const auto settings = config::parse_settings(*text);
  if (const auto missing = captured(message, missing_setting_error); !missing.empty()) {
    if (missing == "topic.prefix")
      return apply("topic.prefix=" + settings.value("database.server.name", "cdc"));
    if (missing == "database.server.id") return apply("database.server.id=5400");
    return missing.ends_with("kafka.topic") && apply(missing + "=schema-history");
  }
  // A saved REST response. With a second part only its settings are read.
  if (has_match(message, R"re(Unrecognized field "(tasks|type)")re"))
    return apply("name=" + settings.value("name"));
  if (has_match(message, refused_login_error)) {
    for (const auto* key : {"database.user", "connection.user", "connection.username"}) {
      if (settings.find(key) != nullptr)
        return apply(format("{}=user{}", key, result_.found.size()));
    }
    if (settings.find("connection.url") != nullptr) return apply("connection.user=app");
  }
  const auto name = setting_named_in(message, settings);
  if (name.empty() ||
      has_match(
          name,
          R"(^(name|connector\.class|connection\.url|topics(\.regex)?|query|(pk|primary\.key|insert)\.mode)$)"))
    return false;
  if (const auto alias = captured(name, R"(^transforms\.([^.]+)\.type$)"); !alias.empty()) {
    auto chain = list_value(settings.value("transforms"));
    std::erase(chain, alias);
    return apply("transforms=" + joined(chain, ","));
  }
  return apply("-" + name);
}

std::string Draft::add(DraftTable table) {
  if (const auto refused = refusals_.find(table.part); refused != refusals_.end())
    return refused->second;
  constexpr int most_repairs = 16;
  std::string first_error;
  for (int repairs = 0; repairs <= most_repairs; ++repairs) {
    const auto problem = try_to_add({table});
    if (!problem) return {};
    const auto message = described(*problem);
    if (first_error.empty()) first_error = message;
    if (!repair(table, message, problem->cause))
      return message == first_error ? message : first_error + "; with that changed: " + message;
  }
  return first_error;
}

std::string Draft::with_mistakes(std::string toml) const {
  for (const auto& [repaired, as_written] : unrepaired_)
    toml = config::replaced(toml, repaired, as_written);
  return toml;
}

std::string Draft::add_together(const std::vector<DraftTable>& tables) {
  const auto problem = try_to_add(tables);
  return problem ? described(*problem) : "";
}

std::optional<Problem> Draft::try_to_add(const std::vector<DraftTable>& tables) {
  auto toml = result_.toml;
  for (const auto& table : tables) toml += table.toml();
  Problems problems(file_);
  auto document = imported(toml, problems);
  const auto scenario = problems.empty()
                            ? read_scenario(std::move(document), file_, catalog_, {}, problems)
                            : std::nullopt;
  if (scenario) scenario->setup->rehearse(scenario->document, problems);
  for (const auto& problem : problems.sorted()) {
    if (problem.cause.kind == ProblemCause::Kind::fails_in_run) {
      if (result_.failure.empty()) result_.failure = described(problem);
      result_.is_cluster_broken = true;
      continue;
    }
    // The user builds a program after init.
    if (!scenario || problem.cause.kind != ProblemCause::Kind::missing_mount) return problem;
  }
  // Connect accepts some wrong values, on which the task then fails.
  for (const auto& notice : problems.notices()) {
    if (result_.failure.empty() && is_mistake({}, notice.cause))
      result_.failure = described(notice);
  }
  result_.toml = std::move(toml);
  if (const auto* setup =
          scenario ? dynamic_cast<const PlatformSetup*>(scenario->setup.get()) : nullptr)
    pipeline_ = setup->pipeline();
  for (const auto& table : tables) {
    if (!table.mistakes.empty()) {
      auto as_written = table;
      std::erase_if(as_written.parts,
                    [&table](const auto& part) { return table.mistakes.contains(part); });
      unrepaired_.emplace_back(table.settings_toml(), as_written.settings_toml());
      for (const auto& [line, error] : table.mistakes) fails_as_it_is(error);
    }
    for (const auto what : table.guessed) guessed_.emplace(table.part, what);
    for (const auto& guess : table.guesses) {
      guessed(guess);
      if (table.part.empty()) continue;
      subjects_[guess] =
          "part = " + toml_text(table.part) +
          (table.overrides.contains(guess) ? ", setting = " + toml_text(table.overrides.at(guess))
                                           : "");
    }
  }
  return {};
}

std::optional<Scenario> Draft::scenario(const std::vector<std::string>& sets) const {
  Problems problems(file_);
  auto scenario =
      read_scenario(imported(result_.toml, problems), file_, catalog_, {.sets = sets}, problems);
  if (scenario) record_left_out(*scenario, problems);
  return scenario;
}

std::string Draft::amend(std::size_t begin, std::size_t size, const std::string& text) {
  auto before = result_.toml;
  result_.toml.replace(begin, size, text);
  auto error = add_together({});
  if (!error.empty()) result_.toml = std::move(before);
  return error;
}

void Draft::retract(const ServiceGap& gap) {
  for (const auto& [line, each] : service_gaps_) {
    if (each == gap) std::erase(result_.skipped, line);
  }
}

}  // namespace logquake::scenario::init
