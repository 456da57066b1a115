// The system calls of open files.
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <span>
#include <vector>

#include "loader/base/calls.h"
#include "loader/files/file.h"
#include "loader/io/transfer.h"
#include "loader/threads/signals.h"

namespace logquake::loader {
namespace {

long not_a_file(int fd, int error) { return description_at(fd) ? -error : -EBADF; }

long sys_pread(int fd, char* to, std::size_t size, long offset) {
  const auto* file = description_as<File>(fd);
  return file ? file->read_at({to, size}, offset) : not_a_file(fd, ESPIPE);
}

long sys_pwrite(int fd, const char* from, std::size_t size, long offset) {
  const auto* file = description_as<File>(fd);
  return file ? file->write_at({from, size}, offset) : not_a_file(fd, ESPIPE);
}

template <auto transfer>
long for_each_part(int fd, const iovec* parts, unsigned count, long offset) {
  long total = 0;
  for (const auto& part : std::span(parts, count)) {
    const long size = transfer(fd, static_cast<char*>(part.iov_base), part.iov_len, offset + total);
    if (size < 0) return total > 0 ? total : size;
    total += size;
  }
  return total;
}

long sys_ftruncate(int fd, long size) {
  const auto* file = description_as<File>(fd);
  if (!file || !file->is_open_for_writing()) return not_a_file(fd, EINVAL);
  begin_file_change();
  return file->inode()->resize(size);
}

long sys_fallocate(int fd, int mode, long offset, long size) {
  if (!description_at(fd)) return -EBADF;
  if (mode != 0) return mode == FALLOC_FL_KEEP_SIZE ? 0 : -EOPNOTSUPP;
  return sys_ftruncate(fd, std::max(description_at(fd)->status().st_size, offset + size));
}

long sys_sendfile(int to, int from, long* offset, std::size_t size) {
  auto* file = description_as<File>(from);
  if (!file) return not_a_file(from, EINVAL);
  std::vector<char> bytes(std::min<std::size_t>(size, 1 << 20));
  long count = file->read_at(bytes, offset ? *offset : file->seek(0, SEEK_CUR));
  call_cost = Cost::normal;
  if (count > 0) count = write_to(to, one_part(bytes.data(), count));
  if (count > 0 && offset) *offset += count;
  if (count > 0 && !offset) file->seek(count, SEEK_CUR);
  return count;
}

long sys_fsync(int fd) {
  constexpr long sync_time = millisecond;  // chosen: a fast disk
  if (!description_as<File>(fd)) return not_a_file(fd, EINVAL);
  constexpr auto all_signals = ~SignalSet{0};
  mask_during_call(&all_signals);  // it never fails with EINTR
  return block(ThreadState::asleep, machine.now + sync_time);
}

long sys_getdents(int fd, char* to, unsigned size) {
  auto* file = description_as<File>(fd);
  return file ? file->list({to, size}) : not_a_file(fd, ENOTDIR);
}

long sys_lseek(int fd, long offset, int whence) {
  return description_at(fd) ? description_at(fd)->seek(offset, whence) : -EBADF;
}

}  // namespace

void install_file_calls() {
  handle(SYS_pread64, sys_pread);
  handle(SYS_pwrite64, sys_pwrite);
  handle(SYS_preadv, for_each_part<sys_pread>);
  handle(SYS_pwritev, for_each_part<sys_pwrite>);
  handle(SYS_lseek, sys_lseek, Cost::free);
  handle(SYS_getdents64, sys_getdents, Cost::free);
  handle(SYS_ftruncate, sys_ftruncate);
  handle(SYS_fallocate, sys_fallocate);
  handle(SYS_sendfile, sys_sendfile);
  for (const int call : {SYS_fsync, SYS_fdatasync, SYS_syncfs, SYS_sync_file_range})
    handle(call, sys_fsync);
  for (const int call : {SYS_flock, SYS_fadvise64, SYS_readahead})
    handle(
        call, [](int fd) { return description_at(fd) ? 0 : -EBADF; }, Cost::free);
  handle(SYS_sync, [] { return 0; });
}

}  // namespace logquake::loader
