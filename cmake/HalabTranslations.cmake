# Compiles the files in resources/translations and embeds them in the program. People and models fill them in; see
# docs/translating.md.
#
# Each language has one file, such as halab_de.ts. Debian ships the Qt tools in qt6-l10n-tools. Without them the
# program still builds, but only in English.

set(halab_qt_tools ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_BINS} /usr/lib/qt6/bin
    ${Qt6_DIR}/../../../libexec ${Qt6_DIR}/../../../bin)
find_program(HALAB_LRELEASE NAMES lrelease lrelease-qt6 HINTS ${halab_qt_tools})
find_program(HALAB_LUPDATE NAMES lupdate lupdate-qt6 HINTS ${halab_qt_tools})
set(halab_translations ${CMAKE_SOURCE_DIR}/resources/translations)

# halab_add_translations(TARGET): embeds the translations as resources, such as ":/translations/halab_de.qm".
function(halab_add_translations target)
    if(NOT HALAB_LRELEASE)
        message(WARNING "There is no lrelease (package qt6-l10n-tools): the program will speak English only")
        return()
    endif()
    set(folder ${CMAKE_BINARY_DIR}/translations)
    file(MAKE_DIRECTORY ${folder})
    file(GLOB sources CONFIGURE_DEPENDS ${halab_translations}/halab_*.ts)
    foreach(source ${sources})
        string(REGEX REPLACE ".*/halab_(.*)\\.ts" "\\1" language ${source})
        set(result ${folder}/halab_${language}.qm)
        add_custom_command(OUTPUT ${result} COMMAND ${HALAB_LRELEASE} -silent ${source} -qm ${result}
            DEPENDS ${source} COMMENT "Translations: ${language}" VERBATIM)
        list(APPEND compiled ${result})
    endforeach()
    qt_add_resources(${target} translations BASE ${folder} PREFIX /translations FILES ${compiled})
endfunction()

# The `translations` target updates all .ts files from the sources: it keeps existing translations, adds new strings as
# unfinished and removes obsolete ones. The English file holds only plural forms.
if(HALAB_LUPDATE)
    # All of app/ and engine/. lupdate follows includes into the folders that it is given. If it found base/i18n.h that way,
    # it would put the engine's texts into the context "halab::I18n", and the program asks for "I18n". So engine/core/base is
    # given file by file.
    file(GLOB engine RELATIVE ${CMAKE_SOURCE_DIR} CONFIGURE_DEPENDS
        ${CMAKE_SOURCE_DIR}/engine/*/* ${CMAKE_SOURCE_DIR}/engine/core/base/*)
    list(FILTER engine EXCLUDE REGEX "^engine/core/base$|README")
    set(update ${HALAB_LUPDATE} -silent -extensions cpp,h -tr-function-alias tr+=trNoop -locations none -no-obsolete
        app ${engine} -I app)
    file(GLOB languages CONFIGURE_DEPENDS ${halab_translations}/halab_*.ts)
    list(REMOVE_ITEM languages ${halab_translations}/halab_en.ts)
    add_custom_target(translations
        COMMAND ${update} -ts ${languages}
        COMMAND ${update} -pluralonly -ts ${halab_translations}/halab_en.ts
        WORKING_DIRECTORY ${CMAKE_SOURCE_DIR} COMMENT "Reading the program's texts" VERBATIM)
endif()
