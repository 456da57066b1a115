#include "models/broker/storage_facts.h"

#include "sim/base/format.h"

namespace logquake::kafka {

std::string BatchAppended::sentence() const {
  return logquake::format(
      "broker {} {} offsets {} to {} of {}, written in leader epoch {} (digest {:08x})", broker,
      as_leader ? "appends" : "copies", base_offset, last_offset, partition, epoch, digest);
}

std::string BatchAppended::subject() const {
  return logquake::format("log {} of broker {}", partition, broker);
}
std::string BatchAppended::state() const { return logquake::format("up to {}", last_offset); }

std::string LogRecovered::sentence() const {
  if (dropped_bytes == 0) {
    return logquake::format("broker {} checked {} from offset {} on: complete up to {}", broker,
                            partition, recovery_point, log_end);
  }
  return logquake::format("broker {} lost the tail of {} ({} bytes: {}); it now ends at {}", broker,
                          partition, dropped_bytes, why, log_end);
}

std::string LogDirectoryFailed::sentence() const {
  return logquake::format("broker {} takes {} offline: {}: {}", broker, directory, deed, error);
}

std::string TopicIdDiffers::sentence() const {
  return logquake::format(
      "broker {} does not serve {}: its log has the topic id {}, the topic has {}", broker,
      partition, stored, ordered);
}

std::string SegmentDeleted::sentence() const {
  return logquake::format("broker {} deletes {} from {} to {} ({})", broker, partition, base_offset,
                          end_offset, why);
}

std::string LogCleaned::sentence() const {
  std::int64_t gone = 0;
  for (const auto& range : removed) gone += range.last - range.first + 1;
  return logquake::format(
      "broker {} compacts {} below offset {}: {} offsets go, {} bytes become {}", broker, partition,
      end, gone, bytes_before, bytes_after);
}

std::string LogUncleanable::sentence() const {
  return logquake::format("broker {} no longer compacts {}: {}", broker, partition, why);
}

std::string LogsClosed::sentence() const {
  return logquake::format("broker {} closed its logs {}", broker,
                          marker ? "cleanly" : "without saying that they are clean");
}

std::string LogLoaded::sentence() const {
  return logquake::format("broker {} finds {} on its disk, from offset {} up to {}", broker,
                          partition, log_start, log_end);
}

std::string LogStartMoved::sentence() const {
  return logquake::format("broker {} no longer gives out offsets below {} of {}", broker, log_start,
                          partition);
}

std::string SegmentRolled::sentence() const {
  return logquake::format("broker {} begins another file for {} at offset {}", broker, partition,
                          base_offset);
}

std::string LogFlushed::sentence() const {
  return logquake::format("broker {} has all of {} below offset {} safe on its disk", broker,
                          partition, recovery_point);
}

std::string DuplicateBatch::sentence() const {
  return logquake::format(
      "broker {} knows the batch of producer {} from sequence {} on: it is in {} at offset {} "
      "already",
      broker, producer_id, base_sequence, partition, base_offset);
}

}  // namespace logquake::kafka
