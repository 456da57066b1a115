# Packages a program that is already built: with CPack, or as a wheel with scikit-build-core.
# STAGE holds the files in their layout below a prefix; packaging/package fills it.
cmake_minimum_required(VERSION 4.4)
project(logquake_packages LANGUAGES NONE)

if(SKBUILD)
  install(PROGRAMS ${STAGE}/bin/logquake DESTINATION ${SKBUILD_SCRIPTS_DIR})
  install(FILES ${STAGE}/share/doc/logquake/THIRD-PARTY-LICENSES DESTINATION ${SKBUILD_METADATA_DIR}/licenses)
  return()
endif()

install(DIRECTORY ${STAGE}/ DESTINATION . USE_SOURCE_PERMISSIONS)

set(CPACK_GENERATOR DEB TGZ)
set(CPACK_PACKAGE_NAME logquake)
set(CPACK_PACKAGE_VERSION ${VERSION})
set(CPACK_PACKAGE_CONTACT "the logquake project")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "Deterministic simulation testing for Kafka platforms")
set(CPACK_PACKAGE_DESCRIPTION "Injects faults into a simulated Kafka pipeline, and checks it for data loss and duplicates.")
set(CPACK_PACKAGE_FILE_NAME logquake-${VERSION}-linux-${MACHINE})
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_ARCHITECTURE ${DEBIAN_ARCHITECTURE})
set(CPACK_DEBIAN_PACKAGE_SECTION devel)
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
include(CPack)
