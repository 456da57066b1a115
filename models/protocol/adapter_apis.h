// The requests that only real clients send. The wire adapter answers them for the broker.
#pragma once

#include <array>
#include <string_view>

#include "models/protocol/api_key.h"

namespace logquake::kafka {

struct AdapterApi {
  ApiKey key{};
  std::string_view name;
  std::int16_t oldest_in_kafka_4 = 0;  // K-API-0h
};

inline constexpr std::array adapter_apis{
    AdapterApi{ApiKey{17}, "SaslHandshake"},
    AdapterApi{ApiKey{29}, "DescribeAcls", 1},
    AdapterApi{ApiKey{30}, "CreateAcls", 1},
    AdapterApi{ApiKey{31}, "DeleteAcls", 1},
    AdapterApi{ApiKey{36}, "SaslAuthenticate"},
    AdapterApi{ApiKey{48}, "DescribeClientQuotas"},
    AdapterApi{ApiKey{50}, "DescribeUserScramCredentials"},
    AdapterApi{ApiKey{51}, "AlterUserScramCredentials"},
};

/// Null for any other request.
constexpr const AdapterApi* adapter_api(ApiKey key) {
  for (const auto& api : adapter_apis) {
    if (api.key == key) return &api;
  }
  return nullptr;
}

}  // namespace logquake::kafka
