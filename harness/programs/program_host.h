// Where the processes of users' programs come from: this computer, or a journal.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "harness/endpoint/tls_settings.h"
#include "loader/launch.h"
#include "loader/protocol.h"

namespace logquake::scenario {

struct ProgramFrame {
  loader::FrameKind kind{};
  std::int32_t id = 0;
  std::int64_t at = 0;
  std::int64_t value = 0;
  std::string bytes{};
  bool operator==(const ProgramFrame&) const = default;
};

struct ProgramPowerLoss {
  std::int64_t at = 0;  // on the clock of `ProgramLaunch::disk_time`
  loader::PowerLossFate fate{};
};

struct ProgramTls {
  TlsFiles files;
  /// Returns the node and the port of a simulated server. Other programs end their TLS themselves.
  std::function<std::optional<std::pair<std::string, TlsPort>>(std::uint32_t address,
                                                               std::uint16_t port)>
      port_at;
};

/// An `unsupported` frame with this, a node and "(reason)" reports that TLS has failed.
inline constexpr std::string_view failed_tls_prefix = "TLS with ";

struct ProgramLaunch {
  std::string machine;  // its host name; launches of one machine share its volumes
  std::vector<std::string> command;
  std::string directory;                             // the project's folder, absolute
  std::map<std::string, std::string> environment{};  // on top of a fixed one
  std::map<std::string, std::uint32_t> hosts{};      // IPv4 addresses by name, `machine` included
  std::uint64_t seed = 0;
  std::string workdir{};                        // as the program sees it; empty: `directory`
  std::map<std::string, std::string> mounts{};  // this computer's paths, by the program's
  std::vector<std::string>
      volumes{};                 // besides /data; absolute, or relative to the working directory
  std::int64_t disk_time = 0;    // nanoseconds since the start of the run
  bool shares_start_up = false;  // with equal launches of other runs; see start_up_snapshots.h
  std::optional<ProgramPowerLoss> power_loss{};  // since the machine's last launch
  std::string image{};  // the path of a container image, whose files replace this computer's
  std::optional<std::vector<std::string>> entrypoint{};  // replaces the image's
  std::optional<ProgramTls> tls{};
};

enum class DiskReplacement { wipe, take_snapshot, restore_snapshot };

/// A process with all its descendants. They are killed when this is destroyed.
class ProgramProcess {
 public:
  virtual ~ProgramProcess() = default;
  /// Hands over frames that end with `go`, and returns the program's turn. Simulated time stands still meanwhile. Every error, also one of the launch, is a `failure` frame.
  virtual std::vector<ProgramFrame> turn(const std::vector<ProgramFrame>& input) = 0;
};

/// One for each run. It must outlive its processes.
class ProgramHost {
 public:
  virtual ~ProgramHost() = default;
  virtual std::unique_ptr<ProgramProcess> start(const ProgramLaunch& launch) = 0;
  /// Only a snapshot may be taken while the machine has a process.
  virtual void replace_disk(const std::string& /*machine*/, DiskReplacement /*how*/) {}
};

}  // namespace logquake::scenario
