// One HTTP request or Kafka record that a service accepts.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "sim/base/fields.h"

namespace logquake::scenario::effects {

struct Sample {
  std::string origin{};  // "README.md:41", "/openapi.json of api"

  // A request has a method.
  std::string method{};
  std::string host{};      // as the example has it; in an [[input]], a program
  std::uint16_t port = 0;  // zero: not known
  std::string path{};      // with the query, percent-encoded

  // A record. With neither method nor topic, it is a body whose destination is not known.
  std::string topic{};
  std::string key{};          // empty: none
  std::string avro_schema{};  // `body` is JSON then, and is sent as Avro

  /// A request's names are in lower case. "{token}" stands for the token of an earlier login.
  std::map<std::string, std::string> headers{};
  std::string body{};
  LOGQUAKE_FIELDS(origin, method, host, port, path, topic, key, avro_schema, headers, body);

  bool is_request() const { return !method.empty(); }
  /// "POST /orders", "record of orders".
  std::string title() const {
    return is_request() ? method + " " + path.substr(0, path.find('?')) : "record of " + topic;
  }
};

}  // namespace logquake::scenario::effects
