logquake_library(programs
  SOURCES command.cc invocation.cc loader_child.cc loader_image.cc real_host.cc version_shims.cc
  PUBLIC logquake::base)

if(TARGET logquake_loader)
  add_dependencies(logquake_programs logquake_loader)
  logquake_embeds(loader_image.cc LOGQUAKE_LOADER ${PROJECT_BINARY_DIR}/loader/logquake_loader)
endif()
