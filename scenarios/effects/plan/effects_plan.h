// The inputs of a service and what each must leave behind. See docs/test-your-service.md.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "harness/document/table_reader.h"
#include "scenarios/effects/plan/sample.h"

namespace logquake::scenario::effects {

using Fields = std::map<std::string, std::string>;

/// What one input leaves in one place: items of its own, or a change of a shared number.
struct Effect {
  enum class Check : std::uint8_t { once, may_repeat, ignore };

  std::string place{};  // "table shop.orders", "topic orders", "redis order:*"
  Check check = Check::once;
  std::string why{};  // it is ignored

  std::int64_t count = 1;
  Fields with{};  // final values; "*" is any value that is not in `earlier`
  std::map<std::string, std::vector<std::string>> earlier{};
  /// For items without a marker: their `id_field` holds the `id_source` of the input's item in `id_place`.
  std::string id_field{};
  std::string id_place{};
  std::string id_source{};

  double by =
      0;  // not zero: `field` of the item `key` changes by this; without a field, the number of items does
  std::string key{};
  std::string field{};
  Fields only_with{};  // only for inputs that have an item with these values

  bool is_counter() const { return by != 0; }
  bool is_checked() const { return check != Check::ignore && (is_counter() || count > 0); }
  /// "leaves one row in table shop.orders with status=done".
  std::string sentence() const;
  /// "units of table shop.stock (tea)".
  std::string counter_name() const;
};

/// "row", "record", "call".
std::string item_noun(const std::string& place);
/// "2", "19.99".
std::string amount_text(double amount);

struct Input {
  Sample sample{};        // its texts may hold "{marker}"
  std::string update{};   // the body of a second message with the same marker
  bool is_setup = false;  // sent once before the others, and not judged
  bool tries_malformed = true;
  std::vector<Effect> effects{};

  std::string title() const {
    return update.empty() ? sample.title() : sample.title() + " and its update";
  }
  bool is_checked() const;
  /// "each POST /orders leaves ..., and lowers ...".
  std::string sentence() const;
};

struct EffectsPlan {
  std::vector<Input>
      inputs{};  // none: the programs only start, and their OpenAPI documents are read
  std::vector<std::string> consumers{};  // "worker:orders": inputs wait until these fetch
  Duration every = 1s;
  std::int64_t rounds = 0;        // zero: until the faults heal
  std::string malformed_topic{};  // gets a record that cannot be parsed, after the first round
};

EffectsPlan read_effects_plan(TableReader& table);
Value to_value(const EffectsPlan& plan);
Value to_value(const Input& input);
Value text_list(const std::vector<std::string>& texts);

}  // namespace logquake::scenario::effects
