# halab_at_once(FILE...): these are generated before anything else is built. A command that makes a part of one target
# alone waits for all libraries that the target is linked with, and the target's sources wait for the command.
function(halab_at_once)
    string(SHA1 name "${ARGN}")
    add_custom_target(generate_${name} DEPENDS ${ARGN})
endfunction()

# halab_module(NAME [HOT] [DEPENDS target...]): the folder engine/NAME as the static library halab_NAME.
#
# A HOT module runs for every sample, message or event of a simulation, and is optimised in the quick build, too.
# The libraries follow the floors of ARCHITECTURE.md: a module links only what stands below it.
function(halab_module name)
    cmake_parse_arguments(ARG "HOT" "" "DEPENDS" ${ARGN})
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS
        ${CMAKE_CURRENT_SOURCE_DIR}/${name}/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/${name}/*.h)
    halab_choose_sources(sources)
    if(NOT sources) # a floor that is planned but has no file yet
        add_library(halab_${name} INTERFACE)
        add_library(halab::${name} ALIAS halab_${name})
        target_link_libraries(halab_${name} INTERFACE ${ARG_DEPENDS})
        return()
    endif()
    add_library(halab_${name} STATIC ${sources})
    add_library(halab::${name} ALIAS halab_${name})
    set_target_properties(halab_${name} PROPERTIES LINKER_LANGUAGE CXX)
    target_include_directories(halab_${name} PUBLIC ${CMAKE_SOURCE_DIR}/engine)
    target_link_libraries(halab_${name} PUBLIC halab_options ${ARG_DEPENDS})
    if(ARG_HOT)
        halab_optimize(halab_${name})
        halab_use_shared_pch(halab_${name} pch_engine_hot)
    else()
        halab_use_shared_pch(halab_${name} pch_engine)
    endif()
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
                SKIP_UNITY_BUILD_INCLUSION ON COMPILE_OPTIONS "-w")
        endif()
    endforeach()
endfunction()
