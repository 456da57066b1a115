#include "harness/document/placed_settings.h"

#include "sim/base/format.h"

namespace logquake::scenario {

void tell_settings(const SettingsReport& report, const PlacedText& text, const std::string& path,
                   UnknownSetting unknown, Problems& problems) {
  using Kind = SettingRemark::Kind;
  const auto said = [&path](const std::string& message) { return format("{}: {}", path, message); };
  for (const auto& problem : report.problems) {
    if (problem.kind == Kind::unknown && unknown == UnknownSetting::is_told) {
      text.add_notice(problems, problem.place.offset, said(to_string(problem)));
    } else {
      text.add_problem(problems, problem.place.offset, said(to_string(problem)));
    }
  }
  SettingsReport idle;
  for (const auto& notice : report.notices) {
    if (notice.kind == Kind::without_effect) {
      idle.notices.push_back(notice);
    } else {
      text.add_notice(problems, notice.place.offset, said(to_string(notice)));
    }
  }
  for (const auto& line : told_once(idle))
    text.add_notice(problems, idle.notices.front().place.offset, said(line));
}

}  // namespace logquake::scenario
