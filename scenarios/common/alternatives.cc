#include "scenarios/common/alternatives.h"

#include <algorithm>
#include <array>
#include <memory>
#include <tuple>

#include "scenarios/common/section.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

bool has_text(std::string_view text, std::string_view part) { return text.find(part) != text.npos; }

/// The harmed links, then those that feed them, the nearest first. All links if the symptom names none.
std::vector<const Link*> suspects_of(const Pipeline& pipeline, const Symptom& symptom) {
  std::vector<const Link*> links;
  const auto add_if = [&](auto is_harmed) {
    for (const auto& link : pipeline.links) {
      if (!contains(links, &link) && is_harmed(link)) links.push_back(&link);
    }
  };
  const auto is_named = [&symptom](const LinkEnd& end) {
    return has_text(symptom.where, end.store.title()) ||
           contains(symptom.scopes, "topic=" + end.store.name);
  };

  add_if([&](const Link& link) { return has_text(symptom.where + " " + symptom.why, link.title); });
  add_if([&](const Link& link) { return std::ranges::any_of(link.writes, is_named); });
  add_if([&](const Link& link) { return std::ranges::any_of(link.reads, is_named); });
  if (links.empty()) add_if([](const Link&) { return true; });
  for (std::size_t at = 0; at < links.size(); ++at) {  // NOLINT(modernize-loop-convert): it grows
    for (const auto& input : links[at]->reads)
      add_if([writers = pipeline.writers_of(input.store)](const Link& link) {
        return contains(writers, &link);
      });
  }
  return links;
}

std::string with_parameter(std::string url, const std::string& name, const std::string& value) {
  const auto at = std::min(url.find("?" + name + "="), url.find("&" + name + "="));
  if (at == url.npos) return format("{}{}{}={}", url, has_text(url, "?") ? '&' : '?', name, value);
  const auto begin = at + name.size() + 2;
  return url.replace(begin, std::min(url.find('&', begin), url.size()) - begin, value);
}

std::string toml_value(const TypedSetting& setting, const std::string& value) {
  if (setting.is_time()) return format("\"{}ms\"", value);
  return setting.type == TypedSetting::Type::count || boolean_value(value).has_value()
             ? value
             : format("\"{}\"", value);
}

// Ten times the attempts with a tenth of the backoff would change nothing, and neither would ten
// times max.poll.records with ten times max.poll.interval.ms.
std::string batch_of(const TypedSetting& setting, const std::string& value) {
  if (setting.type == TypedSetting::Type::choice) return "choices";
  if (setting.type == TypedSetting::Type::text) return {};
  const bool is_more = whole_number_value(value) > whole_number_value(setting.effective());
  return format("{} {}", is_more ? "higher" : "lower", setting.is_time() ? "times" : "counts");
}

/// Another value for an id that two links must not share, if they do.
std::vector<std::string> unique_ids(const Pipeline& pipeline, const TypedSetting& setting) {
  constexpr auto ids = std::to_array<std::string_view>(
      {"database.server.id", "slot.name", "publication.name", "schema.history.internal.kafka.topic",
       "transactional.id", "group.instance.id"});
  if (!contains(ids, setting.name) || setting.effective().empty()) return {};
  std::ptrdiff_t users = 0;
  for (const auto& link : pipeline.links) {
    for (const auto& component : link.components)
      users += std::ranges::count_if(component.settings, [&setting](const TypedSetting& each) {
        return each.name == setting.name && each.effective() == setting.effective();
      });
  }
  if (users < 2) return {};
  const auto number = whole_number_value(setting.effective(), 0, UINT32_MAX);
  return {number ? std::to_string(*number + 1) : setting.effective() + "_2"};
}

bool is_time_zone(const TypedSetting& setting) {
  constexpr auto names = std::to_array<std::string_view>({"db.timezone", "default_time_zone"});
  return contains(names, setting.name);
}

/// A time zone is free text. What matters is that both ends agree, so its alternatives are its default and the other zones of the pipeline.
std::vector<std::string> other_time_zones(const Pipeline& pipeline, const TypedSetting& setting) {
  std::vector<std::string> zones{setting.usual};
  const auto add = [&zones](const ComponentSettings& component) {
    for (const auto& each : component.settings) {
      if (is_time_zone(each) && !each.value.empty() && !contains(zones, each.value))
        zones.push_back(each.value);
    }
  };
  for (const auto& link : pipeline.links) std::ranges::for_each(link.components, add);
  for (const auto& [host, component] : pipeline.hosts) add(component);
  std::erase(zones, setting.effective());
  return zones;
}

class AlternativeList {
 public:
  AlternativeList(const Value& document, const Pipeline& pipeline, const Symptom& symptom)
      : document_(document), pipeline_(pipeline), symptom_(symptom) {}

  /// `decisive` are the settings of its link or store that decide what is lost or duplicated.
  void add(const ComponentSettings& component, const std::vector<EffectiveSetting>& decisive) {
    if (contains(components_, &component)) return;
    components_.push_back(&component);
    std::vector<Level> levels;
    for (const auto& place : component.levels) {
      auto section = std::make_shared<remedies::Section>(remedies::section_at(document_, place));
      if (section->table != nullptr) levels.push_back({std::move(section), place.name});
    }
    if (levels.empty()) return;

    for (const auto& setting : component.settings) {
      // Only a sink can keep what it skips.
      if (setting.name == "errors.tolerance" &&
          std::ranges::count(component.settings, "errors.deadletterqueue.topic.name",
                             &TypedSetting::name) == 0)
        continue;
      const auto written =
          std::find_if(levels.rbegin(), levels.rend(), [&setting](const Level& each) {
            return each.section->has(each.prefix + setting.name) ||
                   each.section->table->find(setting.name) != nullptr;
          });
      const bool is_written = written != levels.rend();
      if (!is_written && !levels.back().section->text_key.empty() &&
          !levels.back().section->can_set(setting.name))
        continue;
      const auto ids = unique_ids(pipeline_, setting);
      const auto rank = ids.empty() ? rank_of(setting, is_written, decisive) : Rank::decisive;
      const auto values = is_time_zone(setting) ? other_time_zones(pipeline_, setting)
                          : ids.empty()         ? alternatives_of(setting)
                                                : ids;
      for (const auto& value : values) {
        auto made = alternative(is_written ? *written : levels.back(), component, setting, value);
        if (rank == Rank::other) made.batch = batch_of(setting, value);
        all_.push_back({rank, components_.size(), std::move(made)});
      }
    }
  }

  std::vector<Alternative> sorted() && {
    std::ranges::stable_sort(all_, {}, [](const Ranked& each) {
      // All settings of the harmed link come before what the user wrote elsewhere.
      const bool is_early = each.rank < Rank::written;
      return std::tuple(is_early             ? each.rank
                        : each.distance == 1 ? Rank::written
                                             : Rank::other,
                        each.rank, each.distance, each.alternative.batch);
    });
    std::vector<Alternative> list;
    list.reserve(all_.size());
    for (auto& each : all_) list.push_back(std::move(each.alternative));
    return list;
  }

 private:
  enum class Rank : std::uint8_t { quoted, decisive, written, other };
  struct Ranked {
    Rank rank;
    std::size_t distance;  // from the harm
    Alternative alternative;
  };
  struct Level {
    std::shared_ptr<remedies::Section> section;
    std::string prefix;
  };

  Rank rank_of(const TypedSetting& setting, bool is_written,
               const std::vector<EffectiveSetting>& decisive) const {
    // "mode" and "retries" are also ordinary words.
    if (setting.name.size() > 8 && has_text(symptom_.cause + " " + symptom_.why, setting.name))
      return Rank::quoted;
    const bool harms_data =
        symptom_.kind != report::HarmKind::outage && symptom_.kind != report::HarmKind::violation;
    if (harms_data && std::ranges::any_of(decisive, [&setting](const auto& each) {
          return setting.name.ends_with(each.name);
        }))
      return Rank::decisive;
    return is_written && setting.effective() != setting.usual ? Rank::written : Rank::other;
  }

  static Alternative alternative(const Level& level, const ComponentSettings& component,
                                 const TypedSetting& setting, std::string value) {
    const auto& section = level.section;
    const bool is_key = section->text_key.empty();
    const auto name = component.url_key.empty() ? level.prefix + setting.name : component.url_key;
    if (is_key) value = toml_value(setting, value);
    if (!component.url_key.empty())
      value = with_parameter(section->settings.value(name), setting.name, value);

    Alternative made{
        format("{}.{}{}={}", section->path, is_key ? "" : section->text_key + "/", name, value)};
    made.change = [section, is_key, name, value, set = made.set] {
      Remedy remedy;
      is_key ? section->set_key(remedy, name, value) : section->set(remedy, name, value);
      return remedy.changes.empty() ? SettingChange{set, set} : remedy.changes.front();
    };
    return made;
  }

  const Value& document_;
  const Pipeline& pipeline_;
  const Symptom& symptom_;
  std::vector<const ComponentSettings*> components_;
  std::vector<Ranked> all_;
};

}  // namespace

std::vector<Alternative> alternatives_for(const Value& document, const Pipeline& pipeline,
                                          const Symptom& symptom) {
  AlternativeList list(document, pipeline, symptom);
  const auto add_host = [&](const auto& part) {
    for (const auto& [host, component] : pipeline.hosts) {
      if (host == part.host) list.add(component, part.settings);
    }
  };

  const auto links = suspects_of(pipeline, symptom);
  for (const auto* link : links) {
    for (const auto& component : link->components) list.add(component, link->settings);
  }
  for (const auto* link : links) {
    add_host(*link);
    for (const auto* ends : {&link->writes, &link->reads}) {
      for (const auto& end : *ends) {
        const auto& store = pipeline.stores.at(end.store);
        for (const auto& component : store.components) list.add(component, store.settings);
        add_host(store);
      }
    }
  }
  return std::move(list).sorted();
}

}  // namespace logquake::scenario
