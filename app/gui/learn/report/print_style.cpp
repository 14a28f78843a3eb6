#include "gui/learn/report/print_style.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/missing_glyphs.h"
#include "gui/kit/widgets/user_file.h"

#include <QCoreApplication>
#include <QFontDatabase>
#include <QPdfWriter>

#include <algorithm>

namespace halab::app {

namespace {

QStringList& fallbackFontFamilies()
{
    static QStringList families;
    return families;
}

} // namespace

QFont printFont(qreal points, QFont::Weight weight)
{
    auto font = Theme::font(1, weight);
    font.setFamilies(font.families() + fallbackFontFamilies());
    font.setPointSizeF(points);
    font.setStyleStrategy(QFont::PreferNoShaping);
    return font;
}

bool needsShaping(const QString& text)
{
    return std::ranges::any_of(text.toStdU32String(), [](char32_t character) {
        return QChar::isMark(character) || QChar::script(character) > QChar::Script_Cyrillic ||
            QChar::category(character) == QChar::Other_Format;
    });
}

QString isolateRightToLeft(const QString& name)
{
    constexpr QChar isolate(0x2067), end(0x2069);
    return name.isRightToLeft() ? isolate + name + end : name;
}

QString unprintableCodePoints(const QString& text)
{
    auto font = printFont(10);
    font.setStyleStrategy(QFont::PreferDefault);
    return formatCodePoints(findMissingGlyphs(text, font, GlyphTarget::Pdf));
}

QString addPrintFont(const QString& path)
{
    constexpr std::size_t fontBytesMax = 64 * 1024 * 1024;
    const auto bytes = readUserBytes(path, fontBytesMax);
    if (!bytes)
        return QString::fromStdString(bytes.error().message);
    const auto families = QFontDatabase::applicationFontFamilies(
        QFontDatabase::addApplicationFontFromData(QByteArray::fromStdString(*bytes)));
    fallbackFontFamilies() += families;
    return families.isEmpty() ? QCoreApplication::translate("Boxes", "it is not a TrueType or OpenType font")
                              : QString();
}

void configurePdfWriter(QPdfWriter& writer, const QString& title)
{
    constexpr int dotsPerInch = 1200;
    writer.setTitle(title);
    writer.setCreator(QStringLiteral("HA Lab " HALAB_VERSION));
    writer.setResolution(dotsPerInch);
    writer.setPageSize(QPageSize(QPageSize::A4));
}

} // namespace halab::app
