// What befalls machines and their processes.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/fields.h"
#include "sim/base/phrase.h"
#include "sim/base/time.h"
#include "sim/disk/power_fate.h"
#include "sim/faults/fault_traits.h"
#include "sim/faults/field.h"
#include "sim/faults/field_trouble.h"
#include "sim/faults/target.h"

namespace logquake::sim {

class FaultContext;

/// The process dies, the machine stays: the page cache survives, peers see their connections reset.
struct ProcessCrash {
  static constexpr std::string_view key = "process_crash";
  static constexpr FaultTraits traits{
      .key = key, .family = FaultFamily::crash, .undone_by = "restart", .swarm_place = 1};
  Target node;
  template <class Io>
  void io(Io& io) {
    io(field::Victim("node"), node);
  }
  Phrase sentence() const;
  void strike(const FaultContext& context) const;
};

/// The machine loses power, or several do at the same instant: unsynced pages fare as `fate` says,
/// peers notice nothing until they time out.
struct PowerLoss {
  static constexpr std::string_view key = "power_loss";
  static constexpr FaultTraits traits{
      .key = key, .family = FaultFamily::crash, .undone_by = "restart", .swarm_place = 2};
  Target node;  // empty: only `nodes`
  std::vector<Target> nodes{};
  PowerFate fate = PowerFate::drawn;
  template <class Io>
  void io(Io& io) {
    io(field::Victim("node", "nodes"), node);
    io(field::MoreVictims("nodes"), nodes);
    io("fate", fate);
  }
  Phrase sentence() const;
  void strike(const FaultContext& context) const;
};

/// The machine comes back (or a process that runs is restarted).
struct Restart {
  static constexpr std::string_view key = "restart";
  static constexpr FaultTraits traits{.key = key, .family = FaultFamily::crash};
  Target node;
  template <class Io>
  void io(Io& io) {
    io(field::Victim("node"), node);
  }
  Phrase sentence() const;
  void strike(const FaultContext& context) const;
};

/// Alive but frozen, as in a long garbage collection; `duration` zero: until resumed.
struct Pause {
  static constexpr std::string_view key = "pause";
  static constexpr FaultTraits traits{
      .key = key, .family = FaultFamily::crash, .undone_by = "resume", .swarm_place = 3};
  Target node;
  Duration duration{};
  template <class Io>
  void io(Io& io) {
    io(field::Victim("node"), node);
    io(field::Lasts("for"), duration);
  }
  Phrase sentence() const;
  void strike(const FaultContext& context) const;
};

struct Resume {
  static constexpr std::string_view key = "resume";
  static constexpr FaultTraits traits{.key = key, .family = FaultFamily::crash};
  Target node;
  template <class Io>
  void io(Io& io) {
    io(field::Victim("node"), node);
  }
  std::string sentence() const;
  void strike(const FaultContext& context) const;
};

/// Every wake-up of the machine's tasks comes `by` later: what a program does after it slept, was
/// sent a message or was signalled, it does that much later. Timers still run out on time, and
/// what comes while a task waits for its slow CPU does not wake it again.
struct SlowCpu {
  static constexpr std::string_view key = "slow_cpu";
  static constexpr FaultTraits traits{
      .key = key, .family = FaultFamily::slowness, .nature = FaultFamily::crash, .swarm_place = 1};
  Target node;
  Duration by{};
  Duration duration{};
  template <class Io>
  void io(Io& io) {
    io(field::Victim("node"), node);
    io(field::Delay("by"), by);
    io(field::Lasts("for"), duration);
  }
  std::string sentence() const;
  std::optional<FieldTrouble> trouble() const;
  void strike(const FaultContext& context) const;
};

/// The machine loses power and comes back, when it is started, with an empty disk.
struct WipeDisk {
  static constexpr std::string_view key = "wipe_disk";
  static constexpr FaultTraits traits{
      .key = key, .family = FaultFamily::crash, .undone_by = "restart", .loses_synced_data = true};
  Target node;
  template <class Io>
  void io(Io& io) {
    io(field::Victim("node"), node);
  }
  std::string sentence() const;
  std::string refusal(const FaultContext& context) const;
  void strike(const FaultContext& context) const;
};

/// Remembers what the disk holds, instead of what it remembered before. Nobody notices.
struct SnapshotDisk {
  static constexpr std::string_view key = "snapshot_disk";
  static constexpr FaultTraits traits{
      .key = key, .family = FaultFamily::crash, .loses_synced_data = true};
  Target node;
  template <class Io>
  void io(Io& io) {
    io(field::Victim("node"), node);
  }
  Phrase sentence() const;
  void strike(const FaultContext& context) const;
};

/// The machine loses power and comes back, when it is started, with the disk of its snapshot; that
/// can be done again. Misses where there is none.
struct RestoreDisk {
  static constexpr std::string_view key = "restore_disk";
  static constexpr FaultTraits traits{
      .key = key, .family = FaultFamily::crash, .undone_by = "restart", .loses_synced_data = true};
  Target node;
  template <class Io>
  void io(Io& io) {
    io(field::Victim("node"), node);
  }
  std::string sentence() const;
  std::string refusal(const FaultContext& context) const;
  void strike(const FaultContext& context) const;
};

}  // namespace logquake::sim
