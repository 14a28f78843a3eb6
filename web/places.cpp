// Exports the positions of the GUI's accessible elements to JavaScript. Browser tests use them to find where to click
// (tests/web/page_test.cpp).

#include <QAccessible>
#include <QApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <emscripten/bind.h>

namespace {

/// Appends the element and its descendants to the array, if they are visible and have a name.
void add(QAccessibleInterface* one, QJsonArray& places)
{
    if (one == nullptr || !one->isValid() || one->state().invisible)
        return;
    const auto at = one->rect().center();
    if (const auto name = one->text(QAccessible::Name); !name.isEmpty() && !one->rect().isEmpty())
        places.append(
            QJsonObject{{"name", name}, {"text", one->text(QAccessible::Value)}, {"role", one->role()}, {"x", at.x()},
                {"y", at.y()}, {"disabled", bool(one->state().disabled)}, {"checked", bool(one->state().checked)}});
    for (int i = 0; i < one->childCount(); ++i)
        add(one->child(i), places);
}

/// Returns all visible, named elements as JSON: [{"name": "Silences", "x": 900, "y": 120, …}]
std::string places()
{
    QJsonArray all;
    add(QAccessible::queryAccessibleInterface(qApp), all);
    return QJsonDocument(all).toJson(QJsonDocument::Compact).toStdString();
}

} // namespace

EMSCRIPTEN_BINDINGS(places) { emscripten::function("places", &places); }
