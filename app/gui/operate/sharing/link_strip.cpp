#include "gui/operate/sharing/link_strip.h"

#include <QPushButton>

namespace halab::app {

LinkStrip::LinkStrip(QWidget* parent)
    : NoticeStrip(QStringLiteral("linkState"), parent)
    , m_cancelButton(addButton(QStringLiteral("linkCancel"), tr("Cancel")))
    , m_dismissButton(addButton(QStringLiteral("linkDismiss"), tr("Dismiss")))
{
    connect(m_cancelButton, &QPushButton::clicked, this, &LinkStrip::canceled);
    connect(m_dismissButton, &QPushButton::clicked, this, &LinkStrip::dismissed);
}

void LinkStrip::showProgress(int percent)
{
    showText(tr("Opening the link: %1 %").arg(percent));
    m_cancelButton->show();
    m_dismissButton->hide();
}

void LinkStrip::showOpened(const QString& details, bool isWarning)
{
    const auto message =
        QString(tr("Opened from a link. Nothing here is saved or counted.") + u' ' + details).trimmed();
    const bool hasNewDetails = message != text() && !details.isEmpty();
    showText(message, isWarning && !details.isEmpty() ? QStringLiteral("pending") : QString());
    m_cancelButton->hide();
    m_dismissButton->setVisible(!details.isEmpty());
    if (hasNewDetails)
        announce();
}

} // namespace halab::app
