#include "gui/inspector/query/example_button.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/row_frame.h"
#include "gui/kit/widgets/wrapped_text.h"

#include <QPainter>
#include <QResizeEvent>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int examplePadding = 4;

} // namespace

ExampleButton::ExampleButton(const QString& expression, const QString& about, QWidget* parent)
    : QAbstractButton(parent)
    , m_about(about)
{
    setText(expression);
    setObjectName(QStringLiteral("example:") + expression);
    setAccessibleName(QStringLiteral("%1: %2").arg(expression, about));
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

QRect ExampleButton::expressionRect(int width) const
{
    const QRect room(examplePadding, examplePadding, std::max(60, width - 2 * examplePadding), 10'000);
    return {room.topLeft(), QSize(room.width(), wrappedTextHeight(text(), Theme::mono(0.95), room.width()))};
}

QRect ExampleButton::aboutRect(int width) const
{
    const auto above = expressionRect(width);
    const QRect room(above.left(), above.bottom() + 3, above.width(), 10'000);
    return {room.topLeft(), QSize(room.width(), wrappedTextHeight(m_about, Theme::font(0.94), room.width()))};
}

QSize ExampleButton::sizeHint() const { return {240, aboutRect(width()).bottom() + examplePadding}; }

void ExampleButton::resizeEvent(QResizeEvent* event)
{
    QAbstractButton::resizeEvent(event);
    if (event->oldSize().width() != width())
        updateGeometry();
}

void ExampleButton::enterEvent(QEnterEvent*) { update(); }
void ExampleButton::leaveEvent(QEvent*) { update(); }

void ExampleButton::paintEvent(QPaintEvent*)
{
    const auto& colors = Theme::instance().colors();
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    paintRowFrame(painter, *this, underMouse() || isDown());
    painter.setFont(Theme::mono(0.95));
    painter.setPen(colors.accentText);
    drawWrappedText(painter, expressionRect(width()), text());
    painter.setFont(Theme::font(0.94));
    painter.setPen(colors.muted);
    drawWrappedText(painter, aboutRect(width()), m_about);
}

} // namespace halab::app
