#include "harness/inspect/directory_claim.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <utility>
#include <vector>

#include "harness/inspect/run_directory.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

namespace fs = std::filesystem;

constexpr int lock_file_flags = O_RDWR | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK;

fs::path lock_file_of(const std::string& directory) {
  return fs::path(directory) / work_folder / "lock";
}

struct flock whole_file_lock() {
  struct flock lock {};
  lock.l_type = F_WRLCK;
  lock.l_whence = SEEK_SET;
  return lock;
}

bool is_still_at(int file, const fs::path& path) {
  struct stat opened {};
  struct stat named {};
  return ::fstat(file, &opened) == 0 && ::lstat(path.c_str(), &named) == 0 &&
         opened.st_ino == named.st_ino;
}

std::vector<fs::path> paths_in(const fs::path& directory) {
  std::error_code ignored;
  return {fs::directory_iterator(directory, ignored), fs::directory_iterator()};
}

}  // namespace

Result<std::unique_ptr<DirectoryClaim>> DirectoryClaim::take(const std::string& directory) {
  const auto refused = [&directory](std::string_view what, const std::string& why) {
    return Error{ErrorCode::io_error, format("{}: cannot be {}: {}", directory, what, why)};
  };
  const auto path = lock_file_of(directory);
  constexpr int most_tries = 8;  // each further one means that an owner has just left
  bool is_new = false;
  for (int tries = 0; tries < most_tries; ++tries) {
    std::error_code trouble;
    is_new = fs::create_directories(directory, trouble) || is_new;
    if (trouble) return refused("created", trouble.message());
    if (fs::is_symlink(path.parent_path(), trouble))
      return refused("written", format("{} is a link", work_folder));
    fs::create_directory(path.parent_path(), trouble);
    if (trouble) return refused("written", trouble.message());
    const int file = ::open(path.c_str(), lock_file_flags | O_CREAT, 0666);
    if (file < 0 && errno == ENOENT) continue;
    if (file < 0) return refused("written", std::strerror(errno));
    auto lock = whole_file_lock();
    // Other errors come from file systems without locks, which must stay usable.
    const bool is_taken =
        ::fcntl(file, F_SETLK, &lock) != 0 && (errno == EAGAIN || errno == EACCES);
    if (!is_taken && is_still_at(file, path))
      return std::unique_ptr<DirectoryClaim>(new DirectoryClaim(directory, file, is_new));
    ::close(file);
    if (is_taken) break;
  }
  return Error{ErrorCode::fenced,
               format("{}: another logquake process is writing there", directory)};
}

Result<std::unique_ptr<DirectoryClaim>> DirectoryClaim::take_fresh(const std::string& store,
                                                                   const std::string& name) {
  for (const auto& other : paths_in(store)) {
    std::error_code ignored;
    // With the lock file alone, its owner may be about to lock it.
    if (paths_in(other / work_folder).size() < 2 || fs::is_symlink(other, ignored)) continue;
    if (const auto abandoned = take(other.string())) (*abandoned)->is_new_ = true;
  }
  auto claim = take(fresh_directory(store, name));
  if (claim) (*claim)->is_new_ = true;
  return claim;
}

DirectoryClaim::DirectoryClaim(std::string path, int lock, bool is_new)
    : path_(std::move(path)), lock_(lock), is_new_(is_new) {
  clear_work_folder();
}

DirectoryClaim::~DirectoryClaim() {
  clear_work_folder();
  const auto lock = lock_file_of(path_);
  ::unlink(lock.c_str());
  ::close(lock_);
  ::rmdir(lock.parent_path().c_str());
  if (is_new_) ::rmdir(path_.c_str());
}

std::string DirectoryClaim::work_path(std::string_view name) const {
  return (fs::path(path_) / work_folder / name).string();
}

void DirectoryClaim::clear_work_folder() const {
  const auto lock = lock_file_of(path_);
  std::error_code ignored;
  for (const auto& entry : paths_in(lock.parent_path())) {
    if (entry != lock) fs::remove_all(entry, ignored);
  }
}

bool is_claimed(const std::string& directory) {
  const auto path = lock_file_of(directory);
  std::error_code ignored;
  if (fs::is_symlink(path.parent_path(), ignored)) return false;
  const int file = ::open(path.c_str(), lock_file_flags);
  if (file < 0) return false;
  auto lock = whole_file_lock();
  const bool is_locked = ::fcntl(file, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
  ::close(file);
  return is_locked;
}

}  // namespace logquake::scenario
