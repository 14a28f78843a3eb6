# cmake -DBIN=folder -DTEXTS=resources/manual -DOUT=folder -DDATE=2026-01-31 -P manual_pages.cmake
#
# Generates halab(1) and a man page for each subcommand. The programs print their own flags (--help-man). The other
# sections (exit codes, files, examples) come from TEXTS, one file per page.
set(ENV{XDG_CONFIG_HOME} ${OUT}/none) # keep the user's saved settings out of the documented defaults
file(REMOVE_RECURSE ${OUT})

function(print_page out)
    execute_process(COMMAND ${ARGN} --help-man OUTPUT_VARIABLE text COMMAND_ERROR_IS_FATAL ANY)
    string(REPLACE " 1 \"\" " " 1 \"${DATE}\" " text "${text}")
    string(REPLACE ".SH NAME" ".ad l\n.SH NAME" text "${text}") # left-align: long words leave gaps in justified text
    set(${out} "${text}" PARENT_SCOPE)
endfunction()

function(write_page name text)
    if(EXISTS ${TEXTS}/${name}.roff)
        file(READ ${TEXTS}/${name}.roff extra_sections)
    endif()
    file(WRITE ${OUT}/${name}.1 "${text}${extra_sections}")
    execute_process(COMMAND gzip -9n ${OUT}/${name}.1 COMMAND_ERROR_IS_FATAL ANY)
endfunction()

print_page(main ${BIN}/halab-window)
string(APPEND main ".SH COMMANDS\n.B halab\n\\fIcommand\\fR [\\fIflags\\fR]\n.PP\nEach command has its own page.\n")
execute_process(COMMAND ${BIN}/halab help --all OUTPUT_VARIABLE help COMMAND_ERROR_IS_FATAL ANY)
string(REGEX MATCHALL "\n  [a-z]+" commands "${help}")
foreach(command ${commands})
    string(STRIP ${command} command)
    string(REGEX MATCH "\n  ${command} +([^\n]+)" summary "${help}")
    string(REPLACE "'" "\\(aq" summary "${CMAKE_MATCH_1}")
    print_page(text ${BIN}/halab ${command})
    string(REGEX MATCH "\\.SH NAME\n([^ ]+) " name "${text}") # halab-test-rules is the page of `test`
    string(APPEND main ".TP\n.BR ${CMAKE_MATCH_1} (1)\n${summary}\n")
    string(REPLACE "\\-" "-" name ${CMAKE_MATCH_1})
    write_page(${name} "${text}")
endforeach()
print_page(text ${BIN}/halab test notifications)
write_page(halab-test-notifications "${text}")
string(APPEND main ".TP\n.BR halab\\-test\\-notifications (1)\nrun unit tests for routes and notifications\n")
write_page(halab "${main}")
write_page(halab-window ".so man1/halab.1\n")
