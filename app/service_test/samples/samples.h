// Finds example inputs in a project. Examples are parsed; no shell runs them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "scenarios/effects/plan/sample.h"
#include "sim/base/result.h"

namespace logquake::scenario::service_test {

using effects::Sample;

struct FoundSamples {
  std::vector<Sample> samples{};  // in the order of their files; registration and login first
  std::vector<std::string>
      skipped{};  // "README.md:12: curl reads order.json, which does not exist"
};

/// The requests that may change something, and the records, in the project's documents, scripts, `.http` files, JSON files and Avro schemas.
FoundSamples samples_in_project(const std::string& folder);

/// One request for each POST, PUT, PATCH and DELETE that has its examples in an OpenAPI 3 or Swagger 2 document, without host and port. Empty for any other text.
std::vector<Sample> samples_in_openapi(std::string_view document, const std::string& origin);

enum class UnknownVariables : std::uint8_t {
  are_invented,
  are_handed_on  // by a user's command: they become ${NAME}
};

/// A sample as the user has written it.
struct SampleText {
  std::string text;
  std::string origin = "--sample";
  std::string folder{};  // where its relative paths start
};

/// The value of --sample: a curl line, a record, a line of `kcat -J`, TOPIC=RECORD, or a file with one of these, with `.http` requests or with an Avro schema (also TOPIC=FILE). Errors: invalid_argument.
Result<std::vector<Sample>> samples_in_argument(
    const SampleText& given, UnknownVariables unknown = UnknownVariables::are_invented);

}  // namespace logquake::scenario::service_test
