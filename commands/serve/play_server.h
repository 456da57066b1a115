// The playground's page on a loopback port: what `logquake play` is.
#pragma once

#include <cstdint>
#include <functional>

#include "commands/play/run_link.h"

namespace logquake::scenario {

/// Serves until SIGINT or SIGTERM, at `port`, or at a free one if that is taken or zero. Each browser
/// tab has a run of its own. Errors: invalid_argument.
Status serve_playground(const Catalog& catalog, const SharedRun& first, std::uint16_t port,
                        const std::function<void(std::uint16_t port)>& on_ready);

}  // namespace logquake::scenario
