// Topologies with their inputs and what came out: what Drawn.java records, and the golden examples.
#pragma once

#include <string>
#include <vector>

namespace logquake::conformance {

struct StreamsExample {
  struct Step {
    int line = 0;
    std::string input;     // "L k:A@0", or "clock +1001"
    std::string expected;  // "out k=A+a@10  out k=B+a@12", or "-"
  };

  std::string name;
  bool has_cache = false;
  std::string words;
  std::string names;  // as names_of() gives them; may be missing
  std::vector<Step> steps;
};

std::vector<StreamsExample> read_examples(const std::string& path);

/// The first difference between the example and the model's test driver; empty where there is none.
std::string difference_of(const StreamsExample& example);

}  // namespace logquake::conformance
