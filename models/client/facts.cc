#include "models/client/facts.h"

#include "sim/base/format.h"
#include "sim/base/hash.h"

namespace logquake::kafka::client {
namespace {

std::string listed(const std::vector<TopicPartition>& partitions) {
  return partitions.empty() ? "no partitions" : to_string(partitions);
}

std::string of_consumer(const std::string& client) {
  return client.starts_with("consumer") ? client : "consumer " + client;
}

}  // namespace

std::int64_t digest_of(const std::optional<Bytes>& bytes) {
  return bytes ? digest_of_view(*bytes) : 0;
}

std::int64_t digest_of_view(const std::optional<ByteView>& bytes) {
  if (!bytes) return 0;
  const auto digest = static_cast<std::int64_t>(hash64(*bytes));
  return digest == 0 ? 1 : digest;
}

std::string RecordAcknowledged::sentence() const {
  return format("{}: record {} is acknowledged at {} offset {}", client, send, partition, offset);
}

std::string RecordFailed::sentence() const {
  // Without metadata no partition was chosen.
  const auto place = partition.partition < 0 ? partition.topic : to_string(partition);
  return format("{}: record {} for {} failed with {}{}", client, send, place, name_of(error),
                is_indeterminate ? ", it may be in the log" : "");
}

std::string ProducerIdentified::sentence() const {
  return format("{} gets producer id {}, epoch {}", client, producer_id, producer_epoch);
}

std::string OffsetCommitted::sentence() const {
  return format("group {} committed offset {} of {}", group, offset, partition);
}

std::string PartitionsAssigned::sentence() const {
  return format("{} is assigned {} in generation {} of group {}", client, listed(partitions),
                generation, group);
}
std::string PartitionsAssigned::subject() const { return of_consumer(client); }
std::string PartitionsAssigned::state() const {
  return format("generation {}: {}", generation, listed(partitions));
}

std::string PartitionsRevoked::sentence() const {
  return format("{} {} {}", client, is_lost ? "lost" : "gave up", listed(partitions));
}
std::string PartitionsRevoked::subject() const { return of_consumer(client); }
std::string PartitionsRevoked::state() const { return "rebalancing"; }

std::string PositionSet::sentence() const {
  return format("{} reads {} from offset {} ({})", client, partition, offset, why);
}

std::string OffsetCommitFailed::sentence() const {
  return format("{} of group {} could not commit offset {} of {}: {}", client, group, offset,
                partition, name_of(error));
}

std::string SettingUnknown::sentence() const {
  return format("{} ignores the unknown setting {}", client, setting);
}

std::string ProducerStarted::sentence() const {
  return format("{} is ready to produce{}", client, is_idempotent ? ", with idempotence" : "");
}

std::string RecordSent::sentence() const {
  return format("{}: record {} is on its way to {}", client, send, partition);
}

std::string BatchRetried::sentence() const {
  return format("{} retries {} records for {} after {}", client, records, partition,
                name_of(error));
}

std::string SequenceReused::sentence() const {
  return format("{} gives sequence {} of {}, which a failed request had, to other records", client,
                sequence, partition);
}

std::string RecordDelivered::sentence() const {
  return format("{} reads offset {} of {}", client, offset, partition);
}

std::string BrokersLearnt::sentence() const {
  std::string text;
  for (const BrokerId broker : brokers) text += format("{}{}", text.empty() ? "" : ", ", broker);
  return format("{} has metadata for brokers {} and will contact no others", client, text);
}

}  // namespace logquake::kafka::client
