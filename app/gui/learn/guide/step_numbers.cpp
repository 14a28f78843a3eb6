#include "gui/learn/guide/step_numbers.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/learn/guide/step_card.h"
#include "gui/learn/guide/step_title.h"

#include <QApplication>
#include <QKeyEvent>
#include <QPainter>

namespace halab::app {

namespace {

constexpr double stepNumberDiameter = 2; // in multiples of the font size
constexpr int stepNumberGap = 4;

} // namespace

StepNumberButton::StepNumberButton(int number, QWidget* parent)
    : QAbstractButton(parent)
{
    setText(QString::number(number));
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    connect(&Theme::instance(), &Theme::changed, this, [this] { updateGeometry(); });
}

void StepNumberButton::show(const QString& title, const QString& name, bool isExpanded)
{
    setToolTip(title);
    setAccessibleName(name);
    m_isExpanded = isExpanded;
    update();
}

QSize StepNumberButton::sizeHint() const
{
    const int side = qRound(stepNumberDiameter * Theme::letter());
    return {side, side};
}

void StepNumberButton::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        return click();
    QAbstractButton::keyPressEvent(event);
}

void StepNumberButton::paintEvent(QPaintEvent*)
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const auto background = m_isExpanded || underMouse() ? colors.accentSoft : theme.soft(colors.ok);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(hasFocus() ? QPen(colors.accent, 2)
            : m_isExpanded    ? QPen(colors.accent, 1.4)
                              : QPen(colors.ok, 1.4));
    painter.setBrush(background);
    painter.drawEllipse(QRectF(rect()).adjusted(1.5, 1.5, -1.5, -1.5));
    painter.setPen(theme.readable(m_isExpanded ? colors.accentText : colors.ok, background));
    painter.setFont(Theme::font(0.9, QFont::DemiBold));
    painter.drawText(rect(), Qt::AlignCenter, text());
}

StepNumberRow::StepNumberRow(QWidget* parent)
    : QWidget(parent)
{
    setAccessibleName(tr("Finished steps"));
    new FlowLayout(this, stepNumberGap, stepNumberGap);
    hide();
}

void StepNumberRow::setCards(const QList<StepCard*>& cards)
{
    qDeleteAll(m_buttons);
    m_buttons.clear();
    m_cards = cards;
    for (auto* card : cards) {
        auto* number = new StepNumberButton(int(m_buttons.size()) + 1, this);
        number->setObjectName(QStringLiteral("number:") + card->objectName().section(u':', 1));
        number->hide();
        connect(number, &QAbstractButton::clicked, card, [card] { card->setExpanded(!card->isExpanded()); });
        layout()->addWidget(number);
        m_buttons << number;
    }
}

void StepNumberRow::updateVisibility(bool isCompact)
{
    bool isNeeded = false;
    for (qsizetype i = 0; i < m_cards.size(); ++i) {
        auto* card = m_cards[i];
        auto* number = m_buttons[i];
        const bool showsNumber = isCompact && card->isDone();
        const bool showsCard = !showsNumber || card->isExpanded();
        number->show(card->title()->text(), card->title()->accessibleName(), card->isExpanded());
        number->setVisible(showsNumber);
        isNeeded = isNeeded || showsNumber;
        auto* focus = QApplication::focusWidget();
        // hiding the card would pass the focus to the next widget
        if (!showsCard && focus && card->isAncestorOf(focus)) {
            setVisible(true);
            number->setFocus(Qt::OtherFocusReason);
        }
        card->setVisible(showsCard);
    }
    setVisible(isNeeded);
}

} // namespace halab::app
