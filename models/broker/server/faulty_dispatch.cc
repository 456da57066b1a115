#include "models/broker/server/faulty_dispatch.h"

#include <algorithm>
#include <string>
#include <vector>

#include "models/broker/server/error_responses.h"
#include "models/broker/server/shown_dispatch.h"
#include "models/protocol/produce.h"
#include "sim/base/format.h"

namespace logquake::kafka {
namespace {

// A fault outlives the broker's process, so it cannot hold a signal to wake the broker's tasks.
std::vector<TopicPartition> partitions_hit(const sim::Payload& body,
                                           const std::string& only_topic) {
  std::vector<TopicPartition> names;
  const auto add = [&](const std::string& topic, std::int32_t index) {
    if (only_topic.empty() || topic == only_topic) names.push_back({topic, index});
  };
  if (const auto* produce = body.as<ProduceRequest>()) {
    for (const auto& topic : produce->topic_data) {
      for (const auto& each : topic.partition_data) add(topic.name, each.index);
    }
  } else if (const auto* fetch = body.as<FetchRequest>()) {
    for (const auto& topic : fetch->topics) {
      for (const auto& each : topic.partitions) add(topic.topic, each.partition);
    }
  }
  return names;
}

void hold_response(sim::Node& node, sim::Connection& connection, const ArmedRequestFault& fault) {
  if (!fault.rule.holds_request) wait_for_delay(node, fault);
  // Responses come in order (K-WIRE-7), so no later request on this connection can be answered.
  while (fault.rule.drop == RequestFault::Drop::response && !fault.is_cleared) {
    const auto ignored = connection.receive(cleared_fault_poll);
    if (!ignored && !ignored.is(logquake::ErrorCode::timed_out)) return;
  }
}

}  // namespace

Answer FaultyDispatch::dispatch(const RequestEnvelope& request,
                                const RequestContext& context) const {
  sim::Payload body = request.body;
  const auto fault =
      faults.hit(request, context.client_host, node.name(), [&](const RequestFault& each) {
        if (const auto* fetch = request.body.as<FetchRequest>())
          body = fetches.sessions().in_full(*fetch);
        return can_fail(body, each);
      });
  if (!fault) return dispatch_shown(node, dispatcher, request, context);

  const RequestFault& rule = fault->rule;
  const bool drops = rule.drop != RequestFault::Drop::nothing;
  RequestFailed fact{node.name(), std::string(name_of(rule.api)), request.client_id, rule.error,
                     rule.delay};
  if (drops) fact.drop = rule.drop == RequestFault::Drop::response ? "response" : "connection";
  const bool is_lost = rule.drop == RequestFault::Drop::request;
  if (is_lost) fact.drop = "request";
  fact.is_held = rule.holds_request;
  fact.partitions = partitions_hit(body, rule.topic);
  const auto recorded = node.record(fact, fault->cause);

  if (rule.holds_request || is_lost) wait_for_delay(node, *fault);
  if (is_lost) return {Answer::Kind::close, {}};
  Answer answer;
  if (rule.error == ErrorCode::none) {
    answer = dispatch_shown(node, dispatcher, request, context);
  } else {
    answer.body = error_response(body, context.api_version, rule, [&](const sim::Payload& rest) {
      auto envelope = request;
      envelope.body = rest;
      return dispatch_shown(node, dispatcher, envelope, context).body;
    });
  }
  hold_response(node, connection, *fault);
  node.set_cause(recorded);
  // With acks=0, closing the connection is how a broker reports an error.
  const auto* produce = body.as<ProduceRequest>();
  if (drops || (produce != nullptr && produce->acks == 0 && rule.error != ErrorCode::none))
    return {Answer::Kind::close, {}};
  return answer;
}

}  // namespace logquake::kafka
