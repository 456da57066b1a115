add_library(logquake_scheduling
  connection_pool.cc
  cron.cc
  quartz.cc
  shed_lock.cc
  task_scheduler.cc)
add_library(logquake::scheduling ALIAS logquake_scheduling)
set_target_properties(logquake_scheduling PROPERTIES EXPORT_NAME scheduling)
logquake_public_headers(logquake_scheduling)
target_link_libraries(logquake_scheduling
  PUBLIC logquake::database logquake::sim
  PRIVATE logquake::warnings)

logquake_test(streams
  SOURCES cron_test.cc
  LIBRARIES logquake::scheduling)
