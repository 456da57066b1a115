#include "loader/files/disk.h"

#include <fcntl.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "loader/base/calls.h"
#include "loader/base/channel.h"
#include "loader/files/file.h"
#include "loader/files/journal.h"
#include "loader/files/page_cache.h"
#include "loader/threads/scheduler.h"

namespace logquake::loader {
namespace {

struct PendingSync {
  int thread;
  InodeReference file;  // volume_roots() stands for all files
  long result;
};

std::vector<PendingSync> pending_syncs;
bool checks_writes = false;
std::optional<long> write_result;

void finish_sync(int thread_id, SyncOutcome outcome) {
  const auto found = std::ranges::find(pending_syncs, thread_id, &PendingSync::thread);
  if (found == pending_syncs.end()) return;
  const auto sync = *found;
  pending_syncs.erase(found);
  if (outcome != SyncOutcome::failed && sync.file->storage == Storage::volume) {
    commit_all_records();
    flush_pages(*sync.file.get(), outcome);
    if (sync.file.get() == &volume_roots()) {
      for (auto& file : all_inodes()) flush_pages(file);
    }
  }
  auto* thread = find_thread(thread_id);
  if (thread && thread->state == ThreadState::uninterruptible)
    complete_call(*thread, outcome == SyncOutcome::failed ? -EIO : sync.result);
}

long sys_fsync(int fd) {
  const auto* file = description_as<File>(fd);
  if (!file) return description_at(fd) ? -EINVAL : -EBADF;
  return file->inode() ? sync_to_disk(*file->inode(), file->path()) : 0;
}

}  // namespace

void begin_file_change(Storage storage) {
  call_cost = Cost::normal;
  if (storage == Storage::volume) end_start_up();
  if (storage != Storage::memory) wait_for_simulator(machine.now);
}

long begin_disk_write(Storage storage, std::string_view path) {
  begin_file_change(storage);
  if (!checks_writes || storage == Storage::memory) return 0;
  emit(FrameKind::disk_write, 0, 0, path);
  while (!write_result) wait_for_simulator(never);
  return -*std::exchange(write_result, std::nullopt);
}

long sync_to_disk(Inode& file, std::string_view path, long result) {
  call_cost = Cost::normal;
  if (file.storage == Storage::memory) return result;
  pending_syncs.push_back({current->id, InodeReference(&file), result});
  emit(FrameKind::sync, current->id, 0, path);
  return block(ThreadState::uninterruptible, never);
}

void receive_disk_frame(const FrameHeader& header, std::string_view bytes) {
  if (header.kind == FrameKind::synced)
    finish_sync(header.id, static_cast<SyncOutcome>(header.value));
  if (header.kind == FrameKind::write_result) write_result = header.value;
  if (header.kind == FrameKind::check_writes) checks_writes = true;
  if (header.kind != FrameKind::bit_rot || !root_directory) return;
  auto* file = locate(AT_FDCWD, bytes, AT_SYMLINK_NOFOLLOW).inode;
  for (long bit = 0; file && bit < header.value; ++bit) rot_bit(*file);
}

void install_sync_calls() {
  for (const int call : {SYS_fsync, SYS_fdatasync}) handle(call, sys_fsync);
  for (const int call : {SYS_sync, SYS_syncfs})
    handle(call, [] { return sync_to_disk(volume_roots()); });
  // It only starts the write-back, and promises nothing.
  handle(SYS_sync_file_range, [](int fd) { return description_at(fd) ? 0 : -EBADF; });
}

}  // namespace logquake::loader
