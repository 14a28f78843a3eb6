# -DHALAB_PORTABLE=ON: links in those libraries whose names change from one release of Debian to the next, so that a
# package or an archive that was made on the oldest also works on the later ones. Only Qt and the system's own remain.
option(HALAB_PORTABLE "Link yaml-cpp, RE2, protobuf, snappy and xxhash statically" OFF)

# halab_link_statically(LIBRARY TARGET...): where the imported targets name LIBRARY's .so, they name its .a.
function(halab_link_statically library)
    find_library(HALAB_STATIC_${library} lib${library}.a REQUIRED)
    foreach(target ${ARGN})
        get_target_property(configurations ${target} IMPORTED_CONFIGURATIONS)
        list(TRANSFORM configurations PREPEND IMPORTED_LOCATION_ OUTPUT_VARIABLE locations)
        foreach(property IMPORTED_LOCATION ${locations} INTERFACE_LINK_LIBRARIES)
            get_target_property(value ${target} ${property})
            if(value)
                string(REGEX REPLACE "[^;]*lib${library}\\.so[^;]*" "${HALAB_STATIC_${library}}" value "${value}")
                set_target_properties(${target} PROPERTIES ${property} "${value}")
            endif()
        endforeach()
    endforeach()
endfunction()

if(HALAB_PORTABLE)
    halab_link_statically(yaml-cpp yaml-cpp)
    halab_link_statically(re2 PkgConfig::RE2)
    halab_link_statically(xxhash PkgConfig::XXHASH)
    halab_link_statically(snappy Snappy::snappy)
    halab_link_statically(protobuf-lite protobuf::libprotobuf-lite)
    foreach(package libyaml-cpp-dev libre2-dev libxxhash-dev libsnappy-dev libprotobuf-dev) # their notices go with them
        install(FILES /usr/share/doc/${package}/copyright DESTINATION ${CMAKE_INSTALL_DOCDIR}/linked
            RENAME ${package}.copyright OPTIONAL)
    endforeach()
endif()
