# cmake -DSOURCES=FOLDER -DHEADER=FILE -P name_commit.cmake: writes the commit hash of SOURCES to a header.
#
# In a clone the hash comes from git, and in a source archive from cmake/commit.txt. That file is filled in by `git
# archive` (see .gitattributes), or by cpack, which runs this script before packing.

if(CPACK_HALAB_SOURCES)
    set(SOURCES ${CPACK_HALAB_SOURCES})
endif()
file(STRINGS ${SOURCES}/cmake/commit.txt commit REGEX "^[0-9a-f]+(-changed)?$")
if(EXISTS ${SOURCES}/.git) # ignore a repository in a parent directory
    execute_process(COMMAND git describe --always --abbrev=8 --exclude=* --dirty=-changed
        WORKING_DIRECTORY ${SOURCES} OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
string(REGEX REPLACE "^(........)[0-9a-f]*(.*)" "\\1\\2" commit "${commit}")
if(commit STREQUAL "")
    set(commit unknown)
endif()

if(HEADER)
    file(CONFIGURE OUTPUT ${HEADER} CONTENT "#pragma once\n#define HALAB_COMMIT \"${commit}\"\n")
elseif(EXISTS ${CPACK_TEMPORARY_DIRECTORY}/cmake/commit.txt)
    file(WRITE ${CPACK_TEMPORARY_DIRECTORY}/cmake/commit.txt "${commit}\n")
endif()
