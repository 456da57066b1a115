// merge: the shards of a hunt become one.
#include <filesystem>

#include "commands/cli/commands.h"
#include "commands/cli/destination.h"
#include "commands/cli/hunt_output.h"
#include "harness/hunt/merge.h"
#include "sim/base/format.h"

namespace logquake::scenario {

int merge_command(const Settings& settings, const Catalog&) {
  MergeRequest request{.directories = settings.subjects, .out = settings.out};
  for (const auto& directory : request.directories) {
    std::error_code ignored;
    if (!settings.out.empty() && std::filesystem::equivalent(directory, settings.out, ignored)) {
      return bad_input(format("--out {}: is one of the directories to merge", settings.out));
    }
  }
  if (settings.require_probes) {
    const auto campaign = campaign_in(request.directories.front());
    if (!campaign) return hunt_trouble(campaign.error(), "");
    const auto names = parse_required_probes(*settings.require_probes, *campaign);
    if (!names) return bad_input(names.error().message);
    request.require_probes = true;
    request.required_probes = *names;
  }
  const auto first = campaign_in(request.directories.front());
  if (!first) return hunt_trouble(first.error(), "");
  Destination destination;
  if (const int code = destination.claim(settings.out, first->scenarios.front().name + "-hunt");
      code != 0)
    return code;
  request.out = destination.path();
  const auto report = merge_hunts(request);
  if (!report) return hunt_trouble(report.error(), "--out ");
  destination.make_latest();
  return tell_hunt(*report, request.out, settings);
}

}  // namespace logquake::scenario
