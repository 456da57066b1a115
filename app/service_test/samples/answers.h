// Examples in which a request uses the answer to an earlier one.
#pragma once

#include <string>

#include "app/service_test/samples/shell_pipeline.h"

namespace logquake::scenario::service_test::samples {

/// See Sample::values. `path` is that of jq, JSONPath or JavaScript: ".items[0].id", "$.id", `["id"]`.
/// Empty if it does more than to select one field.
std::string body_source(const std::string& path);

/// For ID=$(curl … | jq -r .id), whose request is the last sample, and for ID=$(echo "$ANSWER" | jq -r .id).
void hand_on_output(ExampleFile& file, const std::string& variable, const ShellPipeline& pipeline,
                    bool has_request);

/// For the script of the last sample, in a `.http` file or in Postman: client.global.set("id", response.body.id).
void hand_on_from_script(ExampleFile& file, const std::string& script);

/// Replaces each {{NAME.response.body.$.id}} of a `.http` file. `named` has the positions of its requests.
std::string with_named_answers(ExampleFile& file, const std::map<std::string, std::size_t>& named,
                               const std::string& text);

/// Drops the values that no sample uses. A token that nothing hands on is that of the login.
void settle_values(ExampleFile& file);

}  // namespace logquake::scenario::service_test::samples
