add_custom_target(generated_sources) # all of them; the linter needs no more of a build
add_custom_target(generated_sources_of_engine)

# halab_at_once(FILE...): these are generated before anything else is built. A command that makes a part of one target
# alone waits for all libraries that the target is linked with, and the target's sources wait for the command.
function(halab_at_once)
    string(SHA1 name "${ARGN}")
    add_custom_target(generate_${name} DEPENDS ${ARGN})
    add_dependencies(generated_sources generate_${name})
    if(CMAKE_CURRENT_SOURCE_DIR STREQUAL ${CMAKE_SOURCE_DIR}/engine)
        add_dependencies(generated_sources_of_engine generate_${name})
    endif()
endfunction()

# halab_module(NAME [PCH name] [HOT regex...] [COLD regex...] [DEPENDS target...]): the folder engine/NAME as the static
# library halab_NAME. PCH names its precompiled header, by default pch_core.
#
# HOT and COLD select sources by the start of their path in the module. Simulations and log parsing spend their time in
# the HOT ones, and the preset `quick` optimises only these. Benchmarks spend little in the COLD ones, and the preset
# `install` optimises all others. "Build times" in docs/benchmarks.md says how to find both.
# The libraries follow the floors of ARCHITECTURE.md: a module links only what stands below it.
function(halab_module name)
    cmake_parse_arguments(ARG "" "PCH" "HOT;COLD;DEPENDS" ${ARGN})
    if(NOT ARG_PCH)
        set(ARG_PCH pch_core)
    endif()
    set(folder ${CMAKE_CURRENT_SOURCE_DIR}/${name})
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folder}/*.cpp)
    halab_match_sources(hot_sources sources ${folder} ${ARG_HOT})
    halab_match_sources(cold_sources sources ${folder} ${ARG_COLD})
    set(hot_pch pch_core_hot)
    if(NOT halab_fast_compile)
        set(hot_sources "")
    elseif(HALAB_INSTALL_BUILD)
        set(hot_sources ${sources})
        list(REMOVE_ITEM hot_sources ${cold_sources})
        set(hot_pch ${ARG_PCH}_hot)
    endif()
    list(REMOVE_ITEM sources ${hot_sources})
    halab_choose_sources(sources)
    halab_choose_sources(hot_sources)
    add_library(halab_${name} STATIC ${sources})
    add_library(halab::${name} ALIAS halab_${name})
    set_target_properties(halab_${name} PROPERTIES LINKER_LANGUAGE CXX)
    target_include_directories(halab_${name} PUBLIC ${CMAKE_SOURCE_DIR}/engine)
    target_link_libraries(halab_${name} PUBLIC halab_options ${ARG_DEPENDS})
    if(hot_sources)
        halab_add_hot_sources(halab_${name} ${hot_sources})
        halab_use_shared_pch(halab_${name}_hot ${hot_pch})
    endif()
    halab_use_shared_pch(halab_${name} ${ARG_PCH})
endfunction()

# halab_protobuf(TARGET FILE...): adds the messages of FILE (protobuf-lite) to TARGET.
function(halab_protobuf target)
    protobuf_generate(TARGET ${target} LANGUAGE cpp PROTOS ${ARGN}
        IMPORT_DIRS ${CMAKE_SOURCE_DIR}/engine PROTOC_OUT_DIR ${CMAKE_BINARY_DIR}/generated OUT_VAR messages)
    halab_at_once(${messages})
    target_include_directories(${target} PUBLIC ${CMAKE_BINARY_DIR}/generated)
    target_link_libraries(${target} PUBLIC protobuf::libprotobuf-lite)
    get_target_property(sources ${target} SOURCES)
    foreach(source ${sources})
        if(source MATCHES "\\.pb\\.(cc|h)$")
            set_source_files_properties(${source} PROPERTIES
                SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON
                COMPILE_OPTIONS "-w;$<$<BOOL:${HALAB_INSTALL_BUILD}>:-O2>")
        endif()
    endforeach()
endfunction()
