// The pipeline that a result is about, as users see it.
#pragma once

#include <string>
#include <vector>

#include "sim/base/fields.h"
#include "sim/base/phrase.h"

namespace logquake::report {

struct ShownSetting {
  std::string name;
  std::string value;
  std::string origin;  // "docker-compose.yml:6", "default of Kafka 3.7"
  bool is_guessed = false;
  bool operator==(const ShownSetting&) const = default;
  LOGQUAKE_FIELDS(name, value, origin, is_guessed);
};

struct PipelinePart {
  Phrase name;  // "topic orders", "group billing"
  bool is_store = false;
  std::string host{};  // "cluster" for a topic: a guess about the host is one about this part
  std::vector<ShownSetting> settings{};
  bool is_guessed = false;
  bool is_skipped = false;
  bool operator==(const PipelinePart&) const = default;
  LOGQUAKE_FIELDS(name, is_store, host, settings, is_guessed, is_skipped);
};

struct PipelineArrow {
  std::string from;
  std::string to;
  /// The ends of the flows whose counts it shows. Without `flow_from`, all flows to `flow_to`.
  std::string flow_from{};
  std::string flow_to{};
  bool operator==(const PipelineArrow&) const = default;
  LOGQUAKE_FIELDS(from, to, flow_from, flow_to);
};

struct PipelineView {
  std::vector<PipelinePart> parts{};
  std::vector<PipelineArrow> arrows{};
  bool operator==(const PipelineView&) const = default;
  LOGQUAKE_FIELDS(parts, arrows);
};

}  // namespace logquake::report
