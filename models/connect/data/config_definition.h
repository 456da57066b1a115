// Definitions of configuration keys, their validation and their typed reading.
// Source: Apache Kafka 3.7.0, org.apache.kafka.common.config.ConfigDef, ConfigException.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/connect/data/error.h"
#include "sim/base/ascii.h"

namespace logquake::connect {

/// A connector's, task's or worker's configuration as people write it: text to text.
using Properties = std::map<std::string, std::string>;

/// What the configuration says of `name`; empty where it says nothing.
std::string setting_in(const Properties& properties, const std::string& name);

/// The values as Kafka's ConfigDef reads them: without surrounding blanks.
Properties trimmed_settings(Properties properties);

enum class ConfigType : std::uint8_t {
  boolean,
  string,
  int16,
  int32,
  int64,
  list,
  klass,
  password
};
/// As the real one prints it: "INT", "SHORT", "LIST".
std::string_view name_of(ConfigType type);

/// One key. Built by chaining: `key("tasks.max", ConfigType::int32, "1").at_least(1)`.
struct ConfigKey {
  /// What a value must fulfil beyond its type: nothing, or why not.
  using Validator = std::function<std::optional<std::string>(const std::string& value)>;

  std::string name;
  ConfigType type = ConfigType::string;
  bool required = false;                // no default at all
  std::optional<std::string> fallback;  // the default; none for null
  std::vector<Validator> validators;
  std::string expected;  // for messages of our own: "at least 1", "one of a, b"
  /// Like validators, for values that are right and that this simulation does not have.
  std::vector<Validator> limits{};
  bool refuses_null = false;        // a text that is no number is complained about twice
  std::string complaint_of_null{};  // what its validator says, too, where a required one is missing
  bool complains_in_own_words = false;  // without "Invalid value … for configuration …"
  bool ignores_case = false;            // the value is read in lower case

  ConfigKey at_least(std::int64_t minimum) &&;
  ConfigKey one_of(std::vector<std::string> allowed) &&;  // ConfigDef.ValidString
  /// The JDBC connector's own: all letters small or all capital, one form in `allowed`.
  ConfigKey enumerator(std::vector<std::string> allowed) &&;
  /// Like one_of() in any letter case, as Debezium reads its enums. `allowed` is in lower case.
  ConfigKey any_case_of(std::vector<std::string> allowed) &&;
  ConfigKey non_empty() &&;
  ConfigKey regex() &&;
  /// Of the real values this simulation has only these.
  ConfigKey only(std::vector<std::string> modelled) &&;
  ConfigKey valid(Validator validator, std::string what) &&;
};
ConfigKey key(std::string name, ConfigType type, std::optional<std::string> fallback);
ConfigKey required_key(std::string name, ConfigType type);

/// What is wrong with one key's value, as the validate endpoint answers it.
struct ConfigProblem {
  std::string key;
  std::string message;   // "Invalid value 0 for configuration tasks.max: Value must be at least 1"
  std::string expected;  // "at least 1"; may be empty
  /// The value is right, but what it asks for is not modelled.
  bool is_limit = false;
  /// The worker takes the value, and the task fails of it: `message` says with what.
  bool is_late = false;
  /// What the real worker says further about the same mistake.
  std::vector<std::string> further{};
  /// Every real worker refuses this value. A class is never such a value: it may be a plugin.
  std::optional<std::string> invalid_value{};
};

/// A configuration that fulfils its definition.
class ParsedConfig {
 public:
  const std::string& text(std::string_view name) const;           // "" for null
  std::optional<std::string> maybe(std::string_view name) const;  // nothing for null
  std::int64_t integer(std::string_view name) const;
  bool flag(std::string_view name) const;
  std::vector<std::string> list(std::string_view name) const;

 private:
  friend class ConfigDefinition;
  const std::optional<std::string>& value(std::string_view name) const;
  std::map<std::string, std::optional<std::string>, std::less<>> values_;
};

class ConfigDefinition {
 public:
  ConfigDefinition() = default;
  explicit ConfigDefinition(std::vector<ConfigKey> keys)
      : keys_(std::make_shared<Keys>(std::move(keys))) {}
  void add(const ConfigDefinition& other);

  const std::vector<ConfigKey>& keys() const { return *keys_; }
  const ConfigKey* find(std::string_view name) const;
  /// Every problem, in the order of the keys.
  std::vector<ConfigProblem> validate(const Properties& properties) const;
  /// The same of settings that stood behind `prefix` in a connector's. Their validators do not know
  /// that, and name them without it.
  std::vector<ConfigProblem> validate_behind(const std::string& prefix,
                                             const Properties& properties) const;
  /// Errors: config, the first problem.
  Result<ParsedConfig> parse(const Properties& properties) const;

 private:
  using Keys = const std::vector<ConfigKey>;
  std::shared_ptr<Keys> keys_ = std::make_shared<Keys>();  // shared: definitions are often copied
};

/// "a, b ,c" as its trimmed parts; nothing for blank text.
std::vector<std::string> split_list(std::string_view text);
/// "[a, b]", as Java prints a list.
std::string list_text(const std::vector<std::string>& parts);
/// "{a=1, b=2}", as Java prints a map.
std::string map_text(const Properties& properties);
using logquake::lower_case;

}  // namespace logquake::connect
