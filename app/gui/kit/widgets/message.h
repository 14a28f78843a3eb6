#pragma once

#include <QList>
#include <QString>

#include <functional>

class QWidget;

namespace halab::app {

/// A sentence that has to be read before one goes on.
void tell(QWidget* parent, const QString& text);

/// Asks before something is lost: `what` in a few words, `about` says what it costs, `yes` is the button that does it.
/// The keyboard begins at the other one.
void ask(QWidget* parent, const QString& what, const QString& about, const QString& yes, std::function<void()> then);

/// The same with several ways to go on, a button each: "Save and leave", "Leave without saving". `stay` is the one that
/// changes nothing.
struct Way {
    QString name; ///< of the button, for tests
    QString text;
    std::function<void()> then;
};
void askWhich(QWidget* parent, const QString& what, const QString& about, const QList<Way>& ways, const QString& stay);

} // namespace halab::app
