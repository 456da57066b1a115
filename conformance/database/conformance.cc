// database_conformance compare FILE ...: plays recordings of a real server against the model.
#include <exception>
#include <iostream>
#include <span>
#include <string_view>

#include "conformance/database/recording.h"

int main(int count, char** words) {
  const std::span arguments(words, static_cast<std::size_t>(count));
  if (arguments.size() < 3 || std::string_view(arguments[1]) != "compare") {
    std::cerr << "usage: database_conformance compare FILE ...\n";
    return 2;
  }
  bool differs = false;
  try {
    for (const char* file : arguments.subspan(2)) {
      const auto found = logquake::database::conformance::compare_recording(file);
      for (const auto& difference : found.differences) std::cout << difference << "\n";
      std::cout << file << ": " << found.statements << " statements answered alike; "
                << found.differences.size() << " of " << found.scripts << " scripts differ\n";
      differs = differs || !found.differences.empty();
    }
  } catch (const std::exception& error) {
    std::cerr << error.what() << "\n";
    return 2;
  }
  return differs ? 1 : 0;
}
