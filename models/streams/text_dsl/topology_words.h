// A topology in words, for scenario files: see docs/scenario-file.md.
//
//     from "orders" | group by key | window 10s | count | to "counts"
#pragma once

#include <string_view>

#include "models/streams/text_dsl/word_reader.h"
#include "models/streams/topology/topology.h"
#include "sim/base/result.h"

namespace logquake::streams {

/// Errors: the first thing that is wrong, with its place.
Result<Topology, WordProblem> topology_in_words(std::string_view text);

}  // namespace logquake::streams
