#include "gui/kit/platform/tab_storage.h"

#include <emscripten/val.h>

// The JavaScript side of the per-tab storage is in web/page/address.js.

namespace halab::app {

QString readTabStorage(const QString& key)
{
    return QString::fromStdString(emscripten::val::global("tabStorage").call<std::string>("read", key.toStdString()));
}

bool writeTabStorage(const QString& key, const QString& text)
{
    return emscripten::val::global("tabStorage")
        .call<bool>("write", key.toStdString(), text.toStdString(), text.size() <= tabValueLengthMax);
}

} // namespace halab::app
