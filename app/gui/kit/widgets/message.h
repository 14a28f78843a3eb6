#pragma once

// Non-blocking message boxes and confirmation dialogs.

#include <QList>
#include <QString>

#include <functional>

class QWidget;

namespace halab::app {

/// Shows a modal message box with an OK button.
void tell(QWidget* parent, const QString& text);

/// Asks the user to confirm a destructive action. `question` is a few words, `details` explains the consequences, and
/// `confirmText` labels the confirming button. The cancel button is the default.
void ask(QWidget* parent, const QString& what, const QString& about, const QString& yes, std::function<void()> then);

/// One button offered by askToChoose().
struct Way {
    QString name; ///< lets tests find the button
    QString text;
    std::function<void()> then;
};
/// Shows a question with one button per choice, such as "Save and leave" and "Leave without saving". `cancelText`
/// labels the default button, which changes nothing.
void askWhich(QWidget* parent, const QString& what, const QString& about, const QList<Way>& ways, const QString& stay);

} // namespace halab::app
