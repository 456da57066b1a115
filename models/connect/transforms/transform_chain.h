// A connector's `transforms` with their `predicates`: what a worker says to these settings, and
// what becomes of a record. Pure. Source: C-SMT-1; Apache Kafka 3.7.0, ConnectorConfig,
// TransformationChain.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "models/connect/transforms/transformation.h"

namespace logquake::connect {

/// The full class names of all transformations and predicates.
std::vector<std::string> transformation_names();
/// What is wrong with them, also what only the task would fail of.
std::vector<ConfigProblem> transform_problems(const Properties& connector);
/// The keys that the connector's transformations and predicates read: "transforms.a.type".
std::vector<std::string> transform_keys(const Properties& connector);

class TransformChain {
 public:
  /// Errors: connect, around what a worker says to the settings.
  static Result<TransformChain> of(const Properties& connector);
  bool empty() const { return stages_.empty(); }

  /// The stage that did not let a record through.
  struct Stop {
    std::string alias;
    std::string class_name;
    std::optional<Error> error;  // none: it dropped the record, as it should
  };
  /// Nothing where the record came through.
  std::optional<Stop> apply(ConnectRecord& record) const;

  /// What can be said beforehand of a topic's records that have a value.
  struct Course {
    std::vector<std::string> aliases;  // of the stages that they meet
    std::optional<std::string> topic;  // where they end; none: nowhere, or nobody can say
    bool is_certain = true;            // nothing depends on their headers or time stamps
  };
  Course course_of(const std::string& topic) const;

 private:
  struct Stage {
    std::string alias;
    std::string class_name;
    Transformation transform;
    bool only_routes = false;
    bool routes_by_content = false;
    Predicate guard{};  // may be empty
    bool is_negated = false;
    bool asks_for_header = false;

    bool meets(const ConnectRecord& record) const { return !guard || guard(record) != is_negated; }
  };
  static Result<Stage> stage_of(const Properties& connector, const std::string& alias);
  friend std::vector<ConfigProblem> transform_problems(const Properties& connector);

  std::vector<Stage> stages_;
};

}  // namespace logquake::connect
