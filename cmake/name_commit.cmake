# cmake -DSOURCES=FOLDER -DFOLDER=FOLDER -P name_commit.cmake: writes which commit SOURCES are, into commit.h and
# commit.txt of FOLDER. A clone asks git. An archive has the answer in cmake/commit.txt, where `git archive` puts it.

file(STRINGS ${SOURCES}/cmake/commit.txt commit REGEX "^[0-9a-f]+(-changed)?$")
if(EXISTS ${SOURCES}/.git) # not the repository of some folder above
    execute_process(COMMAND git -c safe.directory=${SOURCES} describe --always --abbrev=8 --exclude=* --dirty=-changed
        WORKING_DIRECTORY ${SOURCES} OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
string(REGEX REPLACE "^(........)[0-9a-f]*" "\\1" commit "${commit}")
if(commit STREQUAL "")
    set(commit unknown)
endif()
file(CONFIGURE OUTPUT ${FOLDER}/commit.h CONTENT "#pragma once\n#define HALAB_COMMIT \"${commit}\"\n")
file(CONFIGURE OUTPUT ${FOLDER}/commit.txt CONTENT "${commit}\n")
