#include "harness/inspect/real_run_files.h"

#include <algorithm>
#include <map>
#include <utility>

#include "harness/document/document_secrets.h"
#include "harness/document/json_fields.h"
#include "harness/run/allow_programs.h"
#include "harness/run/real_code.h"
#include "harness/scenario/real_databases.h"
#include "harness/scenario/real_servers.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

// A replay from a journal says nothing about this computer.
bool has_run_real_servers(const Scenario& scenario) {
  return (has_real_servers(scenario.document) || has_real_clients(scenario.document)) &&
         AllowPrograms::is_active() && real_code_of(*scenario.catalog) != nullptr;
}

std::string environment_json(const Scenario& scenario) {
  if (!has_run_real_servers(scenario)) return "{}";
  std::vector<std::string> fields;
  for (const auto& [name, value] : real_code_of(*scenario.catalog)->environment(scenario.document))
    fields.push_back(format("{}: {}", json_quoted(name), json_quoted(value)));
  return format("{{{}}}", joined(fields));
}

void append_json_field(std::string& object, std::string_view name, const std::string& value) {
  object.insert(object.find_last_not_of(" \n", object.rfind('}') - 1) + 1,
                format(",\n  \"{}\": {}", name, value));
}

}  // namespace

void add_server_log(const Scenario& scenario, const ProgramJournal& journal,
                    std::vector<NamedFile>& files) {
  if (!has_real_servers(scenario.document) && !has_real_databases(scenario.document)) return;
  std::map<std::pair<std::string, int>, std::string> unfinished;  // by machine and stream
  std::string log;
  for (const auto& turn : journal.turns()) {
    for (const auto& frame : turn.output) {
      if (frame.kind != loader::FrameKind::print) continue;
      auto& text = unfinished[{turn.machine, frame.id}].append(frame.bytes);
      const auto ms = Duration(frame.at + turn.clock_offset) / 1ms;
      for (auto end = text.find('\n'); end != std::string::npos; end = text.find('\n')) {
        log += format("{}.{:03}s {} {}\n", ms / 1000, ms % 1000, turn.machine, text.substr(0, end));
        text.erase(0, end + 1);
      }
    }
  }
  if (journal.is_full())
    log += "The rest is missing: the program journal has reached its size limit.\n";
  files.emplace_back(server_log_file,
                     report::terminal_escaped(secrets_of(scenario.document).hide(log)));
}

std::string with_environment(const Scenario& scenario, std::string json) {
  if (has_run_real_servers(scenario))
    append_json_field(json, "environment", environment_json(scenario));
  return json;
}

std::string with_environments(std::span<const Scenario> scenarios, std::string json) {
  if (std::ranges::none_of(scenarios, has_run_real_servers)) return json;
  std::vector<std::string> all;
  for (const auto& scenario : scenarios) all.push_back(environment_json(scenario));
  append_json_field(json, "environments", format("[{}]", joined(all)));
  return json;
}

}  // namespace logquake::scenario
