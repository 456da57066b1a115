logquake_library(programs
  SOURCES command.cc invocation.cc loader_child.cc loader_image.cc real_host.cc start_up_snapshots.cc
    version_shims.cc
  PUBLIC logquake::base)

if(TARGET logquake_loader)
  add_dependencies(logquake_programs logquake_loader)
  logquake_embeds(loader_image.cc LOGQUAKE_LOADER ${PROJECT_BINARY_DIR}/loader/logquake_loader)
endif()

if(TARGET logquake_test_guest)
  logquake_test(program_host
    SOURCES child_processes_test.cc command_test.cc program_files_test.cc real_host_test.cc
      start_up_snapshots_test.cc
    LIBRARIES logquake::programs)
  add_dependencies(program_host_test logquake_test_guest)
  target_compile_definitions(program_host_test PRIVATE LOGQUAKE_TEST_GUEST="$<TARGET_FILE:logquake_test_guest>")
endif()
