// streams_conformance compare FILE: plays what the real TopologyTestDriver was given on the model's.
#include <algorithm>
#include <iostream>
#include <string>
#include <vector>

#include "conformance/streams/transcript.h"

int main(int argc, char** argv) {
  const std::vector<std::string> arguments(argv + 1, argv + argc);
  if (arguments.size() != 2 || arguments[0] != "compare") {
    std::cerr << "usage: streams_conformance compare FILE\n";
    return 125;
  }
  const auto examples = logquake::conformance::read_examples(arguments[1]);
  std::size_t records = 0;
  std::size_t differing = 0;
  for (const auto& example : examples) {
    const auto difference = logquake::conformance::difference_of(example);
    if (difference.empty()) {
      records += static_cast<std::size_t>(std::ranges::count_if(
          example.steps, [](const auto& step) { return !step.input.starts_with("clock"); }));
    } else {
      ++differing;
      std::cout << difference << "\n\n";
    }
  }
  std::cout << examples.size() - differing << " topologies with " << records << " records agree, "
            << differing << " differ\n";
  return differing == 0 && !examples.empty() ? 0 : 1;
}
