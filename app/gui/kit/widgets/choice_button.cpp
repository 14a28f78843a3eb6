#include "gui/kit/widgets/choice_button.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/row_frame.h"
#include "gui/kit/widgets/text/display_text.h"

#include <QButtonGroup>
#include <QKeyEvent>
#include <QPainter>
#include <QResizeEvent>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int ringSide = 16;
constexpr qreal boxCorner = 3;
constexpr int padding = 5;
constexpr int textLeft = padding + ringSide + 8;

/// An address that is longer than a line goes on behind its colon.
QString inLines(const QString& text) { return keepFlagsAndUnitsIntact(text).replace(u':', QStringLiteral(":\u200b")); }

} // namespace

ChoiceButton::ChoiceButton(const QString& text, QWidget* parent)
    : QRadioButton(text, parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setCursor(Qt::PointingHandCursor);
}

void ChoiceButton::setMark(Mark mark)
{
    if (mark == m_mark)
        return;
    m_mark = mark;
    setAccessibleDescription(mark == Mark::Right ? tr("right") : mark == Mark::Wrong ? tr("wrong") : QString());
    update();
}

void ChoiceButton::setIsOneOfSeveral(bool isOne)
{
    m_isOneOfSeveral = isOne;
    update();
}

QRect ChoiceButton::textRect(int width) const
{
    const QRect room(textLeft, padding, std::max(40, width - textLeft - padding), 10'000);
    const auto bounds = QFontMetrics(font()).boundingRect(room, Qt::AlignLeft | Qt::AlignTop | Qt::TextWordWrap, inLines(text()));
    return {room.left(), room.top(), room.width(), bounds.height()};
}

QSize ChoiceButton::sizeHint() const
{
    const int line = QFontMetrics(font()).horizontalAdvance(text()) + textLeft + padding;
    return {line, minimumSizeHint().height()};
}

QSize ChoiceButton::minimumSizeHint() const { return {80, Theme::target(std::max(26, textRect(width()).height() + 2 * padding))}; }

/// The arrows go to the neighbours. Qt would press them as well, and a press is an answer.
void ChoiceButton::keyPressEvent(QKeyEvent* event)
{
    const bool isOn = event->key() == Qt::Key_Down || event->key() == Qt::Key_Right;
    const bool isBack = event->key() == Qt::Key_Up || event->key() == Qt::Key_Left;
    if (!group() || (!isOn && !isBack))
        return QRadioButton::keyPressEvent(event);
    const auto all = group()->buttons();
    const auto wanted = all.indexOf(this) + (isOn ? 1 : -1);
    if (wanted < 0 || wanted >= all.size())
        return event->ignore();
    all[wanted]->setFocus(isOn ? Qt::TabFocusReason : Qt::BacktabFocusReason);
}

void ChoiceButton::resizeEvent(QResizeEvent* event)
{
    QRadioButton::resizeEvent(event);
    if (event->oldSize().width() != width() || height() != minimumSizeHint().height())
        updateGeometry();
}

void ChoiceButton::paintEvent(QPaintEvent*)
{
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    paintRowFrame(painter, *this, underMouse() || isChecked());
    const auto text = textRect(width());
    const qreal lineHeight = QFontMetricsF(font()).height();
    const QRectF ring(padding + 0.5, text.top() + (lineHeight - ringSide) / 2 + 0.5, ringSide - 1, ringSide - 1);
    painter.setPen(QPen(isChecked() ? colors.accent : colors.muted, 1.5));
    painter.setBrush(colors.panel);
    const qreal corner = m_isOneOfSeveral ? boxCorner : ring.width() / 2;
    painter.drawRoundedRect(ring, corner, corner);
    if (m_mark != Mark::None) {
        const bool isRight = m_mark == Mark::Right;
        painter.setPen(Qt::NoPen);
        painter.setBrush(isRight ? colors.ok : colors.alert);
        painter.drawRoundedRect(ring, corner, corner);
        drawSymbol(painter, ring.adjusted(3, 3, -3, -3), isRight ? Symbol::Check : Symbol::Cross, colors.panel);
    } else if (isChecked()) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(colors.accent);
        painter.drawEllipse(ring.adjusted(4, 4, -4, -4));
    }
    painter.setPen(isEnabled() ? colors.text : colors.muted);
    painter.drawText(text, Qt::AlignLeft | Qt::AlignTop | Qt::TextWordWrap, inLines(this->text()));
}

} // namespace halab::app
