// System V shared memory. A segment is a file without a name.
#include <sys/ipc.h>
#include <sys/mman.h>
#include <sys/shm.h>
#include <sys/stat.h>
#include <sys/syscall.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <vector>

#include "loader/base/calls.h"
#include "loader/process/memory.h"
#include "loader/process/processes.h"

namespace logquake::loader {
namespace {

struct Segment {
  int id;
  key_t key;
  InodeReference inode;
};

std::vector<Segment> segments;
int last_segment_id = 0;

long sys_shmget(key_t key, long size, int flags) {
  const auto found = std::ranges::find(segments, key, &Segment::key);
  if (key != IPC_PRIVATE && found != segments.end())
    return (flags & IPC_CREAT) && (flags & IPC_EXCL) ? -EEXIST : found->id;
  if (key != IPC_PRIVATE && !(flags & IPC_CREAT)) return -ENOENT;
  const InodeReference inode(new_inode(S_IFREG | (flags & ACCESSPERMS), Storage::memory));
  if (!inode.get()) return volume_full();
  if (size <= 0 || inode->resize(size) != 0) return -EINVAL;
  segments.push_back({++last_segment_id, key, inode});
  return last_segment_id;
}

long sys_shmat(int id, long address, int flags) {
  const auto found = std::ranges::find(segments, id, &Segment::id);
  if (found == segments.end()) return -EINVAL;
  return map_inode(address, found->inode->size, PROT_READ | (flags & SHM_RDONLY ? 0 : PROT_WRITE),
                   MAP_SHARED | (address != 0 ? MAP_FIXED_NOREPLACE : 0), *found->inode.get(), 0);
}

long sys_shmdt(long address) {
  const auto& mappings = own_space().mappings;
  const auto found = std::ranges::find(mappings, address, &Mapping::start);
  return found == mappings.end() ? -EINVAL : unmap_memory(address, found->end - address);
}

shmatt_t attachments_of(const Segment& segment) {
  shmatt_t count = 0;
  for (const auto& process : processes) {
    if (process->is_zombie()) continue;
    for (const auto& mapping : process->space->mappings)
      count += mapping.inode.get() == segment.inode.get() ? 1 : 0;
  }
  return count;
}

long sys_shmctl(int id, int command, shmid_ds* status) {
  const auto found = std::ranges::find(segments, id, &Segment::id);
  if (found == segments.end()) return -EINVAL;
  if (command == IPC_STAT) {
    *status = {};
    status->shm_perm.uid = status->shm_perm.cuid = user_id;
    status->shm_perm.mode = found->inode->mode & ACCESSPERMS;
    status->shm_segsz = static_cast<std::size_t>(found->inode->size);
    status->shm_nattch = attachments_of(*found);
  }
  if (command == IPC_RMID) segments.erase(found);
  return 0;
}

}  // namespace

void install_shared_memory_calls() {
  handle(SYS_shmget, sys_shmget);
  handle(SYS_shmat, sys_shmat);
  handle(SYS_shmdt, sys_shmdt);
  handle(SYS_shmctl, sys_shmctl);
}

}  // namespace logquake::loader
