#include "commands/serve/tab_process.h"

#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <utility>

#include "harness/steps/json_request.h"
#include "sim/base/check.h"

namespace logquake::scenario {
namespace {

constexpr std::int64_t tab_memory = std::int64_t{2} << 30;  // as for a run of a hunt
constexpr std::uint64_t request_to_exit = UINT64_MAX;

/// A socket that the child has inherited would stay open after the server has closed it.
void close_inherited_sockets() {
  constexpr int most_files = 1024;
  for (int file = STDERR_FILENO + 1; file < most_files; ++file) {
    if (struct stat status{}; ::fstat(file, &status) == 0 && S_ISSOCK(status.st_mode))
      ::close(file);
  }
}

}  // namespace

TabProcess::TabProcess(const Catalog& catalog, const SharedRun& first)
    : catalog_(catalog),
      first_(first),
      request_file_(::memfd_create("request", MFD_CLOEXEC)),
      pool_({.memory_bytes = tab_memory},
            [this](std::uint64_t size) { return answer_in_child(size); }) {
  LOGQUAKE_CHECK(request_file_ >= 0, "no file is left for a tab");
  pool_.keep_workers([] {});
}

TabProcess::~TabProcess() {
  // The children of later tabs hold this child's pipe too, so closing it would not end the child.
  exchange(request_to_exit);
  ::close(request_file_);
}

std::string TabProcess::reply_to(const std::string& request) {
  LOGQUAKE_CHECK(::pwrite(request_file_, request.data(), request.size(), 0) == std::ssize(request),
                 "no memory is left for a request");
  auto result = exchange(request.size());
  if (result.how == WorkResult::How::delivered) return std::move(result.payload);
  return printed_json(OrderedJson{
      {"error", "this run has ended, and you can start another: " + result.last_words}});
}

WorkResult TabProcess::exchange(std::uint64_t request_size) {
  std::optional next = request_size;
  WorkResult result;
  pool_.run([&next] { return std::exchange(next, std::nullopt); },
            [&result](std::uint64_t, WorkResult taken) { result = std::move(taken); },
            [] { return true; });
  return result;
}

std::string TabProcess::answer_in_child(std::uint64_t request_size) {
  if (request_size == request_to_exit) ::_exit(0);
  if (!playground_) {
    close_inherited_sockets();
    playground_ = std::make_unique<Playground>(catalog_, first_);
  }
  std::string request(request_size, '\0');
  LOGQUAKE_CHECK(::pread(request_file_, request.data(), request.size(), 0) == std::ssize(request),
                 "the parent has written the whole request");
  return playground_->reply_to(request);
}

}  // namespace logquake::scenario
