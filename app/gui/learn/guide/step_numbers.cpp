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

constexpr double numberSide = 2; // in multiples of the font size
constexpr int numberGap = 4;

} // namespace

StepNumber::StepNumber(int number, QWidget* parent)
    : QAbstractButton(parent)
{
    setText(QString::number(number));
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    connect(&Theme::instance(), &Theme::changed, this, [this] { updateGeometry(); });
}

void StepNumber::show(const QString& title, const QString& name, bool isOpen)
{
    setToolTip(title);
    setAccessibleName(name);
    m_isOpen = isOpen;
    update();
}

QSize StepNumber::sizeHint() const
{
    const int side = qRound(numberSide * Theme::letter());
    return {side, side};
}

void StepNumber::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        return click();
    QAbstractButton::keyPressEvent(event);
}

void StepNumber::paintEvent(QPaintEvent*)
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const auto ground = m_isOpen || underMouse() ? colors.accentSoft : theme.soft(colors.ok);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(hasFocus() ? QPen(colors.accent, 2) : m_isOpen ? QPen(colors.accent, 1.4) : QPen(colors.ok, 1.4));
    painter.setBrush(ground);
    painter.drawEllipse(QRectF(rect()).adjusted(1.5, 1.5, -1.5, -1.5));
    painter.setPen(theme.readable(m_isOpen ? colors.accentText : colors.ok, ground));
    painter.setFont(Theme::font(0.9, QFont::DemiBold));
    painter.drawText(rect(), Qt::AlignCenter, text());
}

StepNumbers::StepNumbers(QWidget* parent)
    : QWidget(parent)
{
    setAccessibleName(tr("Finished steps"));
    new FlowLayout(this, numberGap, numberGap);
    hide();
}

void StepNumbers::begin(const QList<StepCard*>& cards)
{
    qDeleteAll(m_numbers);
    m_numbers.clear();
    m_cards = cards;
    for (auto* card : cards) {
        auto* number = new StepNumber(int(m_numbers.size()) + 1, this);
        number->setObjectName(QStringLiteral("number:") + card->objectName().section(u':', 1));
        number->hide();
        connect(number, &QAbstractButton::clicked, card, [card] { card->setOpen(!card->isOpen()); });
        layout()->addWidget(number);
        m_numbers << number;
    }
}

void StepNumbers::arrange(bool isSmall)
{
    bool isNeeded = false;
    for (qsizetype i = 0; i < m_cards.size(); ++i) {
        auto* card = m_cards[i];
        auto* number = m_numbers[i];
        const bool isNumber = isSmall && card->isDone();
        const bool isCard = !isNumber || card->isOpen();
        number->show(card->title()->text(), card->title()->accessibleName(), card->isOpen());
        number->setVisible(isNumber);
        isNeeded = isNeeded || isNumber;
        auto* focus = QApplication::focusWidget();
        if (!isCard && focus && card->isAncestorOf(focus)) { // hiding the card would pass the focus to the next widget
            setVisible(true);
            number->setFocus(Qt::OtherFocusReason);
        }
        card->setVisible(isCard);
    }
    setVisible(isNeeded);
}

} // namespace halab::app
