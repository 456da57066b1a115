#include "importers/safe_values.h"

#include <algorithm>
#include <array>

#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario::config {
namespace {

struct SafeValue {
  std::string_view name;
  std::string_view safest;
  std::string_view riskier{};       // what hunts try if the value is unknown, the safer first
  bool has_other_remedies = false;  // another value can end a harm, as by skipping a bad record
};

constexpr auto safe_values = std::to_array<SafeValue>({
    // Clients and Streams
    {"acks", "all", "1,0"},
    {"enable.idempotence", "true", "false"},
    {"retries", "2147483647", "0", true},
    {"partitioner.class", "murmur2_random", "", true},
    {"partitioner.ignore.keys", "false"},
    {"auto.offset.reset", "earliest", "latest"},
    {"enable.auto.commit", "false", "true"},
    {"enable.auto.offset.store", "false", "true"},
    {"isolation.level", "read_committed", "read_uncommitted"},
    {"processing.guarantee", "exactly_once_v2", "at_least_once"},
    // Brokers and topics
    {"unclean.leader.election.enable", "false", "true"},
    {"min.insync.replicas", "2", "1"},
    {"min.isr", "2", "1"},
    {"replication.factor", "3", "2,1"},
    {"transaction.partition.verification.enable", "true"},
    {"cleanup.policy", "delete"},
    {"log.cleanup.policy", "delete"},
    {"flush.messages", "1"},
    {"log.flush.interval.messages", "1"},
    // Connectors
    {"errors.tolerance", "none", "all", true},
    {"schema.history.internal.producer.acks", "all"},
    {"mode", "timestamp+incrementing"},
    {"slot.drop.on.stop", "false", "true"},
    {"flush.lsn.source", "true"},
    {"tombstones.on.delete", "true"},
    {"delete.enabled", "true"},
    {"insert.mode", "upsert"},
    // Databases
    {"sync_binlog", "1"},
    {"innodb_flush_log_at_trx_commit", "1"},
    {"fsync", "on"},
    {"synchronous_commit", "on"},
    // ZooKeeper
    {"forceSync", "yes"},
    {"readonlymode.enabled", "false"},
    // RabbitMQ
    {"confirms", "true"},
    {"persistent", "true"},
    {"mandatory", "true"},
    {"durable", "true"},
    {"overflow", "reject-publish"},
});

/// The settings whose weaker values can be advice. All others stay at their safest.
struct WeakerValue {
  std::string_view name;
  std::string_view values;  // empty: all but the safest
  std::string_view price;
};

constexpr auto weaker_values = std::to_array<WeakerValue>({
    {"retries", "", "a send fails once its retries are used up"},
    {"partitioner.class", "",
     "the records of one key may reach several partitions, and so lose their order"},
    {"errors.tolerance", "",
     "a record that fails is skipped, and only a dead letter queue keeps it"},
    {"snapshot.mode", "no_data,never,schema_only",
     "rows that exist before the first start are never copied"},
    {"snapshot.mode", "always,when_needed",
     "a new snapshot sends all rows again, and misses the deletes since the last offset"},
    {"snapshot.mode", "recovery,schema_only_recovery",
     "changes are misread if a schema has changed since the last offset"},
    {"event.processing.failure.handling.mode", "warn,skip,ignore",
     "a change that cannot be read is skipped"},
    {"inconsistent.schema.handling.mode", "warn,skip",
     "the changes of an unknown table are skipped"},
    {"behavior.on.null.values", "ignore", "deletes do not reach the target"},
});

SafeValue safe_value_named(std::string_view name) {
  const auto* found = std::ranges::find(safe_values, name, &SafeValue::name);
  return found == safe_values.end() ? SafeValue{} : *found;
}

}  // namespace

std::vector<std::string> values_by_safety(std::string_view name) {
  for (const auto& row : safe_values) {
    // A connector's max.retries is not the producer's setting.
    const bool has_prefix = name.ends_with(format(".{}", row.name)) && row.name != "retries";
    if (!row.riskier.empty() && (name == row.name || has_prefix))
      return list_value(format("{},{}", row.safest, row.riskier));
  }
  return {};
}

Phrase price_of_value(std::string_view name, std::string_view value) {
  for (const auto& row : weaker_values) {
    if (name != row.name && !name.ends_with(format("override.{}", row.name))) continue;
    if (row.values.empty() ? value != safest_value(row.name)
                           : contains(list_value(row.values), std::string(value)))
      return Phrase("With {}={}, {}.", name, value, Phrase::translatable(row.price));
  }
  return {};
}

std::string safest_value(std::string_view name) {
  return std::string(safe_value_named(name).safest);
}

bool must_stay_safest(std::string_view name) {
  const auto row = safe_value_named(name);
  return !row.safest.empty() && !row.has_other_remedies;
}

}  // namespace logquake::scenario::config
