// A scenario file as a tree of values. The one door to toml++.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "harness/document/problems.h"
#include "harness/document/value.h"

namespace logquake::scenario {

/// Reads TOML text. Where it is none, or beyond toml_bounds.h, `problems` says where and why.
/// Source: TOML 1.0.0.
std::optional<Value> parse_document(std::string_view text, Problems& problems);

/// The same for what people write: where a value only lacks its quotes, or a key stands there
/// twice, that is a problem, and the rest is read all the same, so that all problems are found at
/// once.
std::optional<Value> parse_cured(std::string text, Problems& problems);

/// The text of a regular file of at most a megabyte, in UTF-8 where it is marked as UTF-16;
/// directories, devices and pipes are refused.
std::optional<std::string> read_text_file(const std::string& path, Problems& problems);

/// The same of at most `most_bytes`.
std::optional<std::string> read_text_file(const std::string& path, Problems& problems,
                                          std::size_t most_bytes);

/// Both in one.
std::optional<Value> read_document(const std::string& path, Problems& problems);

}  // namespace logquake::scenario
