#include "loader/io/devices.h"

#include <poll.h>
#include <sys/stat.h>

#include <algorithm>
#include <memory>
#include <span>
#include <string_view>

#include "loader/base/channel.h"
#include "loader/base/machine.h"
#include "loader/io/descriptors.h"

namespace logquake::loader {
namespace {

// Chosen. A loop that only prints takes almost no simulated time, so a few seconds of it would take
// minutes. The scheduler's rule for polling misses Go, whose threads rest at each preemption.
constexpr long output_bytes_per_second = 256 << 10;
constexpr long output_burst = 16 * second;  // 4 MiB
long output_read_at = 0;                    // when a reader at that rate has caught up

void wait_for_output_reader(long bytes) {
  output_read_at =
      std::max(output_read_at, machine.now) + bytes * (second / output_bytes_per_second);
  machine.now = std::max(machine.now, output_read_at - output_burst);
}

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
    if (is_output() && !bytes.empty()) {
      emit(FrameKind::print, static_cast<int>(device_), 0, bytes);
      wait_for_output_reader(std::ssize(bytes));
    }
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
