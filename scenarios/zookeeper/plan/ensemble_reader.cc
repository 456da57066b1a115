#include "scenarios/zookeeper/plan/ensemble_reader.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/document/placed_settings.h"
#include "models/zookeeper/zoo_cfg.h"
#include "sim/base/format.h"
#include "sim/base/properties_text.h"

namespace logquake::scenario {
namespace {

using zookeeper::EnsembleServer;
using zookeeper::ServerSettings;

constexpr int most_servers = 15;  // chosen
// Short ticks, so that elections take no longer than a story bears: those of the recorded checks.
constexpr std::array<std::pair<std::string_view, int>, 3> usual{
    {{"tickTime", 500}, {"initLimit", 10}, {"syncLimit", 4}}};

std::string node_of(std::int64_t id) { return format("zookeeper-{}", id); }

struct Size {
  std::int64_t servers = 1;
  std::int64_t observers = 0;
};

bool names_servers(const PropertiesText& text) {
  return std::any_of(text.entries.begin(), text.entries.end(),
                     [](const PropertyEntry& entry) { return entry.key.starts_with("server."); });
}

// What nobody wrote. It stands behind the scenario's own lines, which keep their places.
std::string completed(const std::string& own, const Size& size) {
  const auto lines = read_properties(own);
  auto text = own + "\n";
  for (const auto& [key, value] : usual) {
    if (lines.find(key) == nullptr) text += format("{}={}\n", key, value);
  }
  const auto all = size.servers + size.observers;
  for (std::int64_t id = 1; id <= all && all > 1 && !names_servers(lines); ++id) {
    text +=
        format("server.{}={}:2888:3888{}\n", id, node_of(id), id > size.servers ? ":observer" : "");
  }
  return text;
}

std::int64_t count(const std::vector<EnsembleServer>& servers, bool observers) {
  return std::count_if(servers.begin(), servers.end(), [observers](const EnsembleServer& server) {
    return server.is_observer == observers;
  });
}

// Where both say it, `servers` and `observers` must say what the lines do.
void compare(TableReader& table, const Size& size, const ServerSettings& settings) {
  const auto voters = count(settings.servers, false);
  const auto observers = count(settings.servers, true);
  if (table.has("servers") && size.servers != voters)
    table.fail("servers", Phrase("zoo_cfg names {} voting servers", voters));
  if (table.has("observers") && size.observers != observers)
    table.fail("observers", Phrase("zoo_cfg names {} observers", observers));
  if (voters + observers > most_servers)
    table.fail("zoo_cfg", Phrase("{} servers at most", most_servers));
}

// The simulated machines have names of their own, by which faults find them.
void rename(ServerSettings& settings, const PlacedText& text, Problems& problems) {
  std::string told;
  for (auto& server : settings.servers) {
    auto node = node_of(server.id.value());
    if (server.host == node) continue;
    told += format("{}{} is called {}", told.empty() ? "" : ", ", server.host, node);
    server.host = std::move(node);
  }
  if (!told.empty())
    text.add_notice(problems, 0, format("zookeeper.zoo_cfg: {} here", told),
                    {.is_informative = true});
}

ServerSettings settings_in(TableReader& table, const Size& size) {
  const auto placed = table.placed_text("zoo_cfg");
  const auto text = completed(placed.text, size);
  auto report = zookeeper::check_zoo_cfg(read_properties(text));
  for (auto& problem : report.problems) {
    if (problem.place.offset > placed.text.size()) problem.place = nowhere;
  }
  tell_settings(report, placed, "zookeeper.zoo_cfg", UnknownSetting::fails, table.problems());
  if (!report.ok()) return {};
  auto settings = zookeeper::parse_zoo_cfg(text);
  if (!settings) {
    table.fail("zoo_cfg", settings.error().message);
    return {};
  }
  if (!settings->servers.empty()) compare(table, size, *settings);
  rename(*settings, placed, table.problems());
  return std::move(*settings);
}

}  // namespace

ReadEnsemble read_ensemble(TableReader& root) {
  ReadEnsemble read;
  if (auto table = root.table("zookeeper")) {
    Size size;
    size.servers = table->integer("servers", size.servers, 1, most_servers);
    size.observers = table->integer("observers", size.observers, 0, most_servers);
    if (size.servers < 2 && size.observers > 0 &&
        table->text("zoo_cfg").find("server.") == std::string::npos) {
      table->fail("observers", Phrase("ZooKeeper starts no observers beside a single server"));
      size.observers = 0;
    }
    read.settings = settings_in(*table, size);
  } else {
    read.settings = std::move(*zookeeper::parse_zoo_cfg(completed({}, {})));
  }
  // One line server.N is none: ZooKeeper ignores it, and serves alone.
  if (read.settings.servers.size() < 2) read.settings.servers.clear();
  for (const auto& server : read.settings.servers) {
    read.ensemble.members.push_back({.node = server.host,
                                     .id = server.id.value(),
                                     .is_observer = server.is_observer,
                                     .group = server.group,
                                     .weight = server.weight});
  }
  if (read.ensemble.members.empty()) read.ensemble.members.push_back({.node = node_of(1), .id = 1});
  return read;
}

}  // namespace logquake::scenario
