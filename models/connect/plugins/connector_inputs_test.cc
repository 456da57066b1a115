// Connectors as guides and courses show them, each with what a person is told about it.
#include <gtest/gtest.h>

#include <fstream>

#include "models/connect/plugins/connector_text.h"
#include "sim/base/format.h"
#include "sim/testing/golden_file.h"

namespace logquake::connect::connector_inputs_test {
namespace {

logquake::Result<sim::Address> resolve(std::string_view host) {
  if (host == "localhost:3306" || host == "mysql:3306") return sim::Address{"database-1", 3306};
  return logquake::Error{logquake::ErrorCode::unreachable,
                         format("no simulated node is {}; there are: localhost:3306", host)};
}

/// What is read of a text, and everything that is said to it.
std::string answer_to(std::string_view text) {
  constexpr std::string_view forms[] = {"post", "put", "properties"};
  const auto connector = read_connector_text(text, "usual-name");
  std::string answer = format("{} {}\n", forms[static_cast<std::size_t>(connector.form)],
                              map_text(connector.request.config));
  for (const auto& problem : check_connector(text, resolve, "connect-cluster", "usual-name"))
    answer += format("{}: {}\n", problem.is_warning ? "warning" : "error", problem);
  return answer;
}

/// The file with each answer made anew. Each input stands between "=== about it" and "---".
std::string retold(const std::string& path) {
  std::ifstream file(path);
  std::string out;
  std::string input;
  bool is_input = false;
  bool is_answer = false;
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with("=== ")) {
      if (is_answer) out += "\n";
      is_input = true;
      is_answer = false;
      input.clear();
    } else if (is_input && line == "---") {
      out += "---\n" + answer_to(input);
      is_input = false;
      is_answer = true;
      continue;
    } else if (is_input) {
      input += line + "\n";
    }
    if (!is_answer) out += line + "\n";
  }
  return out;
}

TEST(ConnectorInputs, AreReadAndAnswered) {
  const std::string path = LOGQUAKE_SOURCE_DIR + "/models/connect/testdata/inputs.txt";

  sim::testing::expect_golden(path, retold(path));
}

}  // namespace
}  // namespace logquake::connect::connector_inputs_test
