#include "models/queue/rules/frame.h"

#include <array>
#include <string_view>

namespace logquake::queue {

std::string_view name_of(Method method) {
  constexpr std::array names{"connection.open", "exchange.declare", "queue.declare",
                             "queue.bind",      "queue.delete",     "queue.purge",
                             "confirm.select",  "tx.select",        "tx.commit",
                             "tx.rollback",     "basic.consume",    "basic.get",
                             "basic.cancel",    "basic.publish",    "basic.ack",
                             "basic.nack",      "heartbeat",        "ok",
                             "basic.deliver",   "basic.return",     "channel.close"};
  return names.at(static_cast<std::size_t>(method));
}

}  // namespace logquake::queue
