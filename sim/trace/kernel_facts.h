// What the kernel itself states: machines and faults.
#pragma once

#include <string>
#include <vector>

#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/trace/fact.h"
#include "sim/trace/fact_list.h"

namespace logquake::sim {

struct NodeStarted {
  static constexpr std::string_view kind = "node.started";
  static constexpr Level level = Level::info;
  std::string node;
  std::int64_t life = 0;  // counts the starts of this machine's process
  LOGQUAKE_FIELDS(node, life);
  std::string sentence() const {
    return life == 1 ? format("{} starts", node) : format("{} starts again", node);
  }
  Subject subject() const { return {Subject::Kind::machine, node}; }
  std::string state() const { return "up"; }
};

struct NodeCrashed {
  static constexpr std::string_view kind = "node.crashed";
  static constexpr Level level = Level::warn;
  std::string node;
  LOGQUAKE_FIELDS(node);
  std::string sentence() const {
    return format("the process on {} dies; its page cache survives", node);
  }
  Subject subject() const { return {Subject::Kind::machine, node}; }
  std::string state() const { return "down"; }
};

struct NodeLostPower {
  static constexpr std::string_view kind = "node.lost-power";
  static constexpr Level level = Level::warn;
  std::string node;
  std::int64_t pages_lost = 0;
  std::int64_t pages_torn = 0;
  std::vector<std::string> files{};  // what it took; not hashed
  static constexpr std::string_view files_follow = "; it loses ";
  LOGQUAKE_FIELDS(node, pages_lost, pages_torn);
  std::string sentence() const;
  Subject subject() const { return {Subject::Kind::machine, node}; }
  std::string state() const { return "down"; }
};

/// After a power loss the file may have its new name without its contents.
struct RenamedUnsynced {
  static constexpr std::string_view kind = "disk.renamed-unsynced";
  static constexpr Level level = Level::debug;
  std::string node;
  std::string path;
  LOGQUAKE_FIELDS(node, path);
  std::string sentence() const { return format("{} renames an unsynced file to {}", node, path); }
};

/// Stated after node.lost-power; the machine is down.
struct NodeLostDisk {
  static constexpr std::string_view kind = "node.lost-disk";
  static constexpr Level level = Level::warn;
  std::string node;
  std::string now;  // what its disk is now
  LOGQUAKE_FIELDS(node, now);
  std::string sentence() const {
    return format("{} loses the contents of its disk: {}", node, now);
  }
  Subject subject() const { return {Subject::Kind::machine, node}; }
  std::string state() const { return "down"; }
};

struct NodeExited {
  static constexpr std::string_view kind = "node.exited";
  static constexpr Level level = Level::warn;
  std::string node;
  std::string why;
  LOGQUAKE_FIELDS(node, why);
  std::string sentence() const { return format("the program on {} exits: {}", node, why); }
  Subject subject() const { return {Subject::Kind::machine, node}; }
  std::string state() const { return "down"; }
};

struct NodePaused {
  static constexpr std::string_view kind = "node.paused";
  static constexpr Level level = Level::warn;
  std::string node;
  LOGQUAKE_FIELDS(node);
  std::string sentence() const { return format("{} freezes", node); }
  Subject subject() const { return {Subject::Kind::machine, node}; }
  std::string state() const { return "paused"; }
};

struct NodeResumed {
  static constexpr std::string_view kind = "node.resumed";
  static constexpr Level level = Level::info;
  std::string node;
  LOGQUAKE_FIELDS(node);
  std::string sentence() const { return format("{} resumes", node); }
  Subject subject() const { return {Subject::Kind::machine, node}; }
  std::string state() const { return "up"; }
};

struct FaultStruck {
  static constexpr std::string_view kind = "fault.struck";
  static constexpr Level level = Level::warn;
  std::int64_t step = 0;  // index in the plan
  std::string fault;      // the key, "power_loss"
  std::string what;       // the hashed text, with the targets as they were settled
  /// The machines that the fault names; none where it is about all of them, or about none.
  std::vector<std::string> nodes{};
  Phrase description{};  // replaces `what` in output; not hashed
  LOGQUAKE_FIELDS(step, fault, what);
  template <class Io>
  void follows(Io& io) {
    io("nodes", nodes);
  }
  Phrase sentence() const { return description.empty() ? Phrase(what) : description; }
};

/// A site in the code did what is allowed but rare.
struct Buggified {
  static constexpr std::string_view kind = "fault.buggified";
  static constexpr Level level = Level::warn;
  std::string node;
  std::string site;
  std::int64_t hit = 0;  // counts the hits of the site on the node
  LOGQUAKE_FIELDS(node, site, hit);
  std::string sentence() const { return format("{} fires on {} at hit {}", site, node, hit); }
};

/// A `hold` fault keeps a task at a yield site.
struct TaskHeld {
  static constexpr std::string_view kind = "task.held";
  static constexpr Level level = Level::warn;
  std::string node;
  std::string task;
  std::string site;
  LOGQUAKE_FIELDS(node, task, site);
  std::string sentence() const { return format("{} on {} is held at {}", task, node, site); }
};

struct TaskReleased {
  static constexpr std::string_view kind = "task.released";
  static constexpr Level level = Level::info;
  std::string node;
  std::string task;
  std::string site;
  LOGQUAKE_FIELDS(node, task, site);
  std::string sentence() const { return format("{} on {} resumes from {}", task, node, site); }
};

struct FaultMissed {
  static constexpr std::string_view kind = "fault.missed";
  static constexpr Level level = Level::info;
  std::int64_t step = 0;
  std::string what;
  std::string why;
  Phrase description{};  // replaces `what` in output; not hashed
  LOGQUAKE_FIELDS(step, what, why);
  /// `why` as it is worded in output.
  std::string reason() const;
  std::string sentence() const;
};

struct FaultHealed {
  static constexpr std::string_view kind = "fault.healed";
  static constexpr Level level = Level::info;
  std::string what;
  bool is_everything = false;  // all faults of the network, of disks and of clocks
  LOGQUAKE_FIELDS(what);
  template <class Io>
  void follows(Io& io) {
    io("is_everything", is_everything);
  }
  std::string sentence() const { return what; }
};

/// A probe's condition had to hold each time, or its place was never to be reached.
struct ProbeBroken {
  static constexpr std::string_view kind = "probe.broken";
  static constexpr Level level = Level::error;
  std::string node;
  std::string probe;
  std::string about;
  LOGQUAKE_FIELDS(node, probe, about);
  std::string sentence() const { return format("{}: {} is violated: {}", node, probe, about); }
};

/// All that this file declares.
using KernelFacts =
    sim::FactList<NodeStarted, NodeCrashed, NodeLostPower, NodeLostDisk, NodeExited, NodePaused,
                  NodeResumed, FaultStruck, Buggified, TaskHeld, TaskReleased, FaultMissed,
                  FaultHealed, ProbeBroken, RenamedUnsynced>;

}  // namespace logquake::sim
