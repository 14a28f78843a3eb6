# Configures only if the compiler and the libraries can build HA Lab. cmake/dependencies.sh uses it to test a system.
cmake_minimum_required(VERSION 4.4)
project(halab_probe LANGUAGES CXX)
list(APPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_SOURCE_DIR}/..)
include(HalabLibraries)
find_library(HALAB_CRYPT crypt REQUIRED)
if(NOT TARGET protobuf::protoc OR NOT TARGET protobuf::libprotobuf-lite)
    message(FATAL_ERROR "HA Lab needs protoc and libprotobuf-lite")
endif()
