// Draws a ZooKeeper ensemble, and completes the picture of any quorum.
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <string>

#include "harness/picture/picture_source.h"

namespace logquake::scenario {

/// Decides whether these voters may commit. Without it, more than half of the voters may.
using QuorumRule = std::function<bool(const std::set<std::string>&)>;

/// Adds the quorum to the picture, with its sides and each member's supporters.
void draw_quorum(picture::Picture& picture, const std::string& name, picture::Quorum quorum,
                 const QuorumRule& rule = {});

std::unique_ptr<PictureSource> ensemble_picture(QuorumRule rule = {});

}  // namespace logquake::scenario
