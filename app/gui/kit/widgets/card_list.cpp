#include "gui/kit/widgets/card_list.h"

#include "gui/kit/widgets/card_widget.h"
#include "gui/kit/widgets/layout_flush.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QScrollBar>
#include <QVBoxLayout>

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
    m_column = new QVBoxLayout(content);
    m_column->setContentsMargins(16, 12, 16, 12);
    m_column->setSpacing(10);
    m_empty = new WrapLabel(content);
    m_empty->setProperty("role", "muted");
    m_column->addWidget(m_empty);
    m_column->addStretch(1);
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
    int place = 0;
    for (const auto& card : shown) {
        auto* widget = m_widgets.take(card.key);
        if (!widget) {
            widget = new CardWidget(this->widget());
            connect(widget, &CardWidget::triggered, this,
                [this, key = card.key](const QString& action) { Q_EMIT triggered(key, action); });
        }
        widget->show(card);
        if (m_column->indexOf(widget) != place) {
            m_column->removeWidget(widget);
            m_column->insertWidget(place, widget);
        }
        widget->setVisible(true);
        kept[card.key] = widget;
        ++place;
    }
    for (auto* gone : m_widgets) {
        if (auto* focus = gone->focusWidget())
            focus->clearFocus(); // else the next key would press a button of another card
        gone->hide(); // a slow machine paints before it deletes
        gone->deleteLater();
    }
    m_widgets = kept;
    m_cards = shown;
    if (isVisible())
        flushLayoutRequests(); // until then new cards and rows are squeezed into the room of the old ones
}

} // namespace halab::app
