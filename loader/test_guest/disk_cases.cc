// Files that meet a power loss or a disk fault.
#include <fcntl.h>
#include <sys/mman.h>

#include <cstdio>
#include <cstring>
#include <string>

#include "loader/test_guest/guest.h"

namespace logquake::guest {
namespace {

char* map_file(const char* path) {
  return static_cast<char*>(mmap(nullptr, 3, PROT_READ | PROT_WRITE, MAP_SHARED, create(path), 0));
}

// Each file first has the durable contents "old".
void change_files() {
  for (const char* path : {"/data/append", "/data/cut", "/data/dsync", "/data/gone", "/data/mapped",
                           "/data/msync", "/data/renamed", "/data/synced"}) {
    const int fd = create(path);
    require(put(fd, "old") && fsync(fd) == 0);
  }
  const int synced = create("/data/synced");
  require(put(synced, "new") && fdatasync(synced) == 0);
  require(put(open("/data/dsync", O_WRONLY | O_DSYNC), "new"));
  require(msync(std::memcpy(map_file("/data/msync"), "new", 3), 3, MS_SYNC) == 0);
  const int replacement = create("/data/replacement");
  require(put(replacement, "new") && fsync(replacement) == 0);

  require(rename("/data/replacement", "/data/renamed") == 0 && unlink("/data/gone") == 0);
  require(put(open("/data/append", O_WRONLY | O_APPEND), "new"));
  require(put(open("/data/cut", O_WRONLY | O_TRUNC), "n") && put(create("/data/fresh"), "new"));
  std::memcpy(map_file("/data/mapped"), "new", 3);
}

void show_files() {
  for (const std::string name :
       {"append", "cut", "dsync", "fresh", "gone", "mapped", "msync", "renamed", "synced"})
    std::printf("%s=%s ", name.c_str(), content(("/data/" + name).c_str()).c_str());
}

// Prints how many bytes of the last start are left, and writes 64 KiB again.
void count_and_write_pages() {
  const int fd = create("/data/pages");
  long count = 0;
  for (std::string page; !(page = take(fd)).empty();) {
    for (const char byte : page) count += byte == 'x' ? 1 : 0;
  }
  std::printf("%ld", count);
  require(ftruncate(fd, 0) == 0 && fsync(fd) == 0 && lseek(fd, 0, SEEK_SET) == 0);
  require(put(fd, std::string(1 << 16, 'x')));
  if (std::getenv("SYNC")) std::printf(" sync %d", fsync(fd) == 0 ? 0 : errno);
}

}  // namespace

Cases disk_cases() {
  return {{"ChangeFiles", change_files},
          {"ChangeFilesAndWait",
           [] {
             change_files();
             sleep(40);
           }},
          {"ShowFiles", show_files},
          {"CountAndWritePages", count_and_write_pages},
          {"MeetFullDisk", [] {
             require(fails_with(ENOSPC, create("/data/new")) && create("/dev/shm/new") >= 0);
           }}};
}

}  // namespace logquake::guest
