// TCP. Connections to the program's own ports stay in the loader; the simulator has all others.
#pragma once

#include <memory>
#include <string_view>

#include "loader/net/socket.h"
#include "loader/protocol.h"

namespace logquake::loader {

std::unique_ptr<Socket> make_tcp_socket(int family);

/// Applies a `connected`, `incoming`, `data` or `end` frame.
void receive_tcp_frame(const FrameHeader& header, std::string_view bytes);

}  // namespace logquake::loader
