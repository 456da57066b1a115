#include "scenarios/kafka/checkers/replica_files.h"

#include <algorithm>
#include <charconv>
#include <optional>

#include "models/broker/log/checkpoint_files.h"
#include "models/protocol/uuid_text.h"
#include "models/protocol/wire/record_batch.h"
#include "scenarios/kafka/views/segment_files.h"

namespace logquake::kafka::checks {
namespace {

std::string text_in(const sim::Disk& disk, const std::optional<sim::FileState>& file) {
  return file ? std::string(logquake::text_of(disk.peek(file->path, 0, file->size))) : "";
}

std::string path_inside(const TrackedReplica& replica, std::string_view name) {
  return (replica.folder + '/').append(name);
}

std::string path_beside(const TrackedReplica& replica, std::string_view name) {
  return replica.folder.substr(0, replica.folder.rfind('/') + 1).append(name);
}

std::optional<Offset> checkpointed(const CheckpointTexts& texts, const TrackedReplica& replica,
                                   std::string_view name) {
  const auto file = texts.find(path_beside(replica, name));
  if (file == texts.end()) return std::nullopt;
  const std::string_view text = file->second;
  // Each line has a topic, a partition and an offset.
  const auto head = format("\n{} {} ", replica.name.topic, replica.name.partition);
  const auto line = text.find(head);
  if (line == std::string_view::npos) return std::nullopt;
  std::int64_t offset = 0;
  std::from_chars(text.data() + line + head.size(), text.data() + text.size(), offset);
  return Offset(offset);
}

std::vector<EpochStart> epochs_in(const std::string& text) {
  if (text.empty()) return {};
  const auto parsed = LeaderEpochs::parse(text);
  return parsed ? parsed->entries() : std::vector<EpochStart>();
}

std::string text_of_epochs(const std::vector<EpochStart>& epochs) {
  std::string text;
  for (const auto& each : epochs)
    text += format("{}{} from {}", text.empty() ? "" : ", ", each.epoch, each.start);
  return text;
}

}  // namespace

CheckpointTexts read_checkpoints(const sim::Disk& disk) {
  CheckpointTexts texts;
  for (const auto& file : disk.inspect_all({})) {
    if (file.path.ends_with("-offset-checkpoint") || file.path.ends_with(clean_shutdown_file))
      texts.emplace(file.path, text_in(disk, file));
  }
  return texts;
}

void ReplicaFiles::check_load(const LogLoaded& fact, const CheckpointTexts& at_start) const {
  if (fact.log_end == Offset{}) return;  // it may be new
  replica.epochs = epochs_in(text_in(disk, disk.inspect(path_inside(replica, leader_epoch_file))));
  const auto& epochs = replica.epochs;
  replica.require(
      (epochs.empty() ? no_leader_epoch : epochs.back().epoch) == fact.latest_epoch &&
          (epochs.empty() ||
           (epochs.front().start >= replica.start && epochs.back().start <= replica.end)),
      "K-LOG-63", "opens a log whose leader-epoch-checkpoint does not fit it", findings);
  replica.require(fact.recovered || at_start.contains(path_beside(replica, clean_shutdown_file)),
                  "K-REC-4", "skips log recovery without a clean shutdown marker", findings);
  // A shutdown during the start rewrites the checkpoints, perhaps before they are read.
  const auto is_rewritten = [&](std::string_view name) {
    const auto file = at_start.find(path_beside(replica, name));
    return file != at_start.end() && file->second != text_in(disk, disk.inspect(file->first));
  };
  const auto stored = [&](std::string_view name) {
    return checkpointed(at_start, replica, name).value_or(Offset{});
  };
  const auto segments = scenario::segment_files_in(disk, replica.folder);
  replica.require(
      segments.empty() ||
          replica.start == std::max(stored(log_start_file), segments.begin()->first) ||
          is_rewritten(log_start_file),
      "K-INV-9",
      "starts with a log start offset that is neither its checkpoint's nor its first segment's",
      findings);
  replica.require(
      replica.high_watermark ==
              std::min(std::max(stored(high_watermark_file), replica.start), replica.end) ||
          is_rewritten(high_watermark_file),
      "K-REC-5", "starts with another high watermark than its checkpoint's", findings);
  for (const auto& file : disk.inspect_all(replica.folder + '/'))
    replica.require(!file.path.ends_with(".swap") && !file.path.ends_with(".cleaned"), "K-RET-7",
                    "opens a log with an unfinished compaction", findings);
  check_segments();
}

// K-LOG-61, K-LOG-63, K-LOG-64.
void ReplicaFiles::check_epoch(EpochStart begun) const {
  const auto file = disk.inspect(path_inside(replica, leader_epoch_file));
  const auto stored = epochs_in(text_in(disk, file));
  auto& expected = replica.epochs;
  // A truncation at the log end drops an epoch without batches, and has no trace event.
  std::erase_if(expected, [&](const EpochStart& each) {
    return each.start >= replica.end && std::ranges::count(stored, each) == 0;
  });
  const bool is_new = expected.empty() || expected.back().epoch != begun.epoch;
  if (is_new) {
    std::erase_if(expected, [&](const EpochStart& each) {
      return each.epoch >= begun.epoch || each.start >= begun.start;
    });
    expected.push_back(begun);
  }
  if (!file || stored != expected)
    return replica.report("K-LOG-61",
                          format("has the epochs [{}] in leader-epoch-checkpoint instead of [{}]",
                                 text_of_epochs(stored), text_of_epochs(expected)),
                          findings);
  replica.require(!is_new || (file->synced == file->size && !file->was_renamed_unsynced &&
                              disk.is_name_durable(file->path)),
                  "K-LOG-64", "uses a new leader epoch before leader-epoch-checkpoint is durable",
                  findings);
}

void ReplicaFiles::check_segments() const {
  const auto segments = scenario::segment_files_in(disk, replica.folder);
  if (segments.empty()) return replica.report("K-LOG-20", "has no segment file", findings);
  replica.require(segments.begin()->first >= replica.deleted_below, "K-LOG-20",
                  "keeps the file of a deleted segment", findings);
  const auto& [base, active] = *segments.rbegin();
  Offset next = base;
  const auto bytes = disk.peek(active.path, 0, active.size);
  const auto all = wire::split(bytes);
  if (!all) return;  // logs-are-durable knows what recovery had to remove
  for (const auto& batch : all->batches) {
    if (batch.header.base_offset < next)
      return replica.report(
          "K-LOG-20", format("has offset {} twice in {}", batch.header.base_offset, active.path),
          findings);
    next = batch.header.last_offset() + 1;
  }
  if (next > replica.end)
    replica.report("K-LOG-20",
                   format("keeps offsets below {} in {}, beyond its log end", next, active.path),
                   findings);
}

void ReplicaFiles::check_topic_id(const Uuid& id) const {
  const auto text = text_in(disk, disk.inspect(path_inside(replica, topic_id_file)));
  replica.require(text.find(base64_of(id)) != std::string::npos, "K-REC-8",
                  "serves a log whose partition.metadata lacks the topic's id", findings);
}

void ReplicaFiles::check_deleted() const {
  replica.require(scenario::segment_files_in(disk, replica.folder).empty(), "K-CTL-11",
                  "keeps segments of a deleted replica", findings);
}

void ReplicaFiles::check_shutdown(const CheckpointTexts& texts) const {
  // A truncation or a deletion may have met the closed log.
  if (replica.end == Offset{} || replica.is_truncated) return;
  replica.require(disk.is_name_durable(path_beside(replica, clean_shutdown_file)), "K-REC-3",
                  "shuts down cleanly without a durable marker", findings);
  replica.require(
      checkpointed(texts, replica, recovery_point_file).value_or(replica.end) == replica.end &&
          checkpointed(texts, replica, log_start_file).value_or(replica.start) == replica.start,
      "K-REC-3", "shuts down cleanly with an outdated checkpoint", findings);
}

}  // namespace logquake::kafka::checks
