#include "loader/files/locks.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <utility>
#include <vector>

#include "loader/base/calls.h"
#include "loader/process/processes.h"

namespace logquake::loader {
namespace {

struct FileLock {
  ino_t file;
  const void* owner;  // a process or a description
  int process_id = -1;
  bool is_flock = false;
  int type = F_UNLCK;
  long start = 0;
  long end = never;

  bool overlaps(const FileLock& other) const {
    return file == other.file && is_flock == other.is_flock && start < other.end &&
           other.start < end;
  }
};

std::vector<FileLock> file_locks;

const FileLock* conflict_with(const FileLock& wanted) {
  const auto found = std::ranges::find_if(file_locks, [&](const FileLock& held) {
    return held.owner != wanted.owner && held.overlaps(wanted) && wanted.type != F_UNLCK &&
           (held.type == F_WRLCK || wanted.type == F_WRLCK);
  });
  return found == file_locks.end() ? nullptr : &*found;
}

long set_lock(const FileLock& wanted, bool waits) {
  if (conflict_with(wanted)) return waits ? block_on_io(never) : -EAGAIN;
  bool has_replaced = false;
  for (const auto& held : std::exchange(file_locks, {})) {
    if (held.owner != wanted.owner || !held.overlaps(wanted)) {
      file_locks.push_back(held);
      continue;
    }
    has_replaced = true;
    if (held.start < wanted.start) file_locks.emplace_back(held).end = wanted.start;
    if (held.end > wanted.end) file_locks.emplace_back(held).start = wanted.end;
  }
  if (wanted.type != F_UNLCK) file_locks.push_back(wanted);
  if (has_replaced) notify_io();
  return 0;
}

}  // namespace

long lock_range(Description& file, int command, struct flock& request) {
  call_cost = Cost::normal;
  const bool is_posix = command == F_GETLK || command == F_SETLK || command == F_SETLKW;
  const auto status = file.status();
  long start = request.l_start;
  if (request.l_whence == SEEK_CUR) start += file.seek(0, SEEK_CUR);
  if (request.l_whence == SEEK_END) start += status.st_size;
  FileLock wanted{.file = status.st_ino,
                  .owner = is_posix ? static_cast<const void*>(&own_process()) : &file,
                  .process_id = is_posix ? own_process().id : -1,
                  .type = request.l_type,
                  .start = start + std::min(request.l_len, 0L)};
  if (wanted.start < 0) return -EINVAL;
  if (request.l_len != 0) wanted.end = start + std::clamp(request.l_len, 0L, never - start);
  if (command != F_GETLK && command != F_OFD_GETLK)
    return set_lock(wanted, command == F_SETLKW || command == F_OFD_SETLKW);
  request.l_type = F_UNLCK;
  if (const auto* held = conflict_with(wanted))
    request = {static_cast<short>(held->type), SEEK_SET, held->start,
               held->end == never ? 0 : held->end - held->start, held->process_id};
  return 0;
}

long lock_whole_file(Description& file, int operation) {
  FileLock wanted{.file = file.status().st_ino, .owner = &file, .is_flock = true};
  set_lock(wanted, false);  // as on Linux, a conversion first gives up the old lock
  if (operation & LOCK_UN) return 0;
  wanted.type = operation & LOCK_EX ? F_WRLCK : F_RDLCK;
  return set_lock(wanted, !(operation & LOCK_NB));
}

void release_locks(const Description& file) {
  if (std::erase_if(file_locks, [&](const FileLock& held) { return held.owner == &file; }) > 0)
    notify_io();
}

void release_process_locks(const Description& file) {
  if (!file_locks.empty()) set_lock({.file = file.status().st_ino, .owner = &own_process()}, false);
}

}  // namespace logquake::loader
