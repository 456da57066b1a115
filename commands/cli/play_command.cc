// play: the playground in a browser, on this machine.
#include "commands/cli/arguments.h"
#include "commands/cli/commands.h"
#include "commands/serve/play_server.h"
#include "harness/document/document_secrets.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {

int play_command(const Settings& settings, const Catalog& catalog) {
  const auto arguments = read_arguments(settings);
  if (!arguments) return exit_bad_input;
  const auto port = parse_number<std::uint16_t>(settings.port);
  if (!port)
    return bad_input(
        format("--port: expected a number from 0 to 65535, found \"{}\"", settings.port));

  SharedRun first{.seed = arguments->seed.value_or(1)};
  if (!settings.subject.empty()) {
    const auto scenario = load(settings, catalog);
    if (!scenario) return exit_bad_input;
    // It will be in links and exports.
    first.toml = secrets_of(scenario->document).hide_in_file(scenario->toml());
    if (const auto playable = scenario_of(first, catalog); !playable)
      return bad_input("play: " + playable.error().message);
  } else if (!settings.sets.empty()) {
    return bad_input("play: --set needs a scenario");
  }
  const auto served = serve_playground(catalog, first, *port, [](std::uint16_t open) {
    print(format("The playground is at http://127.0.0.1:{}/ until you press Ctrl-C.\n", open));
  });
  return served ? 0 : bad_input("play: " + served.error().message);
}

}  // namespace logquake::scenario
