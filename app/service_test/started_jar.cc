#include "app/service_test/started_jar.h"

#include <algorithm>

#include "app/init/project_folder.h"
#include "scenarios/effects/plan/effects_file.h"

namespace logquake::scenario::service_test {

std::optional<StartedJar> jar_started_by(const Value& program) {
  const auto command = effects::tables_at(program, "command");
  const auto flag = std::ranges::find(command, Value::of_text("-jar"));
  if (command.end() - flag < 2) return std::nullopt;
  StartedJar jar{flag[1].text()};
  jar.local = std::filesystem::path(effects::text_at(program, "directory")) / jar.inside;
  const auto* mounts = program.find("mounts");
  for (const auto& mount : mounts == nullptr ? std::vector<Value::Entry>() : mounts->entries()) {
    const auto path = init::path_in(effects::text_at(program, "workdir"), jar.inside);
    if (const auto rest = init::path_below(mount.key, path))
      jar.local = init::path_in(mount.value.text(), *rest);
  }
  return jar;
}

}  // namespace logquake::scenario::service_test
