#include "harness/account/node_monitor.h"

#include <array>
#include <map>

#include "reports/plain_text.h"
#include "sim/disk/disk.h"
#include "sim/node.h"
#include "sim/trace/exit_reasons.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::scenario {
namespace {

constexpr Metric up{.name = "up",
                    .label = "node",
                    .help = "1 unless the node's process has crashed, failed or been stopped",
                    .worse = Metric::Worse::lower,
                    .state = "{} is down"};
constexpr Metric restarts{"logquake_node_restarts_total", "node",
                          "Starts of the node's process after its first", "restart"};
constexpr Metric disk{"logquake_node_disk_used_bytes", "node", "Size of the files on its disk"};

class NodeMonitor final : public Monitor {
 public:
  explicit NodeMonitor(bool measures_disks) : measures_disks_(measures_disks) {}

  void on_event(const sim::TraceEvent& event, TroubleLog& log) override {
    if (const auto* started = event.as<sim::NodeStarted>()) {
      auto& node = nodes_[started->node];
      node = {event.machine, true, node.starts + 1};
      log.succeed(event, {started->node});
    } else if (const auto* crashed = event.as<sim::NodeCrashed>()) {
      nodes_[crashed->node].is_up = false;
    } else if (const auto* dark = event.as<sim::NodeLostPower>()) {
      nodes_[dark->node].is_up = false;
    } else if (const auto* exited = event.as<sim::NodeExited>()) {
      if (exited->why == sim::program_returned) return;
      nodes_[exited->node].is_up = false;
      // Several nodes that exit once each are no repetition.
      log.fail(event, {}, exited->node + report::without_numbers(exited->why), {exited->node});
    }
  }

  std::span<const Metric* const> metrics() const override {
    static constexpr std::array all{&up, &restarts, &disk};
    return all;
  }

  void read(Instant now, Readings& readings) const override {
    constexpr Duration disk_interval = 10s;  // chosen: listing all files is slow
    const bool lists_files = measures_disks_ && now >= next_listing_;
    if (lists_files) next_listing_ = now + disk_interval;
    for (const auto& [name, node] : nodes_) {
      readings.add(up, name, node.is_up ? 1 : 0);
      if (node.starts > 1) readings.add(restarts, name, node.starts - 1);
      if (lists_files && node.machine != nullptr) {
        node.disk_bytes = 0;
        for (const auto& file : node.machine->disk().inspect_all("")) node.disk_bytes += file.size;
      }
      if (node.disk_bytes > 0) readings.add(disk, name, node.disk_bytes);
    }
  }

 private:
  struct State {
    const sim::Node* machine = nullptr;
    bool is_up = false;
    mutable std::int64_t disk_bytes = 0;  // at the last listing
    std::int64_t starts = 0;
  };

  bool measures_disks_;
  mutable Instant next_listing_{};
  std::map<std::string, State> nodes_;
};

}  // namespace

std::unique_ptr<Monitor> node_monitor(bool measures_disks) {
  return std::make_unique<NodeMonitor>(measures_disks);
}

}  // namespace logquake::scenario
