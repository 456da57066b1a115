#include "app/service_test/speed_defaults.h"

#include <algorithm>

#include "app/service_test/start_up_repair.h"
#include "harness/document/patterns.h"

namespace logquake::scenario::service_test {
namespace {

bool is_jvm_program(const Value& program) {
  return !effects::is_spared(program) &&
         config::has_match(command_line_of(program), R"((^|[ /])java( |$))");
}

}  // namespace

bool starts_jvm(const Value& scenario) {
  return std::ranges::any_of(effects::tables_at(scenario, "program"), is_jvm_program);
}

void align_start_ups(Value& scenario, Duration restart_slot) {
  scenario.set("strategy", Value::of_text("fifo"));
  if (scenario.find("network") == nullptr) {
    auto& network = scenario.set("network", {});
    for (const auto* key : {"latency_low", "latency_high"})
      network.set(key, Value::of_text("250us"));
  }
  for (auto& program : scenario.find("program")->elements()) {
    if (restart_slot > 0s && is_jvm_program(program) && program.find("restart_slot") == nullptr)
      program.set("restart_slot", Value::of_text(logquake::to_text(restart_slot)));
  }
}

void add_speed_defaults(Value& program) {
  if (program.find("snapshot") == nullptr && !effects::is_spared(program)) {
    program.set("snapshot", Value::of_boolean(true));
    auto* command = program.find("command");
    if (command != nullptr && command->elements().size() == 3 &&
        config::has_match(command->elements()[0].text(), "(^|/)sh$") &&
        command->elements()[1].text() == "-c")
      command->elements()[2] = Value::of_text(with_final_exec(command->elements()[2].text()));
  }
  // As in Docker. A program that exits throughout a long outage starts 11 times instead of 41.
  if (program.find("restart_delay") == nullptr && program.find("restart_delay_max") == nullptr)
    program.set("restart_delay_max", Value::of_text("60s"));
  auto& environment = effects::inner_table(program, "env");
  if (environment.find("LOGQUAKE_TIMER_SLACK_MS") == nullptr)
    environment.set("LOGQUAKE_TIMER_SLACK_MS", Value::of_text("50"));
}

std::string with_final_exec(const std::string& script) {
  const auto last_and = script.rfind("&&");
  const auto last = script.find_first_not_of(' ', last_and == std::string::npos ? 0 : last_and + 2);
  if (last == std::string::npos || script.find_first_of(";|()`\n#") != std::string::npos ||
      config::has_match(script, R"((^|[^&>])&([^&]|$)|\btrap\b|['"].*&&)"))
    return script;
  // `exec` cannot run an assignment or a command of the shell itself.
  const auto command = script.substr(last);
  if (!config::has_match(command, R"(^[\w./-]+( |$))") ||
      config::has_match(command, R"(^(exec|eval|exit|wait|cd|command|source|\.)( |$))"))
    return script;
  return script.substr(0, last) + "exec " + command;
}

}  // namespace logquake::scenario::service_test
