#include "sharing/link_strip.h"

#include "theme/theme.h"
#include "widgets/wrap_label.h"

#include <QAccessible>
#include <QHBoxLayout>
#include <QPushButton>

namespace halab::app {

LinkStrip::LinkStrip(QWidget* parent)
    : QFrame(parent)
    , m_text(new WrapLabel(this))
    , m_cancel(new QPushButton(tr("Cancel"), this))
    , m_dismiss(new QPushButton(tr("Dismiss"), this))
{
    setObjectName(QStringLiteral("topBar"));
    m_text->setObjectName(QStringLiteral("linkState"));
    m_cancel->setObjectName(QStringLiteral("linkCancel"));
    m_dismiss->setObjectName(QStringLiteral("linkDismiss"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(14, 5, 14, 5);
    row->addWidget(m_text, 1);
    row->addWidget(m_cancel, 0, Qt::AlignTop);
    row->addWidget(m_dismiss, 0, Qt::AlignTop);
    connect(m_cancel, &QPushButton::clicked, this, &LinkStrip::canceled);
    connect(m_dismiss, &QPushButton::clicked, this, &LinkStrip::dismissed);
    hide();
}

void LinkStrip::showProgress(int percent)
{
    m_text->setText(tr("Opening the link: %1 %").arg(percent));
    setLook(m_text, "role", QString());
    m_cancel->show();
    m_dismiss->hide();
    show();
}

void LinkStrip::showOpened(const QString& details, bool isWarning)
{
    const auto text = QString(tr("Opened from a link. Nothing here is saved or counted.") + u' ' + details).trimmed();
    const bool isNews = text != m_text->text() && !details.isEmpty();
    m_text->setText(text);
    setLook(m_text, "role", isWarning && !details.isEmpty() ? QStringLiteral("pending") : QString());
    m_cancel->hide();
    m_dismiss->setVisible(!details.isEmpty());
    show();
    if (isNews) {
        QAccessibleEvent told(m_text, QAccessible::Alert);
        QAccessible::updateAccessibility(&told);
    }
}

} // namespace halab::app
