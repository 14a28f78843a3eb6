#include "gui/kit/widgets/notice_strip.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QAccessible>
#include <QHBoxLayout>
#include <QPushButton>

namespace halab::app {

NoticeStrip::NoticeStrip(const QString& name, QWidget* parent)
    : QFrame(parent)
    , m_layout(new QHBoxLayout(this))
    , m_buttonLayout(new QHBoxLayout)
    , m_label(new WrapLabel(this))
{
    setObjectName(QStringLiteral("topBar"));
    m_label->setObjectName(name);
    m_label->setTextFormat(Qt::PlainText);
    m_buttonLayout->addStretch();
    m_layout->setContentsMargins(14, 5, 14, 5);
    m_layout->addWidget(m_label, 1);
    m_layout->addLayout(m_buttonLayout);
    hide();
}

QString NoticeStrip::text() const { return m_label->text(); }

QPushButton* NoticeStrip::addButton(const QString& name, const QString& text)
{
    auto* button = new QPushButton(sanitizeLabel(text), this);
    button->setObjectName(name);
    m_buttonLayout->addWidget(button);
    return button;
}

void NoticeStrip::showText(const QString& text, const QString& role)
{
    m_label->setText(text);
    setLook(m_label, "role", role);
    setVisible(!text.isEmpty());
}

void NoticeStrip::announce()
{
    QAccessibleEvent alertEvent(m_label, QAccessible::Alert);
    QAccessible::updateAccessibility(&alertEvent);
}

void NoticeStrip::resizeEvent(QResizeEvent* event)
{
    constexpr double sideBySideWidthMin = 40; // in multiples of the font size
    QFrame::resizeEvent(event);
    m_layout->setDirection(
        width() >= sideBySideWidthMin * Theme::letter() ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

} // namespace halab::app
