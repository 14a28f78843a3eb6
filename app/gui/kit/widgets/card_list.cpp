#include "gui/kit/widgets/card_list.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/card_widget.h"
#include "gui/kit/widgets/layout_flush.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QGridLayout>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

CardList::CardList(const QString& accessibleName, QWidget* parent)
    : QScrollArea(parent)
{
    setAccessibleName(accessibleName);
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setObjectName(QStringLiteral("cardList"));
    // The keyboard stops here only where there is something to scroll.
    setFocusPolicy(Qt::NoFocus);
    connect(verticalScrollBar(), &QScrollBar::rangeChanged, this, [this](int least, int most) {
        if (!hasFocus())
            setFocusPolicy(most > least ? Qt::StrongFocus : Qt::NoFocus);
    });
    auto* content = new QWidget;
    auto* column = new QVBoxLayout(content);
    column->setContentsMargins(16, 6, 16, 8);
    m_grid = new QGridLayout;
    m_grid->setSpacing(10);
    column->addLayout(m_grid);
    m_empty = new WrapLabel(content);
    m_empty->setProperty("role", "muted");
    column->addWidget(m_empty);
    column->addStretch(1);
    setWidget(content);
}

void CardList::show(const QList<Card>& cards, const QString& empty)
{
    const auto shown = cards.mid(0, cardsMax);
    m_empty->setText(cards.isEmpty() ? empty : tr("and %1 more").arg(cards.size() - shown.size()));
    m_empty->setVisible(cards.isEmpty() || cards.size() > shown.size());
    if (shown == m_cards)
        return;
    QMap<QString, CardWidget*> kept;
    for (const auto& card : shown) {
        auto* widget = m_widgets.take(card.key);
        if (!widget) {
            widget = new CardWidget(this->widget());
            connect(widget, &CardWidget::triggered, this,
                [this, key = card.key](const QString& action) { Q_EMIT triggered(key, action); });
        }
        widget->show(card);
        widget->setVisible(true);
        kept[card.key] = widget;
    }
    for (auto* gone : m_widgets) {
        if (auto* focus = gone->focusWidget())
            focus->clearFocus(); // else the next key would press a button of another card
        m_grid->removeWidget(gone);
        gone->hide(); // a slow machine paints before it deletes
        gone->deleteLater();
    }
    m_widgets = kept;
    m_cards = shown;
    placeCards();
    if (isVisible())
        flushLayoutRequests(); // until then new cards and rows are squeezed into the room of the old ones
}

/// Fills the grid row by row, with as many columns as fit.
void CardList::placeCards()
{
    constexpr int cardWidthMinEm = 26;
    const int columns = std::max(1, width() / (cardWidthMinEm * Theme::letter()));
    for (int column = 0; column < std::max(columns, m_grid->columnCount()); ++column)
        m_grid->setColumnStretch(column, column < columns ? 1 : 0);
    bool hasMoved = false; // all later cards are added again too, because the tab order follows the layout's order
    for (int i = 0; i < m_cards.size(); ++i) {
        auto* widget = m_widgets.value(m_cards[i].key);
        auto* cell = m_grid->itemAtPosition(i / columns, i % columns);
        hasMoved = hasMoved || !cell || cell->widget() != widget;
        if (!hasMoved)
            continue;
        m_grid->removeWidget(widget);
        m_grid->addWidget(widget, i / columns, i % columns, Qt::AlignTop);
    }
}

void CardList::resizeEvent(QResizeEvent* event)
{
    QScrollArea::resizeEvent(event);
    placeCards();
}

} // namespace halab::app
