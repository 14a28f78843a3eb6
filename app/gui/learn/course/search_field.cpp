#include "gui/learn/course/search_field.h"

#include "gui/kit/theme/shapes.h"
#include "gui/learn/course/text_scaling.h"

#include <QKeyEvent>
#include <QKeySequence>
#include <QMouseEvent>
#include <QPainter>

#include <algorithm>

namespace halab::app {

namespace {

QString searchShortcutText()
{
    return QKeySequence(Qt::CTRL | Qt::Key_F).toString(QKeySequence::NativeText).replace(u'+', u' ');
}
QFont shortcutHintFont() { return Theme::font(11.0 / 13); }

void paintMagnifier(QPainter& painter, const QRectF& box, const QColor& color)
{
    painter.setPen(QPen(color, box.width() / 8, Qt::SolidLine, Qt::RoundCap));
    painter.setBrush(Qt::NoBrush);
    const qreal side = box.width() * 0.7;
    painter.drawEllipse(QRectF(box.topLeft(), QSizeF(side, side)));
    painter.drawLine(box.topLeft() + QPointF(side, side) * 0.87, box.bottomRight());
}

} // namespace

SearchField::SearchField(const QString& name, QWidget* parent)
    : QLineEdit(parent)
{
    setPlaceholderText(name);
    setAccessibleName(name);
    setMaxLength(200);
    setMouseTracking(true);
    connect(&Theme::instance(), &Theme::changed, this, &SearchField::applyTheme);
    applyTheme();
}

void SearchField::applyTheme()
{
    const int hintWidth = QFontMetrics(shortcutHintFont()).horizontalAdvance(searchShortcutText()) + scaledToFont(14);
    setTextMargins(scaledToFont(20), 0, hintWidth, 0);
    updateGeometry();
}

QSize SearchField::sizeHint() const { return {scaledToFont(250), QLineEdit::sizeHint().height()}; }

QSize SearchField::minimumSizeHint() const { return {scaledToFont(150), QLineEdit::minimumSizeHint().height()}; }

QRect SearchField::clearButtonRect() const
{
    if (text().isEmpty())
        return {};
    const int side = scaledToFont(20);
    return {width() - side - scaledToFont(5), (height() - side) / 2, side, side};
}

bool SearchField::showsShortcut() const
{
    constexpr int phoneSideMax = 480;
    return text().isEmpty() && std::min(window()->width(), window()->height()) > phoneSideMax;
}

QRect SearchField::hintRect() const
{
    const QFontMetrics metrics(shortcutHintFont());
    const int width = metrics.horizontalAdvance(searchShortcutText()) + scaledToFont(10),
              height = metrics.height() + scaledToFont(2);
    return {this->width() - width - scaledToFont(7), (this->height() - height) / 2, width, height};
}

void SearchField::paintEvent(QPaintEvent* event)
{
    QLineEdit::paintEvent(event);
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const int iconSize = scaledToFont(12);
    paintMagnifier(painter, QRectF(scaledToFont(11), (height() - iconSize) / 2.0, iconSize, iconSize), colors.muted);
    if (const QRectF clearRect = clearButtonRect(); !clearRect.isEmpty()) {
        const qreal inset = clearRect.width() * 0.2;
        drawSymbol(painter, clearRect.adjusted(inset, inset, -inset, -inset), Symbol::Cross, colors.muted);
        return;
    }
    if (!showsShortcut())
        return;
    painter.setPen(QPen(colors.hairline, 1));
    painter.setBrush(colors.window);
    painter.drawRoundedRect(QRectF(hintRect()).adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);
    painter.setPen(colors.muted);
    painter.setFont(shortcutHintFont());
    painter.drawText(hintRect(), Qt::AlignCenter, searchShortcutText());
}

void SearchField::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Escape:
        clear();
        break;
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_Down:
        Q_EMIT focusResultsRequested();
        break;
    default:
        QLineEdit::keyPressEvent(event);
    }
}

void SearchField::mouseMoveEvent(QMouseEvent* event)
{
    setCursor(clearButtonRect().contains(event->position().toPoint()) ? Qt::PointingHandCursor : Qt::IBeamCursor);
    QLineEdit::mouseMoveEvent(event);
}

void SearchField::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton && clearButtonRect().contains(event->position().toPoint()))
        clear();
    else
        QLineEdit::mousePressEvent(event);
}

} // namespace halab::app
