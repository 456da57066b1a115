// Connects a program's files to its node's simulated disk. The loader keeps the contents; for each synced file, the disk has a stand-in of one byte that meets the disk's faults.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/programs/program_host.h"
#include "sim/disk/disk.h"
#include "sim/disk/disk_faults.h"
#include "sim/node.h"

namespace logquake::scenario {

/// One for each machine. It must live as long as the node can meet faults.
class ProgramDisk {
 public:
  ProgramDisk(sim::Node& node, ProgramHost& host);
  ProgramDisk(const ProgramDisk&) = delete;
  ProgramDisk& operator=(const ProgramDisk&) = delete;

  /// Adds the disk's clock, and the power loss since the last launch.
  void prepare(ProgramLaunch& launch);

  /// What the process must learn before it runs again.
  std::vector<ProgramFrame> take_news();

  /// Answers a `sync` frame. Blocks as long as the disk takes.
  ProgramFrame sync(const ProgramFrame& request);

  /// Answers a `disk_write` frame.
  ProgramFrame write(const ProgramFrame& request);

 private:
  void apply(const sim::DiskIncident& incident);
  Result<sim::File> stand_in_for(std::string_view path);
  std::int64_t now() const;

  sim::Node& node_;
  ProgramHost& host_;
  std::optional<ProgramPowerLoss> power_loss_;
  ProgramPowerLoss snapshot_state_;  // what restoring the snapshot does to its unsynced data
  std::vector<ProgramFrame> rotten_bits_;
  loader::SyncOutcome sync_outcome_{};  // of the sync that has just completed
  bool is_mounted_ = false;             // the process has had its first turn
  bool checks_writes_ = false;
};

}  // namespace logquake::scenario
