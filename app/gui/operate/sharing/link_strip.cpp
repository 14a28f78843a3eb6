#include "gui/operate/sharing/link_strip.h"

#include <QPushButton>

namespace halab::app {

LinkStrip::LinkStrip(QWidget* parent)
    : Strip(QStringLiteral("linkState"), parent)
    , m_cancel(addButton(QStringLiteral("linkCancel"), tr("Cancel")))
    , m_dismiss(addButton(QStringLiteral("linkDismiss"), tr("Dismiss")))
{
    connect(m_cancel, &QPushButton::clicked, this, &LinkStrip::canceled);
    connect(m_dismiss, &QPushButton::clicked, this, &LinkStrip::dismissed);
}

void LinkStrip::showProgress(int percent)
{
    showText(tr("Opening the link: %1 %").arg(percent));
    m_cancel->show();
    m_dismiss->hide();
}

void LinkStrip::showOpened(const QString& details, bool isWarning)
{
    const auto said = QString(tr("Opened from a link. Nothing here is saved or counted.") + u' ' + details).trimmed();
    const bool isNews = said != text() && !details.isEmpty();
    showText(said, isWarning && !details.isEmpty() ? QStringLiteral("pending") : QString());
    m_cancel->hide();
    m_dismiss->setVisible(!details.isEmpty());
    if (isNews)
        announce();
}

} // namespace halab::app
