#include "harness/programs/real_host.h"

#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/programs/image/image_launch.h"
#include "harness/programs/loader_child.h"
#include "harness/programs/loader_image.h"
#include "harness/programs/loader_process.h"
#include "harness/programs/prepared_volume.h"
#include "harness/programs/program_tls.h"
#include "harness/programs/run_alone.h"
#include "harness/programs/start_up_snapshots.h"
#include "harness/programs/turn_cache.h"
#include "harness/programs/warm_start.h"
#include "loader/launch.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

using loader::FrameKind;

constexpr auto wrong_platform =
    "programs can be simulated only on Linux on x86-64; the rest of logquake works here";

/// The warmed-up processes of one worker. Each depends only on its files, and not on any run.
class WarmStarts {
 public:
  /// Puts the frame that moves the copy to its machine before `input`.
  Result<LoaderChild> start(const ProgramLaunch& launch, LoaderInvocation invocation,
                            const LoaderFd& volume, std::vector<ProgramFrame>& input) {
    // A forked worker cannot wait for the processes of its parent.
    if (std::exchange(owner_, ::getpid()) != ::getpid()) originals_.clear();
    const auto first = warm_up_launch(launch);
    auto key = format("{}\n{}", first.directory, joined(first.command, "\n"));
    for (const auto& [name, value] : first.environment) key += format("\n{}={}", name, value);
    if (!originals_.contains(key)) originals_.emplace(key, warm_up(first));
    const auto& original = originals_.at(key);
    if (!original)
      return Error{ErrorCode::io_error, "the warm-up failed: " + original.error().message};
    ProgramFrame relaunch{FrameKind::relaunch, 0, input.back().at, input.back().value};
    invocation.arguments.resize(loader::command_argument);
    for (const auto* words : {&invocation.arguments, &invocation.environment}) {
      for (const auto& word : *words) relaunch.bytes.append(word).append(1, '\0');
    }
    input.insert(input.begin(), std::move(relaunch));
    return original->fork_copy(volume, launch.seed);
  }

 private:
  static ProgramLaunch warm_up_launch(const ProgramLaunch& first) {
    constexpr std::uint32_t address = 0x0aff0001;
    std::ifstream words(first.mounts.at(warm_start_mount));
    ProgramLaunch launch{"warm-up",
                         std::vector<std::string>(std::istream_iterator<std::string>(words), {}),
                         first.directory,
                         first.environment,
                         {{"warm-up", address}}};
    if (launch.command.empty()) {
      launch.command = first.command;
      return launch;
    }
    std::erase_if(launch.environment, [](const auto& each) {
      return each.first != "PATH" && !each.first.starts_with("LOGQUAKE_");
    });
    return launch;
  }

  static Result<LoaderChild> warm_up(const ProgramLaunch& launch) {
    const auto command = resolve_command(launch);
    if (!command) return command.error();
    const auto volume = create_volume();
    if (!volume) return volume.error();
    // It is too large for a task's stack.
    const auto process = std::make_unique<LoaderProcess>(
        [&](auto&) { return LoaderChild::start(invocation_for(launch, *command), *volume); },
        SIGTERM);
    const auto ran = run_alone(
        *process, [](std::string_view output) { return !output.starts_with(warm_start_line); });
    if (!ran) return ran.error();
    auto child = process->release();
    if (const auto stopped = child.run_to_snapshot({FrameKind::serve_copies, 0, 0, 0, 0}); !stopped)
      return stopped.error();
    return child;
  }

  std::map<std::string, Result<LoaderChild>> originals_;
  pid_t owner_ = 0;
};

std::unique_ptr<ProgramProcess> process_on(const ProgramLaunch& launch, const LoaderFd& volume) {
  const auto start = [&launch,
                      &volume](std::vector<ProgramFrame>& /*input*/) -> Result<LoaderChild> {
    const auto command = resolve_command(launch);
    if (!command) return command.error();
    return LoaderChild::start(invocation_for(launch, *command), volume);
  };
  return std::make_unique<LoaderProcess>(start, SIGTERM);
}

class RealHost final : public ProgramHost {
 public:
  /// `turns` may be null.
  RealHost(std::shared_ptr<StartUpSnapshots> start_ups, std::shared_ptr<WarmStarts> warm_starts,
           std::shared_ptr<TurnCache> turns, std::shared_ptr<ProgramTrust> trust)
      : start_ups_(std::move(start_ups)),
        warm_starts_(std::move(warm_starts)),
        turns_(std::move(turns)),
        trust_(std::move(trust)) {}

  std::unique_ptr<ProgramProcess> start(const ProgramLaunch& launch) override {
    if (launch.image.empty()) return with_tls(launch, SIGTERM);
    if (!images_.contains(launch.image))
      images_.emplace(launch.image, unpacked_image(launch.image));
    const auto& image = images_.at(launch.image);
    if (!image) return process_of(image.error(), SIGTERM);
    return with_tls(launch_in_image(launch, *image), image->config.stop_signal);
  }

  void replace_disk(const std::string& machine, DiskReplacement how) override {
    const bool is_snapshot = how == DiskReplacement::take_snapshot;
    auto& to = is_snapshot ? snapshots_ : volumes_;
    const auto& from = is_snapshot ? volumes_ : snapshots_;
    to.erase(machine);
    if (how == DiskReplacement::wipe || !from.contains(machine)) return;
    const auto& source = from.at(machine);
    to.emplace(machine, source ? copy_volume(*source) : Result<LoaderFd>(source.error()));
  }

 private:
  std::unique_ptr<ProgramProcess> with_tls(Result<ProgramLaunch> launch, int stop_signal) {
    if (!launch || !launch->tls) return process_of(launch, stop_signal);
    const auto authority = trust_->hand_to(*launch);
    if (!authority) return process_of(authority.error(), stop_signal);
    return behind_tls_edge(process_of(launch, stop_signal), *launch, *authority);
  }

  std::unique_ptr<ProgramProcess> process_of(const Result<ProgramLaunch>& launch, int stop_signal) {
    const auto start_or_fail = [this,
                                launch](std::vector<ProgramFrame>& input) -> Result<LoaderChild> {
      if (!launch) return launch.error();
      return start_child(*launch, input);
    };
    if (!turns_ || !launch || !launch->shares_start_up || launch->mounts.contains(warm_start_mount))
      return std::make_unique<LoaderProcess>(start_or_fail, stop_signal);
    const auto& machine = launch->machine;
    const auto command = resolve_command(*launch);
    const auto volume = volumes_.find(machine);
    if (!command ||
        (volume != volumes_.end() && (!volume->second || has_lasting_files(*volume->second))))
      return std::make_unique<LoaderProcess>(start_or_fail, stop_signal);
    return turns_->start({invocation_for(*launch, *command), start_or_fail, stop_signal,
                          [this, machine]() -> const LoaderFd& { return *volumes_.at(machine); },
                          [this, machine](LoaderFd copy) {
                            volumes_.erase(machine);
                            volumes_.emplace(machine, std::move(copy));
                          }});
  }

  Result<LoaderChild> start_child(ProgramLaunch launch, std::vector<ProgramFrame>& input) {
    if (loader_image().empty()) return Error{ErrorCode::invalid_argument, wrong_platform};
    const auto command = resolve_command(launch);
    if (!command) return command.error();
    auto files = take_preparation_files(launch);
    if (!volumes_.contains(launch.machine))
      volumes_.emplace(launch.machine,
                       files.empty()
                           ? create_volume()
                           : prepared_volume({launch, std::move(files),
                                              input.back().at + input.back().value, process_on}));
    const auto& volume = volumes_.at(launch.machine);
    if (!volume) return volume.error();
    if (launch.mounts.contains(warm_start_mount))
      return warm_starts_->start(launch, invocation_for(launch, *command), *volume, input);
    const auto is_plain = [](const ProgramFrame& frame) {
      return frame.kind == FrameKind::quiet || frame.kind == FrameKind::go;
    };
    launch.shares_start_up = launch.shares_start_up && !has_lasting_files(*volume) &&
                             std::ranges::all_of(input, is_plain);
    if (!launch.shares_start_up)
      return LoaderChild::start(invocation_for(launch, *command), *volume);

    // No two starts of one run have the same machine and time, so they never repeat each other's random ids.
    const auto seed =
        std::exchange(launch.seed, hash64(format("{} {}", launch.machine, launch.disk_time)));
    launch.power_loss.reset();
    auto copy = start_ups_->start(invocation_for(launch, *command), input.back(), seed);
    if (!copy) return copy.error();
    input.clear();
    volumes_.erase(launch.machine);
    volumes_.emplace(launch.machine, std::move(copy->volume));
    return std::move(copy->child);
  }

  std::shared_ptr<StartUpSnapshots> start_ups_;
  std::shared_ptr<WarmStarts> warm_starts_;
  std::shared_ptr<TurnCache> turns_;
  std::shared_ptr<ProgramTrust> trust_;
  std::map<std::string, Result<LoaderFd>> volumes_;
  std::map<std::string, Result<LoaderFd>> snapshots_;
  std::map<std::string, Result<UnpackedImage>>
      images_;  // a restart gets the same, even after a build
};

std::string platform_problem() {
  if (loader_image().empty()) return wrong_platform;
  const auto volume = create_volume();
  if (!volume) return volume.error().message;
  auto probe = LoaderChild::start({}, *volume);
  if (!probe) return probe.error().message;
  const int status = probe->wait();
  if (status == 0) return {};
  const bool lacks_tsc_trap =
      WIFEXITED(status) && WEXITSTATUS(status) == static_cast<int>(loader::Support::no_tsc_trap);
  return format(
      "simulating programs needs {}, which this kernel, emulator or container refuses; the rest of "
      "logquake works here",
      lacks_tsc_trap ? "prctl(PR_SET_TSC)" : "a seccomp filter");
}

}  // namespace

std::function<std::unique_ptr<ProgramHost>()> real_program_hosts() {
  return [hosts = cached_program_hosts()] { return hosts(false); };
}

std::function<std::unique_ptr<ProgramHost>(bool)> cached_program_hosts() {
  return [start_ups = std::make_shared<StartUpSnapshots>(),
          warm_starts = std::make_shared<WarmStarts>(), turns = std::make_shared<TurnCache>(),
          trust = std::make_shared<ProgramTrust>()](bool uses_cache) {
    return std::make_unique<RealHost>(start_ups, warm_starts, uses_cache ? turns : nullptr, trust);
  };
}

std::string launch_problem(const ProgramLaunch& launch) {
  if (auto problem = platform_problem(); !problem.empty()) return problem;
  Result<ProgramLaunch> whole = launch;
  if (!launch.image.empty()) {
    const auto image = unpacked_image(launch.image);
    if (!image) return image.error().message;
    whole = launch_in_image(launch, *image);
  }
  if (!whole) return whole.error().message;
  if (const auto command = resolve_command(*whole); !command) return command.error().message;
  for (const auto& [inside, source] : launch.mounts) {
    if (std::error_code unknown;
        source.starts_with('/') && !std::filesystem::exists(source, unknown) && !unknown)
      return format("{} does not exist: build it first, or correct the path", source);
  }
  return {};
}

}  // namespace logquake::scenario
