# cmake -DSOURCES=FOLDER -DHEADER=FILE -P name_commit.cmake: writes which commit SOURCES are into a header.
#
# A clone asks git. An archive of the sources has the answer in cmake/commit.txt. `git archive` puts it there
# (.gitattributes), and so does cpack, which runs this script before it packs.

if(CPACK_HALAB_SOURCES)
    set(SOURCES ${CPACK_HALAB_SOURCES})
endif()
file(STRINGS ${SOURCES}/cmake/commit.txt commit REGEX "^[0-9a-f]+(-changed)?$")
if(EXISTS ${SOURCES}/.git) # not the repository of some folder above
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
