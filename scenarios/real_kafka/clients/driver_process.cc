#include "scenarios/real_kafka/clients/driver_process.h"

#include <utility>

#include "sim/base/base64.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::real {

DriverWords::DriverWords(std::string_view encoded) {
  while (!encoded.empty()) {
    const auto word = encoded.substr(1, encoded.find(' ', 1) - 1);
    words_.push_back(word == "-" ? std::nullopt : from_base64(word));
    encoded.remove_prefix(word.size() + 1);
  }
}

DriverWords& DriverWords::add(std::string_view text) { return add_bytes(to_bytes(text)); }

DriverWords& DriverWords::add_bytes(std::optional<Bytes> bytes) {
  words_.push_back(std::move(bytes));
  return *this;
}

std::string DriverWords::text(std::size_t at) const {
  return std::string(logquake::text_of(bytes(at).value_or(Bytes())));
}

std::int64_t DriverWords::number(std::size_t at) const {
  return parse_number<std::int64_t>(text(at)).value_or(-1);
}

kafka::Error DriverWords::error(std::size_t at) const {
  return {kafka::error_code(static_cast<std::int16_t>(number(at))), text(at + 1)};
}

std::string DriverWords::encoded() const {
  std::string line;
  for (const auto& word : words_) line.append(" ").append(word ? to_base64(*word) : "-");
  return line;
}

DriverProcess::DriverProcess(sim::Node& node, const ProgramPlan& program, ProgramContext& context,
                             ProgramDisk& disk, OnEvent on_event)
    : node_(node),
      running_(node, program, context, disk),
      on_event_(std::move(on_event)),
      changed_(node, "a client library") {
  node.spawn("client library", [this] { run(); });
}

// After a failure of any program the run has no verdict, and call() waits forever.
void DriverProcess::run() {
  const auto exit = running_.run([this](const ProgramFrame& frame) { return intercept(frame); });
  if (exit && !exit->was_stopped)
    node_.exit(format("its library exited with code {}: {}", exit->code, exit->last_line));
  has_ended_ = true;
  changed_.notify_all();
}

bool DriverProcess::intercept(const ProgramFrame& frame) {
  using loader::FrameKind;
  constexpr std::int64_t own_address = std::int64_t{0x7f000001} << 16 | 1;  // 127.0.0.1:1
  if (frame.kind == FrameKind::connect && frame.value == own_address) {
    connection_ = frame.id;
    running_.deliver({FrameKind::connected, frame.id});
    changed_.notify_all();
    return true;
  }
  if (frame.kind != FrameKind::send || frame.id != connection_) return false;
  unread_ += frame.bytes;
  for (auto end = unread_.find('\n'); end != std::string::npos; end = unread_.find('\n')) {
    take_line(std::string_view(unread_).substr(0, end));
    unread_.erase(0, end + 1);
  }
  return true;
}

void DriverProcess::take_line(std::string_view line) {
  const auto verb = line.substr(0, line.find(' '));
  DriverWords words(line.substr(verb.size()));
  if (verb == "ok") {
    reply_.emplace(std::move(words));
  } else if (verb == "error") {
    reply_.emplace(words.error(0));
  } else {
    return on_event_(verb, words);
  }
  changed_.notify_all();
}

kafka::Outcome<DriverWords> DriverProcess::call(std::string_view verb, const DriverWords& words) {
  const kafka::Error died{kafka::ErrorCode::unknown_server_error, "the node has died"};
  if (!changed_.wait_until([this] { return connection_.has_value(); })) return died;
  running_.deliver({.kind = loader::FrameKind::data,
                    .id = connection_.value_or(0),
                    .bytes = format("{}{}\n", verb, words.encoded())});
  changed_.wait_until([this] { return reply_.has_value(); });
  return std::exchange(reply_, std::nullopt).value_or(died);
}

void DriverProcess::kill() {
  running_.stop();
  changed_.wait_until([this] { return has_ended_; });
}

}  // namespace logquake::scenario::real
