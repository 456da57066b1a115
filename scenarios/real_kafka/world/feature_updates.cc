#include "scenarios/real_kafka/world/feature_updates.h"

#include <string>
#include <utility>
#include <vector>

#include "models/protocol/wire/primitives.h"
#include "scenarios/real_kafka/plan/launches.h"
#include "scenarios/user_programs/workloads/stream_bytes.h"
#include "sim/base/format.h"

namespace logquake::scenario::real {
namespace {

/// UpdateFeatures version 1, for one feature. No model has a codec for it.
std::string update_request(std::string_view feature, int level) {
  kafka::wire::Writer body;
  body.int16(57);  // key
  body.int16(1);   // version
  body.int32(0);   // correlation id
  body.string("operator");
  body.int8(0);        // no tags
  body.int32(10'000);  // timeout
  body.unsigned_varint(2);
  body.unsigned_varint(feature.size() + 1);
  body.raw(view_of(feature));
  body.int16(static_cast<std::int16_t>(level));
  body.int8(1);        // an upgrade
  body.raw(Bytes(3));  // no tags, no dry run, no tags
  kafka::wire::Writer frame;
  frame.bytes(body.buffer());
  return std::string(logquake::text_of(frame.buffer()));
}

/// Returns the error of the whole response, or else that of its one feature.
Status update_outcome(ByteView frame) {
  constexpr std::int16_t request_timed_out = 7;
  constexpr std::int16_t not_controller = 41;
  kafka::wire::Reader reader(frame);
  const auto compact_text = [&reader] {
    return std::string(logquake::text_of(reader.raw(std::max(reader.unsigned_varint(), 1U) - 1)));
  };
  reader.raw(13);  // length, correlation id, tags and throttle time
  auto error = reader.int16();
  auto message = compact_text();
  if (error == 0 && reader.unsigned_varint() > 1) {
    compact_text();
    error = reader.int16();
    message = compact_text();
  }
  if (!reader.ok()) return Error{ErrorCode::invalid_argument, reader.failure()};
  if (error == 0) return {};
  const bool may_retry = error == not_controller || error == request_timed_out;
  return Error{may_retry ? ErrorCode::unreachable : ErrorCode::invalid_argument, message};
}

Status raise_feature(sim::Node& node, const ClusterSettings& cluster, std::string_view feature,
                     int level) {
  for (const auto& [id, voter] : voters_of(cluster)) {
    auto connection = node.connect({voter, controller_port}, 1s);
    if (!connection || !connection->send(StreamBytes{update_request(feature, level)})) continue;
    const auto response = connection->receive(12s);
    const auto* bytes = response ? response->as<StreamBytes>() : nullptr;
    if (bytes == nullptr || bytes->is_reset) continue;
    const auto outcome = update_outcome(view_of(bytes->content));
    if (outcome || outcome.error().code != ErrorCode::unreachable) return outcome;
  }
  return Error{ErrorCode::unreachable, "no voter is the active controller"};
}

}  // namespace

Status raise_features(sim::Node& node, const ClusterSettings& cluster,
                      const kafka::Release& release) {
  const auto& features = release.features;
  // The other features depend on metadata.version.
  const std::vector<std::pair<std::string_view, int>> levels{
      {"metadata.version", release.metadata_version},
      {"transaction.version", features.transaction_version},
      {"group.version", features.consumer_groups ? 1 : 0},
      {"eligible.leader.replicas.version", features.eligible_leader_replicas ? 1 : 0}};
  for (const auto& [feature, level] : levels) {
    if (level == 0) continue;
    if (const auto raised = raise_feature(node, cluster, feature, level); !raised) return raised;
  }
  return {};
}

}  // namespace logquake::scenario::real
