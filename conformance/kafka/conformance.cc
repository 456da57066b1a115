// kafka_conformance: records real brokers for `record`, and compares recordings with the simulated ones.
#include <exception>
#include <iostream>
#include <string>
#include <vector>

#include "conformance/kafka/recording.h"
#include "conformance/kafka/socket_platform.h"

namespace logquake::kafka::conformance {
namespace {

constexpr const char* usage =
    R"(usage: kafka_conformance compare FILE [DIFFERENCES]     the first 5 by default
       kafka_conformance settings VERSION               what real brokers are to run with
       kafka_conformance record SEED OPERATIONS FILE VERSION SUITE PORT PORT PORT
                                                        called by conformance/kafka/record
)";

int record(const std::vector<std::string>& words) {
  std::vector<std::uint16_t> ports;
  for (std::size_t at = 6; at < words.size(); ++at)
    ports.push_back(static_cast<std::uint16_t>(std::stoi(words[at])));
  SocketPlatform platform(ports);
  const auto recording =
      play(platform, {std::stoull(words[1]), std::stoull(words[2]), words[4], words[5]});
  write_recording(recording.trouble.empty() ? words[3] : words[3] + ".failed", recording);
  if (!recording.trouble.empty()) std::cerr << recording.trouble << '\n';
  return recording.trouble.empty() ? 0 : 1;
}

int compare(const std::vector<std::string>& words) {
  const auto real = read_recording(words[1]);
  const auto text = compare_with_simulation(real, words.size() > 2 ? std::stoi(words[2]) : 5);
  std::cout << words[1] << ": " << real.lines.size() << " operations, "
            << (text.empty() ? "the same" : "DIFFERENT") << '\n'
            << text;
  return text.empty() ? 0 : 1;
}

int run(const std::vector<std::string>& words) {
  const auto command = words.empty() ? std::string() : words.front();
  if (command == "record" && words.size() == 6 + broker_count) return record(words);
  if (command == "compare" && (words.size() == 2 || words.size() == 3)) return compare(words);
  if (command == "settings" && words.size() == 2) {
    std::cout << Plan{.version = words[1]}.broker_settings();
    return 0;
  }
  const bool is_known = command == "--help";
  (is_known ? std::cout : std::cerr) << usage;
  return is_known ? 0 : 125;
}

}  // namespace
}  // namespace logquake::kafka::conformance

int main(int count, char** words) {
  try {
    return logquake::kafka::conformance::run({words + 1, words + count});
  } catch (const std::exception& error) {
    std::cerr << "kafka_conformance: " << error.what() << '\n';
    return 125;
  }
}
