// Files and directories.
#include <dirent.h>
#include <fcntl.h>
#include <sys/inotify.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/shm.h>
#include <sys/stat.h>

#include <string>

#include "loader/test_guest/guest.h"

namespace logquake::guest {
namespace {

std::string listing(const char* path) {
  std::string names;
  DIR* directory = opendir(path);
  while (const auto* entry = readdir(directory)) names.append(entry->d_name).append(" ");
  return names;
}

char* map_shared(int fd, int protection) {
  return static_cast<char*>(mmap(nullptr, 1, protection, MAP_SHARED, fd, 0));
}

void file_contents() {
  const int fd = create("/data/a");
  require(put(fd, "hello") && pwrite(fd, "J", 1, 0) == 1 && fsync(fd) == 0);
  require(put(open("/data/a", O_WRONLY | O_APPEND), "!") && content("/data/a") == "Jello!");
  require(ftruncate(fd, 1) == 0 && ftruncate(fd, 2) == 0 &&
          content("/data/a") == std::string("J\0", 2));
  map_shared(fd, PROT_WRITE)[1] = 'o';
  off_t offset = 0;
  require(sendfile(create("/tmp/guest-copy"), fd, &offset, 10) == 2 &&
          content("/tmp/guest-copy") == "Jo");
  require(unlink("/data/a") == 0 && put(create("/data/c"), "other"));
  require(lseek(fd, -2, SEEK_END) == 0 && take(fd) == "Jo");
  require(fails_with(EBADF, write(open("/tmp/guest-copy", O_RDONLY), "x", 1)));
  require(fails_with(EEXIST, open("/tmp/guest-copy", O_CREAT | O_EXCL, 0600)));
  require(put(open("/tmp", O_TMPFILE | O_RDWR, 0600), "x"));
}

void directories() {
  require(mkdir("/data/d/", 0755) == 0 && chdir("/data/d") == 0);
  const int directory = open(".", O_DIRECTORY);
  require(put(openat(directory, "z", O_CREAT | O_WRONLY, 0644), "1"));
  require(symlink("../d/z", "link") == 0 && link("z", "hard") == 0 && put(create("new"), "2"));
  require(rename("new", "z") == 0 && content("link") == "2" && content("hard") == "1");
  require(listing(".") == ". .. hard link z ");
  require(fails_with(ENOTEMPTY, rmdir("/data/d")) && fails_with(ENOTDIR, create("z/a")));
  require(fails_with(EINVAL, rename("/data/d", "/data/d/e")) && fails_with(ENOENT, create("no/a")));
  require(symlink("loop", "loop") == 0 && fails_with(ELOOP, create("loop")));
  require(rename("/data/d", "/data/e") == 0 && chmod("/data/e/z", 0600) == 0);
  require(content("z") == "2" && take(openat(directory, "z", O_RDONLY)) == "2");
  struct stat status {};
  require(stat("/data/e/z", &status) == 0 && status.st_mode == (S_IFREG | 0600));
  std::printf("%lu %ld\n", status.st_ino, status.st_mtim.tv_nsec);
}

// The test has put the files "kept" and "folder/inner" into the working directory. Children make the changes, so that they are covered too.
void host_writes() {
  const auto change = [](auto function) { require(status_of(in_child(function)) == 0); };
  const std::string kept = realpath("kept", nullptr);
  const int before = open("kept", O_RDONLY);
  require(take(before) == "original" && map_shared(before, PROT_WRITE) == MAP_FAILED);
  require(fails_with(EACCES, mprotect(map_shared(before, PROT_READ), 1, PROT_WRITE)));
  change(
      [&] { require(symlink(kept.c_str(), "/data/soft") == 0 && put(create("/data/soft"), "O")); });
  require(unlink("/data/soft") == 0 && content("kept") == "Original");
  change([&] { require(fchmod(before, 0600) == 0 && truncate("kept", 2) == 0); });
  change([] { *map_shared(create("kept"), PROT_WRITE) = 'o'; });
  require(content("kept") == "or" && link("kept", "hard") == 0 && rename("kept", "moved") == 0);
  require(fails_with(ENOTEMPTY, rmdir("folder")) && rename("folder", "other") == 0);
  require(content("other/inner") == "inside" && listing(".") == ". .. hard moved other ");
  change([] { require(unlink("other/inner") == 0 && rmdir("other") == 0); });
  require(mkdir("folder", 0755) == 0 && listing("folder") == ". .. ");
  require(mkdir("/var/log/guest", 0755) == 0 && put(create("/var/log/guest/out"), "x"));
}

void count_starts() {
  for (const char* path : {"/data/starts", "/tmp/starts", "starts", "state/starts"}) {
    put(open(path, O_WRONLY | O_CREAT | O_APPEND, 0644), "x");
    std::printf("%s ", content(path).c_str());
  }
}

void sparse_files() {
  constexpr long size = 100L << 30;
  const int fd = create("/data/sparse");
  struct stat status {};
  require(ftruncate(fd, size) == 0 && pwrite(fd, "x", 1, size / 2) == 1 && fsync(fd) == 0);
  require(fstat(fd, &status) == 0 && status.st_size == size && status.st_blocks == 8);
}

void file_watches() {
  const int watcher = inotify_init1(IN_NONBLOCK);
  require(inotify_add_watch(watcher, ".", IN_CREATE | IN_MODIFY) > 0 && take(watcher) == "error");
  require(status_of(in_child([] { put(create("new"), "x"); })) == 0);
  const auto events = take(watcher);
  require(events.size() == 64 && events[4] == 0 && events.substr(16, 3) == "new" &&
          events[36] == IN_MODIFY);
}

void process_files() {
  const int fd = create("/tmp/named");
  const auto own = "/proc/" + std::to_string(getpid());
  require(realpath((own + "/fd/" + std::to_string(fd)).c_str(), nullptr) ==
          std::string("/tmp/named"));
  require(listing("/proc/self/fd") == ". .. 0 1 2 3 4 " && listing("/proc/self/task") == ". .. 2 ");
  require(content("/proc/sys/kernel/random/uuid") != content("/proc/sys/kernel/random/uuid"));
  require(status_of(in_child([] {
            require(content("/proc/self/status").find("PPid:\t2\n") != std::string::npos);
          })) == 0);
}

void fill_disk() {
  int count = 0;
  while (shmget(IPC_PRIVATE, 1, 0600) >= 0) ++count;
  require(errno == ENOSPC && count > 65'000);
}

void print_then_write() {
  const int fd = create("/data/done");
  put(1, "[" + take(fd) + "]");
  put(fd, "x");
}

void print_then_store() {
  const int fd = create("/data/done");
  require(ftruncate(fd, 2) == 0);
  char* text = map_shared(fd, PROT_READ | PROT_WRITE);
  put(1, "[" + std::string(text) + "]");
  *text = 'x';
}

}  // namespace

Cases file_cases() {
  return {{"FileContents", file_contents},
          {"Directories", directories},
          {"HostWrites", host_writes},
          {"CountStarts", count_starts},
          {"PrintThenWrite", print_then_write},
          {"PrintThenStore", print_then_store},
          {"List", [] { put(1, listing(".")); }},
          {"SparseFiles", sparse_files},
          {"FileWatches", file_watches},
          {"ProcessFiles", process_files},
          {"FillDisk", fill_disk}};
}

}  // namespace logquake::guest
