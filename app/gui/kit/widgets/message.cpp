#include "gui/kit/widgets/message.h"

#include "gui/kit/platform/browser_words.h"
#include "gui/kit/theme/theme.h"

#include <QMessageBox>
#include <QPushButton>

namespace halab::app {

namespace {

/// Creates a message box that deletes itself when closed. It has no icon, since the text is enough.
QMessageBox* makeBox(QWidget* parent, const QString& text)
{
    auto* box =
        new QMessageBox(QMessageBox::NoIcon, QObject::tr("HA Lab"), wordsHere(text), QMessageBox::NoButton, parent);
    box->setAttribute(Qt::WA_DeleteOnClose);
    return box;
}

} // namespace

void tell(QWidget* parent, const QString& text)
{
    auto* box = makeBox(parent, text);
    box->addButton(QMessageBox::Ok);
    box->open();
}

void ask(QWidget* parent, const QString& what, const QString& about, const QString& yes, std::function<void()> then)
{
    askWhich(parent, what, about, {{QStringLiteral("yes"), yes, std::move(then)}}, QObject::tr("Not now"));
}

void askWhich(QWidget* parent, const QString& what, const QString& about, const QList<Way>& ways, const QString& stay)
{
    auto* box = makeBox(parent, what);
    box->setObjectName(QStringLiteral("question"));
    box->setInformativeText(about);
    for (const auto& way : ways) {
        auto* button = box->addButton(way.text, QMessageBox::AcceptRole);
        button->setObjectName(way.name);
        QObject::connect(button, &QPushButton::clicked, parent, [then = way.then] { then(); });
    }
    auto* no = box->addButton(stay, QMessageBox::RejectRole);
    no->setObjectName(QStringLiteral("no"));
    box->setDefaultButton(no);
    box->setEscapeButton(no);
    box->open();
}

} // namespace halab::app
