// The file that `logquake test` writes: inputs with their effects, and what the programs need to start.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "scenarios/effects/plan/plan_tables.h"

namespace logquake::scenario::effects {

struct EffectsFile {
  EffectsPlan plan{};
  /// Lists of [[topic]], [[database]], [[stub]] and [[program]] tables for the scenario. One with a known name adds its keys there. It may also have an empty [tls].
  Value additions{};
  std::string learnt_from{};  // a digest of the inputs in the scenario's [test]
};

/// `problems` is that of the scenario.
std::optional<EffectsFile> read_effects_file(const std::string& path, Problems& problems);
std::string effects_file_text(const EffectsFile& file);
/// Puts the file into a scenario. Its inputs replace the workloads that were meant for the programs.
void apply_effects_file(const EffectsFile& file, Value& document, Problems& problems);
/// The same for `effects = "FILE"`.
void import_effects(Value& document, Problems& problems);

/// Empty where the key is missing.
std::string text_at(const Value& table, std::string_view key);
std::vector<Value> tables_at(const Value& table, std::string_view key);
/// The table with that name in the list; added if there is none.
Value& named_table(Value& document, std::string_view list, const std::string& name);
/// The table under that key; added if there is none.
Value& inner_table(Value& table, const std::string& key);
/// Of a [[program]]: faults spare it, so it is no part of the tested service.
bool is_spared(const Value& program);

}  // namespace logquake::scenario::effects
