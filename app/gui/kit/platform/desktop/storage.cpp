#include "gui/kit/platform/storage.h"

namespace halab::app {

void syncStorage() { }

void watchOtherTabs(const std::function<void()>& /*changed*/) { }

void requestPersistentStorage() { }

void setStorageErrorHandler(const std::function<void(BrowserStorageError)>& /*told*/) { }

} // namespace halab::app
