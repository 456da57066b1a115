#include "harness/serve/served_platform.h"

#include <fcntl.h>
#include <spawn.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cstring>
#include <nlohmann/json.hpp>
#include <utility>

#include "commands/serve/control_client.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"

namespace logquake::scenario {
namespace {

/// Up to that character, or to the end.
nlohmann::json read_object(std::FILE* file, int until) {
  std::string text;
  for (int c = std::fgetc(file); c != EOF && c != until; c = std::fgetc(file))
    text += static_cast<char>(c);
  auto json = json_or_discarded<nlohmann::json>(text);
  return json.is_object() ? json : nlohmann::json::object();
}

}  // namespace

Result<std::unique_ptr<ServedPlatform>> ServedPlatform::start(const Options& options) {
  std::vector<std::string> words{options.program, "serve",    options.scenario, "--ports",
                                 "free",          "--format", "json",           "--until-eof"};
  words.insert(words.end(), options.arguments.begin(), options.arguments.end());
  std::vector<char*> arguments;
  for (auto& word : words) arguments.push_back(word.data());
  arguments.push_back(nullptr);

  std::array<int, 2> input{-1, -1};
  std::array<int, 2> output{-1, -1};
  std::unique_ptr<ServedPlatform> platform(new ServedPlatform);
  // Unlike a pipe, a socket can be shut down while forked children of the test still hold it.
  platform->owner_ = ::getpid();
  int trouble = ::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, input.data()) != 0 ||
                        ::pipe2(output.data(), O_CLOEXEC) != 0
                    ? errno
                    : 0;
  platform->input_ = input[1];
  platform->output_ = ::fdopen(output[0], "r");
  posix_spawn_file_actions_t actions;
  ::posix_spawn_file_actions_init(&actions);
  ::posix_spawn_file_actions_adddup2(&actions, input[0], STDIN_FILENO);
  ::posix_spawn_file_actions_adddup2(&actions, output[1], STDOUT_FILENO);
  if (trouble == 0)
    trouble = ::posix_spawnp(&platform->process_, arguments[0], &actions, nullptr, arguments.data(),
                             environ);
  ::posix_spawn_file_actions_destroy(&actions);
  ::close(input[0]);
  ::close(output[1]);
  if (trouble != 0) {
    platform->process_ = 0;
    return Error{ErrorCode::not_found,
                 format("start {}: {}", options.program, std::strerror(trouble))};
  }
  const auto ready = read_object(platform->output_, '\n');
  if (!ready.contains("control"))
    return Error{ErrorCode::closed, format("{} serve {} ended before it was ready", options.program,
                                           options.scenario)};
  for (const auto& each : ready.items()) {
    if (each.value().is_string())
      platform->addresses_[each.key()] = each.value().get<std::string>();
  }
  return platform;
}

ServedPlatform::~ServedPlatform() { end(); }

std::string ServedPlatform::address(const std::string& name) const {
  const auto found = addresses_.find(name);
  return found == addresses_.end() ? std::string() : found->second;
}

Result<std::string> ServedPlatform::ctl(const std::string& words) const {
  const auto reply = call_control(address("control"), words);
  if (!reply) return reply.error();
  if (reply->code == 0) return reply->said;
  return Error{reply->code == 1 ? ErrorCode::timed_out : ErrorCode::invalid_argument, reply->said};
}

const ServedPlatform::Verdict& ServedPlatform::end() {
  if (::getpid() != owner_) return verdict_;
  if (input_ >= 0) {
    ::shutdown(input_, SHUT_WR);
    ::close(std::exchange(input_, -1));
  }
  if (output_ == nullptr) return verdict_;
  auto report = read_object(output_, EOF);
  std::fclose(std::exchange(output_, nullptr));
  if (process_ != 0) ::waitpid(process_, nullptr, 0);
  verdict_ = {report.value("verdict", "crashed"),
              report.value("stop", "the process ended without a verdict"),
              "logquake replay " + address("session")};
  for (const auto& violation : report["violations"])
    verdict_.why += ": " + violation.value("message", "");
  return verdict_;
}

}  // namespace logquake::scenario
