#include "models/connect/cdc/capture_task.h"

#include <utility>

#include "models/connect/cdc/cdc_facts.h"

namespace logquake::connect {

Status CaptureTask::configure(const Properties& properties) {
  auto settings = CdcSettings::of(properties);
  if (!settings) return settings.error();
  settings_ = std::move(settings).value();
  return {};
}

Status CaptureTask::start(const Properties& properties) {
  if (auto configured = configure(properties); !configured) return configured;
  const Status opened = reopen();
  // Only a task that has once run tries again.
  return opened ? opened : connect_error(opened.error().message);
}

Status CaptureTask::reopen() {
  Status opened = open();
  delay_ = opened && needs_snapshot() ? settings_.snapshot_delay : Duration::zero();
  return opened;
}

void CaptureTask::interrupt(const Error& reason) {
  if (!context_.stop.raised())
    context_.node.record(
        CaptureInterrupted{context_.id.connector, reason.message, lacks_publication()});
  stop();
}

Status CaptureTask::go_on() {
  if (events() == nullptr) return context_.stop.sleep(settings_.restart_wait) ? reopen() : Status();
  if (delay_ > Duration::zero() && !context_.stop.sleep(std::exchange(delay_, {}))) return {};
  if (needs_snapshot()) {
    delay_ = settings_.streaming_delay;
    return snapshot();
  }
  if (settings_.snapshot_mode == "initial_only") {
    context_.stop.sleep(settings_.poll_interval);
    return {};
  }
  return stream();
}

Result<std::vector<SourceRecord>> CaptureTask::poll() {
  std::vector<SourceRecord> batch;
  if (events() == nullptr || events()->records.empty()) {
    const bool was_open = events() != nullptr;  // failed restarts do not count as retries
    if (const Status status = go_on(); !status) {
      if (status.error().code != ErrorCode::retriable) return status.error();
      if (was_open && retries_++ == settings_.max_retries) {
        return connect_error(
            format("An exception occurred in the change event producer. This connector will be "
                   "stopped (errors.max.retries={}): {}",
                   settings_.max_retries, status.error().message));
      }
      interrupt(status.error());
    }
  }
  while (events() != nullptr && !events()->records.empty() &&
         std::ssize(batch) < settings_.batch_size) {
    batch.push_back(std::move(events()->records.front()));
    events()->records.pop_front();
  }
  if (batch.empty()) return batch;
  retries_ = 0;
  const auto& rest = events()->records;
  batch.back().is_continued =
      !rest.empty() && rest.front().source_offset == batch.back().source_offset;
  return batch;
}

}  // namespace logquake::connect
