#include "common/plain_text.h"

#include "base/display_escape.h"
#include "common/inline_markdown.h"

#include <QRegularExpression>

namespace halab::app {

QString sanitizeText(std::string_view text) { return QString::fromStdString(escapeForDisplay(text)); }
QString sanitizeText(const QString& text) { return sanitizeText(std::string_view(text.toStdString())); }
QString sanitizeLine(std::string_view text) { return QString::fromStdString(escapeLineForDisplay(text)); }
QString sanitizeLine(const QString& text) { return sanitizeLine(std::string_view(text.toStdString())); }

QString stripLabMarkdown(QString markdown)
{
    static const QRegularExpression listMarker(
        QStringLiteral("^\\s*(?:[-*]|\\d+\\.)\\s+"), QRegularExpression::MultilineOption);
    static const QRegularExpression fence(QStringLiteral("^ *```+[^`\\n]*$"), QRegularExpression::MultilineOption);
    markdown.remove(fence);
    return stripInlineMarkdown(markdown).replace(listMarker, QStringLiteral("\n")).simplified();
}

QString labTextAsLine(std::string_view markdown) { return stripLabMarkdown(sanitizeText(markdown)); }

} // namespace halab::app
