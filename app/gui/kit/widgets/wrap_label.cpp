#include "gui/kit/widgets/wrap_label.h"

#include "gui/kit/widgets/text/display_text.h"

namespace halab::app {

namespace {

/// The width of a WrapLabel until a layout assigns one. A dialog derives its initial size from this width. With the
/// small default width of a new widget, the text would wrap after every word and the dialog would be far too tall.
constexpr int wrapLabelInitialWidth = 440;

} // namespace

WrapLabel::WrapLabel(QWidget* parent)
    : QLabel(parent)
{
    setWordWrap(true);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    resize(wrapLabelInitialWidth, height());
}

void WrapLabel::setText(const QString& text) { QLabel::setText(keepFlagsAndUnitsIntact(text)); }

QString WrapLabel::text() const
{
    return QLabel::text().replace(QChar(QChar::Nbsp), u' ').remove(QChar(QChar::ByteOrderMark));
}

} // namespace halab::app
