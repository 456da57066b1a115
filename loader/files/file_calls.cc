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

long finish_write(int fd, long count) {
  return count > 0 ? description_as<File>(fd)->finish_write(count) : count;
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
  return file->resize(size);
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
  // The offsets could not follow a write that waits for its sync.
  if (description_at(to) && (description_at(to)->open_flags & O_DSYNC)) return -EINVAL;
  if (count > 0) count = write_to(to, one_part(bytes.data(), count));
  if (count > 0 && offset) *offset += count;
  if (count > 0 && !offset) file->seek(count, SEEK_CUR);
  return count;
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
  handle(SYS_pwrite64, [](int fd, const char* from, std::size_t size, long offset) {
    return finish_write(fd, sys_pwrite(fd, from, size, offset));
  });
  handle(SYS_preadv, for_each_part<sys_pread>);
  handle(SYS_pwritev, [](int fd, const iovec* parts, unsigned count, long offset) {
    return finish_write(fd, for_each_part<sys_pwrite>(fd, parts, count, offset));
  });
  handle(SYS_lseek, sys_lseek, Cost::free);
  handle(SYS_getdents64, sys_getdents, Cost::free);
  handle(SYS_ftruncate, sys_ftruncate);
  handle(SYS_fallocate, sys_fallocate);
  handle(SYS_sendfile, sys_sendfile);
  for (const int call : {SYS_fadvise64, SYS_readahead})
    handle(
        call, [](int fd) { return description_at(fd) ? 0 : -EBADF; }, Cost::free);
}

}  // namespace logquake::loader
