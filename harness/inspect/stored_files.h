// Reads the directory of a run, hunt or session. It may be somebody else's, so neither a name nor a link in it may lead outside.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/scenario/scenario.h"
#include "reports/secrets/hidden_passwords.h"
#include "sim/base/result.h"

namespace logquake::scenario {

/// The path of a regular file in the directory. Errors: not_found; invalid_argument where the name
/// or a link leads outside, or to a device or pipe.
Result<std::string> stored_path(const std::string& directory, const std::string& name);

/// That file's content, with the same errors.
Result<std::string> read_stored_file(const std::string& directory, const std::string& name);

/// The scenario file `name` with the texts of the files that it names. Nothing after adding to
/// `problems`, which take the file's name.
std::optional<Value> read_stored_document(const std::string& directory, const std::string& name,
                                          const Catalog& catalog, Problems& problems);

/// The secrets in those scenario files and the files that they name, as far as they can be read.
report::Secrets stored_secrets(const std::string& directory, const std::vector<std::string>& names);

}  // namespace logquake::scenario
