// What a worker says to a connector's configuration before it stores it. Source: C-RST-31 to 35.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "models/connect/api/connector_plugin.h"
#include "models/connect/data/error.h"

namespace logquake::connect {

/// Everything that makes a worker refuse the configuration: the definition's problems and those
/// between keys (C-RST-33 to 35), what a task would fail of, then what is not modelled.
/// `worker_group` is the worker's group.id.
std::vector<ConfigProblem> validate_connector(const ConnectorPlugin& plugin,
                                              const Properties& written,
                                              std::string_view worker_group);

/// The problem of exactly.once.support=required on a worker that has not enabled it (C-EOS-8).
std::optional<ConfigProblem> unmet_exactly_once(const Properties& written, bool is_enabled);

/// What the worker answers to a configuration with these problems; nothing where there are none.
/// What the connector or a client throws is answered alone, with 500 (C-RST-5).
std::optional<Error> refusal_of(const ConnectorPlugin& plugin,
                                const std::vector<ConfigProblem>& problems);

/// What the configuration names in vain.
std::vector<IdleSetting> idle_settings(const ConnectorPlugin& plugin, const Properties& written);

/// The configuration as the connector reads it: values trimmed, keys of other versions renamed.
Translation translated(const ConnectorPlugin& plugin, const Properties& written);
/// The same for whoever plans or judges a run, by `connector.class`.
Properties config_as_read(const Properties& written);

/// The worker's "Connector config {…} contains no connector type", without values that may be secret.
std::string missing_class_message(const Properties& config);

}  // namespace logquake::connect
