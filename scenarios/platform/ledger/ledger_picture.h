// Draws partitions, groups and pipelines from the ledger, so that no mark contradicts the verdict.
#pragma once

#include <memory>

#include "harness/picture/picture_source.h"
#include "scenarios/platform/ledger/ledger.h"

namespace logquake::scenario::ledger {

/// The arguments must outlive the result.
std::unique_ptr<PictureSource> ledger_picture(Ledger& ledger, const ClusterView& cluster,
                                              const Obstacles& obstacles);

}  // namespace logquake::scenario::ledger
