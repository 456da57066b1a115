// The checkout's folder, for tests. As a literal it would keep clones from sharing a compiler cache.
#pragma once

#include <string>

std::string logquake_source_dir();

#define LOGQUAKE_SOURCE_DIR logquake_source_dir()
