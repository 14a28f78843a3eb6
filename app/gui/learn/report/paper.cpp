#include "gui/learn/report/paper.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/missing_letters.h"
#include "gui/kit/widgets/user_file.h"

#include <QCoreApplication>
#include <QFontDatabase>
#include <QPdfWriter>

#include <algorithm>

namespace halab::app {

namespace {

QStringList& addedFamilies()
{
    static QStringList families;
    return families;
}

} // namespace

QFont paperFont(qreal points, QFont::Weight weight)
{
    auto font = Theme::font(1, weight);
    font.setFamilies(font.families() + addedFamilies());
    font.setPointSizeF(points);
    font.setStyleStrategy(QFont::PreferNoShaping);
    return font;
}

bool needsShaping(const QString& text)
{
    return std::ranges::any_of(text.toStdU32String(), [](char32_t letter) {
        return QChar::isMark(letter) || QChar::script(letter) > QChar::Script_Cyrillic ||
            QChar::category(letter) == QChar::Other_Format;
    });
}

QString inOwnDirection(const QString& name)
{
    constexpr QChar isolate(0x2067), end(0x2069);
    return name.isRightToLeft() ? isolate + name + end : name;
}

QString boxesOnPaper(const QString& text)
{
    auto font = paperFont(10);
    font.setStyleStrategy(QFont::PreferDefault);
    return codesOf(missingLetters(text, font, DrawnOn::Paper));
}

QString addPaperFont(const QString& path)
{
    constexpr std::size_t fontBytesMax = 64 * 1024 * 1024;
    const auto bytes = readUserBytes(path, fontBytesMax);
    if (!bytes)
        return QString::fromStdString(bytes.error().message);
    const auto families = QFontDatabase::applicationFontFamilies(
        QFontDatabase::addApplicationFontFromData(QByteArray::fromStdString(*bytes)));
    addedFamilies() += families;
    return families.isEmpty() ? QCoreApplication::translate("Boxes", "it is not a TrueType or OpenType font")
                              : QString();
}

void beginPaper(QPdfWriter& writer, const QString& title)
{
    constexpr int dotsAnInch = 1200;
    writer.setTitle(title);
    writer.setCreator(QStringLiteral("HA Lab " HALAB_VERSION));
    writer.setResolution(dotsAnInch);
    writer.setPageSize(QPageSize(QPageSize::A4));
}

} // namespace halab::app
