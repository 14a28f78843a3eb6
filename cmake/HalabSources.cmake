# Which sources belong to this build. Here alone a desktop differs from a browser's page: what a page cannot have is listed,
# and what it has instead stands in folders named `browser`.
set(halab_desktop_sources
    "/engine/host/loopback/[^/]*\\.cpp" # sockets; a page keeps the files below
    /engine/host/loopback/programs/
    "/engine/host/tls/(connection|context|openssl|pem|rsa_signature|session|words)\\.cpp" # OpenSSL
    "/engine/host/aside\\.cpp" # threads
    "/engine/base/zones\\.cpp" # Qt's time zones
    "/app/cli/(alertmanager|prometheus|receiver|run_node|startup_pages)\\.cpp" # nodes as programs of their own
    /app/gui/kit/platform/desktop/)
set(halab_shared_sources "/engine/host/loopback/(descriptor|file_disk|file_transaction)\\.cpp")

# halab_choose_sources(VARIABLE): takes out of this list of files what belongs to the other kind of build.
function(halab_choose_sources variable)
    set(chosen ${${variable}})
    if(EMSCRIPTEN)
        set(shared ${chosen})
        list(FILTER shared INCLUDE REGEX "${halab_shared_sources}")
        list(JOIN halab_desktop_sources "|" desktop)
        list(FILTER chosen EXCLUDE REGEX "${desktop}")
        list(APPEND chosen ${shared})
    else()
        list(FILTER chosen EXCLUDE REGEX "/(engine|app)/.*/browser/")
    endif()
    set(${variable} ${chosen} PARENT_SCOPE)
endfunction()
