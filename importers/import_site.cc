#include "importers/import_site.h"

#include <algorithm>
#include <memory>

#include "importers/deployment/service_roles.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario::config {

Settings refuse(const ConfigFile& file, const ImportSite& site, std::string_view expected) {
  file.at.fail(site.problems,
               format("{}: expected {}, found {}", site.path, expected, file.description()));
  return {};
}

std::string text_under(const Value& table, std::string_view key) {
  return table.find(key) == nullptr ? "" : table.find(key)->text();
}

std::int64_t number_under(const Value& table, std::string_view key, std::int64_t otherwise) {
  return table.find(key) == nullptr ? otherwise : table.find(key)->integer();
}

void fill_in(const ImportSite& site, const std::string& key, const std::string& text,
             const Location& at) {
  if (text.empty()) return;
  const auto number = key == "name" ? std::nullopt : whole_number_value(text);
  auto value = number ? Value::of_integer(*number) : Value::of_text(text);
  if (number && !at.file.empty()) {
    value.text_place = at.place;
    value.text_source = std::make_shared<const TextSource>(TextSource{at.file});
  }
  if (const auto* own = site.table.find(key); own == nullptr) {
    site.table.set(key, value).place = site.table.place;
  } else if (!(*own == value)) {
    site.problems.inform(own->place, format("{}: the file has {} = {}; the scenario's {} is used",
                                            site.path, key, text, found_phrase(*own)));
  }
}

void compare_count(const std::vector<ComposeService>& services, const ImportSite& site,
                   std::string_view key, int otherwise) {
  const auto count = container_count(services);
  const auto simulated = number_under(site.table, key, otherwise);
  if (count == 0 || count == simulated) return;
  site.problems.notice(site.table.place, format("{0}: the run has {1} = {2}, but the compose file "
                                                "starts {3}; write {1} = {3} to match it",
                                                site.path, key, simulated, count));
}

Settings differing(const Settings& first, const Settings& other) {
  auto all = first;
  all.merge(other);
  std::erase_if(all.all, [&](const Setting& each) {
    return first.value(each.name) == other.value(each.name);
  });
  return all;
}

Settings quietly(Settings (*read)(const ComposeService&, Problems&), const ComposeService& service,
                 Problems& problems) {
  Problems own(problems.file());
  auto settings = read(service, own);
  if (!own.empty()) problems.take(own, true);
  return settings;
}

bool refuses_other_system(const ConfigFile& file, const ImportSite& site, bool is_broker,
                          const std::string& host) {
  for (const auto& service : file.services) {
    const auto system = unmodelled_system(service);
    if (system.empty() || (system == "Redpanda") != is_broker ||
        (!host.empty() && std::ranges::count(service.hosts, host) == 0))
      continue;
    service.at.fail(site.problems, format("{}: {} is not modelled; expected {}", site.path, system,
                                          is_broker ? "Kafka" : "MySQL, MariaDB or PostgreSQL"));
    return true;
  }
  return false;
}

bool is_of_development(const ImportSite& site) {
  const auto* mark = site.table.find("development");
  return mark != nullptr && *mark == Value::of_boolean(true);
}

Value text_value(const PlacedText& text) {
  auto value = Value::of_text(text.text);
  value.text_place = text.place;
  value.text_source = text.source;
  return value;
}

}  // namespace logquake::scenario::config
