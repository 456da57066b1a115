#include "models/broker/share/share_groups.h"

#include <algorithm>
#include <utility>

#include "models/broker/share_facts.h"

namespace logquake::kafka {

ShareGroups::ShareGroups(sim::Node& node, const CurrentConfig& config,
                         const MetadataImage& metadata, GroupStore& groups,
                         ShareStateClient& coordinator)
    : node_(node),
      config_(config),
      metadata_(metadata),
      groups_(groups),
      coordinator_(coordinator) {
  groups.share_services = {
      .session_timeout =
          [this](const std::string& id) { return config_.group(id).session_timeout; },
      .on_time =
          [this](const Place& place) {
            apply(place, [&](ShareGroup& group) { group.on_time(context_of(place.group)); });
          },
      .delete_state = std::bind_front(&ShareGroups::delete_all_state, this)};
}

Outcome<ShareGroup*> ShareGroups::find(const std::string& id, bool creates) {
  if (const auto error = groups_.check(id, false); error != ErrorCode::none) return Error{error};
  auto* entry = groups_.find(id);
  if (entry == nullptr && creates) {
    entry = &groups_.find_or_create(id);
    entry->shares.emplace(ShareGroupData(), node_.now());
  }
  if (entry != nullptr && entry->shares) return &*entry->shares;
  return Error{ErrorCode::group_id_not_found,
               format("Group {} {}.", id, entry == nullptr ? "not found" : "is not a share group")};
}

ShareGroup::Context ShareGroups::context_of(const std::string& id,
                                            const GroupClient& client) const {
  const auto& config = config_.group(id);
  return {node_.now(),      groups_.topics(), config.session_timeout, config.heartbeat_interval,
          client.client_id, client.host};
}

void ShareGroups::apply(const Place& place, const std::function<void(ShareGroup&)>& input) {
  auto* entry = groups_.find(place);
  if (entry == nullptr || !entry->shares) return;
  const auto& data = entry->shares->data();
  const auto before = data;
  input(*entry->shares);
  groups_.deadlines_changed().notify_one();
  if (data == before) return;
  groups_.save(place);
  if (data.members == before.members) return;
  ShareGroupUpdated fact{place.group, config_.broker().broker_id, data.epoch};
  for (const auto& member : data.members) {
    auto& partitions = fact.members.emplace_back(member.id, member.client_host).partitions;
    for (const auto& id : from_heartbeat_topics(member.assigned)) {
      if (const auto name = name_in(metadata_, id)) partitions.push_back(*name);
    }
  }
  node_.record(fact);
}

ErrorCode ShareGroups::initialize(const Place& place, const TopicIdPartition& id,
                                  const InitializeState& request) {
  const auto done = coordinator_.call({place.group, id}, request);
  apply(place, [&](ShareGroup& group) { group.end_initialization(id, done.ok()); });
  return done ? ErrorCode::none : done.error().code;
}

ShareGroupHeartbeatResponse ShareGroups::handle(const ShareGroupHeartbeatRequest& request,
                                                const GroupClient& client) {
  const auto valid = ShareGroup::validate(request);
  const auto found = valid ? find(request.group_id, request.member_epoch == 0) : valid.error();
  if (!found) return {.error_code = found.error().code, .error_message = found.error().message};
  const auto place = groups_.place_of(request.group_id);
  const auto context = context_of(place.group, client);
  ShareGroupHeartbeatResponse response;
  apply(place, [&](ShareGroup& group) { response = group.heartbeat(request, context); });
  if (response.error_code != ErrorCode::none) return response;
  if (const auto error = groups_.await_saved(place); error != ErrorCode::none)
    return {.error_code = error};
  apply(place, [&](ShareGroup& group) {
    const bool keeps_added = config_.broker().release.is_at_least("4.4");  // KAFKA-20742
    for (const auto& [id, is_added] : group.begin_initialization(context.topics)) {
      const InitializeState first{.state_epoch = group.data().epoch,
                                  .start_offset = is_added && keeps_added ? 0 : no_start_offset};
      node_.spawn("initialize-share", [this, place, id, first] { initialize(place, id, first); });
    }
  });
  return response;
}

ShareGroupDescribeResponse ShareGroups::handle(const ShareGroupDescribeRequest& request) {
  ShareGroupDescribeResponse response;
  const auto topics = groups_.topics();
  for (const auto& id : request.group_ids) {
    const auto found = find(id);
    if (!found) {
      response.groups.push_back({found.error().code, found.error().message, id});
      continue;
    }
    const auto& data = (*found)->data();
    DescribedShareGroup described{.group_id = id,
                                  .group_state = std::string((*found)->state()),
                                  .group_epoch = data.epoch,
                                  .assignment_epoch = data.assignment_epoch,
                                  .assignor_name = "simple"};
    for (const auto& each : data.members)
      described.members.push_back(
          {each.id, each.rack_id, each.epoch, each.client_id, each.client_host, each.topics,
           described_assignment(from_heartbeat_topics(each.assigned), topics)});
    const auto error = groups_.await_saved(groups_.place_of(id));
    response.groups.push_back(error == ErrorCode::none ? described
                                                       : DescribedShareGroup{error, {}, id});
  }
  return response;
}

}  // namespace logquake::kafka
