#include "models/database/binlog/gtid.h"

#include <algorithm>

#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::database {

std::string to_string(const Gtid& gtid) {
  return format("{}-{}-{}", gtid.domain, gtid.server, gtid.sequence);
}

std::string to_string(const Gtids& gtids) {
  std::string text;
  for (const Gtid& gtid : gtids) text += (text.empty() ? "" : ",") + to_string(gtid);
  return text;
}

std::optional<Gtids> parse_gtids(std::string_view text) {
  Gtids gtids;
  for (const std::string& each : list_value(text)) {
    const std::string_view part = each;
    const auto first = part.find('-');
    const auto last = part.rfind('-');
    if (first == last) return std::nullopt;
    const auto domain = parse_number<std::uint32_t>(part.substr(0, first));
    const auto server = parse_number<std::uint32_t>(part.substr(first + 1, last - first - 1));
    const auto sequence = parse_number<std::uint64_t>(part.substr(last + 1));
    if (!domain || !server || !sequence) return std::nullopt;
    gtids.push_back({*domain, *server, *sequence});
  }
  return gtids;
}

void advance(Gtids& position, const Gtid& gtid) {
  const auto place = std::ranges::lower_bound(position, gtid.domain, {}, &Gtid::domain);
  if (place != position.end() && place->domain == gtid.domain) {
    *place = gtid;
  } else {
    position.insert(place, gtid);
  }
}

}  // namespace logquake::database
