#include "models/database/binlog/gtid.h"

#include <algorithm>

#include "sim/base/format.h"
#include "sim/base/setting_values.h"
#include "sim/base/text.h"

namespace logquake::database {
namespace {

constexpr std::string_view uuid_prefix = "00000000-0000-0000-0000-";

}  // namespace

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

GtidSet::GtidSet(const Gtids& gtids) {
  for (const Gtid& gtid : gtids) add(gtid);
}

std::optional<GtidSet> GtidSet::parse(std::string_view text) {
  if (!text.starts_with(uuid_prefix)) return std::nullopt;
  GtidSet set;
  for (const std::string& each : list_value(text)) {
    const auto colon = each.find(":1-");
    if (!each.starts_with(uuid_prefix) || colon == std::string::npos) return std::nullopt;
    const auto server =
        parse_number<std::uint32_t>(each.substr(uuid_prefix.size(), colon - uuid_prefix.size()));
    const auto last = parse_number<std::uint64_t>(each.substr(colon + 3));
    if (!server || !last) return std::nullopt;
    set.add({0, *server, *last});
  }
  return set;
}

void GtidSet::add(const Gtid& gtid) {
  auto& last = last_[gtid.server];
  last = std::max(last, gtid.sequence);
}

bool GtidSet::contains(const Gtid& gtid) const {
  const auto last = last_.find(gtid.server);
  return last != last_.end() && last->second >= gtid.sequence;
}

bool GtidSet::contains(const GtidSet& other) const {
  return std::ranges::all_of(other.last_, [this](const auto& each) {
    return contains(Gtid{0, each.first, each.second});
  });
}

std::string GtidSet::text() const {
  std::vector<std::string> parts;
  for (const auto& [server, last] : last_)
    parts.push_back(format("{}{:012}:1-{}", uuid_prefix, server, last));
  return joined(parts, ",");
}

std::string mysql_text(const Gtid& gtid) {
  return format("{}{:012}:{}", uuid_prefix, gtid.server, gtid.sequence);
}

bool is_covered(std::string_view gtid, std::string_view position) {
  const auto own = parse_gtids(gtid).value_or(Gtids{});
  if (own.empty()) return true;
  if (const auto set = GtidSet::parse(position)) return set->contains(own.front());
  const auto last = parse_gtids(position).value_or(Gtids{});
  return !last.empty() && own.front().sequence <= last.front().sequence;
}

}  // namespace logquake::database
