#include "sim/disk/disk.h"

#include <algorithm>
#include <utility>

#include "sim/base/format.h"
#include "sim/base/hot.h"
#include "sim/disk/disk_faults.h"
#include "sim/disk/inode.h"
#include "sim/disk/power_loss.h"
#include "sim/node.h"
#include "sim/schedule/scheduler.h"
#include "sim/trace/kernel_facts.h"

namespace logquake::sim {

namespace {

constexpr Duration journal_commit = 5s;  // ext4: commit=5

std::string folder_prefix(std::string_view folder) {
  std::string prefix(folder);
  if (!prefix.empty() && prefix.back() != '/') prefix += '/';
  return prefix;
}

// One task at a time syncs a file; ends with the task, also when it is killed.
class SyncTurn {
 public:
  explicit SyncTurn(detail::Inode& inode) : inode_(inode) { inode_.is_syncing = true; }
  ~SyncTurn() {
    inode_.is_syncing = false;
    inode_.sync_done.wake_one();
  }
  SyncTurn(const SyncTurn&) = delete;
  SyncTurn& operator=(const SyncTurn&) = delete;

 private:
  detail::Inode& inode_;
};

FileState file_state(const detail::Files::value_type& file, std::size_t journalled) {
  const auto& pages = file.second->pages;
  return {file.first, pages.size(), pages.synced_bytes(), pages.has_cut_after(journalled),
          file.second->was_renamed_unsynced};
}

/// The first byte that a power loss takes; the size of the file if it takes none.
std::int64_t first_lost_byte(const PageCache& pages, const std::vector<std::int64_t>& dirty,
                             const SettledPages& settled) {
  for (std::size_t at = 0; at < dirty.size(); ++at) {
    if (settled.fates[at] == PageCache::Fate::kept) continue;
    const bool is_torn = settled.fates[at] == PageCache::Fate::torn;
    const auto intact = is_torn ? pages.tear_of(dirty[at], settled.torn_at) : 0;
    return std::clamp(dirty[at] * PageCache::page_bytes + intact, pages.synced_bytes(),
                      pages.size());
  }
  return pages.size();
}

}  // namespace

// ---- File ----

Status File::write(std::int64_t offset, ByteView bytes) {
  return disk_->write(*inode_, offset, bytes);
}

Status File::append(ByteView bytes) { return disk_->write(*inode_, size(), bytes); }

LOGQUAKE_HOT Result<Bytes> File::read(std::int64_t offset, std::int64_t length) const {
  return std::as_const(*disk_).read(*inode_, offset, length);
}

Result<Bytes> File::read_all() const { return read(0, size()); }

Status File::sync() { return disk_->sync(*inode_); }

Status File::truncate(std::int64_t length) { return disk_->truncate(*inode_, length); }

std::int64_t File::size() const { return inode_->pages.size(); }

const std::string& File::path() const { return inode_->path; }

// ---- Disk ----

Disk::Disk(Node& node, Scheduler& scheduler, Random random, DiskOptions options)
    : node_(node),
      scheduler_(scheduler),
      random_(random),
      seed_(random.split("power").next()),
      options_(options),
      faults_(std::make_unique<DiskFaults>(node, scheduler, names_, seed_)) {}

Disk::~Disk() = default;

bool Disk::is_dead() const { return scheduler_.is_current_task_dead(); }

LOGQUAKE_HOT void Disk::apply(Names& names, const NameChange& change) {
  switch (change.kind) {
    case NameChange::Kind::create:
      names[change.path] = change.inode;
      break;
    case NameChange::Kind::remove:
      names.erase(change.path);
      break;
    case NameChange::Kind::rename: {  // Mostly "x.tmp" replaces "x", which is the entry before it.
      auto next = names.find(change.path);
      if (next != names.end()) next = names.erase(next);
      if (next != names.begin() && std::prev(next)->first == change.to) --next;
      names.insert_or_assign(next, change.to, change.inode);
      break;
    }
  }
}

void Disk::journal(NameChange change) {
  change.at = scheduler_.instant();
  apply(names_, change);
  journal_.push_back(std::move(change));
}

void Disk::commit_journal(std::size_t count) {
  for (std::size_t at = 0; at < count; ++at) apply(durable_names_, journal_[at]);
  journal_.erase(journal_.begin(), journal_.begin() + static_cast<std::ptrdiff_t>(count));
  journal_start_ += count;
}

LOGQUAKE_HOT Result<File> Disk::open(std::string_view path, Open mode) {
  if (is_dead()) return ErrorCode::killed;
  const auto found = names_.find(path);
  if (found != names_.end()) {
    if (mode == Open::create_new) return Error{ErrorCode::already_exists, std::string(path)};
    return File(*this, found->second);
  }
  if (mode == Open::existing) return Error{ErrorCode::not_found, std::string(path)};
  if (faults_->is_full()) [[unlikely]]
    return Error{ErrorCode::no_space, format("create {}", path)};
  auto inode = std::make_shared<detail::Inode>();
  inode->path = std::string(path);
  journal(
      {.kind = NameChange::Kind::create, .path = inode->path, .to = {}, .inode = inode, .at = {}});
  return File(*this, std::move(inode));
}

bool Disk::exists(std::string_view path) const { return names_.contains(path); }

std::vector<std::string> Disk::list(std::string_view folder) const {
  const auto prefix = folder_prefix(folder);
  std::vector<std::string> paths;
  for (auto at = names_.lower_bound(prefix); at != names_.end() && at->first.starts_with(prefix);
       ++at) {
    paths.push_back(at->first);
  }
  return paths;
}

Status Disk::remove(std::string_view path) {
  if (is_dead()) return ErrorCode::killed;
  const auto found = names_.find(path);
  if (found == names_.end()) return Error{ErrorCode::not_found, std::string(path)};
  journal({.kind = NameChange::Kind::remove,
           .path = std::string(path),
           .to = {},
           .inode = {},
           .at = {}});
  return {};
}

Status Disk::rename(std::string_view from, std::string_view to) {
  if (is_dead()) return ErrorCode::killed;
  const auto found = names_.find(from);
  if (found == names_.end()) return Error{ErrorCode::not_found, std::string(from)};
  const auto inode = found->second;
  inode->path = std::string(to);
  inode->was_renamed_unsynced = !inode->pages.is_clean();
  journal({.kind = NameChange::Kind::rename,
           .path = std::string(from),
           .to = std::string(to),
           .inode = inode,
           .at = {}});
  if (inode->was_renamed_unsynced) node_.record(RenamedUnsynced{node_.name(), std::string(to)});
  return {};
}

Status Disk::remove_folder(std::string_view folder) {
  for (const auto& path : list(folder)) {
    if (auto removed = remove(path); !removed) return removed;
  }
  return {};
}

LOGQUAKE_HOT Status Disk::write(detail::Inode& inode, std::int64_t offset, ByteView bytes) {
  if (is_dead()) return ErrorCode::killed;
  if (offset < 0)
    return Error{ErrorCode::invalid_argument, format("write {} at {}", inode.path, offset)};
  if (faults_->have_struck()) [[unlikely]] {
    if (auto refused = faults_->refuse_write(inode, bytes.size()); !refused) return refused;
  }
  inode.pages.write(offset, bytes, scheduler_.instant());
  return {};
}

Result<Bytes> Disk::read(const detail::Inode& inode, std::int64_t offset,
                         std::int64_t length) const {
  if (offset < 0 || length < 0) {
    return Error{ErrorCode::invalid_argument,
                 format("read {} bytes of {} at {}", length, inode.path, offset)};
  }
  const auto pristine = inode.pages.read(offset, length);
  Bytes bytes(pristine.begin(), pristine.end());
  if (!inode.pages.overlay().empty()) [[unlikely]]
    inode.pages.overlay().apply_seen(offset, bytes);
  return bytes;
}

Status Disk::sync(detail::Inode& inode) {
  if (!scheduler_.may_block()) return ErrorCode::killed;
  while (inode.is_syncing) {
    inode.sync_done.wait(node_, forever, "the sync of another task");
    if (is_dead()) return ErrorCode::killed;
  }
  const detail::SyncImage image{inode.pages.begin_sync(), journal_start_ + journal_.size()};
  const Duration latency = random_.between(options_.sync_low, options_.sync_high);
  {
    const SyncTurn turn(inode);
    // A death in here leaves all that was unsynced as it was.
    node_.sleep_for(latency + faults_->slowness());
    faults_->await_stall();
  }
  if (is_dead()) return ErrorCode::killed;
  if (faults_->have_struck()) [[unlikely]] {
    if (auto completed = faults_->complete_sync(inode, image.pages); !completed) return completed;
  } else {
    inode.pages.complete_sync(image.pages);
  }
  commit_names(image);
  return {};
}

void Disk::commit_names(const detail::SyncImage& image) {
  if (image.names > journal_start_) commit_journal(image.names - journal_start_);
}

Status Disk::truncate(detail::Inode& inode, std::int64_t length) {
  if (is_dead()) return ErrorCode::killed;
  if (length < 0)
    return Error{ErrorCode::invalid_argument, format("truncate {} to {}", inode.path, length)};
  // A change of names that changes none: it has its place in the journal.
  if (length < inode.pages.size())
    journal({.kind = NameChange::Kind::remove, .path = {}, .to = {}, .inode = {}, .at = {}});
  inode.pages.truncate(length, scheduler_.instant(), journal_start_ + journal_.size());
  return {};
}

// ---- for checkers ----

std::optional<FileState> Disk::inspect(std::string_view path) const {
  const auto found = names_.find(path);
  if (found == names_.end()) return std::nullopt;
  return file_state(*found, journal_start_);
}

std::vector<FileState> Disk::inspect_all(std::string_view prefix) const {
  std::vector<FileState> files;
  for (auto at = names_.lower_bound(prefix); at != names_.end() && at->first.starts_with(prefix);
       ++at)
    files.push_back(file_state(*at, journal_start_));
  return files;
}

Bytes Disk::peek(std::string_view path, std::int64_t offset, std::int64_t length) const {
  const auto found = names_.find(path);
  if (found == names_.end()) return {};
  const auto bytes = found->second->pages.read(offset, length);
  return {bytes.begin(), bytes.end()};
}

bool Disk::is_name_durable(std::string_view path) const {
  const auto now = names_.find(path);
  const auto durable = durable_names_.find(path);
  return now != names_.end() && durable != durable_names_.end() && now->second == durable->second;
}

std::vector<std::string> Disk::durable_paths(std::string_view prefix) const {
  std::vector<std::string> paths;
  for (auto at = durable_names_.lower_bound(prefix);
       at != durable_names_.end() && at->first.starts_with(prefix); ++at)
    paths.push_back(at->first);
  return paths;
}

// ---- what befalls it ----

Disk::Losses Disk::lose_power(PowerFate fate) {
  const Instant now = scheduler_.instant();
  const PowerLossKey key{seed_, static_cast<std::uint64_t>(++power_losses_)};
  // The journal commits every 5 s; of what is younger a prefix has made it.
  std::size_t committed = 0;
  while (committed < journal_.size() && now - journal_[committed].at >= journal_commit) ++committed;
  commit_journal(committed + settle_journal(journal_.size() - committed, fate, key));
  const std::size_t written = journal_start_;
  journal_start_ += journal_.size();
  journal_.clear();
  std::multimap<std::int64_t, std::string, std::greater<>> taken;  // by bytes
  for (const auto& [path, inode] : names_) {
    if (inode->pages.size() > 0 && !is_name_durable(path))
      taken.emplace(
          inode->pages.size(),
          (durable_names_.contains(path) ? "the new version of " : "the new file ") + path);
  }
  names_ = durable_names_;
  Losses losses;
  for (auto& [path, inode] : names_) {
    inode->path = path;
    inode->pages.commit_cuts(written);
    const auto dirty = inode->pages.dirty_pages(now);
    const auto settled = settle_power_loss(dirty, path, fate, key);
    const auto size = inode->pages.size();
    if (const auto first = first_lost_byte(inode->pages, dirty, settled); first < size)
      taken.emplace(size - first, format("{} from byte {} of {}", path, first, size));
    auto next = settled.fates.begin();
    inode->pages.lose_power([&next](std::int64_t) { return *next++; }, settled.torn_at);
    using Fate = PageCache::Fate;
    losses.pages_lost += std::ranges::count(settled.fates, Fate::lost) +
                         std::ranges::count(settled.fates, Fate::zeroed);
    losses.pages_torn += std::count(settled.fates.begin(), settled.fates.end(), Fate::torn);
  }
  faults_->mirror({.kind = DiskIncident::Kind::power_loss, .fate = fate});
  if (faults_->is_mirrored()) return {.files = {std::string(mirrored_losses)}};
  for (auto& [bytes, text] : taken) losses.files.push_back(std::move(text));
  return losses;
}

void Disk::wipe() {
  journal_start_ += journal_.size();
  journal_.clear();
  names_.clear();
  durable_names_.clear();
  faults_->lose_everything();
  faults_->mirror({DiskIncident::Kind::wipe});
}

void Disk::take_snapshot() {
  Snapshot snapshot{scheduler_.instant(), {}};
  for (const auto& [path, inode] : names_) {
    auto copy = std::make_shared<detail::Inode>();
    copy->path = path;
    copy->pages = inode->pages;
    copy->pages.flush();
    copy->pages.overlay() = {};  // a snapshot holds the pristine bytes
    snapshot.files.emplace(path, std::move(copy));
  }
  snapshot_ = std::move(snapshot);
  faults_->mirror({DiskIncident::Kind::snapshot});
}

std::optional<Instant> Disk::snapshot_taken() const {
  if (!snapshot_) return std::nullopt;
  return snapshot_->at;
}

void Disk::restore_snapshot() {
  wipe();
  for (const auto& [path, inode] : snapshot_->files) {
    auto copy = std::make_shared<detail::Inode>();
    copy->path = path;
    copy->pages = inode->pages;
    names_.emplace(path, std::move(copy));
  }
  durable_names_ = names_;
  faults_->mirror({DiskIncident::Kind::restore});
}

}  // namespace logquake::sim
