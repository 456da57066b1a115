// UDP. The loader answers DNS queries itself, and drops the datagrams that leave the machine.
#pragma once

#include <memory>

#include "loader/net/socket.h"

namespace logquake::loader {

std::unique_ptr<Socket> make_udp_socket(int family);

}  // namespace logquake::loader
