// Small pipelines of every part, with default, odd and careless settings.
#pragma once

#include <cstdint>
#include <string>

namespace logquake::property {

/// A scenario file. The same number gives the same text. Every record has a value of its own, and
/// every table has the columns id, owner and amount, which is what the ledger's oracle relies on.
std::string careless_pipeline(std::uint64_t number);

}  // namespace logquake::property
