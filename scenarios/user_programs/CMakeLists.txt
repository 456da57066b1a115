logquake_library(user_programs
  SOURCES
    checkers/output.cc
    checkers/program_exits.cc
    plan/program_reader.cc
    program_keys.cc
    system.cc
    views/assertion_line.cc
    workloads/http_workload.cc
    world/address_book.cc
    world/program_console.cc
    world/program_sockets.cc
    world/programs_world.cc
    world/running_program.cc
    world/supervisor.cc
  PUBLIC logquake::kafka_system logquake::connect)

logquake_test(platform SOURCES views/assertion_line_test.cc LIBRARIES logquake::user_programs logquake::services_kit
  LABEL scenario)
