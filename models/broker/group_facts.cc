#include "models/broker/group_facts.h"

#include "sim/base/format.h"

namespace logquake::kafka {

std::string GroupStateChanged::sentence() const {
  return logquake::format("group {} is {} in generation {} with {} {} ({})", group, to, generation,
                          members.size(), members.size() == 1 ? "member" : "members", why);
}
std::string GroupStateChanged::subject() const { return logquake::format("group {}", group); }
std::string GroupStateChanged::state() const {
  return logquake::format("{}, generation {}, {} members", to, generation, members.size());
}

std::string GroupMemberJoined::sentence() const {
  return logquake::format("{} joins group {} as {}", client_id, group, member);
}

std::string GroupMemberReplaced::sentence() const {
  return logquake::format("in group {}, static member {} replaces {}", group, member, before);
}

std::string GroupMemberRemoved::sentence() const {
  return logquake::format("group {} loses member {}: it {}", group, member, why);
}

std::string GroupAssigned::sentence() const {
  std::string text =
      logquake::format("group {} assigns its partitions in generation {}:", group, generation);
  for (const auto& share : shares) {
    text += logquake::format(" {} has", share.client_id);
    for (const auto& partition : share.partitions) text += " " + to_string(partition);
    text += share.partitions.empty() ? " nothing;" : ";";
  }
  text.pop_back();
  return text;
}

std::string GroupsLoaded::sentence() const {
  return logquake::format("broker {} now coordinates {} with {} groups and {} committed offsets",
                          coordinator, partition, groups, offsets);
}

std::string OffsetExpired::sentence() const {
  return logquake::format("group {} loses its committed offset {} of {}: the offset has expired",
                          group, offset, partition);
}

std::string OffsetDeleted::sentence() const {
  return logquake::format(
      "group {} loses its committed offset {} of {}: the topic, the group or the offset was "
      "deleted",
      group, offset, partition);
}

std::string OffsetCommitted::sentence() const {
  return logquake::format("group {} commits offset {} of {}", group, offset, partition);
}

std::string GroupsUnloaded::sentence() const {
  return logquake::format("broker {} no longer coordinates {}", coordinator, partition);
}

std::string OffsetCommitAdmitted::sentence() const {
  return logquake::format("group {} accepts an offset commit from {}", group,
                          member.empty() ? "a client outside the group" : member);
}

std::string OffsetCommitRefused::sentence() const {
  return logquake::format("group {} rejects an offset commit from {}, generation {}: {}", group,
                          member.empty() ? "a client outside the group" : member, generation,
                          error);
}

}  // namespace logquake::kafka
