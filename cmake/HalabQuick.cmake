# The tools and settings that shorten a build (-DHALAB_QUICK_BUILD=ON). The functions of this file do nothing in other
# builds. "Build times" in docs/benchmarks.md has the measurements behind them.

set(halab_fast_compile OFF)
if(HALAB_QUICK_BUILD AND (NOT EMSCRIPTEN OR HALAB_QUICK_PAGE))
    set(halab_fast_compile ON)
endif()

# halab_optimize(TARGET): compiles a target with optimisation, while the rest of the build uses -O0.
function(halab_optimize target)
    if(NOT halab_fast_compile OR CMAKE_BUILD_TYPE STREQUAL "Debug")
        return()
    endif()
    if(HALAB_INSTALL_BUILD)
        target_compile_options(${target} PRIVATE -O2)
        return()
    endif()
    target_compile_options(${target} PRIVATE -O1)
    if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang") # less inlining and the instruction selector of -O0 save a third
        target_compile_options(${target} PRIVATE "SHELL:-mllvm -inline-threshold=25" "SHELL:-mllvm -inlinehint-threshold=25"
            $<$<NOT:$<PLATFORM_ID:Emscripten>>:SHELL:-mllvm -fast-isel>)
    endif()
endfunction()

# halab_match_sources(RESULT SOURCES FOLDER REGEX...): sets RESULT to the .cpp files in the list variable SOURCES whose
# path in FOLDER starts with a match. Fails if a REGEX matches none. Works in every build.
function(halab_match_sources result sources_variable folder)
    set(paths "")
    foreach(file ${${sources_variable}})
        cmake_path(RELATIVE_PATH file BASE_DIRECTORY ${folder})
        list(APPEND paths ${file})
    endforeach()
    list(FILTER paths INCLUDE REGEX "\\.cpp$")
    set(all_matches "")
    foreach(regex ${ARGN})
        set(matches ${paths})
        list(FILTER matches INCLUDE REGEX "^(${regex})")
        if(NOT matches)
            message(FATAL_ERROR "No source in ${folder} matches ${regex}")
        endif()
        list(APPEND all_matches ${matches})
    endforeach()
    list(TRANSFORM all_matches PREPEND ${folder}/)
    list(REMOVE_DUPLICATES all_matches)
    set(${result} "${all_matches}" PARENT_SCOPE)
endfunction()

# halab_copy_link_libraries(FROM TO): a generator expression would also copy the private dependencies of these libraries.
function(halab_copy_link_libraries from to)
    get_target_property(libraries ${from} LINK_LIBRARIES)
    target_link_libraries(${to} PRIVATE ${libraries})
endfunction()

# halab_add_hot_sources(TARGET FILE...): adds optimised sources to a static library, as the object library TARGET_hot.
function(halab_add_hot_sources target)
    set(hot ${target}_hot)
    add_library(${hot} OBJECT ${ARGN})
    target_include_directories(${hot} PRIVATE $<TARGET_PROPERTY:${target},INCLUDE_DIRECTORIES>)
    cmake_language(EVAL CODE "cmake_language(DEFER CALL halab_copy_link_libraries ${target} ${hot})")
    add_dependencies(${hot} generated_sources_of_engine)
    halab_optimize(${hot})
    target_sources(${target} PRIVATE $<TARGET_OBJECTS:${hot}>)
    # The linker keeps the first copy of each template instantiation. Link options precede the other object files, so
    # unoptimised code also calls the optimised copy.
    target_link_options(${target} INTERFACE $<TARGET_OBJECTS:${hot}>)
endfunction()

# halab_precompile(TARGET HEADER...): gives TARGET a precompiled header of its own. Paths start at the project's root.
function(halab_precompile target)
    if(halab_fast_compile)
        list(TRANSFORM ARGN PREPEND ${CMAKE_SOURCE_DIR}/)
        target_precompile_headers(${target} PRIVATE ${ARGN})
    endif()
endfunction()

# halab_add_shared_pch(NAME HEADERS file... DEPENDS library...): a precompiled header for several targets that use these
# libraries. The headers may include those of the engine.
function(halab_add_shared_pch name)
    cmake_parse_arguments(ARG "" "" "HEADERS;DEPENDS" ${ARGN})
    if(halab_fast_compile)
        file(CONFIGURE OUTPUT ${name}.cpp CONTENT "")
        add_library(${name} STATIC EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/${name}.cpp)
        target_include_directories(${name} PRIVATE ${halab_engine_roots} ${halab_test_roots}
            ${CMAKE_BINARY_DIR}/generated)
        target_link_libraries(${name} PRIVATE halab_options ${ARG_DEPENDS})
        add_dependencies(${name} generated_sources_of_engine)
        halab_precompile(${name} ${ARG_HEADERS})
    endif()
endfunction()

# halab_use_shared_pch(TARGET NAME): TARGET must have the same optimisation level as the precompiled header NAME.
function(halab_use_shared_pch target name)
    if(halab_fast_compile AND NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
        target_precompile_headers(${target} REUSE_FROM ${name})
    endif()
endfunction()

if(NOT halab_fast_compile)
    return()
endif()

if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    # Clang rejects a precompiled header whose -pthread differs from the source's, and ccache needs one without timestamps.
    target_compile_options(halab_options INTERFACE
        $<$<NOT:$<PLATFORM_ID:Emscripten>>:-pthread> "SHELL:-Xclang -fno-pch-timestamp")
else() # GCC cannot share a precompiled header between targets with different definitions
    set(CMAKE_DISABLE_PRECOMPILE_HEADERS ON)
endif()

# Huge pages speed up the compiler's heap. In depend mode, ccache hashes the files that the compiler has read instead of
# running the preprocessor first.
set(CMAKE_CXX_COMPILER_LAUNCHER env GLIBC_TUNABLES=glibc.malloc.hugetlb=1 CCACHE_DEPEND=1
    CCACHE_SLOPPINESS=pch_defines,time_macros)
if(EMSCRIPTEN) # calls ccache itself, and has its own archiver and linker
    return()
endif()
find_program(HALAB_CCACHE ccache)
if(HALAB_CCACHE)
    list(APPEND CMAKE_CXX_COMPILER_LAUNCHER ${HALAB_CCACHE})
endif()

# Thin archives refer to their object files instead of copying them.
set(CMAKE_CXX_ARCHIVE_CREATE "<CMAKE_AR> qcs --thin <TARGET> <OBJECTS>")
set(CMAKE_CXX_ARCHIVE_FINISH "")

find_program(HALAB_MOLD mold)
if(HALAB_MOLD)
    set(CMAKE_LINKER_TYPE MOLD)
endif()
