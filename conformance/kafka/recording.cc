#include "conformance/kafka/recording.h"

#include <fstream>
#include <sstream>
#include <stdexcept>

#include "conformance/kafka/simulated_platform.h"
#include "conformance/kafka/suites.h"
#include "models/protocol/wire/compression.h"

namespace logquake::kafka::conformance {

namespace {

/// The simulated brokers do not name the leader in a Produce response (KIP-951).
std::vector<std::string> without_leader_hints(std::vector<std::string> lines) {
  for (auto& line : lines) {
    const auto hint = line.find(" current_leader={");
    if (hint == std::string::npos || line.find(" Produce ") == std::string::npos) continue;
    line.erase(hint, line.find('}', hint) + 1 - hint);
    line = line.substr(0, line.find(" node_endpoints="));
  }
  return lines;
}

}  // namespace

Recording play(Platform& platform, const Plan& plan) {
  Recording recording{plan};
  Transcript transcript;
  Session session(platform, plan, transcript);
  try {
    run_suite(session, plan);
  } catch (const std::exception& trouble) {  // what has been seen so far may tell why
    recording.trouble = trouble.what();
  }
  recording.lines = transcript.lines();
  return recording;
}

void write_recording(const std::string& path, const Recording& recording) {
  const Plan& plan = recording.plan;
  auto text = format("seed {} operations {} version {} suite {}\n", plan.seed, plan.operations,
                     plan.version, plan.suite);
  for (const auto& line : recording.lines) text += line + '\n';
  std::ofstream out(path, std::ios::binary);
  out << (path.ends_with(".zst") ? text_of(wire::compress(wire::Compression::zstd, to_bytes(text)))
                                 : std::string_view(text));
  if (!out.flush()) throw std::runtime_error("cannot write " + path);
}

Recording read_recording(const std::string& path) {
  std::stringstream in;
  in << std::ifstream(path, std::ios::binary).rdbuf();
  if (path.ends_with(".zst")) {
    const auto text = wire::decompress(wire::Compression::zstd, to_bytes(in.str()));
    in.str(std::string(text ? text_of(*text) : ""));
  }
  Recording recording;
  Plan& plan = recording.plan;
  std::string word;
  if (!(in >> word >> plan.seed >> word >> plan.operations >> word >> plan.version >> word >>
        plan.suite >> std::ws))
    throw std::runtime_error(path + " is not a recording");
  for (std::string line; std::getline(in, line);) recording.lines.push_back(line);
  return recording;
}

std::string compare_with_simulation(const Recording& real, int most) {
  Recording simulated;
  play_simulated(real.plan, [&](Platform& platform) { simulated = play(platform, real.plan); });
  const auto trouble =
      simulated.trouble.empty() ? "" : "the simulated run: " + simulated.trouble + "\n";
  return differences(without_leader_hints(real.lines), simulated.lines, most) + trouble;
}

}  // namespace logquake::kafka::conformance
