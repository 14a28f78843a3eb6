#include "gui/kit/widgets/responsive_layout.h"

#include "gui/kit/theme/theme.h"

#include <QEvent>
#include <QWidget>

#include <algorithm>

namespace halab::app {

ResponsiveLayout::ResponsiveLayout(QWidget* parent, double wideFromEm)
    : QBoxLayout(TopToBottom, parent)
    , m_wideFromEm(wideFromEm)
{
    parent->installEventFilter(this);
}

QVBoxLayout* ResponsiveLayout::addSection(int wideStretch, int stackedStretch)
{
    constexpr int rowSpacing = 6;
    auto* section = new QVBoxLayout;
    section->setSpacing(rowSpacing);
    addLayout(section, stackedStretch);
    m_stretches.append({.wide = wideStretch, .stacked = stackedStretch});
    return section;
}

QSize ResponsiveLayout::minimumSize() const
{
    int width = 0;
    for (int i = 0; i < count(); ++i)
        width = std::max(width, itemAt(i)->minimumSize().width());
    return {width + contentsMargins().left() + contentsMargins().right(), QBoxLayout::minimumSize().height()};
}

bool ResponsiveLayout::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Resize) {
        const bool isWide = parentWidget()->width() >= m_wideFromEm * Theme::letter();
        for (int i = 0; i < m_stretches.size(); ++i)
            setStretch(i, isWide ? m_stretches[i].wide : m_stretches[i].stacked);
        if (isWide != (direction() == LeftToRight))
            setDirection(isWide ? LeftToRight : TopToBottom);
    }
    return QBoxLayout::eventFilter(watched, event);
}

} // namespace halab::app
