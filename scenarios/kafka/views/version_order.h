// What clients have seen of one partition, offset by offset: what they were promised there, and what
// the final read found. Source: kafka.md 8.7.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "models/protocol/ids.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

/// A record as clients know it.
struct Version {
  std::int64_t key = 0;  // digests; zero: null
  std::int64_t value = 0;
  auto operator<=>(const Version&) const = default;
};

struct VersionOrder {
  struct Write {
    Version version;
    std::int16_t acks = 0;
    sim::EventId fact;
  };
  /// A batch that some leader has answered for.
  struct Batch {
    kafka::Offset base;
    kafka::LeaderEpoch epoch;
    bool is_told = false;  // to its producer, whose answer may be long on its way
  };
  /// Offsets that a consumer passed over.
  struct Skip {
    kafka::Offset to;
    std::string client;
    sim::EventId fact;
  };

  std::multimap<kafka::Offset, Write> acknowledged;
  std::multimap<kafka::Offset, Batch> batches;  // by last offset
  std::multimap<kafka::Offset, Skip> skips;     // by the first offset
  std::map<Version, sim::EventId> refused;  // certainly not stored, as their producers were told
  std::set<Version> uncertain;              // sent, and nobody knows to what offset

  std::map<kafka::Offset, Version> found;  // by the final read
  std::optional<kafka::Offset> end;        // of that, once it is over
  kafka::Offset start{};                   // below it some replica has legally dropped everything

  bool is_compacted = false;
  kafka::Offset compacted_below{};  // acknowledgements of outdated records below it are forgotten
  std::map<std::int64_t, kafka::Offset> newest;  // of each key, as acknowledged or read
  std::set<std::int64_t> deleted;                // keys for which a tombstone was sent

  /// Keeps memory linear in what the logs hold.
  void begin_at(kafka::Offset offset) {
    start = std::max(start, offset);
    acknowledged.erase(acknowledged.begin(), acknowledged.lower_bound(start));
    batches.erase(batches.begin(), batches.lower_bound(start));
    std::erase_if(skips, [this](const auto& skip) { return skip.second.to <= start; });
  }
  /// Likewise: what later records have replaced is promised no more.
  void compact_below(kafka::Offset offset) {
    is_compacted = true;
    compacted_below = std::max(compacted_below, offset);
    for (auto& [last, batch] : batches)
      batch.is_told = batch.is_told || has_write_in(batch.base, last);
    std::erase_if(acknowledged, [&](const auto& write) {
      return write.first < offset && is_outdated(write.second.version, write.first);
    });
    std::erase_if(batches, [&](const auto& batch) {
      return batch.first < offset && batch.second.is_told &&
             !has_write_in(batch.second.base, batch.first);
    });
  }
  bool has_write_in(kafka::Offset first, kafka::Offset last) const {
    return acknowledged.lower_bound(first) != acknowledged.upper_bound(last);
  }
  void note(const Version& version, kafka::Offset offset) {
    auto& known = newest[version.key];
    known = std::max(known, offset);
  }
  /// Whether compaction may have taken it away (K-INV-21).
  bool is_outdated(const Version& version, kafka::Offset offset) const {
    const auto known = newest.find(version.key);
    return is_compacted && (version.key == 0 || deleted.contains(version.key) ||
                            (known != newest.end() && known->second > offset));
  }
};

}  // namespace logquake::scenario
