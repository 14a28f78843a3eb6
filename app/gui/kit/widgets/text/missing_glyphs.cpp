#include "gui/kit/widgets/text/missing_glyphs.h"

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

namespace {

constexpr qsizetype listedCodePointsMax = 6;

/// Returns false for spaces, joiners, control characters and variation selectors, which have no visible glyph.
bool needsGlyph(char32_t character)
{
    const bool isVariationSelector =
        (character >= 0xfe00 && character <= 0xfe0f) || (character >= 0xe0100 && character <= 0xe01ef);
    const auto category = QChar::category(character);
    return !isVariationSelector && !QChar::isSpace(character) && category != QChar::Other_Format &&
        category != QChar::Other_Control;
}

/// Checks for a glyph by laying out the character, because only the layout engine knows which fallback fonts it uses.
bool canRenderCharacter(char32_t character, const QFont& font, GlyphTarget target)
{
    QTextLayout layout(QString::fromUcs4(&character, 1), font);
    layout.beginLayout();
    layout.createLine();
    layout.endLayout();
    return std::ranges::all_of(layout.glyphRuns(), [target](const QGlyphRun& run) {
        const bool isRealFont =
            !run.rawFont().fontTable("head").isEmpty(); // for Indic scripts, Qt synthesizes a font of boxes
        return isRealFont && std::ranges::all_of(run.glyphIndexes(), [&](quint32 glyph) {
            return glyph != 0 && (target == GlyphTarget::Screen || !run.rawFont().pathForGlyph(glyph).isEmpty());
        });
    });
}

} // namespace

QList<char32_t> findMissingGlyphs(const QString& text, const QFont& font, GlyphTarget target)
{
    QList<char32_t> missing;
    QSet<char32_t> checked;
    for (const char32_t character : text.toStdU32String()) {
        if (character < 0x80 || checked.contains(character) || missing.size() > listedCodePointsMax)
            continue;
        checked << character;
        if (needsGlyph(character) && !canRenderCharacter(character, font, target))
            missing << character;
    }
    return missing;
}

QString formatCodePoints(const QList<char32_t>& characters)
{
    QStringList codes;
    for (const auto character : characters.mid(0, listedCodePointsMax))
        codes << QString::asprintf("U+%04X", unsigned(character));
    if (codes.size() < characters.size())
        codes << QStringLiteral("…");
    return codes.join(u' ');
}

QWidget* makeMissingGlyphsNote(QLineEdit& nameField)
{
    auto* note = new WrapLabel(nameField.parentWidget());
    note->setObjectName(QStringLiteral("missingLetters"));
    note->setText(QCoreApplication::translate("MissingLetters",
        "HA Lab has no font for some of these characters, so you see boxes. It keeps your name as you typed it."));
    const auto updateNote = [note, &nameField] {
        const bool isMissing = !findMissingGlyphs(nameField.text(), nameField.font(), GlyphTarget::Screen).isEmpty();
        note->setVisible(isMissing);
        nameField.setAccessibleDescription(isMissing ? note->text() : QString());
    };
    QObject::connect(&nameField, &QLineEdit::textChanged, note, updateNote);
    updateNote();
    return note;
}

} // namespace halab::app
