#include "gui/learn/course/search_field.h"

#include "gui/kit/theme/shapes.h"
#include "gui/learn/course/measures.h"

#include <QKeyEvent>
#include <QKeySequence>
#include <QMouseEvent>
#include <QPainter>

namespace halab::app {

namespace {

QString keyName() { return QKeySequence(Qt::CTRL | Qt::Key_F).toString(QKeySequence::NativeText).replace(u'+', u' '); }
QFont keyFont() { return Theme::font(11.0 / 13); }

void paintLens(QPainter& painter, const QRectF& box, const QColor& color)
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
    connect(&Theme::instance(), &Theme::changed, this, &SearchField::dress);
    dress();
}

void SearchField::dress()
{
    const int key = QFontMetrics(keyFont()).horizontalAdvance(keyName()) + atTextSize(14);
    setTextMargins(atTextSize(20), 0, key, 0);
    updateGeometry();
}

QSize SearchField::sizeHint() const { return {atTextSize(250), QLineEdit::sizeHint().height()}; }

QSize SearchField::minimumSizeHint() const { return {atTextSize(150), QLineEdit::minimumSizeHint().height()}; }

QRect SearchField::cross() const
{
    if (text().isEmpty())
        return {};
    const int side = atTextSize(20);
    return {width() - side - atTextSize(5), (height() - side) / 2, side, side};
}

QRect SearchField::key() const
{
    const QFontMetrics metrics(keyFont());
    const int width = metrics.horizontalAdvance(keyName()) + atTextSize(10), height = metrics.height() + atTextSize(2);
    return {this->width() - width - atTextSize(7), (this->height() - height) / 2, width, height};
}

void SearchField::paintEvent(QPaintEvent* event)
{
    QLineEdit::paintEvent(event);
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const int lens = atTextSize(12);
    paintLens(painter, QRectF(atTextSize(11), (height() - lens) / 2.0, lens, lens), colors.muted);
    if (const QRectF place = cross(); !place.isEmpty()) {
        const qreal inset = place.width() * 0.2;
        drawSymbol(painter, place.adjusted(inset, inset, -inset, -inset), Symbol::Cross, colors.muted);
        return;
    }
    painter.setPen(QPen(colors.hairline, 1));
    painter.setBrush(colors.window);
    painter.drawRoundedRect(QRectF(key()).adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);
    painter.setPen(colors.muted);
    painter.setFont(keyFont());
    painter.drawText(key(), Qt::AlignCenter, keyName());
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
        Q_EMIT resultsWanted();
        break;
    default:
        QLineEdit::keyPressEvent(event);
    }
}

void SearchField::mouseMoveEvent(QMouseEvent* event)
{
    setCursor(cross().contains(event->position().toPoint()) ? Qt::PointingHandCursor : Qt::IBeamCursor);
    QLineEdit::mouseMoveEvent(event);
}

void SearchField::mousePressEvent(QMouseEvent* event)
{
    if (event->button() == Qt::LeftButton && cross().contains(event->position().toPoint()))
        clear();
    else
        QLineEdit::mousePressEvent(event);
}

} // namespace halab::app
