// Volumes that a program fills once, as initdb does, and that the user's cache keeps for later runs.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "harness/programs/loader_child.h"
#include "harness/programs/program_host.h"

namespace logquake::scenario {

/// An entry of a launch's environment whose name starts with this is a file for the preparation, and
/// no variable. A journal covers the environment, so it covers these files too.
inline constexpr std::string_view preparation_folder = "/prepare/";

/// Takes those entries out of the launch.
std::map<std::string, std::string> take_preparation_files(ProgramLaunch& launch);

struct Preparation {
  ProgramLaunch launch;
  std::map<std::string, std::string> files;
  std::int64_t wall_clock = 0;  // nanoseconds
  std::function<std::unique_ptr<ProgramProcess>(const ProgramLaunch&, const LoaderFd& volume)>
      start;
};

/// The volume that the command leaves if it gets the further argument "prepare". That happens outside
/// the simulation, with a fixed seed, so a run is the same whether or not the cache had the volume.
/// Errors: invalid_argument with the command's last line of output; io_error.
Result<LoaderFd> prepared_volume(Preparation preparation);

}  // namespace logquake::scenario
