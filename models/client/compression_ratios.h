// How small a producer expects each topic's records to become: it fills its batches by that, before
// it compresses them. Source: K-PRD-17.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>

namespace logquake::kafka {

class CompressionRatios {
 public:
  /// Ratios count in millionths; this one says that nothing is gained.
  static constexpr std::int64_t whole = 1'000'000;

  std::int64_t of(const std::string& topic) const {
    const auto found = ratios_.find(topic);
    return found == ratios_.end() ? whole : found->second;
  }
  /// A batch came out at `seen`. Good news is believed slowly, bad news at once.
  void learn(const std::string& topic, std::int64_t seen) {
    const auto ratio = of(topic);
    if (seen != ratio)
      ratios_[topic] = std::max(seen, seen > ratio ? ratio + worse : ratio - better);
  }
  /// A broker found a batch too large that came out at `seen`.
  void begin_anew(const std::string& topic, std::int64_t seen) {
    ratios_[topic] = std::max(seen, whole);
  }

  /// What `bytes` of records are expected to take, with a twentieth to spare.
  static std::int64_t expected(std::int64_t bytes, std::int64_t ratio) {
    return bytes * ratio * 21 / (whole * 20);
  }

 private:
  static constexpr std::int64_t better = whole / 200;
  static constexpr std::int64_t worse = whole / 20;
  std::map<std::string, std::int64_t> ratios_;
};

}  // namespace logquake::kafka
