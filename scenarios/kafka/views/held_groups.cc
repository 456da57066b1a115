#include "scenarios/kafka/views/held_groups.h"

#include "models/broker/config.h"
#include "scenarios/kafka/excuses.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

constexpr Duration too_long = 30s;            // chosen: a wait that most runs do not see the end of
constexpr Duration too_short = 100ms;         // chosen: nobody answers reliably in less
constexpr std::int32_t least_segment = 1024;  // chosen: a group's record takes a few hundred bytes

Hold hold_by(const Excuse& excuse, Phrase why) {
  return {std::move(why), std::string(excuse.clause), &excuse};
}

std::optional<Hold> hold_of_client(const kafka::ConsumerConfig& config) {
  if (config.client.request_timeout < too_short) {
    return hold_by(excuses::group_timeouts,
                   Phrase("request.timeout.ms is {}, and no broker responds that quickly",
                          config.client.request_timeout));
  }
  if (config.client.retry_backoff > too_long) {
    return hold_by(excuses::group_timeouts, Phrase("retry.backoff.ms makes the group wait for {}",
                                                   config.client.retry_backoff));
  }
  if (config.max_poll_interval < too_short) {
    return hold_by(
        excuses::short_poll_interval,
        Phrase("with a max.poll.interval.ms of {}, the group's members are considered failed",
               config.max_poll_interval));
  }
  if (config.auto_offset_reset == kafka::OffsetReset::none)
    return hold_by(
        excuses::no_offset_reset,
        Phrase("the group has no committed offset, and auto.offset.reset=none forbids a reset"));
  return std::nullopt;
}

}  // namespace

std::optional<Hold> hold_on_followers(const ClusterSettings& cluster) {
  const auto broker = broker_config_of(cluster);
  if (!broker || broker->replica_fetch_backoff <= too_long) return std::nullopt;
  return hold_by(excuses::long_fetch_backoff,
                 Phrase("replica.fetch.backoff.ms makes followers wait for {}",
                        broker->replica_fetch_backoff));
}

std::optional<Hold> hold_on_group(const kafka::Config& consumer, const ClusterSettings& cluster) {
  const auto client = kafka::parse_consumer_config(consumer);
  const auto broker = broker_config_of(cluster);
  if (!client || !broker) return std::nullopt;  // told when the scenario was read
  if (auto hold = hold_of_client(*client)) return hold;
  const auto session = client->session_timeout;
  const bool is_classic = !client->uses_consumer_protocol;
  if (is_classic && (session < broker->group_min_session_timeout ||
                     session > broker->group_max_session_timeout)) {
    return hold_by(
        excuses::refused_session_timeout,
        Phrase("the group's session.timeout.ms of {} is rejected: the brokers accept {} to {}",
               session, broker->group_min_session_timeout, broker->group_max_session_timeout));
  }
  if (is_classic && broker->group_initial_rebalance_delay > too_long) {
    return hold_by(excuses::group_timeouts,
                   Phrase("group.initial.rebalance.delay.ms makes the group wait for {}",
                          broker->group_initial_rebalance_delay));
  }
  if (broker->offsets_topic_replication_factor > cluster.brokers) {
    return hold_by(excuses::no_offsets_topic,
                   Phrase("the group has no coordinator: __consumer_offsets needs {} replicas, but "
                          "there are only {} brokers",
                          broker->offsets_topic_replication_factor, cluster.brokers));
  }
  if (broker->offsets_topic_segment_bytes < least_segment) {
    return hold_by(excuses::small_offsets_segment,
                   Phrase("offsets.topic.segment.bytes={} is too small for the group's records",
                          broker->offsets_topic_segment_bytes));
  }
  return std::nullopt;
}

}  // namespace logquake::scenario
