// JavaScript bindings for web/page/reader.js. They expose the windows as elements for a screen reader, and forward its
// actions.

#include "gui/views/accessibility/page_actions.h"
#include "gui/views/accessibility/page_news.h"

#include <QJsonDocument>

#include <emscripten/bind.h>

namespace {

using namespace halab::app;

/// Returns the changes to the accessible elements since the last call, as JSON.
std::string readerNews(bool isUrgent)
{
    static auto* const news = new PageNews; // Never deleted, because it lives as long as the page.
    return QJsonDocument(news->take(isUrgent)).toJson(QJsonDocument::Compact).toStdString();
}

/// Calls `Action` for the element `id`.
template <void (*Action)(const QString&)> void readerDoes(const std::string& id) { Action(QString::fromStdString(id)); }

void readerSelect(const std::string& id, int anchor, int caret)
{
    selectInElement(QString::fromStdString(id), anchor, caret);
}

void readerWrite(const std::string& id, const std::string& text, int caret)
{
    writeInElement(QString::fromStdString(id), QString::fromStdString(text), caret);
}

} // namespace

EMSCRIPTEN_BINDINGS(reader)
{
    // Disables Qt's own accessibility bridge from the start.
    QAccessible::installUpdateHandler([](QAccessibleEvent*) {});
    emscripten::function("readerNews", &readerNews);
    emscripten::function("readerPress", &readerDoes<pressElement>);
    emscripten::function("readerMenu", &readerDoes<openMenuOfElement>);
    emscripten::function("readerFocus", &readerDoes<focusElement>);
    emscripten::function("readerSelect", &readerSelect);
    emscripten::function("readerWrite", &readerWrite);
}
