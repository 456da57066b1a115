#include "app/init/tool_output.h"

#include <cstdio>

#include "sim/base/format.h"

namespace logquake::scenario::init {

std::string tool_output(const std::string& command) {
  std::FILE* pipe = ::popen(format("timeout 20 {} 2>/dev/null </dev/null", command).c_str(), "r");
  if (pipe == nullptr) return {};
  std::string output(std::size_t{8} << 20, '\0');
  output.resize(std::fread(output.data(), 1, output.size(), pipe));
  return ::pclose(pipe) == 0 ? output : "";
}

}  // namespace logquake::scenario::init
