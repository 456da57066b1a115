// What can be named in a scenario file, told so that a person can use it: for `logquake list`, for
// suggestions, and for the pages that list every key.
#pragma once

#include <string>
#include <vector>

namespace logquake::scenario {

/// One key of a table: `every` of a [[workload]], `brokers` of [cluster].
struct KeyChoice {
  std::string name;
  std::string type;  // "a duration", "a whole number from 1 to 9"
  std::string
      otherwise;      // what counts where it is missing: "100ms"; "required" where it must not be
  std::string about;  // one sentence, units included
};

/// What can be named in a scenario file: a key, a type of workload, a checker.
struct Choice {
  std::string name;
  std::string about;                 // one sentence
  std::vector<KeyChoice> keys = {};  // of its table, besides `type` or `checker`
};

}  // namespace logquake::scenario
