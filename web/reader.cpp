// What web/page/reader.js calls: the windows as elements for a screen reader, and what it does to them.

#include "gui/views/accessibility/page_actions.h"
#include "gui/views/accessibility/page_news.h"

#include <QJsonDocument>

#include <emscripten/bind.h>

namespace {

using namespace halab::app;

std::string readerNews(bool isUrgent)
{
    static auto* const news = new PageNews; // it lives as long as the page
    return QJsonDocument(news->take(isUrgent)).toJson(QJsonDocument::Compact).toStdString();
}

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
    QAccessible::installUpdateHandler([](QAccessibleEvent*) {}); // Qt's own bridge hears nothing, from the start
    emscripten::function("readerNews", &readerNews);
    emscripten::function("readerPress", &readerDoes<pressElement>);
    emscripten::function("readerMenu", &readerDoes<openMenuOfElement>);
    emscripten::function("readerFocus", &readerDoes<focusElement>);
    emscripten::function("readerSelect", &readerSelect);
    emscripten::function("readerWrite", &readerWrite);
}
