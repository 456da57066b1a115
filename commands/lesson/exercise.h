// Exercises: real services with a delivery bug, which a student repairs until `logquake test` passes.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "commands/lesson/bilingual.h"
#include "harness/document/problems.h"
#include "harness/scenario/catalog.h"

namespace logquake::scenario {

struct Exercise {
  std::string name;               // "e1-stock-twice"
  std::filesystem::path folder;   // of the original files
  std::string packages;           // for pip
  std::vector<std::string> sets;  // as --set, for the check; the student's files stay valid
  Bilingual symptom;
  Bilingual task;
  Bilingual hint;
  Bilingual why;

  /// "e1". Plain numbers belong to lessons, including those that teachers have written.
  std::string number() const { return name.substr(0, name.find('-')); }
  /// "stock-twice".
  std::string title() const { return name.substr(name.find('-') + 1); }
  bool is_called(std::string_view word) const {
    return word == name || word == number() || word == title();
  }
};

/// Those in the subfolder `exercises` of each folder with lessons, sorted by name. An invalid one
/// is a problem, and is left out. A program without `test` has none.
std::vector<Exercise> exercises_of(const Catalog& catalog, Problems& problems);

}  // namespace logquake::scenario
