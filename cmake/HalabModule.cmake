# The parts of the engine, from the lowest to the highest. Each is an include root, in engine/ and in tests/.
set(halab_parts core servers labs deployments)
list(TRANSFORM halab_parts PREPEND ${CMAKE_SOURCE_DIR}/engine/ OUTPUT_VARIABLE halab_engine_roots)
list(TRANSFORM halab_parts PREPEND ${CMAKE_SOURCE_DIR}/tests/ OUTPUT_VARIABLE halab_test_roots)
list(PREPEND halab_test_roots ${CMAKE_SOURCE_DIR}/tests)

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

# halab_verify_part_order(PART MODULE DEPENDENCY...): fails if a dependency is a module of a higher part, or has not
# been declared yet.
function(halab_verify_part_order part module)
    list(FIND halab_parts ${part} position)
    list(FILTER ARGN INCLUDE REGEX "^halab::")
    foreach(dependency ${ARGN})
        if(NOT TARGET ${dependency})
            message(FATAL_ERROR "${part}/${module} depends on ${dependency}, which is not a lower module")
        endif()
        get_target_property(other_part ${dependency} HALAB_PART)
        list(FIND halab_parts ${other_part} other_position)
        if(other_position GREATER position)
            message(FATAL_ERROR "${part}/${module} depends on ${dependency}, which is in the higher part ${other_part}")
        endif()
    endforeach()
endfunction()

# halab_module(PART/NAME [PCH name] [HOT regex...] [COLD regex...] [DEPENDS target...]): the folder engine/PART/NAME as
# the static library halab_NAME. PCH names its precompiled header, by default pch_core.
#
# HOT and COLD select sources by the start of their path in the module. Simulations and log parsing spend their time in
# the HOT ones, and the preset `quick` optimises only these. Benchmarks spend little in the COLD ones, and the preset
# `install` optimises all others. "Build times" in docs/benchmarks.md says how to find both.
#
# A module may depend only on its own part and lower ones. Its include roots come from these dependencies, so a header
# of a higher part is not found.
function(halab_module path)
    cmake_path(GET path PARENT_PATH part)
    cmake_path(GET path FILENAME name)
    cmake_parse_arguments(ARG "" "PCH" "HOT;COLD;DEPENDS" ${ARGN})
    halab_verify_part_order(${part} ${name} ${ARG_DEPENDS})
    if(NOT ARG_PCH)
        set(ARG_PCH pch_core)
    endif()
    set(folder ${CMAKE_CURRENT_SOURCE_DIR}/${path})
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
    set_target_properties(halab_${name} PROPERTIES LINKER_LANGUAGE CXX HALAB_PART ${part})
    target_include_directories(halab_${name} PUBLIC ${CMAKE_CURRENT_SOURCE_DIR}/${part})
    target_link_libraries(halab_${name} PUBLIC halab_options ${ARG_DEPENDS})
    if(hot_sources)
        halab_add_hot_sources(halab_${name} ${hot_sources})
        halab_use_shared_pch(halab_${name}_hot ${hot_pch})
    endif()
    halab_use_shared_pch(halab_${name} ${ARG_PCH})
endfunction()

# halab_protobuf(TARGET FILE): adds the messages of FILE (protobuf-lite) to TARGET. The path starts at TARGET's part, and
# so does that of the generated header. protobuf_generate() cannot do that: its paths start at the calling folder.
function(halab_protobuf target file)
    get_target_property(part ${target} HALAB_PART)
    set(root ${CMAKE_SOURCE_DIR}/engine/${part})
    set(output ${CMAKE_BINARY_DIR}/generated)
    cmake_path(REMOVE_EXTENSION file OUTPUT_VARIABLE stem)
    set(messages ${output}/${stem}.pb.h ${output}/${stem}.pb.cc)
    file(MAKE_DIRECTORY ${output})
    add_custom_command(OUTPUT ${messages}
        COMMAND protobuf::protoc --cpp_out=${output} --proto_path=${root} ${root}/${file}
        DEPENDS ${root}/${file} protobuf::protoc
        VERBATIM)
    halab_at_once(${messages})
    target_sources(${target} PRIVATE ${messages})
    target_include_directories(${target} PUBLIC ${output})
    target_link_libraries(${target} PUBLIC protobuf::libprotobuf-lite)
    set_source_files_properties(${messages} PROPERTIES
        SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON
        COMPILE_OPTIONS "-w;$<$<BOOL:${HALAB_INSTALL_BUILD}>:-O2>")
endfunction()
