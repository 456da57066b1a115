// Injected bugs of the transactional producer.
#pragma once

#include <array>

#include "sim/defect.h"

namespace logquake::kafka {

inline constexpr sim::Defect early_failure_ignored{
    .name = "producer.early-failure-ignored",
    .about =
        "A send that fails at once leaves its transaction healthy, which then commits without that "
        "record.",
    .source = "KAFKA-9279",
    .breaks = "K-INV-93",
    .needs = "a record is larger than max.request.size"};

inline constexpr std::array transaction_client_defects{early_failure_ignored};

}  // namespace logquake::kafka
