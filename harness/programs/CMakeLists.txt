logquake_library(programs
  SOURCES command.cc invocation.cc loader_child.cc loader_image.cc loader_process.cc program_tls.cc real_host.cc same_processor.cc
    start_up_snapshots.cc turn_cache.cc
    disk_export.cc prepared_volume.cc run_alone.cc user_cache.cc version_shims.cc
    image/image_cache.cc image/image_config.cc image/image_launch.cc image/image_layout.cc image/image_limits.cc
    image/layer_writer.cc image/rooted_path.cc image/sha256.cc image/tar_reader.cc
  PUBLIC logquake::base
  # A static libarchive needs zstd and zlib after it.
  PRIVATE logquake_external::archive logquake_external::zstd ZLIB::ZLIB logquake_external::nettle
    nlohmann_json::nlohmann_json logquake::tls)

if(TARGET logquake_loader)
  add_dependencies(logquake_programs logquake_loader)
  logquake_embeds(loader_image.cc LOGQUAKE_LOADER ${PROJECT_BINARY_DIR}/loader/logquake_loader)
endif()

if(TARGET logquake_test_guest)
  logquake_test(program_host
    SOURCES child_processes_test.cc command_test.cc program_files_test.cc real_host_test.cc
      start_up_snapshots_test.cc turn_cache_test.cc
    LIBRARIES logquake::programs)
  add_dependencies(program_host_test logquake_test_guest)
  target_compile_definitions(program_host_test PRIVATE LOGQUAKE_TEST_GUEST="$<TARGET_FILE:logquake_test_guest>")
endif()
