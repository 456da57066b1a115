#include "scenarios/common/section.h"

#include <algorithm>

#include "importers/client_libraries.h"
#include "importers/edits/setting_edits.h"
#include "importers/safe_values.h"
#include "models/connect/plugins/connector_text.h"
#include "models/connect/plugins/connector_validation.h"
#include "models/database/server/option_lines.h"
#include "scenarios/common/container_environment.h"
#include "sim/base/ascii.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::scenario::remedies {
namespace {

/// A value of postgresql.conf, without its quotes and its comment.
std::string plain_conf_value(const std::string& value) {
  if (value.starts_with('\'')) return value.substr(1, value.find('\'', 1) - 1);
  return std::string(trimmed_value(std::string_view(value).substr(0, value.find('#'))));
}

config::Settings settings_in(const PlacedText& text, const Section& section) {
  config::Settings settings;
  if (section.text_key == "json") {
    auto read = connect::read_connector_text(text.text, section.key("name", section.path));
    for (const auto& [name, value] : connect::config_as_read(read.request.config)) {
      const auto at = read.places.find(name);
      const auto offset =
          at == read.places.end() ? 0 : text.offset_of(at->second.line, at->second.column);
      settings.set({name, value, config::location_in(text, offset)});
    }
  } else if (section.text_key == "my_cnf") {
    for (const auto& option : database::read_option_lines(text.text).options)
      settings.set({option.name, option.value,
                    config::location_in(text, text.offset_of(option.place.line, 1))});
  } else if (section.text_key == "postgresql_conf") {
    settings = config::parse_settings(text);
    for (auto& each : settings.all) each.value = plain_conf_value(each.value);
  } else {
    settings = config::parse_settings(
        without_variables(text, section.path == "connect" ? Container::worker : Container::broker));
  }
  return settings;
}

Phrase owner_of(const Section& section, std::string_view name) {
  if (section.text_key == "zoo_cfg") return Phrase("ZooKeeper servers");
  if (name == "cluster") return Phrase("all brokers");
  if (name == "connect") return Phrase("Connect workers");
  if (name == "connector") return Phrase("connector {}", section.settings.value("name"));
  if (section.text_key == "my_cnf" || section.text_key == "postgresql_conf")
    return Phrase("server {}",
                  section.key("server", name == "database" ? "database-1" : section.path));
  if (const auto* topics = section.table->find("topics");
      name == "listener" && section.key("group").empty() && topics != nullptr &&
      !topics->elements().empty())
    return Phrase("listener of {}", topics->elements().front().text());
  if (section.key("type") == "produce") return Phrase("producer of {}", section.key("topic"));
  if (const auto group = section.key("group", section.settings.value("group.id")); !group.empty())
    return Phrase("group {}", group);
  return section.key("name").empty() ? section.path : format("{} {}", name, section.key("name"));
}

Section section_of(const Value& table, const std::string& path, std::string_view name,
                   const std::string& text_key) {
  Section section{&table, path, text_key, ""};
  if (const auto* text = table.find(text_key))
    section.settings = settings_in(placed(*text), section);
  section.owner = owner_of(section, name);
  return section;
}

void collect_sections(const Value& value, const std::string& path, std::string_view name,
                      std::vector<Section>& all) {
  for (std::size_t at = 0; at < value.elements().size(); ++at)
    collect_sections(value.elements()[at], format("{}.{}", path, at), name, all);
  if (!value.is(Value::Kind::table)) return;
  all.push_back(section_of(value, path, name,
                           name == "connector"                       ? "json"
                           : name == "database" || name == "replica" ? "my_cnf"
                                                                     : "properties"));
}

/// One [[database]] of a server names the engine, for its others and its replicas too.
bool is_on_postgres(const Value& document, const std::string& server) {
  const auto* tables = document.find("database");
  return tables != nullptr &&
         std::ranges::any_of(tables->elements(), [&server](const Value& table) {
           const Section section{&table, "", "", ""};
           return section.key("server", "database-1") == server &&
                  lower_case(section.key("engine")).starts_with("postgres");
         });
}

void add_change(Remedy& remedy, SettingChange change) {
  if (std::ranges::count(remedy.changes, change.set, &SettingChange::set) == 0)
    remedy.changes.push_back(std::move(change));
}

}  // namespace

std::string Section::key(std::string_view name, std::string_view otherwise) const {
  const auto* found = table->find(name);
  if (found == nullptr) return std::string(otherwise);
  return found->is(Value::Kind::text) ? found->text() : canonical_text(*found);
}

std::string Section::value(std::string_view name, std::string_view otherwise) const {
  return lower_case(trimmed_value(settings.value(name, otherwise)));
}

std::int64_t Section::number(std::string_view name, std::int64_t otherwise) const {
  return whole_number_value(settings.value(name)).value_or(otherwise);
}

bool Section::can_set(const std::string& name) const {
  if (table == nullptr || key("library").empty() || has(name)) return true;
  const auto library = config::client_library(key("library"));
  return !library || library->has_setting(name);
}

void Section::set(Remedy& remedy, const std::string& name, const std::string& wanted) const {
  if (!can_set(name)) {
    remedy.note = Phrase(
        "{} has no setting like {}={}, so that needs a change of your code or another library.",
        key("library"), name, wanted);
    return;
  }
  if (value(name) == lower_case(text_key == "postgresql_conf" ? plain_conf_value(wanted) : wanted))
    return;
  SettingChange change{format("{}.{}/{}={}", path, text_key, name, wanted),
                       format("{}={}", name, wanted), owner, settings.value(name)};
  spell(change, *this, name, wanted);
  change.price = config::price_of_value(name, wanted);
  add_change(remedy, std::move(change));
}

void Section::set_key(Remedy& remedy, const std::string& name, const std::string& toml) const {
  const auto* found = table->find(name);
  if (found != nullptr && canonical_text(*found) == toml) return;
  SettingChange change{format("{}.{}={}", path, name, toml),
                       format("{}={}", name, toml),
                       owner,
                       key(name),
                       "",
                       (found == nullptr ? table : found)->place.line,
                       format("{} = {}", name, toml)};
  // An imported number has the place where the user wrote it.
  if (found != nullptr && !found->is(Value::Kind::text) && found->text_source != nullptr) {
    change.file = found->text_source->file;
    change.line = found->text_place.line;
    change.edits =
        config::edits_of_value({name, change.was, {change.file, found->text_place}}, toml);
    if (name == "replicas") change.needs = R"(\.brokers=)";
  }
  add_change(remedy, std::move(change));
}

std::vector<Section> sections(const Value& document, std::string_view name) {
  std::vector<Section> all;
  if (const auto dot = name.find('.'); dot != std::string_view::npos) {
    const auto inner = name.substr(dot + 1);
    for (const auto& outer : sections(document, name.substr(0, dot))) {
      if (const auto* found = outer.table->find(inner))
        collect_sections(*found, format("{}.{}", outer.path, inner), inner, all);
    }
  } else if (const auto* found = document.find(name)) {
    collect_sections(*found, std::string(name), name, all);
  }
  for (auto& each : all) {
    if (each.text_key == "my_cnf" &&
        is_on_postgres(document, each.key(name == "replica" ? "of" : "server", "database-1")))
      each = section_of(*each.table, each.path, name, "postgresql_conf");
  }
  return all;
}

Section section_at(const Value& document, const SettingPlace& place) {
  const auto* table = &document;
  std::string_view name;
  for (std::string_view rest = place.table; table != nullptr && !rest.empty();) {
    const auto step = rest.substr(0, rest.find('.'));
    rest.remove_prefix(std::min(step.size() + 1, rest.size()));
    if (const auto index = parse_number<std::size_t>(step)) {
      table = *index < table->elements().size() ? &table->elements()[*index] : nullptr;
    } else {
      table = table->find(name = step);
    }
  }
  return table == nullptr ? Section{} : section_of(*table, place.table, name, place.text_key);
}

bool has_cause(const Symptom& symptom, std::initializer_list<CauseEntry> entries) {
  return std::ranges::count(entries, symptom.entry, &CauseEntry::name) > 0;
}

void set_keys(std::vector<Remedy>& all, const Value& document, std::string_view name,
              std::string_view only_with, const std::string& key, const std::string& toml) {
  for (const auto& section : sections(document, name)) {
    if (!section.key(only_with).empty()) section.set_key(all.emplace_back(), key, toml);
  }
}

std::vector<std::string> scoped_names(const Symptom& symptom, const std::string& kind) {
  std::vector<std::string> names;
  for (const auto& scope : symptom.scopes) {
    if (scope.starts_with(kind + "=")) names.push_back(scope.substr(kind.size() + 1));
  }
  return names;
}

bool concerns(const Symptom& symptom, const std::string& kind, const std::string& name) {
  const auto names = scoped_names(symptom, kind);
  return names.empty() || name.empty() || contains(names, name);
}

}  // namespace logquake::scenario::remedies
