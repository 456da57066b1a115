#include "models/broker/log/directory_logs.h"

#include <mutex>
#include <set>

#include "models/broker/probes.h"
#include "models/broker/recorded_reasons.h"
#include "models/broker/replication_facts.h"
#include "sim/base/format.h"
#include "sim/base/hot.h"

namespace logquake::kafka {
namespace {

// Kafka's scheduler takes a period of 0 for "once". Source: Kafka 3.7, KafkaScheduler.schedule(),
// LogManager.InitialTaskDelayMs.
constexpr Duration delay_of_single_tasks = 30s;

std::string path_in(const LogDirectory& directory, std::string_view name) {
  return logquake::format("{}/{}", directory.path(), name);
}

template <class Map, class Key>
auto value_in(const Map& map, const Key& key) -> std::optional<typename Map::mapped_type> {
  const auto found = map.find(key);
  if (found == map.end()) return std::nullopt;
  return found->second;
}

}  // namespace

DirectoryLogs::DirectoryLogs(sim::Node& node, const BrokerConfig& config, std::string path,
                             ConfigOf config_of)
    : node_(node),
      config_(config),
      config_of_(std::move(config_of)),
      directory_(node, config.broker_id, std::move(path)),
      recovery_points_{.file = {node, path_in(directory_, recovery_point_file)}},
      high_watermarks_{.file = {node, path_in(directory_, high_watermark_file)}},
      log_starts_{.file = {node, path_in(directory_, log_start_file)}},
      first_dirty_(node, path_in(directory_, first_dirty_file)),
      creating_(node, "the creation of a log") {}

// ---- start and stop ----

Outcome<> DirectoryLogs::load() {
  was_clean_ = node_.disk().exists(path_in(directory_, clean_shutdown_file));
  if (!directory_.defects().marker_is_removed_late) {
    if (auto removed = remove_marker(); !removed) return removed;
  }
  if (auto loaded = load_logs(); !loaded) return loaded;
  loaded_ = true;
  return {};
}

Outcome<> DirectoryLogs::remove_marker() {
  const std::string marker = path_in(directory_, clean_shutdown_file);
  if (!node_.disk().exists(marker)) return {};
  if (auto removed = node_.disk().remove(marker); !removed)
    return failed("remove the marker", removed.error());
  // Syncing any file makes the removal durable: a power loss before the first checkpoint must not
  // bring the marker back over logs that have grown meanwhile.
  auto file = node_.disk().open(path_in(directory_, recovery_point_file), sim::Open::create);
  if (!file) return failed("remove the marker", file.error());
  if (auto synced = file->sync(); !synced) return failed("remove the marker", synced.error());
  return {};
}

Outcome<> DirectoryLogs::load_logs() {
  // A damaged checkpoint of recovery points or log starts only costs time: everything is checked.
  const CheckpointedOffsets none;
  const auto recovery_points = recovery_points_.file.read();
  const auto log_starts = log_starts_.file.read();
  const auto first_dirty = first_dirty_.read();
  const auto high_watermarks = high_watermarks_.file.read();
  if (!high_watermarks) return failed("read the high watermarks", high_watermarks.error());

  std::set<TopicPartition> found;
  const auto prefix = directory_.path() + "/";
  for (const auto& path : node_.disk().list(directory_.path())) {
    const auto end = path.find('/', prefix.size());
    if (end == std::string::npos) continue;
    const auto name = path.substr(prefix.size(), end - prefix.size());
    if (name.ends_with("-delete")) {
      if (auto removed = node_.disk().remove(path); !removed)
        return failed("clean up", removed.error());
    } else if (auto partition = parse_topic_partition(name)) {
      found.insert(std::move(*partition));
    }
  }
  std::string topic;
  CurrentTopicConfig config{TopicConfig{}};
  for (const auto& partition : found) {
    if (partition.topic != topic) {  // as Kafka, which asks once for each
      topic = partition.topic;
      config = config_of_(topic);
    }
    auto log = Log::open_following(
        directory_, partition, config,
        {.recovery_point = value_in(recovery_points ? *recovery_points : none, partition),
         .high_watermark = value_in(*high_watermarks, partition),
         .log_start = value_in(log_starts ? *log_starts : none, partition),
         .was_clean = was_clean_,
         .first_dirty = value_in(first_dirty ? *first_dirty : none, partition),
         .producer_expiration = config_.producer_id_expiration});
    if (!log) return log.error();
    logs_[partition] = std::move(*log);
    ++generation_;
    node_.yield(between_logs_loaded);
  }
  return {};
}

void DirectoryLogs::start() {
  every("checkpoint-recovery-points", config_.flush_offset_checkpoint_interval,
        [this]() -> Outcome<> {
          if (auto removed = remove_marker(); !removed)
            return removed;  // it is gone already, but for the defect
          if (auto status = directory_.empty_trash(); !status)
            return failed(recorded_reasons::remove_deleted_logs, status.error());
          return checkpoint_recovery_points();
        });
  every("checkpoint-log-starts", config_.start_offset_checkpoint_interval,
        [this] { return checkpoint_log_starts(); });
  every("checkpoint-high-watermarks", config_.high_watermark_checkpoint_interval,
        [this] { return checkpoint_high_watermarks(); });
  every("log-retention", config_.retention_check_interval,
        [this] { return apply_retention(false); });
  if (config_.log_cleaner_enable) node_.spawn("log-cleaner", [this] { run_cleaner(); });
  every("expire-producers", config_.producer_id_expiration_check_interval, [this]() -> Outcome<> {
    for (const auto& [partition, log] : logs_)
      log->expire_producers(config_.producer_id_expiration);
    return {};
  });
  if (config_.log_flush_scheduler_interval != Duration::max()) {
    every("log-flusher", config_.log_flush_scheduler_interval,
          [this] { return for_each_log([](Log& log) { return log.flush_if_due(); }); });
  }
  node_.spawn("flush-rolled-segments", [this] {
    while (!directory_.is_offline()) {
      const TopicPartition partition = directory_.next_to_flush();
      Log* log = find(partition);
      if (log != nullptr && !log->flush_rolled()) break;
    }
  });
}

void DirectoryLogs::every(std::string task, Duration interval, std::function<Outcome<>()> deed) {
  node_.spawn(std::move(task), [this, interval, deed = std::move(deed)] {
    if (interval == Duration::zero()) {
      node_.sleep_for(delay_of_single_tasks);
      if (!directory_.is_offline() && !stopped_) (void)deed();
      return;
    }
    while (!directory_.is_offline() && !stopped_) {
      node_.sleep_for(interval);
      if (stopped_ || !deed()) break;
    }
  });
}

Outcome<bool> DirectoryLogs::shutdown() {
  stopped_ = true;
  const bool was_loaded = loaded_;  // logs that finish loading from now on are not flushed
  auto closed = for_each_log([](Log& log) { return log.close(); });
  if (!closed) return closed.error();
  for (const auto write :
       {&DirectoryLogs::checkpoint_recovery_points, &DirectoryLogs::checkpoint_log_starts,
        &DirectoryLogs::checkpoint_high_watermarks}) {
    if (auto written = (this->*write)(); !written) return written.error();
  }
  node_.yield(between_flush_and_marker);
  const bool write_marker = was_loaded || directory_.defects().marker_is_written_unloaded;
  if (write_marker) {
    auto marker = node_.disk().open(path_in(directory_, clean_shutdown_file), sim::Open::create);
    if (!marker) return failed("write the marker", marker.error());
    if (auto synced = marker->sync(); !synced) return failed("write the marker", synced.error());
  }
  return write_marker;
}

// ---- the logs ----

Log* DirectoryLogs::find(const TopicPartition& partition) {
  const auto found = logs_.find(partition);
  return found == logs_.end() ? nullptr : found->second.get();
}

bool DirectoryLogs::has_files_of(const TopicPartition& partition) const {
  return !node_.disk().list(directory_.folder_of(partition)).empty();
}

Outcome<Log*> DirectoryLogs::find_or_open(const TopicPartition& partition,
                                          const std::function<CurrentTopicConfig()>& config) {
  const std::lock_guard lock(creating_);
  if (Log* log = find(partition)) return log;
  if (directory_.is_offline()) {
    return Error{ErrorCode::kafka_storage_error,
                 logquake::format("create {}: the directory is offline", partition)};
  }
  auto log = Log::open_following(directory_, partition, config(), LogStart{.was_clean = true});
  if (!log) return log.error();
  ++generation_;
  return (logs_[partition] = std::move(*log)).get();
}

Outcome<> DirectoryLogs::remove(const TopicPartition& partition) {
  const std::lock_guard lock(creating_);
  const auto found = logs_.find(partition);
  if (found == logs_.end()) return {};
  Log& log = *found->second;
  removed_.push_back(std::move(found->second));
  logs_.erase(found);
  ++generation_;
  if (auto removed = log.remove(); !removed) return removed;
  // At once: the process may die while it writes the checkpoints.
  node_.record(ReplicaDeleted{.broker = directory_.broker(), .partition = partition});
  // A log of the same name must not be born with these.
  for (const auto write :
       {&DirectoryLogs::checkpoint_recovery_points, &DirectoryLogs::checkpoint_log_starts,
        &DirectoryLogs::checkpoint_high_watermarks}) {
    if (auto written = (this->*write)(); !written) return written;
  }
  return {};
}

std::vector<TopicPartition> DirectoryLogs::partitions() const {
  std::vector<TopicPartition> partitions;
  for (const auto& [partition, log] : logs_) partitions.push_back(partition);
  return partitions;
}

void DirectoryLogs::set_config(const std::string& topic, const TopicConfig& config) {
  for (const auto& [partition, log] : logs_) {
    if (partition.topic == topic) log->set_config(config);
  }
}

// ---- upkeep ----

template <class Deed>
Outcome<> DirectoryLogs::for_each_log(Deed deed) {
  // Logs may come and go while the callback waits for the disk. Then they are looked up by name.
  const auto generation = generation_;
  auto next = logs_.begin();
  for (const auto& partition : partitions()) {
    Log* log = generation == generation_ ? (next++)->second.get() : find(partition);
    if (log == nullptr) continue;
    auto done = deed(*log);
    if (!done && directory_.is_offline()) return done;
  }
  return {};
}

Outcome<> DirectoryLogs::apply_retention(bool to_compacted) {
  return for_each_log([to_compacted](Log& log) -> Outcome<> {
    if (log.config().compacts() != to_compacted) return {};
    auto deleted = log.apply_retention();
    return deleted ? Outcome<>{} : deleted.error();
  });
}

Outcome<> DirectoryLogs::checkpoint_high_watermarks() {
  return write(high_watermarks_, &Log::high_watermark, "checkpoint the high watermarks");
}
Outcome<> DirectoryLogs::checkpoint_recovery_points() {
  return write(recovery_points_, &Log::recovery_point, "checkpoint the recovery points");
}
Outcome<> DirectoryLogs::checkpoint_log_starts() {
  return write(log_starts_, &Log::log_start, "checkpoint the log starts");
}

LOGQUAKE_HOT std::string_view DirectoryLogs::current_text(Checkpoint& checkpoint,
                                                          Offset (Log::*offset)() const) const {
  std::vector<Offset> offsets;
  offsets.reserve(logs_.size());
  for (const auto& [partition, log] : logs_) offsets.push_back(((*log).*offset)());
  if (checkpoint.generation != generation_ || checkpoint.offsets != offsets) {
    std::string text = offsets_head(logs_.size());
    auto next = offsets.begin();
    for (const auto& [partition, log] : logs_) append_offset(text, partition, *next++);
    checkpoint.generation = generation_;
    checkpoint.offsets = std::move(offsets);
    checkpoint.text = std::move(text);
  }
  return checkpoint.text;
}

Outcome<> DirectoryLogs::write(Checkpoint& checkpoint, Offset (Log::*offset)() const,
                               std::string_view what) {
  const auto text = [&] { return current_text(checkpoint, offset); };
  if (auto written = checkpoint.file.write_current(std::cref(text)); !written)
    return failed(what, written.error());
  return {};
}

Error DirectoryLogs::failed(std::string_view deed, const logquake::Error& error) {
  directory_.fail(deed, error);
  return Error{ErrorCode::kafka_storage_error, logquake::format("{}: {}", deed, to_string(error))};
}

}  // namespace logquake::kafka
