// The passwords, keys and tokens in a scenario's document.
#pragma once

#include <string>
#include <vector>

#include "harness/document/problems.h"
#include "harness/document/value.h"
#include "reports/secrets/hidden_passwords.h"

namespace logquake::scenario {

/// Those of the document, then those of the assignments ("database.0.password=x").
report::Secrets secrets_of(const Value& document, const std::vector<std::string>& sets = {});

/// Problems and notices quote their input.
void hide_secrets(Problems& problems, const report::Secrets& secrets);

}  // namespace logquake::scenario
