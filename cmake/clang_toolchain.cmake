# Toolchain file of the development presets. Selects Clang if a suitable one is installed and the user has not chosen a
# compiler with CXX. Clang compiles unoptimised code and reads precompiled headers about twice as fast as GCC.

# Debian's unversioned clang++ may be too old for GCC's C++ library.
function(halab_validate_clang result program)
    execute_process(COMMAND ${program} -dumpversion OUTPUT_VARIABLE version ERROR_QUIET)
    if(NOT version VERSION_GREATER_EQUAL 22)
        set(${result} FALSE PARENT_SCOPE)
    endif()
endfunction()

if(NOT CMAKE_CXX_COMPILER AND "$ENV{CXX}" STREQUAL "")
    find_program(HALAB_CLANG NAMES clang++-22 clang++ VALIDATOR halab_validate_clang)
    execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE halab_libgcc ERROR_QUIET)
    if(HALAB_CLANG AND halab_libgcc)
        set(CMAKE_CXX_COMPILER ${HALAB_CLANG} CACHE FILEPATH "The C++ compiler")
        # Clang looks for GCC's C++ library only below /usr, where the system may have an older one.
        cmake_path(GET halab_libgcc PARENT_PATH halab_gcc_folder)
        set(CMAKE_CXX_FLAGS_INIT --gcc-install-dir=${halab_gcc_folder})
    endif()
endif()
