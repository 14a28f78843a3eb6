#include "gui/kit/widgets/wrap_label.h"

#include "gui/kit/widgets/shown_text.h"

namespace halab::app {

namespace {

/// Before a layout has given it a width. A dialog takes its first size from that, and with the few pixels of a new
/// widget it would be as high as a column of single words.
constexpr int widthAtFirst = 440;

} // namespace

WrapLabel::WrapLabel(QWidget* parent)
    : QLabel(parent)
{
    setWordWrap(true);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    resize(widthAtFirst, height());
}

void WrapLabel::setText(const QString& text) { QLabel::setText(unbroken(text)); }

QString WrapLabel::text() const
{
    return QLabel::text().replace(QChar(QChar::Nbsp), u' ').remove(QChar(QChar::ByteOrderMark));
}

} // namespace halab::app
