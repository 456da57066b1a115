// The JSON that people POST to create a connector, and what a worker would say to it (C-RST-12, 31,
// 32).
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "models/connect/api/connector.h"
#include "models/connect/data/config_definition.h"
#include "models/connect/data/error.h"
#include "models/connect/data/json.h"
#include "models/connect/data/target_state.h"

namespace logquake::connect {

struct CreateConnectorRequest {
  std::string name;
  Properties config;
  std::optional<TargetState> initial_state;
};

/// A place in a connector's JSON that is not as it must be.
struct ConnectorProblem {
  std::string path;      // "$.config['tasks.max']"; "$" for the document
  std::string message;   // what the worker would answer
  std::string expected;  // may be empty
  int line = 0;          // of a syntax error, one-based; else 0
  int column = 0;
  /// What the worker refuses the request with before it validates anything; nothing where only
  /// validation refuses it.
  std::optional<Error> refusal{};
  bool is_warning = false;   // the request is not refused for it
  bool is_misspelt = false;  // nobody knows the key: `expected` is the nearest that is known
  std::optional<std::string> invalid_value{};  // see ConfigProblem
};
/// "$.config['tasks.max']: Invalid value 0 …; expected at least 1".
std::string to_string(const ConnectorProblem& problem);

/// Reads the body of POST /connectors. Values of `config` must be text; numbers and booleans are
/// taken as their text, as Jackson does. The name is put into the configuration (C-RST-12); without
/// one it is empty. The result is what could be read; problems say what could not.
CreateConnectorRequest read_create_request(const Json& json,
                                           std::vector<ConnectorProblem>& problems);

/// The body of POST /connectors that creates it.
std::string create_request_json(const CreateConnectorRequest& request);

/// Everything that would be refused when this connector is created, without running anything: form,
/// class, keys, values, overrides of clients, and hosts that no simulated node has. As warnings:
/// what its tasks would fail of, what has no effect here, and keys that nobody knows. All at once,
/// each with its line. Takes what read_connector_text() takes. Pure; for `logquake check`.
std::vector<ConnectorProblem> check_connector(std::string_view text, const Resolver& resolve,
                                              std::string_view worker_group = "connect-cluster",
                                              std::string_view name = {});

}  // namespace logquake::connect
