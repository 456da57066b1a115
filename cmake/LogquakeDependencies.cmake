# Finds everything that the build needs, and names all that is missing in one message.
set(LOGQUAKE_MISSING "")
include(LogquakeLibraries)

macro(logquake_find_package name)
  find_package(${name} ${ARGN} QUIET)
  if(NOT ${name}_FOUND)
    list(APPEND LOGQUAKE_MISSING ${name})
  endif()
endmacro()

# Stands in for the CMake package of NAME, under that package's target name.
macro(logquake_find_static target name header)
  logquake_find_library(${name} ${header} ${ARGN})
  add_library(${target} INTERFACE IMPORTED GLOBAL)
  if(TARGET logquake_external::${name})
    target_link_libraries(${target} INTERFACE logquake_external::${name})
  endif()
endmacro()

if(LOGQUAKE_STATIC)
  # Distributions ship fmt, spdlog and toml++ only as shared libraries, so these are compiled from their headers.
  logquake_find_static(fmt::fmt fmt fmt/format.h)
  logquake_find_static(spdlog::spdlog spdlog spdlog/spdlog.h)
  logquake_find_static(tomlplusplus::tomlplusplus tomlplusplus toml++/toml.h)
  logquake_find_static(nlohmann_json::nlohmann_json nlohmann_json nlohmann/json.hpp)
  logquake_find_static(CLI11::CLI11 CLI11 CLI/CLI.hpp)
  logquake_find_static(Boost::context Boost boost/context/fiber.hpp boost_context)
  logquake_find_static(ZLIB::ZLIB ZLIB zlib.h z)
  logquake_find_library(jemalloc jemalloc/jemalloc.h jemalloc)
  target_compile_definitions(fmt::fmt INTERFACE FMT_HEADER_ONLY)
  target_compile_definitions(spdlog::spdlog INTERFACE SPDLOG_FMT_EXTERNAL)
else()
  foreach(package fmt spdlog tomlplusplus nlohmann_json CLI11 ZLIB)
    logquake_find_package(${package})
  endforeach()
  logquake_find_package(Boost 1.74 CONFIG COMPONENTS context)
endif()
if(LOGQUAKE_BUILD_TESTS)
  logquake_find_package(GTest)
  logquake_find_package(rapidcheck)
endif()
if(LOGQUAKE_BUILD_BENCHMARKS)
  logquake_find_package(benchmark)
endif()

if(LOGQUAKE_MISSING)
  list(JOIN LOGQUAKE_MISSING ", " missing)
  message(FATAL_ERROR "These libraries or their headers were not found: ${missing}\n"
    "docs/installing.md lists their packages. For libraries in another place, set CMAKE_PREFIX_PATH. "
    "Only tests and benchmarks need GTest, rapidcheck and benchmark: the preset `program` leaves them out.")
endif()

# Boost.Asio, Beast and Container are only headers, which may be outside the compiler's own directories.
get_target_property(LOGQUAKE_BOOST_HEADERS Boost::context INTERFACE_INCLUDE_DIRECTORIES)
if(LOGQUAKE_BOOST_HEADERS)
  include_directories(SYSTEM ${LOGQUAKE_BOOST_HEADERS})
endif()
