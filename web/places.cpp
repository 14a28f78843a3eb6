// Exports the positions of the GUI's accessible elements to JavaScript. Browser tests use them to find where to click
// (tests/web/page_test.cpp).

#include <QAccessible>
#include <QApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QWidget>

#include <emscripten/bind.h>

namespace {

/// Appends the element and its descendants to the array, if they are visible and have a name.
void collectElements(QAccessibleInterface* element, QJsonArray& elements)
{
    if (element == nullptr || !element->isValid() || element->state().invisible)
        return;
    const auto center = element->rect().center();
    if (const auto name = element->text(QAccessible::Name); !name.isEmpty() && !element->rect().isEmpty())
        elements.append(QJsonObject{{"name", name}, {"text", element->text(QAccessible::Value)},
            {"role", element->role()}, {"x", center.x()}, {"y", center.y()},
            {"disabled", bool(element->state().disabled)}, {"checked", bool(element->state().checked)}});
    for (int i = 0; i < element->childCount(); ++i)
        collectElements(element->child(i), elements);
}

/// Returns all visible, named elements as JSON: [{"name": "Silences", "x": 900, "y": 120, …}]
std::string places()
{
    QJsonArray elements;
    collectElements(QAccessible::queryAccessibleInterface(qApp), elements);
    if (auto* popup = QApplication::activePopupWidget()) // the application does not list it
        collectElements(QAccessible::queryAccessibleInterface(popup), elements);
    return QJsonDocument(elements).toJson(QJsonDocument::Compact).toStdString();
}

} // namespace

EMSCRIPTEN_BINDINGS(places) { emscripten::function("places", &places); }
