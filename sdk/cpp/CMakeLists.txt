# The C and C++ SDKs as the header-only target raftsim::sdk, for add_subdirectory(), FetchContent or find_package(raftsim_sdk).
cmake_minimum_required(VERSION 4.4)
project(raftsim_sdk LANGUAGES CXX)
include(GNUInstallDirs)

get_filename_component(root "${CMAKE_CURRENT_SOURCE_DIR}/../.." ABSOLUTE)
add_library(raftsim_sdk INTERFACE)
add_library(raftsim::sdk ALIAS raftsim_sdk)
set_target_properties(raftsim_sdk PROPERTIES EXPORT_NAME sdk)
target_include_directories(raftsim_sdk INTERFACE
  "$<BUILD_INTERFACE:${root}/include;${root}/sdk/c/include;${root}/sdk/cpp/include>"
  "$<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>")
target_compile_features(raftsim_sdk INTERFACE cxx_std_17)
target_link_libraries(raftsim_sdk INTERFACE ${CMAKE_DL_LIBS})

install(FILES "${root}/include/raftsim/host.h" "${root}/sdk/c/include/raftsim/sdk.h" "${root}/sdk/c/include/raftsim/record_log.h"
  "${root}/include/raftsim/threaded.h" include/raftsim/sdk.hpp include/raftsim/threads.hpp
  DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}/raftsim")
install(PROGRAMS "${root}/sdk/c/raftsim-test" DESTINATION "${CMAKE_INSTALL_BINDIR}")
install(TARGETS raftsim_sdk EXPORT raftsim_sdk)
install(EXPORT raftsim_sdk NAMESPACE raftsim:: FILE raftsim_sdkConfig.cmake DESTINATION "${CMAKE_INSTALL_DATADIR}/cmake/raftsim_sdk")
