# A project of one's own that fetches logquake by itself and uses its kernel:
#
#   cmake -S . -B build -G Ninja -DLOGQUAKE_REPOSITORY=https://... && cmake --build build && build/lost-answer
#
# With -DLOGQUAKE_FOLDER=path it takes a copy of the sources instead, as a submodule would be.
cmake_minimum_required(VERSION 4.4)
project(lost_answer LANGUAGES CXX)

set(LOGQUAKE_REPOSITORY "" CACHE STRING "The git repository of logquake")
set(LOGQUAKE_REVISION main CACHE STRING "A branch, a tag or a commit of it")
set(LOGQUAKE_FOLDER "" CACHE PATH "A copy of its sources, instead")

if(LOGQUAKE_FOLDER)
  add_subdirectory(${LOGQUAKE_FOLDER} logquake)
else()
  include(FetchContent)
  FetchContent_Declare(logquake GIT_REPOSITORY ${LOGQUAKE_REPOSITORY} GIT_TAG ${LOGQUAKE_REVISION})
  FetchContent_MakeAvailable(logquake)
endif()

add_executable(lost-answer main.cc)
target_link_libraries(lost-answer PRIVATE logquake::sim)
