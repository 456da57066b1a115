#include "loader/files/inotify.h"

#include <fcntl.h>
#include <poll.h>
#include <sys/inotify.h>
#include <sys/syscall.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "loader/base/calls.h"
#include "loader/base/text.h"

namespace logquake::loader {
namespace {

class Inotify;
std::vector<Inotify*> inotifies;
std::uint32_t last_rename_cookie = 0;

class Inotify final : public Description {
 public:
  static constexpr auto own_kind = DescriptionKind::inotify;

  Inotify() { inotifies.push_back(this); }
  ~Inotify() override { std::erase(inotifies, this); }

  DescriptionKind kind() const override { return own_kind; }
  unsigned readiness() const override { return events_.empty() ? 0 : POLLIN; }
  long readable_bytes() const override {
    long size = 0;
    for (const auto& event : events_) size += std::ssize(event);
    return size;
  }

  long read(std::span<char> to, int /*flags*/) override {
    if (events_.empty()) return -EAGAIN;
    std::size_t filled = 0;
    auto event = events_.begin();
    for (; event != events_.end() && filled + event->size() <= to.size(); ++event)
      filled += event->copy(&to[filled], event->size());
    events_.erase(events_.begin(), event);
    return filled > 0 ? static_cast<long>(filled) : -EINVAL;
  }

  long add(const std::string& path, std::uint32_t mask) {
    const auto found = std::ranges::find(watches_, path, &PathWatch::path);
    if (found == watches_.end()) return watches_.emplace_back(PathWatch{++last_id_, path, mask}).id;
    found->mask = mask & IN_MASK_ADD ? found->mask | mask : mask;
    return found->id;
  }

  long remove(int id) {
    if (std::erase_if(watches_, [id](const PathWatch& watch) { return watch.id == id; }) == 0)
      return -EINVAL;
    queue(id, IN_IGNORED, {});
    return 0;
  }

  void report(const Location& file, std::uint32_t event) {
    std::uint32_t own_event = event & (IN_MODIFY | IN_ATTRIB | IN_CLOSE_WRITE);
    if (event == IN_DELETE) own_event = IN_DELETE_SELF;
    if (event == IN_MOVED_FROM) own_event = IN_MOVE_SELF;
    const auto directory = parent_path(file.path);
    int deleted = 0;
    for (const auto& [id, path, mask] : watches_) {
      if (path == directory && (mask & event))
        queue(id, event | (file.is_directory() ? IN_ISDIR : 0), base_name(file.path));
      if (path == file.path && (mask & own_event)) queue(id, own_event, {});
      if (path == file.path && event == IN_DELETE) deleted = id;
    }
    remove(deleted);
  }

 private:
  struct PathWatch {
    int id;
    std::string path;
    std::uint32_t mask;
  };

  void queue(int id, std::uint32_t event, std::string_view name) {
    constexpr std::size_t max_queued = 16384;
    const auto padded = static_cast<std::uint32_t>(name.empty() ? 0 : (name.size() + 16) / 16 * 16);
    const std::array header{static_cast<std::uint32_t>(id), event,
                            event & IN_MOVE ? last_rename_cookie : 0, padded};
    auto bytes = std::string(bytes_of(header)).append(name);
    bytes.resize(sizeof header + padded);
    if (events_.size() < max_queued && (events_.empty() || events_.back() != bytes))
      events_.push_back(std::move(bytes));
    notify();
  }

  std::vector<PathWatch> watches_;
  std::vector<std::string> events_;
  int last_id_ = 0;
};

long sys_inotify_init1(int flags) { return add_descriptor(std::make_unique<Inotify>(), flags); }

long sys_inotify_add_watch(int fd, const char* path, std::uint32_t mask) {
  auto* inotify = description_as<Inotify>(fd);
  if (!inotify) return -EBADF;
  const auto location = locate(AT_FDCWD, path, mask & IN_DONT_FOLLOW ? AT_SYMLINK_NOFOLLOW : 0);
  if (location.error != 0) return location.error;
  if ((mask & IN_ONLYDIR) && !location.is_directory()) return -ENOTDIR;
  return inotify->add(location.path, mask);
}

}  // namespace

void report_file_event(const Location& file, std::uint32_t event) {
  if (event == IN_MOVED_FROM) ++last_rename_cookie;
  for (auto* inotify : inotifies) inotify->report(file, event);
}

void install_inotify_calls() {
  handle(SYS_inotify_init, [] { return sys_inotify_init1(0); });
  handle(SYS_inotify_init1, sys_inotify_init1);
  handle(SYS_inotify_add_watch, sys_inotify_add_watch);
  handle(SYS_inotify_rm_watch, [](int fd, int id) {
    auto* inotify = description_as<Inotify>(fd);
    return inotify ? inotify->remove(id) : -EBADF;
  });
}

}  // namespace logquake::loader
