#include "app/service_test/source/agents.h"

#include <string>
#include <string_view>

#include "app/init/tool_output.h"
#include "commands/cli/commands.h"
#include "harness/document/document.h"
#include "harness/document/shell_quoting.h"
#include "harness/programs/user_cache.h"
#include "importers/settings.h"
#include "scenarios/effects/plan/effects_file.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"

namespace logquake::scenario {

extern const std::string_view call_sites_java;
extern const std::string_view call_sites_js;
extern const std::string_view call_sites_python;

namespace service_test {
namespace {

/// Under other names first, because tests may run at the same time.
void compile_agent(const std::filesystem::path& folder) {
  init::tool_output(format("sh -c {} sh {}",
                           shell_quoted(R"(cd "$1" && work=$(mktemp -d -p .) || exit
javac -nowarn -source 8 -target 8 -d "$work" CallSites.java &&
  jar cfm "$work.jar" manifest -C "$work" . && mv "$work.jar" call-sites.jar
rm -r "$work")"),
                           shell_quoted(folder.string())));
}

}  // namespace

std::optional<Agents> unpack_agents(bool needs_jar) {
  const auto version = hash64(format("{}{}{}", call_sites_java, call_sites_js, call_sites_python));
  for (const auto& cache : cache_folders()) {
    const auto folder = cache / format("agents-{:016x}", version);
    const auto write = [&folder](const char* name, std::string_view text) {
      return config::is_file(folder / name) || replace_file(folder / name, std::string(text));
    };
    // The JDK's own classes call the agent, so it must be on the boot class path.
    if (!make_private_folder(cache) || !make_private_folder(folder) ||
        !write("sitecustomize.py", call_sites_python) || !write("call_sites.cjs", call_sites_js) ||
        !write("CallSites.java", call_sites_java) ||
        !write("manifest", "Premain-Class: CallSites\nBoot-Class-Path: call-sites.jar\n"))
      continue;
    if (needs_jar && !config::is_file(folder / "call-sites.jar")) compile_agent(folder);
    return Agents{folder, needs_jar && config::is_file(folder / "call-sites.jar")};
  }
  return std::nullopt;
}

void add_agents(const Agents& agents, Value& program) {
  effects::inner_table(program, "mounts").set("/logquake-agents", Value::of_text(agents.folder));
  auto& environment = effects::inner_table(program, "env");
  const auto prepend = [&environment](const char* name, const std::string& text, char separator) {
    const auto own = effects::text_at(environment, name);
    environment.set(name, Value::of_text(own.empty() ? text : text + separator + own));
  };
  prepend("PYTHONPATH", "/logquake-agents", ':');
  prepend("NODE_OPTIONS", "--enable-source-maps --require /logquake-agents/call_sites.cjs", ' ');
  if (agents.has_jar)
    prepend("JAVA_TOOL_OPTIONS", "-javaagent:/logquake-agents/call-sites.jar", ' ');
  // The agents slow a start down.
  if (environment.find("LOGQUAKE_BUSY_SECONDS") == nullptr)
    environment.set("LOGQUAKE_BUSY_SECONDS", Value::of_text("60"));
}

}  // namespace service_test
}  // namespace logquake::scenario
