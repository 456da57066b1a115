// Finds the project's file for a frame of a stack.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "app/service_test/result.h"
#include "harness/document/value.h"

namespace logquake::scenario::service_test {

class SourceFiles {
 public:
  /// `program` is a [[program]] with absolute paths.
  SourceFiles(std::filesystem::path project, Value program);

  /// The innermost frame that is in the project, and in none of its libraries, with the next such frame.
  /// Its paths are absolute.
  /// A frame is "/app/shop.py:41", "com/example/Shop.java:41", or Go's "example.com/shop/main.go:41".
  std::optional<SourceLine> own_frame(const std::vector<std::string>& frames);

 private:
  std::string find(const std::string& path);
  std::string find_by_ending(const std::string& ending);
  std::string find_in_go_module(const std::string& path);
  const std::multimap<std::string, std::filesystem::path>& index();

  std::filesystem::path project_;
  Value program_;
  std::map<std::string, std::string> found_;  // empty: no file of the project
  std::optional<std::multimap<std::string, std::filesystem::path>> by_name_;
};

/// Up to four lines before and after it, each with its number.
std::vector<std::string> code_around(const SourceLine& source);

}  // namespace logquake::scenario::service_test
