#include "models/broker/release.h"

#include <algorithm>

#include "sim/base/hot.h"

namespace logquake::kafka {

const Release::Api* Release::api(ApiKey key) const {
  // The frequent keys come first, without a gap.
  if (const auto at = static_cast<std::size_t>(key); at < apis.size() && apis[at].key == key)
    return &apis[at];
  const auto found = std::ranges::find(apis, key, &Api::key);
  return found == apis.end() ? nullptr : &*found;
}

LOGQUAKE_HOT std::optional<ApiRange> Release::handled_versions(ApiKey key) const {
  const Api* offered = api(key);
  const ApiRange* implemented = range_of(key);
  if (offered == nullptr || implemented == nullptr) return std::nullopt;
  ApiRange range = *implemented;
  range.min = std::clamp(offered->oldest, implemented->min, implemented->max);
  range.max = std::clamp(offered->newest, implemented->min, implemented->max);
  return range;
}

Release::Features Release::features_at(ProtocolLevel level) const {
  Features enabled = features;
  if (features.kraft) return enabled;  // metadata.version takes the place of that setting
  enabled.truncates_by_fetch &= level.truncates_by_fetch();
  enabled.alters_through_controller &= level.alters_through_controller();
  enabled.stores_topic_ids &= level.stores_topic_ids();
  return enabled;
}

bool Release::has_removed(std::string_view setting) const {
  return std::ranges::any_of(removed_settings, [setting](const std::string& removed) {
    return removed.ends_with('.') ? setting.starts_with(removed) : setting == removed;
  });
}

}  // namespace logquake::kafka
