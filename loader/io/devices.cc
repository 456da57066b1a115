#include "loader/io/devices.h"

#include <poll.h>
#include <sys/stat.h>

#include <algorithm>
#include <memory>
#include <span>
#include <string_view>

#include "loader/base/channel.h"
#include "loader/io/descriptors.h"

namespace logquake::loader {
namespace {

class OpenDevice final : public Description {
 public:
  explicit OpenDevice(Device device) : device_(device) {}

  long read(std::span<char> to, int /*flags*/) override {
    if (device_ == Device::random) return machine.entropy.fill(to);
    if (device_ != Device::zero) return 0;
    std::ranges::fill(to, '\0');
    return std::ssize(to);
  }

  long write(std::string_view bytes, int /*flags*/) override {
    if (is_output() && !bytes.empty()) emit(FrameKind::print, static_cast<int>(device_), 0, bytes);
    return std::ssize(bytes);
  }

  unsigned readiness() const override { return is_output() ? POLLOUT : POLLIN | POLLOUT; }
  long seek(long /*offset*/, int /*whence*/) override { return 0; }

  // glibc buffers by line if the device number is a pseudo-terminal's. isatty() stays false, so runtimes print no colours.
  struct stat status() const override {
    constexpr int pseudo_terminal_major = 136;
    auto result = status_with_mode(S_IFCHR | 0666);
    result.st_rdev = (is_output() ? pseudo_terminal_major : 1) << 8 | static_cast<int>(device_);
    return result;
  }

 private:
  bool is_output() const {
    return device_ == Device::standard_output || device_ == Device::standard_error;
  }

  Device device_;
};

}  // namespace

long open_device(Device device, int flags) {
  return add_descriptor(std::make_unique<OpenDevice>(device), flags);
}

}  // namespace logquake::loader
