// The levels of a worker's loggers, as /admin/loggers shows and sets them. Nothing is logged by them.
// Source: Apache Kafka 3.7.0, as testdata/rest.txt has it.
#pragma once

#include <map>
#include <string>

#include "models/connect/worker/rest.h"

namespace logquake::connect {

class Loggers {
 public:
  /// All of them where the request names none.
  HttpResponse show(const RestRequest& request) const;
  HttpResponse set(const RestRequest& request, WallTime now);

 private:
  std::map<std::string, Json> levels_{
      {"root", Json::Object{{"level", "INFO"}, {"last_modified", nullptr}}}};
};

}  // namespace logquake::connect
