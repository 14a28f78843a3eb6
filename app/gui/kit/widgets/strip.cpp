#include "gui/kit/widgets/strip.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QAccessible>
#include <QHBoxLayout>
#include <QPushButton>

namespace halab::app {

Strip::Strip(const QString& name, QWidget* parent)
    : QFrame(parent)
    , m_parts(new QHBoxLayout(this))
    , m_buttons(new QHBoxLayout)
    , m_text(new WrapLabel(this))
{
    setObjectName(QStringLiteral("topBar"));
    m_text->setObjectName(name);
    m_text->setTextFormat(Qt::PlainText);
    m_buttons->addStretch();
    m_parts->setContentsMargins(14, 5, 14, 5);
    m_parts->addWidget(m_text, 1);
    m_parts->addLayout(m_buttons);
    hide();
}

QString Strip::text() const { return m_text->text(); }

QPushButton* Strip::addButton(const QString& name, const QString& text)
{
    auto* button = new QPushButton(shownName(text), this);
    button->setObjectName(name);
    m_buttons->addWidget(button);
    return button;
}

void Strip::showText(const QString& text, const QString& role)
{
    m_text->setText(text);
    setLook(m_text, "role", role);
    setVisible(!text.isEmpty());
}

void Strip::announce()
{
    QAccessibleEvent said(m_text, QAccessible::Alert);
    QAccessible::updateAccessibility(&said);
}

void Strip::resizeEvent(QResizeEvent* event)
{
    constexpr double besideFrom = 40; // in multiples of the font size
    QFrame::resizeEvent(event);
    m_parts->setDirection(width() >= besideFrom * Theme::letter() ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

} // namespace halab::app
