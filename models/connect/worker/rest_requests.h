// What each REST request does and answers. Source: C-RST-5 to 35; Apache Kafka 3.7.0,
// ConnectorsResource, AbstractHerder.
#pragma once

#include <optional>
#include <string>

#include "models/connect/worker/herder.h"
#include "models/connect/worker/loggers.h"
#include "models/connect/worker/offset_requests.h"
#include "models/connect/worker/rest.h"
#include "models/connect/worker/worker_environment.h"

namespace logquake::connect {

class RestRequests {
 public:
  /// Both are lent for the life of this.
  RestRequests(const WorkerEnvironment& environment, Herder& herder);

  /// To be called within a tick of the herder. May block.
  HttpResponse execute(const RestRequest& request);

 private:
  /// Of a request for a connector that is there.
  HttpResponse execute_for_connector(const RestRequest& request);
  HttpResponse create(const RestRequest& request);
  HttpResponse put_config(const RestRequest& request);
  HttpResponse write_config(const std::string& name, const Properties& config,
                            std::optional<TargetState> state, bool may_replace);
  HttpResponse change_state(const RestRequest& request);
  HttpResponse restart_connector(const RestRequest& request);
  HttpResponse restart_task(const RestRequest& request);
  HttpResponse connector_status(const RestRequest& request) const;
  HttpResponse task_status(const RestRequest& request) const;
  HttpResponse active_topics(const RestRequest& request);
  HttpResponse list(const RestRequest& request) const;
  std::string status_json(const std::string& name, const StatusRecord& status) const;

  const WorkerEnvironment& environment_;
  Herder& herder_;
  OffsetRequests offsets_;
  Loggers loggers_;
};

}  // namespace logquake::connect
