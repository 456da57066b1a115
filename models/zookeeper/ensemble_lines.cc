#include "models/zookeeper/ensemble_lines.h"

#include <algorithm>
#include <optional>
#include <string_view>
#include <utility>

#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::zookeeper {
namespace {

std::vector<std::string_view> divided(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  for (;;) {
    const auto end = std::min(text.find(separator), text.size());
    parts.push_back(trimmed_value(text.substr(0, end)));
    if (end == text.size()) return parts;
    text.remove_prefix(end + 1);
  }
}

std::optional<ServerId> server_id_of(std::string_view text) {
  const auto number = whole_number_value(text, 1, 255);
  if (!number) return std::nullopt;
  return ServerId(static_cast<std::int32_t>(*number));
}

// "host:2888:3888", ":participant" or ":observer", and ";2181" or ";0.0.0.0:2181" behind it.
std::optional<EnsembleServer> server_of(std::string_view text) {
  const auto parts = divided(text.substr(0, text.find(';')), ':');
  if (parts.size() < 3 || parts.size() > 4 || parts[0].empty()) return std::nullopt;
  EnsembleServer server;
  server.host = parts[0];
  const auto quorum = whole_number_value(parts[1], 1, 65535);
  const auto election = whole_number_value(parts[2], 1, 65535);
  if (!quorum || !election) return std::nullopt;
  server.quorum_port = static_cast<std::uint16_t>(*quorum);
  server.election_port = static_cast<std::uint16_t>(*election);
  if (parts.size() == 4) {
    const auto type = lower_case(parts[3]);
    if (type != "observer" && type != "participant") return std::nullopt;
    server.is_observer = type == "observer";
  }
  return server;
}

}  // namespace

EnsembleLines::EnsembleLines(const PropertiesText& text) {
  for (const auto& entry : text.entries) read(entry);
  settle(text);
}

void EnsembleLines::fail(const PropertyEntry& entry, std::string message) {
  problems_.push_back(
      {SettingRemark::Kind::conflict, entry.key, entry.value_place, std::move(message)});
}

void EnsembleLines::read(const PropertyEntry& entry) {
  const std::string_view key = entry.key;
  const auto kind = key.substr(0, key.find('.'));
  if (kind == key || (kind != "server" && kind != "group" && kind != "weight")) return;
  const auto number = server_id_of(key.substr(kind.size() + 1));
  if (!number) {
    fail(entry, format("'{}' needs a number from 1 to 255 after the dot", key));
  } else if (kind == "server") {
    read_server(entry, *number);
  } else if (kind == "group") {
    read_group(entry, number->value());
  } else {
    weights_[*number] = whole_number_value(entry.value).value_or(1);
  }
}

void EnsembleLines::read_server(const PropertyEntry& entry, ServerId id) {
  auto server = server_of(entry.value);
  if (!server) {
    fail(entry, format("{}: '{}' is not host:quorumPort:electionPort[:observer]", entry.key,
                       trimmed_value(entry.value)));
    return;
  }
  server->id = id;
  if (!by_id_.emplace(id, std::move(*server)).second)
    fail(entry, format("{} is defined twice", entry.key));
}

void EnsembleLines::read_group(const PropertyEntry& entry, std::int64_t group) {
  for (const auto member : divided(entry.value, ':')) {
    const auto id = server_id_of(member);
    if (!id) {
      fail(entry, format("{}: '{}' is not a list of server numbers like 1:2:3", entry.key,
                         trimmed_value(entry.value)));
      return;
    }
    if (!groups_.emplace(*id, group).second)
      fail(entry, format("server {} is in two groups", id->value()));
  }
}

void EnsembleLines::settle(const PropertiesText& text) {
  const auto fail_anywhere = [this](std::string message) {
    problems_.push_back({SettingRemark::Kind::conflict, {}, nowhere, std::move(message)});
  };
  for (const auto& [id, group] : groups_) {
    if (!by_id_.contains(id))
      fail_anywhere(format("group.{} names server {}, which is not defined", group, id.value()));
  }
  for (auto& [id, server] : by_id_) {
    if (const auto group = groups_.find(id); group != groups_.end()) server.group = group->second;
    if (const auto weight = weights_.find(id); weight != weights_.end())
      server.weight = weight->second;
    if (!groups_.empty() && server.group == 0 && !server.is_observer)
      fail_anywhere(format("server {} is in no group", id.value()));
    servers_.push_back(server);
  }
  const auto voters = std::count_if(servers_.begin(), servers_.end(),
                                    [](const auto& server) { return !server.is_observer; });
  if (voters < 2 && static_cast<std::size_t>(voters) < servers_.size())
    fail_anywhere("observers need an ensemble of at least two voters");
  for (const auto* limit : {"initLimit", "syncLimit"}) {  // no defaults for ensembles (Z-TM-1)
    if (voters > 1 && text.find(limit) == nullptr) fail_anywhere(format("{} is not set", limit));
  }
}

}  // namespace logquake::zookeeper
