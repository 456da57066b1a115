// Requests and responses as checkers see them. Replication's fetches are left out for speed.
#pragma once

#include "models/protocol/envelope.h"
#include "sim/trace/step.h"

namespace logquake::kafka {

/// A broker begins to handle a request. The address of `request` identifies it until it is handled.
struct RequestTaken : sim::CheckedStep {
  static constexpr std::string_view kind = "step.request-taken";
  const RequestEnvelope& request;
  std::int16_t version = -1;
};

/// The handler has returned. Injected errors and delays come later.
struct RequestHandled : sim::CheckedStep {
  static constexpr std::string_view kind = "step.request-handled";
  const RequestEnvelope& request;
  const sim::Payload& response;
  std::int16_t version = -1;
};

/// A client tries to send a request.
struct RequestIssued : sim::CheckedStep {
  static constexpr std::string_view kind = "step.request-issued";
  const void* channel = nullptr;
  CorrelationId id{};
  const std::string& client;
  const sim::Payload& request;
};

/// The task that waited for a response takes it. Of fetches, only those with OFFSET_OUT_OF_RANGE.
struct ResponseTaken : sim::CheckedStep {
  static constexpr std::string_view kind = "step.response-taken";
  const void* channel = nullptr;
  CorrelationId id{};
  const std::string& client;
  const sim::Payload& response;  // empty if the request timed out or its connection broke
};

}  // namespace logquake::kafka
