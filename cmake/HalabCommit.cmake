# halab_name_commit(TARGET): lets TARGET include "commit.h", which defines HALAB_COMMIT. Every build checks the commit,
# and a change recompiles only the files that include the header.
function(halab_name_commit target)
    set(folder ${CMAKE_BINARY_DIR}/commit)
    add_custom_target(commit
        COMMAND ${CMAKE_COMMAND} -DSOURCES=${CMAKE_SOURCE_DIR} -DHEADER=${folder}/commit.h
            -P ${CMAKE_SOURCE_DIR}/cmake/name_commit.cmake
        BYPRODUCTS ${folder}/commit.h COMMENT "Naming the commit" VERBATIM)
    add_dependencies(${target} commit)
    add_dependencies(generated_sources commit)
    target_include_directories(${target} PRIVATE ${folder})
endfunction()
