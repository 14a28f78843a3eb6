#include "gui/kit/widgets/message.h"

#include "gui/kit/platform/browser_texts.h"
#include "gui/kit/theme/theme.h"

#include <QMessageBox>
#include <QPushButton>

namespace halab::app {

namespace {

/// Creates a message box that deletes itself when closed. It has no icon, since the text is enough.
QMessageBox* makeMessageBox(QWidget* parent, const QString& text)
{
    auto* box = new QMessageBox(
        QMessageBox::NoIcon, QObject::tr("HA Lab"), adaptTextForPlatform(text), QMessageBox::NoButton, parent);
    box->setAttribute(Qt::WA_DeleteOnClose);
    return box;
}

} // namespace

void showMessageBox(QWidget* parent, const QString& text)
{
    auto* box = makeMessageBox(parent, text);
    box->addButton(QMessageBox::Ok);
    box->open();
}

void askConfirmation(QWidget* parent, const QString& question, const QString& details, const QString& confirmText,
    std::function<void()> onConfirmed)
{
    askToChoose(parent, question, details, {{QStringLiteral("yes"), confirmText, std::move(onConfirmed)}},
        QObject::tr("Not now"));
}

void askToChoose(QWidget* parent, const QString& question, const QString& details, const QList<DialogChoice>& choices,
    const QString& cancelText)
{
    auto* box = makeMessageBox(parent, question);
    box->setObjectName(QStringLiteral("question"));
    box->setInformativeText(details);
    for (const auto& choice : choices) {
        auto* button = box->addButton(choice.text, QMessageBox::AcceptRole);
        button->setObjectName(choice.objectName);
        QObject::connect(button, &QPushButton::clicked, parent, [onChosen = choice.onChosen] { onChosen(); });
    }
    auto* cancelButton = box->addButton(cancelText, QMessageBox::RejectRole);
    cancelButton->setObjectName(QStringLiteral("no"));
    box->setDefaultButton(cancelButton);
    box->setEscapeButton(cancelButton);
    box->open();
}

} // namespace halab::app
