#include "reports/html/carried_scenario.h"

#include <cstddef>
#include <string_view>

#include "reports/locales/html_phrase.h"
#include "reports/machine/junit_report.h"
#include "reports/plain_text.h"
#include "reports/secrets/hidden_passwords.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"

namespace logquake::report {
namespace {

constexpr std::size_t most_carried = 200'000;  // chosen: a dump of a database may have megabytes

/// How the file brings the run back: as the report's own command says, but for the scenario's name
/// and for what the file has already.
std::string command_for(const RunReport& report, std::string_view file) {
  constexpr std::string_view flag = " --strategy ";
  const auto& command = report.replay_command;
  std::string strategy;
  if (const auto at = command.find(flag); at != std::string::npos)
    strategy = command.substr(at, command.find(' ', at + flag.size()) - at);
  constexpr std::string_view allow = " --allow-programs";
  return format("logquake run {} --seed {}{}{}", file, report.seed, strategy,
                command.find(allow) == std::string::npos ? "" : allow);
}

std::string element_for(const CarriedFile& file, const Phrase& about, bool is_open,
                        const Secrets& secrets) {
  const auto name = html_escaped(file.name);
  auto text = format(R"(<details data-file="{}"{}><summary><code>{}</code>{}</summary>
)",
                     name, is_open ? " open" : "", name,
                     about.empty() ? std::string() : html_remark(about));
  // HTML drops the first line break.
  text += file.text.size() > most_carried
              ? format(R"(<p class="soft">{}</p>)",
                       html_phrase(Phrase(
                           "Too long to include. The file is in the same folder as this report.")))
              : format("<pre class=\"drawing\">\n{}</pre>",
                       xml_escaped(secrets.hide_in_file(file.text)));
  return text + "</details>\n";
}

}  // namespace

std::string scenario_section(const RunReport& report, const std::vector<CarriedFile>& files) {
  if (files.empty()) return {};
  auto text =
      format(R"(<h2 id="scenario">{}</h2>
<div class="card scenario">
<p>{}</p>
<code class="again">{}</code>
)",
             html_phrase(Phrase("Scenario and settings")),
             html_phrase(Phrase("Save these files in one folder to reproduce the run. Passwords "
                                "are masked, which changes only the fingerprint.")),
             html_escaped(command_for(report, files.front().name)));
  std::vector<std::string_view> texts;
  for (const auto& file : files) texts.push_back(file.text);
  const Secrets secrets(texts);
  for (const auto& file : files) {
    const bool is_plan = file.name == "plan.toml";
    text += element_for(
        file,
        is_plan ? Phrase("the faults that this seed picked, and when they were injected") : "",
        &file == &files.front(), secrets);
  }
  return text + "</div>\n";
}

}  // namespace logquake::report
