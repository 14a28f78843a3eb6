#include "gui/learn/report/glyph_warning.h"

#include "gui/kit/platform/files.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/learn/report/print_style.h"

#include <QCoreApplication>
#include <QFileInfo>

namespace halab::app {

namespace {

constexpr qsizetype warningLinesMax = 8;

/// The translation context for this file.
struct GlyphWarningTr {
    Q_DECLARE_TR_FUNCTIONS(Boxes)
};

/// Lets the user add a font for printing the certificates. Then checks for missing glyphs again, because the new font
/// may cover only some of the missing characters.
void chooseFontAndRetry(QWidget* parent, const QList<Certificate>& certificates, const std::function<void()>& save)
{
    const auto onFontChosen = [=](const QString& path) {
        const auto error = sanitizeText(addPrintFont(path));
        if (error.isEmpty())
            return confirmMissingGlyphs(parent, certificates, save);
        showMessageBox(
            parent, GlyphWarningTr::tr("Could not read %1: %2.").arg(sanitizeLine(QFileInfo(path).fileName()), error));
    };
    chooseFile(parent,
        {.title = GlyphWarningTr::tr("Choose a font"), .filters = GlyphWarningTr::tr("Fonts (*.ttf *.otf *.ttc)")},
        onFontChosen);
}

} // namespace

QStringList describeMissingGlyphs(const QList<Certificate>& certificates)
{
    QStringList lines;
    const auto check = [&](const QString& label, const QString& text) {
        if (const auto codes = unprintableCodePoints(text); !codes.isEmpty())
            lines << GlyphWarningTr::tr("%1: %2").arg(label, codes);
    };
    QString courses, exercises;
    for (const auto& certificate : certificates) {
        const auto name = isolateRightToLeft(sanitizeLine(certificate.name));
        check(certificate.seat > 0 ? GlyphWarningTr::tr("Seat %1, %2").arg(QString::number(certificate.seat), name)
                                   : name,
            certificate.name);
        courses += certificate.course;
        for (const auto& exercise : certificate.exercises)
            exercises += exercise.title + exercise.outcomes.join(u' ');
    }
    check(GlyphWarningTr::tr("The name of the course"), courses);
    check(GlyphWarningTr::tr("The exercises"), exercises);
    return lines;
}

void confirmMissingGlyphs(QWidget* parent, const QList<Certificate>& certificates, const std::function<void()>& save)
{
    const auto problems = describeMissingGlyphs(certificates);
    if (problems.isEmpty())
        return save();
    auto lines = problems.mid(0, warningLinesMax);
    if (problems.size() > warningLinesMax)
        lines << GlyphWarningTr::tr("And %1 more.").arg(problems.size() - warningLinesMax);
    lines << QString()
          << GlyphWarningTr::tr(
                 "HA Lab has no font that can print them. Add a font file that has them, such as Noto Sans "
                 "for this script, or Symbola for emoji. The names themselves are kept as they were typed.");
    askToChoose(parent, GlyphWarningTr::tr("These characters would be boxes or gaps in the PDF"), lines.join(u'\n'),
        {{QStringLiteral("addFont"), GlyphWarningTr::tr("Add a font…"),
             [=] { chooseFontAndRetry(parent, certificates, save); }},
            {QStringLiteral("withBoxes"), GlyphWarningTr::tr("Save anyway"), save}},
        GlyphWarningTr::tr("Cancel"));
}

} // namespace halab::app
