// A broker that is about to stop: the controller moves its leaderships away first. Source:
// K-CTL-14; Kafka 3.7, KafkaController.doControlledShutdown().
#include <utility>

#include "models/broker/zookeeper/zookeeper_controller.h"

namespace logquake::kafka {

ControlledShutdownResponse ZookeeperController::shut_down(
    const ControlledShutdownRequest& request) {
  ControlledShutdownResponse response;
  const bool was_done = in_turn([&] { response = let_go(request); });
  return was_done ? response : ControlledShutdownResponse{ErrorCode::stale_controller_epoch, {}};
}

ControlledShutdownResponse ZookeeperController::let_go(const ControlledShutdownRequest& request) {
  const BrokerId leaving = request.broker_id;
  const auto known = active_->rules.brokers().find(leaving);
  if (known == active_->rules.brokers().end()) return {ErrorCode::broker_not_available, {}};
  if (request.broker_epoch != no_broker_epoch && request.broker_epoch < known->second.epoch)
    return {ErrorCode::stale_broker_epoch, {}};

  active_->rules.begin_shutdown(leaving);
  std::set<TopicPartition> led;
  std::set<TopicPartition> created;  // none: these partitions have a state
  const bool only_in_sync = !mistakes_.hands_over_hastily;
  const auto handover = [&] { return active_->rules.plan_handover(leaving, only_in_sync); };
  if (carry_out(handover, led, created) == Step::failed)
    return {active_ ? ErrorCode::unknown_server_error : ErrorCode::stale_controller_epoch, {}};
  OrdersOf moves;
  active_->rules.tell_changed(moves, led);
  // It stops to follow before the others hear that it is out of sync.
  active_->rules.tell_to_stop_following(moves, leaving);
  channels_.send(std::move(moves));

  std::set<TopicPartition> left;
  const auto step =
      carry_out([&] { return active_->rules.plan_departure(leaving); }, left, created);
  if (!active_) return {ErrorCode::stale_controller_epoch, {}};
  OrdersOf news;
  active_->rules.tell_departure(news, left, leaving);
  channels_.send(std::move(news));
  if (step == Step::failed) return {ErrorCode::unknown_server_error, {}};

  ControlledShutdownResponse response;
  for (const auto& partition : active_->rules.still_led_by(leaving))
    response.remaining_partitions.push_back({partition.topic, partition.partition});
  return response;
}

}  // namespace logquake::kafka
