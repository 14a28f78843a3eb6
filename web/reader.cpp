// JavaScript bindings for web/page/reader.js. They expose the windows as elements for a screen reader, and forward the
// screen reader's actions to the GUI.

#include "gui/views/accessibility/page_actions.h"
#include "gui/views/accessibility/screen_reader_bridge.h"

#include <QJsonDocument>

#include <emscripten/bind.h>

namespace {

using namespace halab::app;

/// Returns the changes to the accessible elements since the last call, as JSON.
std::string takeReaderUpdates(bool isUrgent)
{
    static auto* const updates = new ScreenReaderBridge; // Never deleted, because it lives as long as the page.
    return QJsonDocument(updates->takeUpdates(isUrgent)).toJson(QJsonDocument::Compact).toStdString();
}

/// Calls `Action` for the element `id`.
template <void (*Action)(const QString&)> void invokeElementAction(const std::string& id)
{
    Action(QString::fromStdString(id));
}

void readerSelect(const std::string& id, int anchor, int caret)
{
    selectInElement(QString::fromStdString(id), anchor, caret);
}

void readerWrite(const std::string& id, const std::string& text, int caret)
{
    setElementText(QString::fromStdString(id), QString::fromStdString(text), caret);
}

} // namespace

EMSCRIPTEN_BINDINGS(reader)
{
    // Disables Qt's own accessibility bridge from the start.
    QAccessible::installUpdateHandler([](QAccessibleEvent*) {});
    emscripten::function("readerNews", &takeReaderUpdates);
    emscripten::function("readerPress", &invokeElementAction<pressElement>);
    emscripten::function("readerMenu", &invokeElementAction<openMenuOfElement>);
    emscripten::function("readerFocus", &invokeElementAction<focusElement>);
    emscripten::function("readerSelect", &readerSelect);
    emscripten::function("readerWrite", &readerWrite);
}
