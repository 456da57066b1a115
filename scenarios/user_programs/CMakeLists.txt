logquake_library(user_programs
  SOURCES
    checkers/output.cc
    checkers/program_exits.cc
    plan/program_image.cc
    plan/program_links.cc
    plan/program_obstacle.cc
    plan/program_paths.cc
    plan/program_reader.cc
    plan/request_delay.cc
    program_keys.cc
    stubs/smtp_session.cc
    stubs/stub_memory.cc
    stubs/stub_plan.cc
    stubs/stub_world.cc
    stubs/system.cc
    system.cc
    views/assertion_line.cc
    views/forbidden_exit.cc
    workloads/call_observer.cc
    workloads/http_request.cc
    workloads/http_workload.cc
    world/address_book.cc
    world/command_runner.cc
    world/keepalive_timer.cc
    world/program_console.cc
    world/program_context.cc
    world/program_disk.cc
    world/program_network.cc
    world/program_obstacles.cc
    world/program_sockets.cc
    world/programs_world.cc
    world/registry_door.cc
    world/running_program.cc
    world/start_order.cc
    world/supervisor.cc
  PUBLIC logquake::kafka_system logquake::connect
  PRIVATE logquake::interpreters)

logquake_test(platform SOURCES views/assertion_line_test.cc LIBRARIES logquake::user_programs logquake::services_kit
  LABEL scenario)

logquake_test(user_programs
  SOURCES
    plan/program_obstacle_test.cc
    plan/program_reader_test.cc
    plan/request_delay_test.cc
    stubs/smtp_session_test.cc
    stubs/stub_memory_test.cc
    world/keepalive_test.cc
    world/program_network_test.cc
    world/program_obstacles_test.cc
  LIBRARIES logquake::user_programs logquake::services_kit
  LABEL scenario)
