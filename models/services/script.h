// A handler in words, for scenario files: one step a line, SQL or a deed. See docs/scenario-file.md.
//
//     begin
//     insert ignore into processed values ({order})
//     if no rows: stop
//     update stock set amount = amount - {quantity} where product = {product}
//     commit
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "models/services/http.h"
#include "models/services/push_service.h"
#include "models/services/service.h"

namespace logquake::services {

struct ScriptStep {
  enum class Kind : std::uint8_t {
    sql,
    begin,
    commit,
    rollback,
    send,
    outbox,
    call,
    work,
    emit,
    push,
    let,
    acknowledge,
    fail,
    stop,
  };
  enum class When : std::uint8_t { always, rows, no_rows, equal, unequal };

  Kind kind = Kind::sql;
  std::size_t offset = 0;  // in the script
  When when = When::always;
  std::array<std::string, 2> compared{};
  /// The statement with `?` for its fields, a topic, a service, an id, a field's name, a reason.
  std::string subject{};
  /// The statement's fields; a key; a path; an audience; a field's value.
  std::vector<std::string> arguments{};
  Duration duration{};
  CallOptions call{};
  PushOptions push{};
};

struct Script {
  struct Problem {
    std::size_t offset = 0;
    std::string message{};
  };

  /// Of the lines that are not wrong; the others are in `problems`.
  static Script parse(std::string_view text);
  Handler handler() const;

  std::vector<ScriptStep> steps{};
  std::vector<Problem> problems{};
};

}  // namespace logquake::services
