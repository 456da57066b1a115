// JSON schemas for the classes of a Java or Kotlin project, read from their text.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "app/service_test/samples/example_file.h"

namespace logquake::scenario::service_test::samples {

/// A field or a parameter.
struct JavaVariable {
  std::string annotations{};  // with their arguments
  std::string type{};
  std::string name{};
};

/// With blanks for its comments, so that offsets stay.
std::string without_java_comments(std::string text);
/// The offset behind the bracket that closes the one at `open`; the text's size if none does.
std::size_t behind_brackets(std::string_view text, std::size_t open);
/// Those of a list of parameters, without its brackets.
std::vector<JavaVariable> java_parameters(std::string_view list);

class JavaClasses {
 public:
  /// `text` has no comments.
  void add(const std::string& path, const std::string& text);
  /// For a variable in that file. Of several classes with one name, it means the nearest.
  Json schema_of(const JavaVariable& variable, const std::string& path);
  /// What those schemas refer to, as "#/components/schemas/NAME".
  const Json& components() const { return components_; }

 private:
  struct Declaration {
    std::string path;
    std::string annotations;
    std::string kind;  // "class", "record" or "enum"
    std::string rest;  // behind its name
  };

  Json type_schema(const std::string& type, const std::string& path, int depth);
  Json class_schema(const Declaration& declaration, int depth);
  Json field_schema(const JavaVariable& variable, const std::string& path, int depth);

  std::multimap<std::string, Declaration> declarations_;
  Json components_ = Json::Object();
};

}  // namespace logquake::scenario::service_test::samples
