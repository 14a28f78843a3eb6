#pragma once

// Non-blocking message boxes and confirmation dialogs.

#include <QList>
#include <QString>

#include <functional>

class QWidget;

namespace halab::app {

/// Shows a modal message box with an OK button.
void showMessageBox(QWidget* parent, const QString& text);

/// Asks the user to confirm a destructive action. `question` is a few words, `details` explains the consequences, and
/// `confirmText` labels the confirming button. The cancel button is the default.
void askConfirmation(QWidget* parent, const QString& question, const QString& details, const QString& confirmText,
    std::function<void()> onConfirmed);

/// One button offered by askToChoose().
struct DialogChoice {
    QString objectName; ///< The button's Qt object name, by which tests find the button.
    QString text;
    std::function<void()> onChosen;
};
/// Shows a question with one button per choice, such as "Save and leave" and "Leave without saving". `cancelText`
/// labels the default button, which changes nothing.
void askToChoose(QWidget* parent, const QString& question, const QString& details, const QList<DialogChoice>& choices,
    const QString& cancelText);

} // namespace halab::app
