// Where a command keeps its results: --out, or a new directory in `store`.
#pragma once

#include <memory>
#include <string>

#include "harness/inspect/directory_claim.h"

namespace logquake::scenario {

/// No other process writes there while this lives.
class Destination {
 public:
  /// `out`, or where that is empty a directory that is called after `name`. Returns zero, or the
  /// exit code after printing what is wrong.
  [[nodiscard]] int claim(const std::string& out, const std::string& name);
  /// The same for the directory of a hunt that goes on.
  [[nodiscard]] int claim_to_resume(const std::string& directory);

  const std::string& path() const { return claim_->path(); }
  std::string work_path(const std::string& name) const { return claim_->work_path(name); }
  /// Points store/latest to it, if it is in the store.
  void make_latest() const;

 private:
  std::unique_ptr<DirectoryClaim> claim_;
  bool is_in_store_ = false;
};

}  // namespace logquake::scenario
