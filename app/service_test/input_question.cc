#include "app/service_test/input_question.h"

#include <algorithm>

#include "app/service_test/start_up.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::service_test {

std::string text_of(const Rejection& each) {
  if (each.sample.origin.empty()) return each.why;
  const bool has_target = !each.sample.is_record() || !each.sample.topic.empty();
  return format("{} from {}: {}{}{}", has_target ? each.sample.title() : "a record",
                each.sample.origin, each.why, each.sample.notes.empty() ? "" : "; ",
                joined(each.sample.notes, "; "));
}

std::string refusal_of(const Sample& sample, const effects::SentInput& sent) {
  const auto status = sent.status < 400 ? "" : format("HTTP {}", sent.status);
  if (!sample.is_command()) {
    if (sent.is_acknowledged) return "it has no visible effect";
    if (sent.status == 0) return sent.response;
    return format("HTTP {} {}", sent.status, report::clipped(report::readable(sent.response), 160));
  }
  if (sent.is_acknowledged && status.empty())
    return "it has no visible effect; each run must send something new, with $MARKER in it";
  return format("{}{}{}", status, status.empty() ? "" : ", ",
                report::clipped(report::readable(sent.response), 400));
}

std::string input_question(const Workbench& bench, const Observation& start,
                           const std::vector<std::string>& topics, const GivenInputs& given,
                           std::vector<Rejection> rejections) {
  constexpr std::size_t most_shown = 5;
  std::vector<std::string> lines;
  std::vector<std::string> states;
  for (const auto& table : effects::tables_at(bench.document(), "program")) {
    const auto name = effects::text_at(table, "name");
    if (effects::is_spared(table) || !start.programs.contains(name)) continue;
    const auto& program = start.programs.at(name);
    for (const auto port : program.request_ports())
      lines.push_back(
          format("  --sample \"curl localhost:{}/PATH --json '{{...}}'\"    # {}", port, name));
    const auto errors = errors_of(name, start);
    if (program.ports.empty() && program.fetched.empty() && program.produced.empty())
      states.push_back(format("{} opens no port and reads no topic; {}", name,
                              errors.empty() ? "its last line: " + program.last_line : errors));
    else if (program.fetched.empty() && !errors.empty())
      states.push_back(format("{} reads no topic; {}", name, errors));
  }
  for (std::size_t at = 0; at < std::min(topics.size(), most_shown); ++at) {
    // Only Kafka Streams itself writes those.
    if (!topics[at].ends_with("-repartition"))
      lines.push_back(format("  --sample '{}={{...}}'", topics[at]));
  }
  if (!given.input.empty() && !rejections.empty())
    return "no valid input was found\n" + text_of(rejections.front());
  if (lines.empty()) return "no program takes an input\n" + joined(states, "\n");
  const bool lacks_data = std::ranges::any_of(
      rejections, [](const Rejection& each) { return each.status == 404 || each.status == 409; });
  rejections.resize(std::min(rejections.size(), most_shown));
  for (const auto& each : rejections) states.push_back(text_of(each));
  if (!given.prepare.empty()) states.emplace_back(one_for_each_marker);
  if (lacks_data && given.prepare.empty())
    states.emplace_back(
        "If it names something that must exist, add a command that creates one for each "
        "$MARKER:\n  --prepare ./create.sh");
  states.emplace_back("Repeat the command with one curl line, one record, or your own script:");
  lines.emplace_back("  --input ./send.sh    # with $MARKER in what it sends");
  return format(
      "no valid input was found\n{}\n{}\nOr write it under [test] in {}, as `samples` or `input`.",
      joined(states, "\n"), joined(lines, "\n"), bench.scenario().asked_for);
}

}  // namespace logquake::scenario::service_test
