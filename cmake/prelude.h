// What nearly every file includes, compiled once. Nobody includes this file, and each file still includes what it
// uses: .ci/tidy reads them without it.
#pragma once

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "sim/base/format.h"
#include "sim/base/phrase.h"
