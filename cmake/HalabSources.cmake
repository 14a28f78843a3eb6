# Selects the sources of the desktop or web build. This is the only place where the two are distinguished: desktop-only
# sources are listed here, and their web replacements are in folders named `browser`.
set(halab_desktop_sources
    "/engine/core/host/loopback/[^/]*\\.cpp" # sockets; halab_shared_sources lists the exceptions
    /engine/core/host/loopback/programs/
    "/engine/core/host/tls/(connection|context|openssl|pem|rsa_signature|session|words)\\.cpp" # OpenSSL
    "/engine/core/host/aside\\.cpp" # threads
    "/engine/core/base/zones\\.cpp" # Qt's time zones
    "/app/cli/(alertmanager|prometheus|receiver|run_node|startup_pages)\\.cpp" # nodes as standalone processes
    "/app/cli/(run\\.cpp|console/|lesson/)" # halab run, with Readline and child processes
    /app/gui/kit/platform/desktop/)
set(halab_shared_sources "/engine/core/host/loopback/(descriptor|file_[a-z]+)\\.cpp")

# halab_choose_sources(VARIABLE): removes the other platform's files from the list in VARIABLE.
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
