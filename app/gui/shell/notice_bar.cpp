#include "gui/shell/notice_bar.h"

#include <QPushButton>

namespace halab::app {

NoticeBar::NoticeBar(QWidget* parent)
    : Strip(QStringLiteral("notice"), parent)
    , m_offer(addButton(QStringLiteral("noticeOffer")))
{
    connect(m_offer, &QPushButton::clicked, this, [this] { m_then(); });
    connect(addButton(QStringLiteral("noticeDismiss"), tr("Dismiss")), &QPushButton::clicked, this, &NoticeBar::clear);
    clear();
}

void NoticeBar::say(const QString& sentence)
{
    if (!text().contains(sentence))
        showText((text() + u'\n' + sentence).trimmed());
    announce();
}

void NoticeBar::offer(const QString& sentence, const QString& button, const std::function<void()>& then)
{
    m_then = then;
    m_offer->setText(button);
    m_offer->show();
    say(sentence);
}

void NoticeBar::clear()
{
    showText({});
    m_offer->hide();
}

} // namespace halab::app
