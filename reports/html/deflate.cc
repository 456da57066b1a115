#include "reports/html/deflate.h"

#include <zlib.h>

#include "sim/base/check.h"

namespace logquake::report {

std::string deflated(std::string_view bytes) {
  auto size = ::compressBound(static_cast<uLong>(bytes.size()));
  std::string out(size, '\0');
  const int code = ::compress2(reinterpret_cast<Bytef*>(out.data()), &size,
                               reinterpret_cast<const Bytef*>(bytes.data()),
                               static_cast<uLong>(bytes.size()), Z_DEFAULT_COMPRESSION);
  LOGQUAKE_CHECK(code == Z_OK, "zlib has room for what it said it needs");
  out.resize(size);
  return out;
}

}  // namespace logquake::report
