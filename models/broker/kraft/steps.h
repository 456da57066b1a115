// The steps of a KRaft controller that only checkers see.
#pragma once

#include "models/broker/config.h"
#include "models/broker/kraft/controller_messages.h"
#include "sim/payload.h"
#include "sim/trace/step.h"

namespace logquake::kafka::kraft {

/// A node reads a committed batch.
struct MetadataReplayed : sim::CheckedStep {
  static constexpr std::string_view kind = "step.metadata-replayed";
  std::int64_t offset = 0;
  const MetadataBatch& batch;
};

/// A node has loaded a snapshot, or becomes the active controller.
struct MetadataAdopted : sim::CheckedStep {
  static constexpr std::string_view kind = "step.metadata-adopted";
  std::int64_t end = 0;
  const MetadataState& state;
  bool activates = false;
};

/// The cause of the next ControllerDecided; a timer has none.
struct ControllerAsked : sim::CheckedStep {
  static constexpr std::string_view kind = "step.controller-asked";
  const sim::Payload& request;   // its address identifies it until it is answered
  const ControllerReply& reply;  // filled in by then
};

/// The active controller has handled a request, or looked for expired sessions.
struct ControllerDecided : sim::CheckedStep {
  static constexpr std::string_view kind = "step.controller-decided";
  const BrokerConfig& config;
  const MetadataBatch& batch;  // appended unless it is empty
  std::int64_t offset = 0;
  std::int32_t epoch = 0;
};

struct ControllerAnswered : sim::CheckedStep {
  static constexpr std::string_view kind = "step.controller-answered";
  const sim::Payload& request;
  const ControllerReply& reply;
};

}  // namespace logquake::kafka::kraft
