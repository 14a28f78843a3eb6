cmake_minimum_required(VERSION 4.4)
project(halab VERSION 1.7.0 LANGUAGES CXX
    DESCRIPTION "Learn how Prometheus and Alertmanager stay available")

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # we have none, and a scanned source leaves the unity build
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
list(APPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_SOURCE_DIR}/cmake)
include(HalabDefaults)

option(HALAB_WARNINGS_AS_ERRORS "Stop at the first compiler warning" OFF)
option(HALAB_QUICK_BUILD "Shorten the build: ccache, mold, thin archives, and with Clang precompiled headers" OFF)
option(HALAB_INSTALL_BUILD "Let HALAB_QUICK_BUILD optimise all that users wait for, with -O2: install.sh" OFF)
option(HALAB_QUICK_PAGE "Let HALAB_QUICK_BUILD shorten the web build, too: web/build.sh --quick" OFF)
option(HALAB_FUZZ "Build the fuzz targets for libFuzzer, and nothing else" OFF)
option(HALAB_SANITIZE "Build with AddressSanitizer and UndefinedBehaviorSanitizer" OFF)

include(CTest) # the option BUILD_TESTING
include(HalabTools)
include(HalabMoc)
include(HalabModule)
include(HalabEmbed)
include(HalabCommit)
include(GNUInstallDirs)

include(HalabSources)
if(EMSCRIPTEN)
    include(HalabBrowser)
else()
    include(HalabLibraries)
endif()
include(HalabTranslations)
set(halab_install_rpath "${CMAKE_INSTALL_RPATH}") # without the paths that Qt adds, because we install no library
qt_standard_project_setup()
set(CMAKE_AUTOMOC OFF) # see HalabMoc.cmake
set(CMAKE_AUTOUIC OFF)

# The engine as the tests that load labs link it.
add_library(test_engine OBJECT EXCLUDE_FROM_ALL tests/support/lab_linter.cpp)
target_link_libraries(test_engine PUBLIC halab::engine)
target_sources(test_engine INTERFACE $<TARGET_OBJECTS:test_engine>)

if(HALAB_FUZZ) # of the engine only what the targets need
    add_subdirectory(engine EXCLUDE_FROM_ALL)
    add_subdirectory(tests/promql_script EXCLUDE_FROM_ALL)
    add_subdirectory(tests/fuzz)
    return()
endif()
add_subdirectory(engine)
add_subdirectory(app)
if(EMSCRIPTEN) # the page for browsers, by web/build.sh
    add_subdirectory(web)
    return()
endif()
include(HalabInstall)
include(HalabPackage)

if(BUILD_TESTING)
    add_subdirectory(tests)
endif()
