// DescribeClientQuotas. Quotas are not modelled, so a response never has an entry.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/protocol/api_key.h"
#include "models/protocol/errors.h"
#include "sim/base/fields.h"

namespace logquake::kafka {

struct QuotaFilter {
  std::string entity_type{};
  std::int8_t match_type = 0;
  std::optional<std::string> match{};
  bool operator==(const QuotaFilter&) const = default;
  LOGQUAKE_FIELDS(entity_type, match_type, match);
};

struct QuotaEntity {
  std::string entity_type{};
  std::optional<std::string> entity_name{};
  bool operator==(const QuotaEntity&) const = default;
  LOGQUAKE_FIELDS(entity_type, entity_name);
};

struct QuotaValue {
  std::string key{};
  std::int64_t value = 0;  // the bits of a float64
  bool operator==(const QuotaValue&) const = default;
  LOGQUAKE_FIELDS(key, value);
};

struct QuotaEntry {
  std::vector<QuotaEntity> entity{};
  std::vector<QuotaValue> values{};
  bool operator==(const QuotaEntry&) const = default;
  LOGQUAKE_FIELDS(entity, values);
};

struct DescribeClientQuotasResponse {
  std::int32_t throttle_time_ms = 0;
  ErrorCode error_code{};
  std::optional<std::string> error_message{};
  std::optional<std::vector<QuotaEntry>> entries{};
  bool operator==(const DescribeClientQuotasResponse&) const = default;
  LOGQUAKE_FIELDS(throttle_time_ms, error_code, error_message, entries);
};

struct DescribeClientQuotasRequest {
  static constexpr ApiKey api_key{48};
  using Response = DescribeClientQuotasResponse;
  std::vector<QuotaFilter> components{};
  bool strict = false;
  bool operator==(const DescribeClientQuotasRequest&) const = default;
  LOGQUAKE_FIELDS(components, strict);
};

}  // namespace logquake::kafka
