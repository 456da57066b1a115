// What stands behind '?' in a JDBC URL, and what the driver makes of it here.
// Source: MariaDB Connector/J 2.7.6, DefaultOptions; MySQL Connector/J 8.0.33; both asked with a
// MariaDB 10.11.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "models/connect/data/config_definition.h"
#include "models/database/values/engine_kind.h"

namespace logquake::connect {

struct DriverParameter {
  enum class Effect : std::uint8_t {
    obeyed,
    none,     // it changes no result here: `reason` says why
    refused,  // it would change the result and is not modelled: `reason` says what
  };
  std::string name;
  std::string value;
  Effect effect{};
  std::string reason;
};

/// The driver's parameters among a connector's settings: those that begin with `connection.` and
/// are not the connector's own, without that beginning.
Properties driver_properties(const Properties& properties);

/// The parameters of "a=1&b=2" as text to text: of a repeated name the last value counts, and
/// `beside` (a connector's own `connection.*` keys) is overruled by the URL.
Properties parameters_of(std::string_view text, Properties beside = {});

/// What becomes of each parameter, in the order of their names.
std::vector<DriverParameter> judge_parameters(
    const Properties& parameters, const database::EngineKind& engine = database::mariadb_engine);

/// The names of those that are refused with some of their values.
std::vector<std::string> refused_parameters();

/// "true" or "false" for the driver's true, 1, nothing, false and 0; nothing for other text.
std::string_view driver_boolean(std::string_view text);

/// Why the driver refuses to connect with these parameters, in its own words; empty where it does
/// not: "Optional parameter useSsl must be boolean (true/false or 0/1) was "maybe"".
std::string parameter_complaint(const Properties& parameters);

}  // namespace logquake::connect
