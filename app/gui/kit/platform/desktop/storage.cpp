#include "gui/kit/platform/storage.h"

namespace halab::app {

void syncStorage() { }

void watchOtherTabs(const std::function<void()>& /*changed*/) { }

void askForLastingStorage() { }

void watchStorage(const std::function<void(StorageTrouble)>& /*told*/) { }

} // namespace halab::app
