#include "scenarios/queue/plan/queue_settings.h"

#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

TypedSetting set_to(TypedSetting setting, const auto& value) {
  setting.value = format("{}", value);
  return setting;
}

TypedSetting flag_setting(const char* name, const char* usual, bool value) {
  return set_to(choice_setting(name, usual, {"true", "false"}), value);
}

TypedSetting time_setting(const char* name, Duration value, std::optional<Duration> usual = {},
                          Duration least = {}) {
  return set_to({name, TypedSetting::Type::milliseconds, usual ? std::to_string(*usual / 1ms) : "",
                 least / 1ms},
                value / 1ms);
}

TypedSetting heartbeat_setting(const QueueClient& client) {
  return time_setting("heartbeat", client.heartbeat, QueueClient().heartbeat, 1s);
}

}  // namespace

std::vector<TypedSetting> rabbit_settings(const queue::ServerSettings& cluster) {
  const queue::ServerSettings usual{};
  return {time_setting("consumer_timeout", cluster.consumer_timeout, usual.consumer_timeout, 1s),
          time_setting("net_ticktime", cluster.net_ticktime, usual.net_ticktime, 5s)};
}

// A limit that the queue does not have could only drop more messages.
std::vector<TypedSetting> rabbit_settings(const queue::QueueSpec& spec) {
  std::vector all{
      flag_setting("durable", "true", spec.is_durable),
      set_to(choice_setting("type", "classic", {"quorum"}), spec.is_quorum ? "quorum" : "classic"),
      flag_setting("single_active_consumer", "false", spec.has_single_active_consumer)};
  if (spec.message_ttl) all.push_back(time_setting("message_ttl", *spec.message_ttl));
  if (spec.delivery_limit)
    all.push_back(set_to(number_setting("delivery_limit", ""), *spec.delivery_limit));
  if (spec.max_length) {
    all.push_back(set_to(number_setting("max_length", ""), *spec.max_length));
    all.push_back(set_to(choice_setting("overflow", "drop-head", {"drop-head", "reject-publish"}),
                         spec.rejects_publishes ? "reject-publish" : "drop-head"));
  }
  return all;
}

std::vector<TypedSetting> rabbit_settings(const PublishWorkload& load) {
  std::vector all{flag_setting("confirms", "true", load.has_confirms),
                  flag_setting("persistent", "true", load.message.is_persistent),
                  flag_setting("mandatory", "false", load.is_mandatory),
                  heartbeat_setting(load.client)};
  if (load.message.expiration) all.push_back(time_setting("expiration", *load.message.expiration));
  return all;
}

std::vector<TypedSetting> rabbit_settings(const ReceiveWorkload& load) {
  return {set_to(choice_setting("ack", "manual", {"manual"}),
                 load.consumer.is_auto_ack ? "auto" : "manual"),
          set_to(number_setting("prefetch", "0", 0, 65'535), load.consumer.prefetch),
          flag_setting("requeue", "true", load.requeues), heartbeat_setting(load.client)};
}

}  // namespace logquake::scenario
