# halab_moc(VARIABLE FOLDER): the next target of the caller has Qt's classes in the files that VARIABLE lists. CMake's
# AUTOMOC reads them, except in the quick build. That puts what moc makes of each file behind it in the list:
#
#   x.h          moc_x.cpp; empty for a header without Q_OBJECT
#   x_test.cpp   x_test.moc, which that file includes itself, from FOLDER
#
# Here moc reads no other header, which takes a tenth of the time, and a unity build compiles
# what it makes of a class beside that class, whose headers are there already. Other builds compile it as one piece.
function(halab_moc variable folder)
    if(NOT HALAB_QUICK_BUILD)
        set(CMAKE_AUTOMOC ON PARENT_SCOPE)
        return()
    endif()
    file(MAKE_DIRECTORY ${folder})
    foreach(file ${${variable}})
        list(APPEND all ${file})
        cmake_path(GET file STEM LAST_ONLY name)
        if(file MATCHES "\\.h$")
            file(RELATIVE_PATH path ${CMAKE_CURRENT_SOURCE_DIR} ${file})
            string(MAKE_C_IDENTIFIER ${path} name)
            set(result ${folder}/moc_${name}.cpp)
            set(include -f${file})
            list(APPEND pieces ${result})
        elseif(file MATCHES "_test\\.cpp$")
            set(result ${folder}/${name}.moc)
            set(include -i)
        else()
            continue()
        endif()
        add_custom_command(OUTPUT ${result} COMMAND Qt6::moc --no-notes ${include} ${file} -o ${result}
            DEPENDS ${file} COMMENT "Reading the classes of ${name}" VERBATIM)
        list(APPEND all ${result})
        list(APPEND results ${result})
    endforeach()
    halab_at_once(${results})
    if(pieces AND NOT CMAKE_UNITY_BUILD)
        set_source_files_properties(${pieces} PROPERTIES HEADER_FILE_ONLY ON)
        list(TRANSFORM pieces REPLACE "(.+)" "#include \"\\1\"\n")
        string(CONCAT text ${pieces})
        file(CONFIGURE OUTPUT ${folder}/mocs.cpp CONTENT "${text}")
        list(APPEND all ${folder}/mocs.cpp)
    endif()
    set(${variable} ${all} PARENT_SCOPE)
endfunction()
