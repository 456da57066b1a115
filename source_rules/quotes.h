// Pages quote code and name it; a quotation must stand in the file that it names, and a name in the
// sources.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "source_rules/rules.h"

namespace logquake::source_rules {

/// The text of a file by its path from the project's root, or nothing.
using ReadFile = std::function<std::optional<std::string>(const std::string& path)>;

/// Every block of `page` that opens with "```cpp file=PATH" stands in PATH to the letter.
Problems check_quotes(const SourceFile& page, const ReadFile& read);

/// Every `Class::function` and every path of a source that `page` names is there.
Problems check_mentions(const SourceFile& page, const Sources& files);

/// Every relative link of `page` leads to a file or folder, and its "#anchor" to a heading there.
Problems check_links(const SourceFile& page, const ReadFile& read);

}  // namespace logquake::source_rules
