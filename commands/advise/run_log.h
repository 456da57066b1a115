// The runs of an unfinished `advise`, so that `--resume` need not repeat them.
#pragma once

#include <cstdint>
#include <fstream>
#include <map>
#include <string>
#include <utility>

namespace logquake::scenario::advice {

/// A scenario's content hash, and a seed.
using RunKey = std::pair<std::uint64_t, std::uint64_t>;

/// A JSON line that names the build, then two lines for each run. Runs are repeatable, so whatever
/// is missing or torn is simply run again.
class RunLog {
 public:
  /// Reads the file if it exists. The runs of another build are left out.
  RunLog(std::string path, std::string build);

  /// What the file must hold before append() is called.
  std::string text() const;
  std::size_t size() const { return runs_.size(); }
  /// Null if that run is not in the file.
  const std::string* find(const RunKey& key) const;
  void append(const RunKey& key, const std::string& result);

 private:
  std::string path_;
  std::string heading_;
  std::map<RunKey, std::string> runs_;
  std::ofstream file_;
};

}  // namespace logquake::scenario::advice
