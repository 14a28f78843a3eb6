#include "gui/kit/platform/storage.h"

namespace halab::app {

void syncStorage() { }

void watchOtherTabs(const std::function<void()>& /*onChanged*/) { }

void requestPersistentStorage() { }

void setStorageErrorHandler(const std::function<void(BrowserStorageError)>& /*handler*/) { }

} // namespace halab::app
