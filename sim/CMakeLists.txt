set(stack_switch stack_switch)
if(EMSCRIPTEN)
  set(stack_switch stack_switch_web)
endif()
add_library(logquake_sim
  atlas.cc
  clock.cc
  fault.cc
  fault_description.cc
  injector.cc
  node.cc
  payload.cc
  random.cc
  simulation.cc
  stop.cc
  disk/disk.cc
  disk/disk_faults.cc
  disk/disk_overlay.cc
  disk/page_cache.cc
  disk/path_pattern.cc
  disk/power_loss.cc
  faults/clock_faults.cc
  faults/datagram_faults.cc
  faults/disk_faults.cc
  faults/fault_context.cc
  faults/fault_traits.cc
  faults/model_faults.cc
  faults/network_faults.cc
  faults/node_faults.cc
  faults/partition_faults.cc
  network/connection.cc
  network/datagrams.cc
  network/handshake.cc
  network/latency.cc
  network/link_faults.cc
  network/links.cc
  network/message_recorder.cc
  network/network.cc
  network/pipes.cc
  schedule/fiber.cc
  schedule/scheduler.cc
  schedule/site_holds.cc
  schedule/spare_stacks.cc
  schedule/${stack_switch}.cc
  schedule/strategy.cc
  schedule/sync.cc
  schedule/timing_wheel.cc
  trace/event_log.cc
  trace/fact.cc
  trace/fact_match.cc
  trace/kernel_facts.cc
  trace/logging.cc
  trace/recorder.cc
  trace/trace.cc
  disk/file_bytes.cc)
add_library(logquake::sim ALIAS logquake_sim)
set_target_properties(logquake_sim PROPERTIES EXPORT_NAME sim)
logquake_public_headers(logquake_sim)
target_link_libraries(logquake_sim
  PUBLIC logquake::base
  PRIVATE Boost::context logquake_external::lz4 spdlog::spdlog logquake::warnings)

# For the tests of models, ours and users': the one part of sim that knows GoogleTest.
add_library(logquake_sim_testing INTERFACE)
add_library(logquake::sim_testing ALIAS logquake_sim_testing)
set_target_properties(logquake_sim_testing PROPERTIES EXPORT_NAME sim_testing)
target_link_libraries(logquake_sim_testing INTERFACE logquake::sim)
set_property(GLOBAL APPEND PROPERTY LOGQUAKE_INSTALLED_TARGETS logquake_sim_testing)

logquake_test(sim
  SOURCES
    atlas_test.cc
    buggify_test.cc
    injector_test.cc
    payload_test.cc
    probe_test.cc
    random_test.cc
    robustness_test.cc
    simulation_test.cc
    disk/disk_test.cc
    disk/page_cache_test.cc
    disk/power_loss_test.cc
    faults/clock_faults_test.cc
    faults/disk_faults_test.cc
    faults/node_faults_test.cc
    network/connection_test.cc
    network/datagram_test.cc
    network/latency_test.cc
    network/link_test.cc
    network/message_recorder_test.cc
    network/partition_test.cc
    schedule/site_holds_test.cc
    schedule/spare_stacks_test.cc
    schedule/strategy_test.cc
    schedule/timing_wheel_test.cc
    trace/shared_view_test.cc
    trace/trace_test.cc
    disk/file_bytes_test.cc
  LIBRARIES logquake::sim_testing rapidcheck)
