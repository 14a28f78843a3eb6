# Install rules for `cmake --install` and for the packages (HalabPackage.cmake).
#
# An installation is relocatable: the executables find the labs relative to their own path (HALAB_DATA_FROM_PROGRAMS in
# app/CMakeLists.txt).

set(HALAB_PAGE ${CMAKE_SOURCE_DIR}/build/web/page CACHE PATH "The page for browsers (web/build.sh), installed if it is there")
set(HALAB_RELEASED 2027-01-10) # release date, repeated below in Debian's changelog format
set(HALAB_RELEASED_LONG "Sun, 10 Jan 2027")
set(share ${CMAKE_INSTALL_DATAROOTDIR})
set(data ${CMAKE_INSTALL_DATADIR}/halab)
set(doc ${CMAKE_INSTALL_DOCDIR})
set(halab_id io.github.halab.HALab)
set(desktop ${CMAKE_SOURCE_DIR}/resources/desktop)
set(CMAKE_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS # independent of the umask, so that other users can run HA Lab
    OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE WORLD_READ WORLD_EXECUTE)

# The `product` target builds everything that is installed, and no tests.
file(GLOB manual_texts CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/manual/*.roff)
add_custom_command(OUTPUT ${CMAKE_BINARY_DIR}/man1/halab.1.gz
    COMMAND ${CMAKE_COMMAND} -DBIN=${CMAKE_BINARY_DIR}/bin -DTEXTS=${CMAKE_SOURCE_DIR}/resources/manual
        -DOUT=${CMAKE_BINARY_DIR}/man1 -DDATE=${HALAB_RELEASED} -P ${CMAKE_SOURCE_DIR}/cmake/manual_pages.cmake
    DEPENDS halab halab-window ${manual_texts} ${CMAKE_SOURCE_DIR}/cmake/manual_pages.cmake
    COMMENT "Writing the manual pages" VERBATIM)
add_custom_target(product ALL DEPENDS ${CMAKE_BINARY_DIR}/man1/halab.1.gz)

set_target_properties(halab halab-window PROPERTIES INSTALL_RPATH "${halab_install_rpath}")
install(TARGETS halab halab-window RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
install(DIRECTORY labs conf DESTINATION ${data})
install(DIRECTORY ${HALAB_PAGE}/ DESTINATION ${data}/web OPTIONAL)
install(CODE "if(NOT EXISTS [[${HALAB_PAGE}/index.html]])
    message(NOTICE [[Without the page for browsers: students need HA Lab itself to join a class. web/build.sh makes the page.]])
endif()")
install(FILES resources/halab-lab.schema.json DESTINATION ${data})
install(DIRECTORY ${CMAKE_BINARY_DIR}/man1 DESTINATION ${CMAKE_INSTALL_MANDIR} FILES_MATCHING PATTERN "*.1.gz")

install(FILES ${desktop}/${halab_id}.desktop DESTINATION ${share}/applications)
configure_file(${desktop}/${halab_id}.metainfo.xml.in ${CMAKE_BINARY_DIR}/${halab_id}.metainfo.xml @ONLY)
install(FILES ${CMAKE_BINARY_DIR}/${halab_id}.metainfo.xml DESTINATION ${share}/metainfo)
install(FILES ${desktop}/${halab_id}.svg DESTINATION ${share}/icons/hicolor/scalable/apps)
foreach(size 16 32 48 128 256) # generated from the SVG: rsvg-convert -w SIZE -o icons/SIZE.png
    install(FILES ${desktop}/icons/${size}.png DESTINATION ${share}/icons/hicolor/${size}x${size}/apps RENAME ${halab_id}.png)
endforeach()

install(FILES resources/completion/halab.bash DESTINATION ${share}/bash-completion/completions RENAME halab)
install(FILES resources/completion/halab.fish DESTINATION ${share}/fish/vendor_completions.d)
# zsh searches site-functions under /usr/local. Debian's zsh searches vendor-completions under /usr.
foreach(folder site-functions vendor-completions)
    install(FILES resources/completion/_halab DESTINATION ${share}/zsh/${folder})
endforeach()

# The documentation keeps its directory layout so that relative links work. The Help menu has its own copy, because
# minimal systems leave out everything below share/doc.
install(FILES resources/copyright DESTINATION ${doc})
foreach(manual ${doc} ${data}/manual)
    install(FILES README.md CHANGELOG.md ARCHITECTURE.md CONTRIBUTING.md LICENSE DESTINATION ${manual})
    install(DIRECTORY docs DESTINATION ${manual} OPTIONAL)
    list(TRANSFORM halab_parts PREPEND engine/ OUTPUT_VARIABLE part_folders)
    foreach(folder app ${part_folders} tests tests/benchmarks)
        install(FILES ${folder}/README.md DESTINATION ${manual}/${folder})
    endforeach()
    install(FILES labs/course.yaml DESTINATION ${manual}/labs)
    foreach(lab drained-together fewest-lines page-twice silence-sync)
        install(FILES labs/${lab}/lab.yaml DESTINATION ${manual}/labs/${lab})
    endforeach()
endforeach()
