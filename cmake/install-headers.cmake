# Installs the public and the released headers, and those that they include. Runs during `cmake --install`, so that it
# sees the current includes. Needs SOURCE_DIR and INCLUDE_DIR.
cmake_minimum_required(VERSION 3.25)
cmake_path(ABSOLUTE_PATH INCLUDE_DIR BASE_DIRECTORY "${CMAKE_INSTALL_PREFIX}")

file(STRINGS "${SOURCE_DIR}/cmake/public_headers.txt" public REGEX "^[a-z]")
file(STRINGS "${SOURCE_DIR}/cmake/released_headers.txt" released REGEX "^[a-z]")
file(STRINGS "${SOURCE_DIR}/cmake/moved_headers.txt" moved REGEX "^[a-z]")
string(REGEX MATCHALL " [^ ;]+" moved "${moved}")  # all but the old path of each line
list(TRANSFORM moved STRIP)

set(wanted ${public} ${released} ${moved})
while(wanted)
  set(included "")
  foreach(header IN LISTS wanted)
    if(DEFINED installed_${header})
      continue()
    endif()
    set(installed_${header} ON)
    cmake_path(GET header PARENT_PATH folder)
    file(INSTALL "${SOURCE_DIR}/${header}" DESTINATION "${INCLUDE_DIR}/${folder}" MESSAGE_NEVER)
    file(STRINGS "${SOURCE_DIR}/${header}" lines REGEX "^#include \"")
    list(TRANSFORM lines REPLACE "^#include \"([^\"]+)\".*" "\\1")
    list(APPEND included ${lines})
  endforeach()
  set(wanted ${included})
endwhile()
