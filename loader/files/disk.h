// The simulator's disk decides how long a sync takes, and which syncs and writes fail.
#pragma once

#include <string_view>

#include "loader/files/volume.h"
#include "loader/protocol.h"

namespace logquake::loader {

/// Call it before the program changes a file or directory. A kill can fall between any two frames, so the simulator must first catch up: the change would outlive the sends before it.
void begin_file_change(Storage storage);

/// The same for a change that needs space. Returns -errno if a disk fault makes it fail.
long begin_disk_write(Storage storage, std::string_view path);

/// Blocks the current call until the file is durable. The call then returns `result`, or -EIO.
long sync_to_disk(Inode& file, std::string_view path = {}, long result = 0);

/// Applies a `synced`, `write_result`, `check_writes` or `bit_rot` frame.
void receive_disk_frame(const FrameHeader& header, std::string_view bytes);

}  // namespace logquake::loader
