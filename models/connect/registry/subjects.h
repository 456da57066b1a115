// What a schema registry knows, and what it answers. Pure. Source: C-CNV-14; Confluent's "Schema
// Registry API Reference".
#pragma once

#include <map>
#include <string>
#include <vector>

#include "models/connect/api/http.h"
#include "models/connect/data/json.h"

namespace logquake::connect {

class Subjects {
 public:
  HttpResponse answer(const HttpRequest& request);

 private:
  HttpResponse of_subject(const HttpRequest& request, const std::vector<std::string>& path);
  HttpResponse add(const std::string& subject, const Json& body);
  HttpResponse configure(const HttpRequest& request, const std::string& subject);
  std::string level_of(const std::string& subject) const;

  std::vector<std::string> schemas_;                             // the id is the place, from 1
  std::map<std::string, std::vector<std::size_t>> versions_;     // their ids, by subject
  std::map<std::string, std::string> levels_{{"", "BACKWARD"}};  // by subject; "" is for all
};

}  // namespace logquake::connect
