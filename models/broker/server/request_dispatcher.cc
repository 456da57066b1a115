#include "models/broker/server/request_dispatcher.h"

#include <algorithm>
#include <string_view>

namespace logquake::kafka {

namespace {

bool is_alphanumeric(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

/// [a-zA-Z0-9](?:[a-zA-Z0-9\-.]*[a-zA-Z0-9])? — Source: K-API-18. Absent counts as legal: versions
/// below 3.
bool is_legal_software_name(std::string_view text) {
  if (text.empty()) return true;
  return is_alphanumeric(text.front()) && is_alphanumeric(text.back()) &&
         std::ranges::all_of(text,
                             [](char c) { return is_alphanumeric(c) || c == '-' || c == '.'; });
}

// Source: K-API-0k.
void add_features(const Release& release, ApiVersionsResponse& response) {
  const auto add = [&response](const char* name, int wanted) {
    if (wanted == 0) return;
    const auto level = static_cast<std::int16_t>(wanted);
    response.supported_features.push_back({name, 1, level});
    response.finalized_features.push_back({name, level, level});
  };
  response.finalized_features_epoch = 1;
  add("eligible.leader.replicas.version", release.features.eligible_leader_replicas ? 1 : 0);
  add("group.version", release.features.consumer_groups ? 1 : 0);
  add("metadata.version", release.metadata_version);
  add("share.version", release.features.share_groups ? 1 : 0);
  add("transaction.version", release.features.transaction_version);
}

/// From which a client that is too new learns how to ask (K-API-18).
ApiVersionsResponse unsupported_version(const ApiRange& range) {
  ApiVersionsResponse response;
  response.error_code = ErrorCode::unsupported_version;
  response.api_keys.push_back({range.key, range.min, range.max});
  return response;
}

}  // namespace

Answer RequestDispatcher::dispatch(const RequestEnvelope& request,
                                   const RequestContext& context) const {
  const auto range = release_.handled_versions(request.api_key);
  if (!range) return {Answer::Kind::close, {}};
  const auto version = request.api_version;
  const bool is_spoken = version < 0 || (range->min <= version && version <= range->max);
  if (request.api_key == ApiKey::api_versions) {
    if (!is_spoken) return {Answer::Kind::respond, sim::Payload(unsupported_version(*range))};
    const auto* body = request.body.as<ApiVersionsRequest>();
    if (body == nullptr) return {Answer::Kind::close, {}};
    return {Answer::Kind::respond, sim::Payload(api_versions(*body))};
  }
  const auto found = handlers_.find(request.api_key);
  if (found == handlers_.end() || !is_spoken) return {Answer::Kind::close, {}};
  return found->second(request.body, context);
}

ApiVersionsResponse RequestDispatcher::api_versions(const ApiVersionsRequest& request) const {
  ApiVersionsResponse response;
  if (!is_legal_software_name(request.client_software_name) ||
      !is_legal_software_name(request.client_software_version)) {
    response.error_code = ErrorCode::invalid_request;
    return response;
  }
  if (release_.features.kraft) add_features(release_, response);
  for (const auto& api : release_.apis) {
    const auto range = release_.handled_versions(api.key);
    const bool is_served = api.key == ApiKey::api_versions || handlers_.contains(api.key);
    if (range && range->advertised && is_served)
      response.api_keys.push_back({api.key, range->min, range->max});
  }
  return response;
}

std::int16_t RequestDispatcher::negotiated_version(const RequestEnvelope& request) const {
  if (request.api_version >= 0) return request.api_version;
  const auto range = release_.handled_versions(request.api_key);
  return range ? range->max : std::int16_t{-1};
}

}  // namespace logquake::kafka
