#include "models/broker/cluster_facts.h"

#include "models/broker/recorded_reasons.h"
#include "models/broker/replication_facts.h"
#include "models/protocol/controller_ids.h"
#include "sim/base/format.h"

namespace logquake::kafka {

namespace {

std::string of_broker(BrokerId broker) { return format("broker {}", broker); }

/// A separate controller's id is not the number in its node's name, which stands before the sentence.
std::string as_subject(BrokerId broker) {
  return broker > before_controller_ids ? "" : format("broker {} ", broker);
}

}  // namespace

std::string BrokerRegistered::sentence() const {
  return format("broker {} registers in ZooKeeper with broker epoch {}", broker, epoch);
}
std::string BrokerRegistered::subject() const { return of_broker(broker); }
std::string BrokerRegistered::state() const { return "registered"; }

std::string RegistrationRefused::sentence() const {
  return format("broker {} does not start: {}", broker, why);
}
std::string RegistrationRefused::subject() const { return of_broker(broker); }
std::string RegistrationRefused::state() const { return "refused by ZooKeeper"; }

std::string LeadershipsMoved::sentence() const {
  if (why_not.empty())
    return format("broker {} has moved all its leaderships for a controlled shutdown", broker);
  // The recorded reason is part of fingerprints, so it is reworded only for output.
  std::string reason = why_not;
  if (const auto at = reason.find(recorded_reasons::no_other_leader); at != std::string::npos)
    reason = reason.substr(0, at) + "no other eligible leader";
  return format("broker {} shuts down without moving all its leaderships: {}", broker, reason);
}
std::string LeadershipsMoved::subject() const { return of_broker(broker); }
std::string LeadershipsMoved::state() const { return "stopping"; }

std::string BrokerStarted::sentence() const {
  if (partitions == 0) return format("broker {} starts with an empty disk", broker);
  return format("broker {} starts {} with {} partitions on its disk", broker,
                clean ? "after a clean shutdown" : "after an unclean shutdown", partitions);
}
std::string BrokerStarted::subject() const { return of_broker(broker); }
std::string BrokerStarted::state() const { return "serving"; }

std::string ControllerElected::sentence() const {
  return format("{}becomes the controller, epoch {}", as_subject(broker), epoch);
}
std::string ControllerElected::subject() const { return "controller"; }
std::string ControllerElected::state() const {
  return format("broker {}, epoch {}", broker, epoch);
}

std::string ControllerResigned::sentence() const {
  return format("{}resigns as the controller of epoch {}: {}", as_subject(broker), epoch, why);
}
std::string ControllerResigned::subject() const { return of_broker(broker); }
std::string ControllerResigned::state() const { return "no longer controller"; }

std::string LiveBrokersChanged::sentence() const {
  return format("the controller sees brokers {} alive", text_of_list(live));
}

std::string ProducerIdAssigned::sentence() const {
  return format("broker {} assigns producer id {}, epoch {}", broker, producer_id, producer_epoch);
}

}  // namespace logquake::kafka
