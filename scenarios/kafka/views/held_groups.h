// Consumer groups and followers that settings keep from their work, whoever keeps his promises.
#pragma once

#include <optional>
#include <string>

#include "harness/scenario/excuse.h"
#include "models/client/config.h"
#include "models/cluster.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

struct Hold {
  Phrase why;          // names the setting
  std::string clause;  // by which it holds them
  const Excuse* excuse = nullptr;
};

/// What holds a group whose members have these settings; nothing where they leave it alone. For
/// groups that never read a record.
std::optional<Hold> hold_on_group(const kafka::Config& consumer, const ClusterSettings& cluster);

/// What holds followers that came to their leader too early, so that they never get in sync.
std::optional<Hold> hold_on_followers(const ClusterSettings& cluster);

}  // namespace logquake::scenario
