#include "models/database/server/binlog_files.h"

#include <algorithm>
#include <utility>

#include "models/database/defects.h"
#include "models/database/probes.h"
#include "sim/base/format.h"

namespace logquake::database {
namespace {

constexpr std::string_view binlog_folder = "binlog";

std::string binlog_path(std::string_view name) { return format("{}/{}", binlog_folder, name); }
std::string name_in(const std::string& path) { return path.substr(binlog_folder.size() + 1); }

}  // namespace

BinlogFiles::BinlogFiles(sim::Node& node, BinaryLog& log)
    : node_(node),
      log_(log),
      mistakes_{.syncs_late = node.has(binlog_sync_one_behind)},
      progress_(node, "the binary log") {}

void BinlogFiles::expect(std::string_view deed, const Status& status) {
  if (!status.ok())
    node_.exit(format("{} of the binary log failed: {}", deed, to_string(status.error())));
}

void BinlogFiles::recover(bool is_fresh) {
  sim::Disk& disk = node_.disk();
  if (is_fresh) return expect("removal", disk.remove_folder(binlog_folder));
  std::vector<BinaryLog::File> found;
  for (const std::string& path : disk.list(binlog_folder)) {
    auto file = disk.open(path, sim::Open::existing);
    if (!file) return expect("opening", file.error());
    auto bytes = file->read_all();
    if (!bytes) return expect("reading", bytes.error());
    found.push_back({.name = name_in(path), .bytes = std::move(*bytes)});
  }
  log_.take_up(std::move(found));
  remove_purged();
  if (log_.files().empty()) return;
  const BinlogPosition end = log_.end();
  auto last = disk.open(binlog_path(end.file), sim::Open::existing);
  if (!last) return expect("opening", last.error());
  file_ = std::move(*last);
  name_ = end.file;
  if (file_.size() > end.offset) expect("cutting", file_.truncate(end.offset));
  // What a recovery goes by must not be lost after it.
  expect("sync", file_.sync());
}

void BinlogFiles::remove_purged() {
  const bool is_reset = std::exchange(resets_, log_.resets()) != log_.resets();
  if (is_reset) name_.clear();
  oldest_ = log_.files().empty() ? std::string() : log_.files().front().name;
  for (const std::string& path : node_.disk().list(binlog_folder)) {
    if (is_reset || log_.find(name_in(path)) == nullptr)
      expect("removal", node_.disk().remove(path));
  }
}

void BinlogFiles::write_file(const std::string& name, std::int64_t end) {
  if (name != name_) {
    if (!name_.empty()) expect("sync", file_.sync());
    auto file = node_.disk().open(binlog_path(name), sim::Open::create);
    if (!file) return expect("opening", file.error());
    file_ = std::move(*file);
    name_ = name;
  }
  const BinaryLog::File* whole = log_.find(name);
  if (whole == nullptr || resets_ != log_.resets() || file_.size() >= end) return;
  // A copy: others append while the disk works.
  const Bytes news(whole->bytes.begin() + file_.size(), whole->bytes.begin() + end);
  expect("write", file_.append(news));
}

void BinlogFiles::write(bool syncs) {
  const std::int64_t wanted = log_.groups();
  progress_.wait_until([this] { return !is_busy_; });
  if (!syncs && written_groups_ >= wanted) return;
  is_busy_ = true;
  if (resets_ != log_.resets()) remove_purged();
  const std::int64_t groups = log_.groups();
  std::vector<BinlogPosition> ends;
  for (const BinaryLog::File& file : log_.files()) {
    if (file.name >= name_) ends.push_back({file.name, std::ssize(file.bytes)});
  }
  const bool is_new = ends.back().file != name_;
  for (const auto& [name, end] : ends) write_file(name, end);
  const std::int64_t between =
      log_.settings().groups_between_syncs + (mistakes_.syncs_late ? 1 : 0);
  if (syncs || is_new || (between > 0 && groups - synced_groups_ >= between)) {
    node_.yield(between_binlog_write_and_sync);
    expect("sync", file_.sync());
    synced_groups_ = groups;
  }
  // Only now: the new file has the GTIDs of those that go.
  if (oldest_ != log_.files().front().name && log_.files().front().name <= name_) remove_purged();
  written_groups_ = groups;
  published_ = ends.back();
  is_busy_ = false;
  progress_.notify_all();
}

}  // namespace logquake::database
