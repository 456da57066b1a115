#include "models/services/outbox_relay.h"

#include <optional>

#include "models/services/work.h"
#include "sim/base/format.h"
#include "sim/simulation.h"

namespace logquake::services {

void make_outbox(ServiceInstance& instance) {
  for (;; instance.node.sleep_for(1s)) {
    scheduling::ConnectionPool::Session session(*instance.pool);
    if (!session.connect()) continue;
    const auto sql = format(
        "CREATE TABLE IF NOT EXISTS {}(id {} primary key, topic varchar(249) not null, event_key "
        "varchar(255), payload text not null)",
        instance.service.outbox_table(), session.engine().serial_type);
    if (session.execute(sql)) return;
  }
}

void relay_outbox(ServiceInstance& instance) {
  const auto table = instance.service.outbox_table();
  for (;; instance.node.sleep_for(*instance.service.relay_every)) {
    instance.node.set_cause({});
    const auto began = instance.node.simulation().now();
    scheduling::ConnectionPool::Session session(*instance.pool);
    const auto unsent = session.execute(
        format("SELECT id, topic, event_key, payload FROM {} ORDER BY id LIMIT 100", table));
    if (!unsent) continue;
    if (unsent->rows.empty()) instance.surroundings.emptied[instance.service.name] = began;
    for (const auto& row : unsent->rows) {
      const auto forget = [&] {
        return session.execute(format("DELETE FROM {} WHERE id = ?", table), {row[0]}).ok();
      };
      if (instance.mistakes.deletes_before_sending) forget();
      const auto sent = send_and_wait(
          instance,
          {.topic = to_string(row[1]),
           .key = row[2].is_null() ? std::nullopt : std::optional(to_bytes(to_string(row[2]))),
           .value = to_bytes(to_string(row[3]))});
      if (!sent || !forget()) break;
    }
  }
}

}  // namespace logquake::services
