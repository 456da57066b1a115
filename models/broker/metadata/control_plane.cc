#include "models/broker/metadata/control_plane.h"

#include "sim/base/format.h"

namespace logquake::kafka {

std::string topic_entity(std::string_view topic) { return format("topics/{}", topic); }
std::string group_entity(std::string_view group) { return format("groups/{}", group); }
std::string broker_entity(std::optional<BrokerId> broker) {
  return broker ? format("brokers/{}", *broker) : "brokers/<default>";
}

}  // namespace logquake::kafka
