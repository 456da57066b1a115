// UDP. The loader answers DNS queries itself, and drops all other datagrams.
#pragma once

#include <memory>

#include "loader/net/socket.h"

namespace logquake::loader {

std::unique_ptr<Socket> make_udp_socket();

}  // namespace logquake::loader
