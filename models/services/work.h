// One request, record or run of a job, and all that its handler may do. Every deed blocks, and its
// error is in the words of the system that refused.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <source_location>
#include <string>
#include <string_view>
#include <vector>

#include "models/client/producer.h"
#include "models/services/facts.h"
#include "models/services/fields.h"
#include "models/services/http.h"
#include "models/services/instance.h"
#include "models/services/push_service.h"

namespace logquake::services {

/// A whole number as such, and any other text as text.
database::Value parameter_of(const std::string& text);

class Work {
 public:
  Work(ServiceInstance& instance, std::string what, Fields given);

  /// Of the request or the event. What stands here in the end is the answer to a request.
  Fields fields;
  /// Of a record: "key", "value", "partition", "offset"; always: "instance".
  Fields circumstances;
  WorkRecord record;
  /// The script reached `stop` before it had a lasting effect.
  bool was_ignored = false;
  /// It ran SQL, so it may have stopped because an earlier attempt did the work.
  bool has_queried = false;
  /// The steps of the script that have committed a row or sent a record, even if a later one failed.
  std::set<std::size_t> lasting_steps;

  sim::Node& node() const { return instance_.node; }

  /// Each `?` takes a parameter. Outside a transaction it is committed at once. Errors: io_error.
  Result<database::ResultSet> sql(std::string_view statement,
                                  const std::vector<std::string>& parameters = {},
                                  std::source_location at = std::source_location::current());
  Status begin();
  Status commit(std::source_location at = std::source_location::current());
  Status rollback();

  /// Waits for the acknowledgement; the value is `event` as JSON.
  Status send(const std::string& topic, const std::optional<std::string>& key, const Fields& event,
              std::source_location at = std::source_location::current());
  /// Writes it into the service's outbox, within the transaction.
  Status send_by_outbox(const std::string& topic, const std::optional<std::string>& key,
                        const Fields& event,
                        std::source_location at = std::source_location::current());
  Result<Fields> call(const std::string& service, const HttpRequest& request,
                      const CallOptions& options = {});
  /// To the devices that are connected to this very instance.
  void emit(const std::string& audience, const std::string& id);
  Status push(const std::string& audience, const std::string& id, const PushOptions& options = {});
  /// For the manual modes of a listener.
  void acknowledge(std::source_location at = std::source_location::current());
  std::function<void()> on_acknowledge = [] {};
  /// The handler is the user's C++, so each call records its source line.
  bool records_lines = false;
  /// The producer of a transactional listener, which send() then uses.
  kafka::Producer* transaction = nullptr;

  /// Calls the handler, and rolls back what it has not committed.
  Status perform(const Handler& handler);

 private:
  void record_line(const std::source_location& at);
  Status end_transaction(bool commits);

  ServiceInstance& instance_;
  std::string what_;
  std::optional<scheduling::ConnectionPool::Session> session_;
  bool has_acknowledged_ = false;
  bool has_acknowledged_early_ = false;
};

/// Sends a record, and waits for its acknowledgement.
Status send_and_wait(ServiceInstance& instance, kafka::ProducerRecord record,
                     kafka::Producer* transaction = nullptr);

}  // namespace logquake::services
