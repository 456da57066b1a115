#include "harness/document/placed_settings.h"

#include <utility>

#include "sim/base/format.h"

namespace logquake::scenario {

void tell_settings(const SettingsReport& report, const PlacedText& text, const std::string& path,
                   UnknownSetting unknown, Problems& problems) {
  using Kind = SettingRemark::Kind;
  const auto said = [&path](const std::string& message) { return format("{}: {}", path, message); };
  const auto ignored = [&path](std::vector<std::string> keys) {
    return ProblemCause{
        .kind = ProblemCause::Kind::ignored_settings, .subject = path, .settings = std::move(keys)};
  };
  for (const auto& problem : report.problems) {
    if (problem.kind == Kind::unknown && unknown == UnknownSetting::is_told) {
      text.add_notice(problems, problem.place.offset, said(to_string(problem)),
                      ignored({problem.key}));
    } else {
      text.add_problem(problems, problem.place.offset, said(to_string(problem)),
                       problem.kind == Kind::unfit ? ProblemCause{ProblemCause::Kind::invalid_value,
                                                                  problem.key, problem.found}
                                                   : ProblemCause{});
    }
  }
  SettingsReport idle;
  std::vector<std::string> idle_keys;
  for (const auto& notice : report.notices) {
    if (notice.kind == Kind::without_effect) {
      idle.notices.push_back(notice);
      idle_keys.push_back(notice.key);
    } else {
      text.add_notice(problems, notice.place.offset, said(to_string(notice)));
    }
  }
  auto cause = ignored(idle_keys);
  cause.is_informative = true;
  for (const auto& line : told_once(idle))
    text.add_notice(problems, idle.notices.front().place.offset, said(line), cause);
}

}  // namespace logquake::scenario
