// Names KRaft's messages in reports.
#pragma once

#include <optional>

#include "sim/network/message_recorder.h"

namespace logquake::kafka::kraft {

std::optional<sim::MessageTitle> title_of(const sim::Payload& message);

}  // namespace logquake::kafka::kraft
