#include "commands/cli/commands.h"

#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>

#include "harness/hunt/vary.h"
#include "reports/text/text_report.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {

std::size_t columns_to_print() {
  const std::size_t usual = report::TextOptions().columns;
  constexpr std::size_t least = 40;  // chosen: time, machine and a word or two
  winsize size{};
  if (::ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0 || size.ws_col == 0) return usual;
  return std::max<std::size_t>(size.ws_col, least);
}

int bad_input(std::string_view why) {
  print_error(format("logquake: {}\n", why));
  return exit_bad_input;
}

int harness_trouble(std::string_view why) {
  print_error(format("logquake: {}\n", why));
  return exit_harness_trouble;
}

bool replace_file(const std::string& path, std::string_view content) {
  const auto fresh = format("{}.{}", path, ::getpid());
  ::unlink(fresh.c_str());  // it may be a link
  std::FILE* file = std::fopen(fresh.c_str(), "wbx");
  if (file == nullptr) return false;
  // The old file may be private, as one with passwords is.
  if (struct stat old{}; ::stat(path.c_str(), &old) == 0)
    ::fchmod(::fileno(file), old.st_mode & 0777U);
  const bool written = std::fwrite(content.data(), 1, content.size(), file) == content.size();
  if (std::fclose(file) == 0 && written && std::rename(fresh.c_str(), path.c_str()) == 0)
    return true;
  std::remove(fresh.c_str());
  return false;
}

report::PageSize page_size_of(const Settings& settings) {
  return settings.page == "small" ? report::PageSize::small : report::PageSize::whole;
}

void refuse_unhonoured_keys(std::optional<Scenario>& scenario, Problems& problems) {
  for (const auto& each : problems.notices()) {
    if (each.cause.kind != ProblemCause::Kind::needs_real_runtime) continue;
    problems.add_in(each.file, each.place, each.message);
    scenario.reset();
  }
}

std::optional<Scenario> load(const Settings& settings, const Catalog& catalog) {
  const auto learn =
      settings.command == "run" || settings.command == "hunt" ? catalog.service_tester() : nullptr;
  if (learn != nullptr && settings.allow_programs && learn(settings, catalog) != 0)
    return std::nullopt;
  Problems problems("logquake");
  auto scenario = load_scenario(settings.subject, catalog,
                                {.sets = settings.sets,
                                 .defects = settings.defects,
                                 .is_checked = settings.command == "check"},
                                problems);
  if (scenario) notice_swarm_overrides(*scenario, settings.sets, problems);
  auto notices = problems.notices();
  if (scenario && (settings.command == "run" || settings.command == "hunt")) {
    refuse_unhonoured_keys(scenario, problems);
    if (!scenario) notices.clear();
  }
  // They would push the result off the screen.
  if (scenario && (settings.command == "advise" || settings.command == "hunt") && !settings.full &&
      notices.size() > 1) {
    print_error(format("{} notices on your files; `check` prints them\n", notices.size()));
    notices.clear();
  }
  for (auto& notice : notices) {
    notice.message = "notice: " + notice.message;
    print_error(to_string(notice) + "\n");
  }
  if (!scenario) print_error(problems.to_text());
  return scenario;
}

bool read_strategy(const Settings& settings, std::optional<sim::Strategy>& strategy) {
  if (settings.strategy.empty()) return true;
  const auto parsed = sim::parse_strategy(settings.strategy);
  if (!parsed) {
    bad_input(
        format("--strategy: expected \"fifo\", \"random\", \"random:20ms\" or \"pct:3:20ms\", "
               "found \"{}\"",
               settings.strategy));
    return false;
  }
  strategy = *parsed;
  return true;
}

bool read_count(std::string_view flag, const std::string& text, std::int64_t& count) {
  constexpr std::int64_t most = 1'000'000;
  if (text.empty()) return true;
  count = parse_number<std::int64_t>(text).value_or(0);
  if (count >= 1 && count <= most) return true;
  bad_input(format("{}: expected a whole number from 1 to {}, found \"{}\"", flag, most, text));
  return false;
}

bool read_duration(std::string_view flag, const std::string& text,
                   std::optional<Duration>& duration) {
  if (text.empty()) return true;
  const auto parsed = parse_duration(text);
  if (!parsed || *parsed <= Duration::zero()) {
    bad_input(
        format("{}: expected a duration such as \"90s\" or \"10m\", found \"{}\"", flag, text));
    return false;
  }
  duration = *parsed;
  return true;
}

}  // namespace logquake::scenario
