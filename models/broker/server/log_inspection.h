// DescribeProducers and DescribeLogDirs.
#pragma once

#include "models/broker/replication/replica_manager.h"
#include "models/protocol/describe_log_dirs.h"
#include "models/protocol/transaction_admin.h"

namespace logquake::kafka {

struct LogInspection {
  const BrokerConfig& config;
  LogManager& logs;
  ReplicaManager& replicas;

  DescribeProducersResponse handle(const DescribeProducersRequest& request) const;
  DescribeLogDirsResponse handle(const DescribeLogDirsRequest& request) const;
};

}  // namespace logquake::kafka
