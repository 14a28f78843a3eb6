#include "gui/shell/notice_bar.h"

#include <QPushButton>

namespace halab::app {

NoticeBar::NoticeBar(QWidget* parent)
    : NoticeStrip(QStringLiteral("notice"), parent)
    , m_actionButton(addButton(QStringLiteral("noticeOffer")))
{
    connect(m_actionButton, &QPushButton::clicked, this, [this] { m_onActionClicked(); });
    connect(addButton(QStringLiteral("noticeDismiss"), tr("Dismiss")), &QPushButton::clicked, this, &NoticeBar::clear);
    clear();
}

void NoticeBar::addNotice(const QString& notice)
{
    if (!m_notices.contains(notice)) {
        m_notices << notice;
        showText(m_notices.join(u'\n').trimmed());
    }
    announce();
}

void NoticeBar::addNoticeWithAction(
    const QString& notice, const QString& buttonText, const std::function<void()>& onClicked)
{
    m_onActionClicked = onClicked;
    m_actionButton->setText(buttonText);
    m_actionButton->show();
    addNotice(notice);
}

void NoticeBar::clear()
{
    m_notices.clear();
    showText({});
    m_actionButton->hide();
}

} // namespace halab::app
