// Files and directories.
#include <dirent.h>
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/sendfile.h>
#include <sys/stat.h>

#include <string>

#include "loader/test_guest/guest.h"

namespace logquake::guest {
namespace {

int create(const char* path) { return open(path, O_RDWR | O_CREAT, 0644); }
std::string content(const char* path) { return take(open(path, O_RDONLY)); }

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

// The test has put a file "kept" into the working directory.
void host_writes() {
  const std::string kept = realpath("kept", nullptr);
  require(fails_with(EROFS, create("kept")) && fails_with(EROFS, create("new")));
  require(fails_with(EROFS, create(("/data/.." + kept).c_str())));
  require(symlink(kept.c_str(), "/data/soft") == 0 && fails_with(EROFS, create("/data/soft")));
  require(fails_with(EXDEV, link("kept", "/data/hard")));
  require(fails_with(EROFS, open("kept", O_RDONLY | O_TRUNC)) &&
          fails_with(EROFS, truncate("kept", 0)));
  require(fails_with(EROFS, open(".", O_TMPFILE | O_RDWR, 0600)) &&
          fails_with(EROFS, mkdir("new", 0700)));
  require(fails_with(EROFS, rename("kept", "/data/moved")) && fails_with(EROFS, unlink("kept")));
  const int fd = open("kept", O_RDONLY);
  require(fails_with(EROFS, fchmod(fd, 0)) && fails_with(EROFS, futimens(fd, nullptr)));
  require(map_shared(fd, PROT_WRITE) == MAP_FAILED);
  require(fails_with(EACCES, mprotect(map_shared(fd, PROT_READ), 1, PROT_WRITE)));
  require(content("/data/soft") == "original");
}

void count_starts() {
  for (const char* path : {"/data/starts", "/tmp/starts"}) {
    require(put(open(path, O_WRONLY | O_CREAT | O_APPEND, 0644), "x"));
    std::puts(content(path).c_str());
  }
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
  return {
      {"FileContents", file_contents},
      {"Directories", directories},
      {"HostWrites", host_writes},
      {"CountStarts", count_starts},
      {"PrintThenWrite", print_then_write},
      {"PrintThenStore", print_then_store},
      {"List", [] { put(1, listing(".")); }},
      {"FillDisk", [] { require(fails_with(ENOSPC, ftruncate(create("/data/big"), 1L << 40))); }}};
}

}  // namespace logquake::guest
