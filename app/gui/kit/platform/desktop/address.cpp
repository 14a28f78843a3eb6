#include "gui/kit/platform/address.h"

namespace halab::app {

std::unique_ptr<AddressBar> makeAddressBar() { return nullptr; }

} // namespace halab::app
