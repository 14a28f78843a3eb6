#include "window/notice_bar.h"

#include "widgets/wrap_label.h"

#include <QAccessible>
#include <QHBoxLayout>
#include <QPushButton>

namespace halab::app {

NoticeBar::NoticeBar(QWidget* parent)
    : QFrame(parent)
    , m_text(new WrapLabel(this))
    , m_offer(new QPushButton(this))
{
    setObjectName(QStringLiteral("topBar"));
    m_text->setObjectName(QStringLiteral("notice"));
    m_text->setTextFormat(Qt::PlainText);
    m_offer->setObjectName(QStringLiteral("noticeOffer"));
    auto* dismiss = new QPushButton(tr("Dismiss"), this);
    auto* card = new QFrame(this);
    card->setProperty("card", "soft");
    auto* row = new QHBoxLayout(card);
    row->setContentsMargins(12, 4, 4, 4);
    row->addWidget(m_text, 1);
    row->addWidget(m_offer, 0, Qt::AlignTop);
    row->addWidget(dismiss, 0, Qt::AlignTop);
    auto* around = new QHBoxLayout(this);
    around->setContentsMargins(8, 5, 8, 5);
    around->addWidget(card);
    connect(dismiss, &QPushButton::clicked, this, &NoticeBar::clear);
    connect(m_offer, &QPushButton::clicked, this, [this] { m_then(); });
    clear();
}

void NoticeBar::say(const QString& text)
{
    if (!m_text->text().contains(text))
        m_text->setText((m_text->text() + u'\n' + text).trimmed());
    show();
    QAccessibleEvent said(m_text, QAccessible::Alert);
    QAccessible::updateAccessibility(&said);
}

void NoticeBar::offer(const QString& text, const QString& button, const std::function<void()>& then)
{
    m_then = then;
    m_offer->setText(button);
    m_offer->show();
    say(text);
}

void NoticeBar::clear()
{
    m_text->setText({});
    m_offer->hide();
    hide();
}

QString NoticeBar::text() const { return m_text->text(); }

} // namespace halab::app
