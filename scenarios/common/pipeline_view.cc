#include "scenarios/common/pipeline_view.h"

#include <filesystem>
#include <map>
#include <set>
#include <utility>

#include "harness/document/setting_edit.h"
#include "scenarios/common/section.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

class SettingOrigins {
 public:
  explicit SettingOrigins(const Value& document) : document_(document) {}

  report::ShownSetting shown(const EffectiveSetting& setting) {
    std::string origin;
    bool has_file = false;
    for (const auto& place : setting.places) {
      const auto& section = section_of(place);
      if (const auto* own = section.settings.find(place.name)) origin = text_of(own->at);
      if (place.text_key.empty() && section.table != nullptr &&
          section.table->find(place.name) != nullptr) {
        const auto& value = *section.table->find(place.name);
        origin = text_of(
            {value.text_source == nullptr ? "" : value.text_source->file, value.text_place});
      }
      for (const auto& other : section.settings.all)
        has_file |= !other.at.file.empty() && other.at.file != overridden_file;
    }
    if (!origin.empty()) return {setting.name, setting.value, origin};
    if (setting.real_default.empty())
      return {setting.name, setting.value, "default of " + setting.library};
    return {setting.name, setting.value,
            format("logquake's default; that of {} is {}", setting.library, setting.real_default),
            has_file};
  }

 private:
  // A stored copy of the scenario has other lines, and a report no use for this machine's folders.
  static std::string text_of(const config::Location& at) {
    if (at.file.empty() || at.file == overridden_file) return "the scenario";
    const std::filesystem::path file(at.file);
    return format("{}:{}",
                  (file.is_absolute() ? file.filename() : file.lexically_normal()).string(),
                  at.place.line);
  }

  const remedies::Section& section_of(const SettingPlace& place) {
    const auto [known, is_new] = sections_.try_emplace({place.table, place.text_key});
    if (is_new) known->second = remedies::section_at(document_, place);
    return known->second;
  }

  const Value& document_;
  std::map<std::pair<std::string, std::string>, remedies::Section> sections_;
};

}  // namespace

report::PipelineView view_of(const Pipeline& pipeline, const Value& document) {
  report::PipelineView view;
  SettingOrigins origins(document);
  std::map<std::string, std::size_t> numbers;
  // Workloads with the same title, such as two of one group, are one part.
  const auto add_part = [&](const Phrase& name, bool is_store, const auto& described) {
    const auto [number, is_new] = numbers.try_emplace(name, view.parts.size());
    if (is_new) view.parts.push_back({name, is_store, described.host});
    auto& settings = view.parts[number->second].settings;
    for (const auto& each : described.settings) {
      if (auto shown = origins.shown(each); !contains(settings, shown))
        settings.push_back(std::move(shown));
    }
  };
  std::set<std::pair<std::string, std::string>> joined_parts;
  const auto add_arrow = [&](const std::string& from, const std::string& to, const LinkEnd& end) {
    add_part(end.store.title(), true, pipeline.stores.at(end.store));
    if (joined_parts.emplace(from, to).second)
      view.arrows.push_back({from, to, end.flow_from, end.flow_to});
  };
  // Where the data comes from is listed first.
  for (const bool has_inputs : {false, true}) {
    for (const auto& link : pipeline.links) {
      if (link.reads.empty() == has_inputs) continue;
      for (const auto& end : link.reads) add_arrow(end.store.title(), link.title, end);
      add_part(link.title, false, link);
      for (const auto& end : link.writes) add_arrow(link.title, end.store.title(), end);
    }
  }
  for (const auto& [id, store] : pipeline.stores) add_part(id.title(), true, store);
  return view;
}

}  // namespace logquake::scenario
