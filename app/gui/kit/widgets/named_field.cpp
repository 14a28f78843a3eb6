#include "gui/kit/widgets/named_field.h"

#include "gui/kit/theme/theme.h"

#include <QPainter>
#include <QStyleOptionFrame>

namespace halab::app {

namespace {

constexpr int besideName = 5;
constexpr int insideEdge = 2; ///< QLineEdit's own, on each side of its text

} // namespace

NamedField::NamedField(const QString& name, const QString& widest, QWidget* parent)
    : QLineEdit(parent)
    , m_name(name)
    , m_widest(widest)
{
    constexpr int textMax = 40;
    setMaxLength(textMax);
    setProperty("kind", "named");
    connect(&Theme::instance(), &Theme::changed, this, &NamedField::fit);
    fit();
}

void NamedField::setName(const QString& name)
{
    m_name = name;
    fit();
}

void NamedField::fit()
{
    constexpr int frame = 16; // the style's border and padding
    constexpr int cursor = 2; // room for it behind the text
    const QFontMetrics metrics(Theme::font());
    const int name = metrics.horizontalAdvance(m_name) + besideName;
    setTextMargins(name, 0, 0, 0);
    setFixedWidth(name + metrics.horizontalAdvance(m_widest) + 2 * insideEdge + cursor + frame);
}

void NamedField::paintEvent(QPaintEvent* event)
{
    QLineEdit::paintEvent(event);
    QStyleOptionFrame option;
    initStyleOption(&option);
    const auto inside =
        style()->subElementRect(QStyle::SE_LineEditContents, &option, this).adjusted(insideEdge, 0, 0, 0);
    QPainter painter(this);
    painter.setPen(Theme::instance().colors().muted);
    painter.drawText(inside, Qt::AlignLeft | Qt::AlignVCenter, m_name);
}

} // namespace halab::app
