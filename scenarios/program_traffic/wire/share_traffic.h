// Trace events for the requests of a program's share consumer on one connection.
#pragma once

#include <map>
#include <set>
#include <string>

#include "models/protocol/share_fetch.h"
#include "scenarios/program_traffic/wire/observer.h"

namespace logquake::scenario::traffic {

class ShareTraffic {
 public:
  /// Both ignore the messages of other APIs.
  void on_request(const sim::Payload& body, Passage& passage);
  void on_response(const sim::Payload& body, Passage& passage);

 private:
  std::map<kafka::Uuid, std::string> topics_;  // A response has only their ids.
  std::set<kafka::TopicPartition> requested_;  // since the last response that served them
  std::set<kafka::TopicPartition> started_;
};

}  // namespace logquake::scenario::traffic
