#include "gui/kit/platform/tab_storage.h"

#include <emscripten/val.h>

// web/page/address.js has the other end.

namespace halab::app {

QString keptInTab(const QString& key)
{
    return QString::fromStdString(emscripten::val::global("tabStorage").call<std::string>("read", key.toStdString()));
}

bool keepInTab(const QString& key, const QString& text)
{
    return emscripten::val::global("tabStorage")
        .call<bool>("write", key.toStdString(), text.toStdString(), text.size() <= keptInTabMax);
}

} // namespace halab::app
