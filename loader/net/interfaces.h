// The machine's network interfaces, lo and eth0, as ioctl() and netlink list them.
#pragma once

#include <memory>

#include "loader/net/socket.h"

namespace logquake::loader {

long query_interfaces(unsigned request, void* argument);

std::unique_ptr<Socket> make_netlink_socket();

}  // namespace logquake::loader
