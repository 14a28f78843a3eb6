#include "gui/kit/widgets/flow_layout.h"

#include <QWidget>
#include <QVBoxLayout>

namespace halab::app {

FlowLayout::FlowLayout(QWidget* parent, int horizontalSpacing, int verticalSpacing)
    : QLayout(parent)
    , m_horizontal(horizontalSpacing)
    , m_vertical(verticalSpacing)
{
    setContentsMargins(0, 0, 0, 0);
}

FlowLayout* FlowLayout::createWithMargins(QWidget* parent, int spacing, const QMargins& margins)
{
    auto* inner = new QWidget(parent);
    auto* column = new QVBoxLayout(parent);
    column->setContentsMargins(margins);
    column->addWidget(inner);
    return new FlowLayout(inner, spacing, spacing);
}

FlowLayout::~FlowLayout() { qDeleteAll(m_items); }

void FlowLayout::setGeometry(const QRect& rect)
{
    QLayout::setGeometry(rect);
    const int needed = place(rect);
    if (parentWidget() && parentWidget()->minimumHeight() != needed)
        parentWidget()->setFixedHeight(needed);
}

QSize FlowLayout::minimumSize() const
{
    QSize size;
    for (const auto* item : m_items)
        if (!item->isEmpty())
            size = size.expandedTo(item->minimumSize());
    return size;
}

int FlowLayout::place(const QRect& rect) const
{
    QList<std::pair<QLayoutItem*, QRect>> line;
    int x = rect.x(), y = rect.y(), high = 0;
    const auto finish = [&] { // of different heights: centred in their line
        for (const auto& [item, box] : line)
            item->setGeometry(box.translated(0, (high - box.height()) / 2));
        line.clear();
    };
    for (auto* item : m_items) {
        if (item->isEmpty())
            continue;
        const QSize size = item->sizeHint();
        if (!line.isEmpty() && x + size.width() > rect.x() + rect.width()) {
            finish();
            x = rect.x();
            y += high + m_vertical;
            high = 0;
        }
        line.append({item, QRect(QPoint(x, y), size)});
        x += size.width() + m_horizontal;
        high = std::max(high, size.height());
    }
    if (m_isLastAtEnd && !line.isEmpty())
        line.last().second.moveRight(rect.right());
    finish();
    return y + high - rect.y();
}

} // namespace halab::app
