// What a schema registry knows, and what it answers. Pure. Source: C-CNV-14; Confluent's "Schema
// Registry API Reference".
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "models/connect/api/http.h"
#include "models/connect/data/avro_types.h"
#include "models/connect/data/json.h"

namespace logquake::connect {

class Subjects {
 public:
  HttpResponse answer(const HttpRequest& request);
  /// False for reads, including the two that are sent with POST.
  static bool may_change(const HttpRequest& request);

 private:
  using Path = std::vector<std::string>;
  using Versions = std::map<std::int64_t, std::size_t>;  // from version to schema id
  struct Subject {
    Versions live;
    Versions deleted;  // softly: their numbers stay taken
  };
  struct Stored {
    std::string text;
    std::string identity;  // equal for texts that differ only in the order of members
    AvroSchema avro;
  };

  static Result<Stored> read_schema(const HttpRequest& request);
  HttpResponse of_subject(const HttpRequest& request, const Path& path);
  HttpResponse of_schemas(const Path& path) const;
  HttpResponse add(const std::string& subject, const HttpRequest& request);
  HttpResponse look_up(const std::string& subject, const HttpRequest& request) const;
  HttpResponse remove(const HttpRequest& request, const Path& path);
  HttpResponse test(const HttpRequest& request, const Path& path) const;
  HttpResponse configure(const HttpRequest& request, const std::string& subject);
  Result<std::optional<std::string>> conflict(const std::string& subject, const AvroType& schema,
                                              const Versions& earlier) const;
  Versions versions_of(const std::string& subject, bool with_deleted = false) const;
  Json version_json(const std::string& subject, const Versions::value_type& version) const;
  std::string level_of(const std::string& subject) const;

  std::vector<Stored> schemas_;  // the id is the place, from 1
  std::map<std::string, Subject> subjects_;
  std::map<std::string, std::string> levels_{{"", "BACKWARD"}};  // by subject; "" is for all
};

}  // namespace logquake::connect
