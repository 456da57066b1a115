// The same for tests.
#pragma once

#include <gtest/gtest.h>

#include "cmake/prelude.h"
#include "cmake/source_dir.h"
