if(NOT CMAKE_SYSTEM_NAME STREQUAL Linux OR NOT CMAKE_SYSTEM_PROCESSOR STREQUAL x86_64)
  return()
endif()

# The loader and its test guest cannot use the runtimes of sanitizers or coverage, so they take no flags from the build.
foreach(type "" _DEBUG _RELEASE _RELWITHDEBINFO _MINSIZEREL)
  set(CMAKE_CXX_FLAGS${type} "")
  set(CMAKE_EXE_LINKER_FLAGS${type} "")
  set(CMAKE_INTERPROCEDURAL_OPTIMIZATION${type} OFF)
endforeach()
set_directory_properties(PROPERTIES COMPILE_OPTIONS "" COMPILE_DEFINITIONS "" LINK_OPTIONS "")
string(REPLACE "<LINK_LIBRARIES> <OBJECTS>" "<OBJECTS> <LINK_LIBRARIES>"
  CMAKE_CXX_LINK_EXECUTABLE "${CMAKE_CXX_LINK_EXECUTABLE}")
set(CMAKE_POSITION_INDEPENDENT_CODE OFF)
set(CMAKE_UNITY_BUILD ON)
set(CMAKE_UNITY_BUILD_BATCH_SIZE 0)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY $<1:${CMAKE_CURRENT_BINARY_DIR}>)
# The kernel's interface passes sizes, results and flags in the same registers, signed or not.
set(warnings $<TARGET_PROPERTY:logquake_warnings,INTERFACE_COMPILE_OPTIONS> -Wno-sign-conversion)

add_executable(logquake_loader
  base/calls.cc
  base/channel.cc
  base/runtime.cc
  files/disk.cc
  files/file.cc
  files/file_calls.cc
  files/generated_files.cc
  files/host_files.cc
  files/inotify.cc
  files/journal.cc
  files/locks.cc
  files/overlay.cc
  files/page_cache.cc
  files/path_calls.cc
  files/paths.cc
  files/system_files.cc
  files/tree_calls.cc
  files/volume.cc
  io/descriptors.cc
  io/devices.cc
  io/epoll.cc
  io/event_calls.cc
  io/pipe.cc
  io/poll_calls.cc
  io/transfer.cc
  main.cc
  net/addresses.cc
  net/interfaces.cc
  net/socket_calls.cc
  net/socket_options.cc
  net/stream.cc
  net/tcp.cc
  net/udp.cc
  net/unix_socket.cc
  process/address_space.cc
  process/child_calls.cc
  process/elf_image.cc
  process/exec.cc
  process/filter.cc
  process/identity_calls.cc
  process/instructions.cc
  process/memory.cc
  process/processes.cc
  process/shared_memory.cc
  process/start_up_snapshot.cc
  process/traps.cc
  process/vdso.cc
  process/watchdog.cc
  threads/clock_calls.cc
  threads/futex.cc
  threads/kill_calls.cc
  threads/scheduler.cc
  threads/signal_timer.cc
  threads/signals.cc
  threads/thread_calls.cc)
target_include_directories(logquake_loader PRIVATE ${PROJECT_SOURCE_DIR})
target_compile_options(logquake_loader PRIVATE ${warnings}
  -O1 -fPIE -fno-exceptions -fno-rtti -fno-stack-protector -fno-strict-aliasing -fcf-protection=none
  -fno-asynchronous-unwind-tables -fno-threadsafe-statics -U_FORTIFY_SOURCE -U_GLIBCXX_ASSERTIONS)
# The address is loader_base in base/host.h.
target_link_options(logquake_loader PRIVATE
  -static -nostdlib -fuse-ld=bfd LINKER:-Ttext-segment=0x500000000000,--no-relax)
logquake_apart(base/runtime.cc)
set_source_files_properties(base/runtime.cc PROPERTIES COMPILE_OPTIONS -fno-builtin)

if(LOGQUAKE_BUILD_TESTS)
  add_executable(logquake_test_guest
    test_guest/child_cases.cc test_guest/disk_cases.cc test_guest/file_cases.cc test_guest/io_cases.cc
    test_guest/main.cc test_guest/process_cases.cc test_guest/socket_cases.cc)
  target_include_directories(logquake_test_guest PRIVATE ${PROJECT_SOURCE_DIR})
  target_compile_options(logquake_test_guest PRIVATE ${warnings})
  target_link_options(logquake_test_guest PRIVATE -pthread)
endif()
