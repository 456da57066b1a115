#include "commands/advise/run_log.h"

#include <sstream>

#include "sim/base/format.h"
#include "sim/base/hash.h"

namespace logquake::scenario::advice {
namespace {

std::string entry_of(const RunKey& key, const std::string& result) {
  return format("{} {} {} {}\n", key.first, key.second, hash64(result), result);
}

}  // namespace

RunLog::RunLog(std::string path, std::string build)
    : path_(std::move(path)),
      heading_(format(R"({{"schema_version":1,"logquake":"{}"}})", std::move(build))) {
  std::ifstream file(path_);
  std::string first;
  if (!std::getline(file, first) || first != heading_) return;
  for (std::string second; std::getline(file, first) && std::getline(file, second);) {
    std::istringstream fields(first);
    RunKey key;
    std::uint64_t hash = 0;
    std::string result;
    std::getline(fields >> key.first >> key.second >> hash >> std::ws, result);
    result.append("\n").append(second);
    if (hash != hash64(result)) return;
    runs_[key] = std::move(result);
  }
}

std::string RunLog::text() const {
  auto text = heading_ + "\n";
  for (const auto& [key, result] : runs_) text += entry_of(key, result);
  return text;
}

const std::string* RunLog::find(const RunKey& key) const {
  const auto found = runs_.find(key);
  return found == runs_.end() ? nullptr : &found->second;
}

// A write that fails only costs time after an interruption, so it does not end the search.
void RunLog::append(const RunKey& key, const std::string& result) {
  if (!file_.is_open()) file_.open(path_, std::ios::app);
  file_ << entry_of(key, result) << std::flush;
}

}  // namespace logquake::scenario::advice
