// Reads a pipeline of sh, make, cmd or PowerShell, with the values of its variables. Nothing is run.
#pragma once

#include <optional>
#include <vector>

#include "app/service_test/samples/example_file.h"

namespace logquake::scenario::service_test::samples {

struct ShellCommand {
  std::vector<std::string> words{};    // an unknown value is a {{placeholder}}
  std::optional<std::string> input{};  // a here-document or here-string
  std::string input_file{};
};

struct ShellPipeline {
  std::vector<ShellCommand> commands{};  // at least one
  std::size_t end = 0;
  std::string problem{};  // "has an unclosed quote"
};

/// In Markdown's inline code, a backtick ends the pipeline.
ShellPipeline pipeline_at(const ExampleFile& file, std::size_t offset, bool is_inline = false);

}  // namespace logquake::scenario::service_test::samples
