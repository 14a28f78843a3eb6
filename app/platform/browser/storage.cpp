#include "platform/storage.h"

#include <emscripten.h>

/// The page has mounted IDBFS at the home folder, and has read it before the program began. One round at a time: those
/// that are asked for meanwhile become one more.
// clang-format off
EM_JS(void, halab_sync_storage, (), {
    const state = Module.halabStorage = Module.halabStorage || {busy : false, again : false};
    if (state.busy) {
        state.again = true;
        return;
    }
    state.busy = true;
    FS.syncfs(false, (error) => {
        state.busy = false;
        if (error)
            console.error("HA Lab could not keep its files:", error);
        if (state.again) {
            state.again = false;
            _halab_storage_changed();
        }
    });
});
// clang-format on

extern "C" EMSCRIPTEN_KEEPALIVE void halab_storage_changed() { halab_sync_storage(); }

namespace halab::app {

void syncStorage() { halab_sync_storage(); }

} // namespace halab::app
