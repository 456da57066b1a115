#include "sim/faults/node_faults.h"

#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/faults/fault_context.h"
#include "sim/injector.h"
#include "sim/simulation.h"

namespace logquake::sim {
namespace {

// " and ...": what becomes of the unsynced pages, where that is not left to chance.
Phrase how(PowerFate fate) {
  switch (fate) {
    case PowerFate::drawn:
      break;
    case PowerFate::kept:
      return Phrase("; all unsynced pages had been written");
    case PowerFate::lost:
      return Phrase(" and all unsynced pages");
    case PowerFate::torn:
      return Phrase(" and a part of every unsynced page");
    case PowerFate::suffix:
      return Phrase(" and the unsynced pages from some on");
    case PowerFate::zeroed:
      return Phrase("; its files keep their sizes, with zeroes for what was not synced");
  }
  return {};
}

std::string atlas_refusal(const FaultContext& context, NodeId node) {
  return context.injector().atlas().refusal(node);
}

std::string restore_refusal(const FaultContext& context, NodeId node) {
  const Node& struck = context.simulation().node(node);
  if (!context.simulation().node(node).disk().snapshot_taken())
    return format("no snapshot was taken of the disk of {}", struck.name());
  return atlas_refusal(context, node);
}

}  // namespace

Phrase ProcessCrash::sentence() const { return Phrase("the process on {} crashes", node); }

void ProcessCrash::strike(const FaultContext& context) const {
  context.each(node, [&](NodeId id) { context.simulation().crash_process(id, context.cause()); });
}

Phrase PowerLoss::sentence() const {
  std::string names = node;
  for (const auto& each : nodes) names += (names.empty() ? "" : ", ") + each;
  const bool several = nodes.size() + (node.empty() ? 0 : 1) > 1;
  return Phrase("{} {} power{}", names, several ? "lose" : "loses", how(fate));
}

void PowerLoss::strike(const FaultContext& context) const {
  const auto lose = [&](NodeId id) { context.simulation().lose_power(id, context.cause(), fate); };
  if (!node.empty()) context.each(node, lose);
  for (const auto& each : nodes) context.each(each, lose);
}

Phrase Restart::sentence() const { return Phrase("{} is started", node); }

void Restart::strike(const FaultContext& context) const {
  context.each(node, [&](NodeId id) { context.simulation().restart(id, context.cause()); });
}

Phrase Pause::sentence() const { return Phrase("{} freezes{}", node, lasting(duration)); }

void Pause::strike(const FaultContext& context) const {
  context.each(node, [&](NodeId id) {
    Node& struck = context.simulation().node(id);
    const Episode pause = struck.begin_pause(context.cause());
    context.later(duration,
                  [&struck, pause, cause = context.cause()] { struck.end_pause(pause, cause); });
  });
}

std::string Resume::sentence() const { return format("{} goes on", node); }

void Resume::strike(const FaultContext& context) const {
  context.each(node, [&](NodeId id) { context.simulation().resume(id, context.cause()); });
}

std::string SlowCpu::sentence() const {
  return format("the CPU of {} is slow: every wake-up comes {} later{}", node, to_text(by),
                lasting(duration));
}

std::optional<FieldTrouble> SlowCpu::trouble() const {
  if (by > Duration::zero()) return std::nullopt;
  return FieldTrouble{"by", "expected more than 0s"};
}

void SlowCpu::strike(const FaultContext& context) const {
  context.each(node, [&](NodeId id) {
    Node& struck = context.simulation().node(id);
    const Episode slowness = struck.begin_slow_cpu(by);
    context.later(duration, [&struck, slowness] { struck.end_slow_cpu(slowness); });
  });
}

std::string WipeDisk::sentence() const {
  return format("{} loses power and the disk with all it held", node);
}

std::string WipeDisk::refusal(const FaultContext& context) const {
  return context.all_refused(node, [&](NodeId id) { return atlas_refusal(context, id); });
}

void WipeDisk::strike(const FaultContext& context) const {
  context.each_allowed(
      node, sentence(), [&](NodeId id) { return atlas_refusal(context, id); },
      [&](NodeId id) { context.simulation().wipe_disk(id, context.cause()); });
}

Phrase SnapshotDisk::sentence() const {
  return Phrase("a snapshot is taken of the disk of {}", node);
}

void SnapshotDisk::strike(const FaultContext& context) const {
  context.each(node, [&](NodeId id) { context.simulation().node(id).disk().take_snapshot(); });
}

std::string RestoreDisk::sentence() const {
  return format("{} loses power and its disk is set back to its snapshot", node);
}

std::string RestoreDisk::refusal(const FaultContext& context) const {
  return context.all_refused(node, [&](NodeId id) { return restore_refusal(context, id); });
}

void RestoreDisk::strike(const FaultContext& context) const {
  context.each_allowed(
      node, sentence(), [&](NodeId id) { return restore_refusal(context, id); },
      [&](NodeId id) { context.simulation().restore_disk(id, context.cause()); });
}

}  // namespace logquake::sim
