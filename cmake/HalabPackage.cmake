# cpack --config build/release/CPackConfig.cmake: creates a Debian package and an archive of the same files.
# cpack --config build/release/CPackSourceConfig.cmake: creates a source archive in which run.sh and install.sh work.
#
# Build the `product` target first. release.sh creates all three, and bundles the libraries into the binary archive.

set(CPACK_PACKAGE_NAME halab)
set(CPACK_PACKAGE_VENDOR "HA Lab maintainers")
set(HALAB_MAINTAINER "" CACHE STRING "The package's contact, as 'Name <address>'. Default: the committer of HEAD")
set(CPACK_PACKAGE_CONTACT "${HALAB_MAINTAINER}")
if(NOT CPACK_PACKAGE_CONTACT AND EXISTS ${CMAKE_SOURCE_DIR}/.git)
    execute_process(COMMAND git log -1 "--format=%cn <%ce>" WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}
        OUTPUT_VARIABLE CPACK_PACKAGE_CONTACT OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
endif()
if(NOT CPACK_PACKAGE_CONTACT) # a source archive has no commits
    set(CPACK_PACKAGE_CONTACT "${CPACK_PACKAGE_VENDOR}")
endif()
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "learn how Prometheus and Alertmanager stay available")
set(CPACK_PACKAGE_DESCRIPTION "HA Lab runs Prometheus servers and a cluster of Alertmanagers inside its
own process, over real sockets on this machine, and lets you stop them, cut
them off and silence them. Exercises check themselves, and every decision of
every node is explained.
.
The nodes speak the real protocols and also run one by one, as servers with
the flags of the originals.")
set(CPACK_VERBATIM_VARIABLES ON)
set(CPACK_STRIP_FILES ON)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS ${CMAKE_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS})
set(CPACK_GENERATOR DEB TGZ)
string(TOLOWER "halab-${PROJECT_VERSION}-${CMAKE_SYSTEM_NAME}-${CMAKE_SYSTEM_PROCESSOR}" CPACK_PACKAGE_FILE_NAME)

set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION education)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON) # detects library dependencies; Qt's package includes the X11 plugin
set(CPACK_DEBIAN_PACKAGE_DEPENDS "fonts-inter, fonts-dejavu-core, tzdata, ca-certificates")
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "qt6-wayland, qt6-translations-l10n")
configure_file(resources/changelog.in ${CMAKE_BINARY_DIR}/changelog @ONLY)
execute_process(COMMAND gzip -9nkf ${CMAKE_BINARY_DIR}/changelog COMMAND_ERROR_IS_FATAL ANY)
install(FILES ${CMAKE_BINARY_DIR}/changelog.gz DESTINATION ${CMAKE_INSTALL_DOCDIR})

set(CPACK_SOURCE_GENERATOR TGZ)
set(CPACK_SOURCE_PACKAGE_FILE_NAME halab-${PROJECT_VERSION})
set(CPACK_SOURCE_IGNORE_FILES "/\\.git(/|$)" "/\\.cache/" "/\\.vscode/" "/\\.idea/" "\\.user$")
foreach(folder build data) # top-level folders only
    string(REGEX REPLACE "([][+.*()^$?|\\\\])" "\\\\\\1" top "${CMAKE_SOURCE_DIR}")
    list(APPEND CPACK_SOURCE_IGNORE_FILES "^${top}/${folder}/")
endforeach()
set(CPACK_HALAB_SOURCES ${CMAKE_SOURCE_DIR})
set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_SOURCE_DIR}/cmake/name_commit.cmake)
include(CPack)
