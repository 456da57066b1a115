// A table of a scenario with its settings, and where the user wrote each of them.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/value.h"
#include "harness/scenario/remedy.h"
#include "importers/settings.h"
#include "scenarios/common/pipeline.h"
#include "sim/base/phrase.h"

namespace logquake::scenario::remedies {

struct Section {
  const Value* table = nullptr;
  std::string path;      // "topic.0"
  std::string text_key;  // "properties", "json", "my_cnf" or "postgresql_conf"
  Phrase owner;          // "topic orders"
  config::Settings settings{};

  /// A key of the table itself, as text.
  std::string key(std::string_view name, std::string_view otherwise = {}) const;
  bool has(std::string_view name) const { return settings.find(name) != nullptr; }
  /// In lower case, without blanks around it.
  std::string value(std::string_view name, std::string_view otherwise = {}) const;
  std::int64_t number(std::string_view name, std::int64_t otherwise) const;

  /// False if the table names a client library that is not known to have the setting.
  bool can_set(const std::string& name) const;
  /// Both add a change to the remedy, unless the value is there already.
  void set(Remedy& remedy, const std::string& name, const std::string& wanted) const;
  void set_key(Remedy& remedy, const std::string& name, const std::string& toml) const;
};

/// "cluster", "topic" or "service.listener". They refer to the document.
std::vector<Section> sections(const Value& document, std::string_view name);

/// Its `table` is null if the document has no such table.
Section section_at(const Value& document, const SettingPlace& place);

/// Whether the symptom's cause is one of these entries of the catalogue.
bool has_cause(const Symptom& symptom, std::initializer_list<CauseEntry> entries);

/// A remedy for each of the tables `name` that has the key `only_with`: it sets `key` there.
void set_keys(std::vector<Remedy>& all, const Value& document, std::string_view name,
              std::string_view only_with, const std::string& key, const std::string& toml);

/// The advice where no setting helps against repeated work.
inline constexpr const char* make_idempotent =
    "At-least-once delivery repeats work after a failure. Make the processing idempotent, for "
    "example with an upsert on a primary key.";

/// The names in the symptom's scopes of one kind: "topic".
std::vector<std::string> scoped_names(const Symptom& symptom, const std::string& kind);
/// True also if it has no scope of that kind.
bool concerns(const Symptom& symptom, const std::string& kind, const std::string& name);

/// Fills in `file`, `line` and `written`. Reads the user's file.
void spell(SettingChange& change, const Section& section, const std::string& name,
           const std::string& value);

}  // namespace logquake::scenario::remedies
