// Which files describe production, and which a laptop or a test.
#pragma once

#include <string>

#include "scenarios/init/project.h"

namespace logquake::scenario::init {

bool has_production_name(const std::string& name);
/// Tests, examples, and a word such as dev or local in the path, unless it also says production.
bool has_development_name(const std::string& name);

/// By its name. A compose file is also one if it has fewer than three brokers, unless it is what
/// the project ships for others to run.
bool is_for_development(const Deployment& deployment, const Project& project);

}  // namespace logquake::scenario::init
