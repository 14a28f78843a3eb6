#include "gui/kit/widgets/missing_letters.h"

#include "gui/kit/widgets/wrap_label.h"

#include <QCoreApplication>
#include <QGlyphRun>
#include <QLineEdit>
#include <QPainterPath>
#include <QRawFont>
#include <QSet>
#include <QTextLayout>

#include <algorithm>

namespace halab::app {

namespace missing_letters_detail {

constexpr qsizetype namedMax = 6;

/// Returns false for spaces, joiners, control characters and variation selectors, which have no visible glyph.
bool hasPicture(char32_t letter)
{
    const bool choosesForm = (letter >= 0xfe00 && letter <= 0xfe0f) || (letter >= 0xe0100 && letter <= 0xe01ef);
    const auto kind = QChar::category(letter);
    return !choosesForm && !QChar::isSpace(letter) && kind != QChar::Other_Format && kind != QChar::Other_Control;
}

/// Checks for a glyph by laying out the character, because only the layout engine knows which fallback fonts it uses.
bool isDrawn(char32_t letter, const QFont& font, DrawnOn where)
{
    QTextLayout layout(QString::fromUcs4(&letter, 1), font);
    layout.beginLayout();
    layout.createLine();
    layout.endLayout();
    return std::ranges::all_of(layout.glyphRuns(), [where](const QGlyphRun& run) {
        const bool isFont =
            !run.rawFont().fontTable("head").isEmpty(); // for Indic scripts, Qt synthesizes a font of boxes
        return isFont && std::ranges::all_of(run.glyphIndexes(), [&](quint32 glyph) {
            return glyph != 0 && (where == DrawnOn::Screen || !run.rawFont().pathForGlyph(glyph).isEmpty());
        });
    });
}

} // namespace missing_letters_detail

QList<char32_t> missingLetters(const QString& text, const QFont& font, DrawnOn where)
{
    using namespace missing_letters_detail;
    QList<char32_t> missing;
    QSet<char32_t> known;
    for (const char32_t letter : text.toStdU32String()) {
        if (letter < 0x80 || known.contains(letter) || missing.size() > namedMax)
            continue;
        known << letter;
        if (hasPicture(letter) && !isDrawn(letter, font, where))
            missing << letter;
    }
    return missing;
}

QString codesOf(const QList<char32_t>& letters)
{
    QStringList codes;
    for (const auto letter : letters.mid(0, missing_letters_detail::namedMax))
        codes << QString::asprintf("U+%04X", unsigned(letter));
    if (codes.size() < letters.size())
        codes << QStringLiteral("…");
    return codes.join(u' ');
}

QWidget* noteOnMissingLetters(QLineEdit& name)
{
    auto* note = new WrapLabel(name.parentWidget());
    note->setObjectName(QStringLiteral("missingLetters"));
    note->setText(QCoreApplication::translate("MissingLetters",
        "HA Lab has no font for some of these characters, so you see boxes. It keeps your name as you typed it."));
    const auto look = [note, &name] {
        const bool isMissing = !missingLetters(name.text(), name.font(), DrawnOn::Screen).isEmpty();
        note->setVisible(isMissing);
        name.setAccessibleDescription(isMissing ? note->text() : QString());
    };
    QObject::connect(&name, &QLineEdit::textChanged, note, look);
    look();
    return note;
}

} // namespace halab::app
