#include "harness/programs/disk_export.h"

#include <fstream>
#include <utility>

#include "harness/programs/run_alone.h"
#include "harness/programs/warm_start.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

class ExportingHost final : public ProgramHost {
 public:
  ExportingHost(std::unique_ptr<ProgramHost> host, std::filesystem::path folder, Status& status)
      : host_(std::move(host)), folder_(std::move(folder)), status_(status) {}
  ExportingHost(const ExportingHost&) = delete;
  ExportingHost& operator=(const ExportingHost&) = delete;

  ~ExportingHost() override {
    for (const auto& [machine, launch] : launches_) {
      const auto file = folder_ / (machine + ".tar");
      if (const auto saved = save(launch, file); !saved)
        status_ =
            Error{ErrorCode::io_error, format("{}: {}", file.string(), saved.error().message)};
    }
  }

  std::unique_ptr<ProgramProcess> start(const ProgramLaunch& launch) override {
    launches_[launch.machine] = launch;
    return host_->start(launch);
  }
  void replace_disk(const std::string& machine, DiskReplacement how) override {
    host_->replace_disk(machine, how);
  }

 private:
  // Only the loader can read a volume, so tar runs on the machine.
  Status save(ProgramLaunch launch, const std::filesystem::path& file) {
    // Kafka's indexes are large sparse files. The tar of an image may lack these options.
    launch.command = {"tar", "-cf", "-"};
    if (launch.image.empty())
      launch.command.insert(launch.command.end(), {"--sparse", "--hole-detection=raw"});
    launch.command.emplace_back("/data");
    launch.command.insert(launch.command.end(), launch.volumes.begin(), launch.volumes.end());
    launch.entrypoint.emplace();
    launch.mounts.erase(warm_start_mount);
    launch.power_loss.reset();
    launch.shares_start_up = false;
    std::ofstream out(file, std::ios::binary);
    const auto ran = run_alone(*host_->start(launch), [&out](std::string_view bytes) {
      return static_cast<bool>(out << bytes);
    });
    return out.flush() ? ran : Error{ErrorCode::io_error, "cannot write it"};
  }

  std::unique_ptr<ProgramHost> host_;
  std::filesystem::path folder_;
  Status& status_;
  std::map<std::string, ProgramLaunch> launches_;  // the last of each machine
};

}  // namespace

std::unique_ptr<ProgramHost> exporting_disks(std::unique_ptr<ProgramHost> host,
                                             std::filesystem::path folder, Status& status) {
  return std::make_unique<ExportingHost>(std::move(host), std::move(folder), status);
}

}  // namespace logquake::scenario
