#include "models/broker/log/log_manager.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "models/broker/storage_facts.h"
#include "sim/base/format.h"

namespace logquake::kafka {
namespace {

Error maybe_offline(const TopicPartition& partition) {
  return {ErrorCode::kafka_storage_error,
          logquake::format("{} may be in a directory that is offline", partition)};
}

}  // namespace

LogManager::LogManager(sim::Node& node, const BrokerConfig& config, ConfigOf config_of)
    : node_(node), broker_(config.broker_id), config_of_(std::move(config_of)) {
  for (auto& path : config.directories())
    directories_.push_back(
        std::make_unique<DirectoryLogs>(node, config, std::move(path), config_of_));
}

Outcome<> LogManager::in_each(const std::function<Outcome<>(DirectoryLogs&)>& deed) {
  Outcome<> last = ErrorCode::kafka_storage_error;
  for (const auto& each : directories_) {
    if (each->is_offline()) continue;
    auto done = deed(*each);
    if (!done && !each->is_offline()) return done;
    if (!done) last = std::move(done);
  }
  return is_offline() ? last : Outcome<>{};
}

// ---- start and stop ----

Outcome<> LogManager::load() { return in_each(&DirectoryLogs::load); }

void LogManager::start() {
  for (const auto& each : directories_) each->start();
}

Outcome<> LogManager::shutdown() {
  bool are_marked = true;
  auto closed = in_each([&](DirectoryLogs& logs) -> Outcome<> {
    const auto marked = logs.shutdown();
    if (!marked) return marked.error();
    are_marked = are_marked && *marked;
    return {};
  });
  if (closed)
    node_.record(LogsClosed{.broker = broker_, .marker = are_marked && !is_any_offline()});
  return closed;
}

bool LogManager::was_clean() const {
  return std::ranges::all_of(directories_, &DirectoryLogs::was_clean);
}

// ---- directories that fail ----

bool LogManager::is_offline() const {
  return std::ranges::all_of(directories_, &DirectoryLogs::is_offline);
}

bool LogManager::is_any_offline() const {
  return std::ranges::any_of(directories_, &DirectoryLogs::is_offline);
}

bool LogManager::is_offline(const TopicPartition& partition) const {
  return std::ranges::any_of(directories_, [&](const auto& each) {
    return each->is_offline() &&
           (each->find(partition) != nullptr || each->has_files_of(partition));
  });
}

void LogManager::wait_until_offline() {
  for (const auto& each : directories_) each->wait_until_offline();
}

void LogManager::on_failure(const std::function<void()>& deed) {
  if (directories_.size() < 2) return;
  for (const auto& each : directories_) {
    node_.spawn("log-directory-failure", [this, &logs = *each, deed] {
      logs.wait_until_offline();
      if (!is_offline()) deed();
    });
  }
}

// ---- the logs ----

DirectoryLogs* LogManager::home_of(const TopicPartition& partition) const {
  const auto found = std::ranges::find_if(
      directories_, [&](const auto& each) { return each->find(partition) != nullptr; });
  return found == directories_.end() ? nullptr : found->get();
}

Log* LogManager::find(const TopicPartition& partition) {
  auto* home = home_of(partition);
  return home == nullptr ? nullptr : home->find(partition);
}

Outcome<Log*> LogManager::get_or_create(const TopicPartition& partition,
                                        const TopicConfig* config) {
  return find_or_open(partition, [&]() -> CurrentTopicConfig {
    return config != nullptr ? CurrentTopicConfig(*config) : config_of_(partition.topic);
  });
}

Outcome<Log*> LogManager::get_or_create_following(const TopicPartition& partition,
                                                  const CurrentTopicConfig& config) {
  return find_or_open(partition, [&] { return config; });
}

Outcome<Log*> LogManager::find_or_open(const TopicPartition& partition,
                                       const std::function<CurrentTopicConfig()>& config) {
  if (Log* log = find(partition)) return log;
  if (is_offline(partition)) return maybe_offline(partition);
  const auto emptiest = std::ranges::min_element(directories_, {}, [](const auto& each) {
    return std::pair(each->is_offline(), each->size());
  });
  return (*emptiest)->find_or_open(partition, config);
}

Outcome<> LogManager::remove(const TopicPartition& partition) {
  if (auto* home = home_of(partition)) return home->remove(partition);
  return is_any_offline() ? maybe_offline(partition) : Outcome<>{};
}

std::vector<TopicPartition> LogManager::partitions() const {
  std::vector<TopicPartition> partitions;
  for (const auto& each : directories_)
    std::ranges::move(each->partitions(), std::back_inserter(partitions));
  std::ranges::sort(partitions);
  return partitions;
}

void LogManager::set_config(const std::string& topic, const TopicConfig& config) {
  for (const auto& each : directories_) each->set_config(topic, config);
}

void LogManager::set_config(const BrokerConfig& config) {
  for (const auto& each : directories_) each->set_config(config);
}

Outcome<> LogManager::checkpoint_high_watermarks() {
  return in_each(&DirectoryLogs::checkpoint_high_watermarks);
}
Outcome<> LogManager::checkpoint_recovery_points() {
  return in_each(&DirectoryLogs::checkpoint_recovery_points);
}
Outcome<> LogManager::checkpoint_log_starts() {
  return in_each(&DirectoryLogs::checkpoint_log_starts);
}

}  // namespace logquake::kafka
