#include "scenarios/user_programs/world/program_disk.h"

#include <cerrno>
#include <utility>

#include "sim/disk/disk.h"
#include "sim/simulation.h"

namespace logquake::scenario {

using loader::FrameKind;
using loader::SyncOutcome;

namespace {

// A full disk cannot create a stand-in, but a sync still works there.
constexpr std::string_view any_file = "files";

static_assert(static_cast<int>(loader::PowerLossFate::zeroed) ==
              static_cast<int>(sim::PowerFate::zeroed));

}  // namespace

ProgramDisk::ProgramDisk(sim::Node& node, ProgramHost& host) : node_(node), host_(host) {
  node.disk().faults().mirror_to([this](const auto& incident) { apply(incident); });
}

void ProgramDisk::prepare(ProgramLaunch& launch) {
  launch.disk_time = now();
  launch.power_loss = std::exchange(power_loss_, std::nullopt);
  is_mounted_ = checks_writes_ = false;
  (void)stand_in_for({});
}

std::vector<ProgramFrame> ProgramDisk::take_news() {
  std::vector<ProgramFrame> news;
  if (std::exchange(is_mounted_, true)) news = std::exchange(rotten_bits_, {});
  if (node_.disk().faults().have_struck() && !std::exchange(checks_writes_, true))
    news.push_back({FrameKind::check_writes});
  return news;
}

ProgramFrame ProgramDisk::sync(const ProgramFrame& request) {
  auto file = stand_in_for(request.bytes);
  if (!file) file = stand_in_for({});
  // Setting the length dirties the page, and unlike a write it uses up no fault.
  const bool has_failed = file && (!file->truncate(1) || !file->sync());
  const auto outcome = std::exchange(sync_outcome_, SyncOutcome::durable);
  return {.kind = FrameKind::synced,
          .id = request.id,
          .value = static_cast<int>(has_failed ? SyncOutcome::failed : outcome)};
}

ProgramFrame ProgramDisk::write(const ProgramFrame& request) {
  auto file = stand_in_for(request.bytes);
  const auto written = file ? file->write(0, {}) : Status(file.error());
  if (written) return {FrameKind::write_result};
  return {.kind = FrameKind::write_result, .value = written.is(ErrorCode::no_space) ? ENOSPC : EIO};
}

void ProgramDisk::apply(const sim::DiskIncident& incident) {
  using Kind = sim::DiskIncident::Kind;
  switch (incident.kind) {
    case Kind::power_loss:
      // A second one finds nothing unsynced.
      if (!power_loss_) power_loss_ = {now(), static_cast<loader::PowerLossFate>(incident.fate)};
      return;
    case Kind::wipe:
      return host_.replace_disk(node_.name(), DiskReplacement::wipe);
    case Kind::snapshot:
      snapshot_state_ = power_loss_.value_or(ProgramPowerLoss{now(), loader::PowerLossFate::kept});
      return host_.replace_disk(node_.name(), DiskReplacement::take_snapshot);
    case Kind::restore:
      power_loss_ = snapshot_state_;
      return host_.replace_disk(node_.name(), DiskReplacement::restore_snapshot);
    case Kind::bit_rot:
      return rotten_bits_.push_back(
          {.kind = FrameKind::bit_rot, .value = 1, .bytes = "/" + incident.path});
    case Kind::lost_write:
      sync_outcome_ = SyncOutcome::page_lost;
      return;
    case Kind::misdirected_write:
      sync_outcome_ = SyncOutcome::page_misdirected;
      return;
  }
}

// The patterns of disk faults have no leading slash: "data/*.log".
Result<sim::File> ProgramDisk::stand_in_for(std::string_view path) {
  return node_.disk().open(path.empty() ? any_file : path.substr(1), sim::Open::create);
}

std::int64_t ProgramDisk::now() const {
  return node_.simulation().now().time_since_epoch().count();
}

}  // namespace logquake::scenario
