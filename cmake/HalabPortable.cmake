# -DHALAB_PORTABLE=ON statically links the libraries whose sonames change between Debian releases, so that a package or
# archive built on the oldest release also runs on later ones. Only Qt and the system libraries stay dynamic.
option(HALAB_PORTABLE "Link the C++ library, yaml-cpp, RE2, protobuf, snappy, libzip, qrcodegen and xxhash statically" OFF)

# halab_link_statically(LIBRARY TARGET...): replaces LIBRARY's .so with its .a in the imported targets.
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
    # The systems that run the release have an older C++ library, and a libgcc_s that lacks some of the arithmetic
    # functions that ours calls. These come from libgcc.a. -static-libgcc would also add a second unwinder beside the
    # one that Qt uses, so that an exception from Qt would abort the program.
    add_link_options(-static-libstdc++)
    string(APPEND CMAKE_CXX_STANDARD_LIBRARIES " -l:libstdc++.a -lgcc")
    halab_link_statically(yaml-cpp yaml-cpp)
    halab_link_statically(re2 PkgConfig::RE2)
    halab_link_statically(xxhash PkgConfig::XXHASH)
    halab_link_statically(snappy Snappy::snappy)
    halab_link_statically(protobuf-lite protobuf::libprotobuf-lite)
    if(QRCODEGEN_FOUND)
        halab_link_statically(qrcodegencpp PkgConfig::QRCODEGEN)
    endif()
    # Ship their licences.
    foreach(package libyaml-cpp-dev libre2-dev libxxhash-dev libsnappy-dev libprotobuf-dev libqrcodegencpp-dev)
        install(FILES /usr/share/doc/${package}/copyright DESTINATION ${CMAKE_INSTALL_DOCDIR}/linked
            RENAME ${package}.copyright OPTIONAL)
    endforeach()

    set(libzip ${CMAKE_BINARY_DIR}/libzip)
    if(NOT EXISTS ${libzip}/lib/libzip.a)
        execute_process(COMMAND ${CMAKE_CURRENT_LIST_DIR}/static_libzip.sh ${libzip} COMMAND_ERROR_IS_FATAL ANY)
    endif()
    set_target_properties(PkgConfig::ZIP PROPERTIES
        INTERFACE_INCLUDE_DIRECTORIES ${libzip}/include INTERFACE_LINK_LIBRARIES "${libzip}/lib/libzip.a;ZLIB::ZLIB")
    install(FILES ${libzip}/sources/libzip/LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR}/linked RENAME libzip.copyright)
endif()
