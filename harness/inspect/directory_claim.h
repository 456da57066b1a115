// Keeps two processes from writing into one directory.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "sim/base/result.h"

namespace logquake::scenario {

/// Within a directory that is being written: the lock, and files that are not complete yet. It is
/// inside because the parent of a mounted volume may be read-only, or another file system.
inline constexpr std::string_view work_folder = ".logquake-work";

/// The right to write a directory, until it is destroyed or its process ends. It is a POSIX record
/// lock, which works on NFS and is not inherited; a process takes at most one for a directory.
class DirectoryClaim {
 public:
  /// Creates the directory where it is missing, and removes what a killed process left in it.
  /// Errors: fenced: another process has it; io_error.
  static Result<std::unique_ptr<DirectoryClaim>> take(const std::string& directory);
  /// A new directory in `store`, see fresh_directory(). Also removes those of killed runs.
  static Result<std::unique_ptr<DirectoryClaim>> take_fresh(const std::string& store,
                                                            const std::string& name);
  DirectoryClaim(const DirectoryClaim&) = delete;
  DirectoryClaim& operator=(const DirectoryClaim&) = delete;
  /// Removes the work folder, and a new directory that has stayed empty.
  ~DirectoryClaim();

  const std::string& path() const { return path_; }
  /// For a file that grows during the work.
  std::string work_path(std::string_view name) const;

 private:
  DirectoryClaim(std::string path, int lock, bool is_new);
  void clear_work_folder() const;

  std::string path_;
  int lock_;
  bool is_new_;
};

/// Whether another process has the directory. To ask about a claim of this process would release it.
bool is_claimed(const std::string& directory);

}  // namespace logquake::scenario
