#include "gui/kit/platform/storage.h"

#include <emscripten.h>

// clang-format off
EM_JS(void, halab_sync_storage, (), { Module.storage.sync(); });
EM_JS(void, halab_watch_other_tabs, (), { Module.storage.onArrival = _halab_files_arrived; });
EM_JS(void, halab_ask_to_keep, (), { Module.storage.askToKeep(); });
/// Subscribes to storage failures. The callback is deferred because a write can fail in the middle of a QSettings call.
EM_JS(void, halab_watch_storage, (), {
    Module.storage.watch((kind) => setTimeout(() => _halab_storage_troubled(kind)));
});
// clang-format on

namespace halab::app {

namespace {

/// Returns the stored callback for storage errors.
std::function<void(BrowserStorageError)>& watcher()
{
    static std::function<void(BrowserStorageError)> callback;
    return callback;
}

/// Returns the stored callback for changes made by other tabs.
std::function<void()>& follower()
{
    static std::function<void()> callback;
    return callback;
}

} // namespace

void syncStorage() { halab_sync_storage(); }

void watchOtherTabs(const std::function<void()>& onChanged)
{
    follower() = onChanged;
    halab_watch_other_tabs();
}

void requestPersistentStorage() { halab_ask_to_keep(); }

void setStorageErrorHandler(const std::function<void(BrowserStorageError)>& handler)
{
    watcher() = handler;
    halab_watch_storage();
}

} // namespace halab::app

/// Called from JavaScript when files written by another tab have arrived.
extern "C" EMSCRIPTEN_KEEPALIVE void halab_files_arrived() { halab::app::follower()(); }

/// Called from JavaScript when the browser storage fails. `kind` is the numeric value of the error enum.
extern "C" EMSCRIPTEN_KEEPALIVE void halab_storage_troubled(int kind)
{
    halab::app::watcher()(static_cast<halab::app::BrowserStorageError>(kind));
}
