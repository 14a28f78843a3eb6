#include "gui/kit/platform/own_address.h"

#include <emscripten/val.h>

namespace halab::app {

QString currentPageUrl()
{
    const auto location = emscripten::val::global("location");
    return QString::fromStdString(location["origin"].as<std::string>() + location["pathname"].as<std::string>());
}

} // namespace halab::app
