#include "conformance/kafka/recording.h"

#include <fstream>
#include <functional>
#include <stdexcept>

#include "conformance/kafka/admin_steps.h"
#include "conformance/kafka/group_steps.h"
#include "conformance/kafka/log_steps.h"
#include "conformance/kafka/simulated_platform.h"

namespace logquake::kafka::conformance {
namespace {

void play_steps(Session& session, std::size_t operations) {
  LogSteps logs(session);
  GroupSteps groups(session);
  AdminSteps admin(session);
  struct Step {
    std::int64_t weight;
    std::function<void()> play;
  };
  // What gives partitions new leaders is followed by a wait for their high watermarks.
  const auto with_new_leaders = [&](void (AdminSteps::*step)()) {
    return [&, step] {
      (admin.*step)();
      logs.await_commits();
    };
  };
  const std::vector<Step> steps{{600, [&] { logs.produce(); }},
                                {300, [&] { logs.fetch(); }},
                                {200, [&] { logs.list_offsets(); }},
                                {80, [&] { logs.ask_for_epoch(); }},
                                {15, [&] { logs.delete_records(); }},
                                {70, [&] { groups.change_members(); }},
                                {500, [&] { groups.ask(); }},
                                {30, [&] { groups.remove(); }},
                                {60, [&] { admin.describe(); }},
                                {10, [&] { admin.create_topic(); }},
                                {4,
                                 [&] {
                                   if (const auto topic = admin.delete_topic())
                                     groups.await_forgetting(*topic);
                                 }},
                                {4, [&] { admin.grow_topic(); }},
                                {6, [&] { admin.change_settings(); }},
                                {6, with_new_leaders(&AdminSteps::elect)},
                                {8, with_new_leaders(&AdminSteps::move)},
                                {4, with_new_leaders(&AdminSteps::end_or_start_broker)}};
  std::int64_t total = 0;
  for (const auto& step : steps) total += step.weight;

  admin.begin();
  while (session.transcript().lines().size() < operations) {
    auto drawn = session.random().between(0, total - 1);
    auto step = steps.begin();
    for (; drawn >= step->weight; ++step) drawn -= step->weight;
    step->play();
  }
}

}  // namespace

Recording play(Platform& platform, std::uint64_t seed, std::size_t operations) {
  Recording recording{seed, operations};
  Transcript transcript;
  Session session(platform, seed, transcript);
  try {
    play_steps(session, operations);
  } catch (const std::exception& trouble) {  // what has been seen so far may tell why
    recording.trouble = trouble.what();
  }
  recording.lines = transcript.lines();
  return recording;
}

void write_recording(const std::string& path, const Recording& recording) {
  std::ofstream out(path);
  out << "seed " << recording.seed << " operations " << recording.operations << '\n';
  for (const auto& line : recording.lines) out << line << '\n';
  if (!out) throw std::runtime_error("cannot write " + path);
}

Recording read_recording(const std::string& path) {
  std::ifstream in(path);
  Recording recording;
  std::string word;
  if (!(in >> word >> recording.seed >> word >> recording.operations >> std::ws))
    throw std::runtime_error(path + " is not a recording");
  for (std::string line; std::getline(in, line);) recording.lines.push_back(line);
  return recording;
}

std::string compare_with_simulation(const Recording& real, int most) {
  Recording simulated;
  play_simulated(
      [&](Platform& platform) { simulated = play(platform, real.seed, real.operations); });
  const auto trouble =
      simulated.trouble.empty() ? "" : "the simulated run: " + simulated.trouble + "\n";
  return differences(real.lines, simulated.lines, most) + trouble;
}

}  // namespace logquake::kafka::conformance
