#include "gui/learn/report/boxes.h"

#include "gui/kit/platform/files.h"
#include "gui/kit/widgets/message.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/learn/report/paper.h"

#include <QCoreApplication>
#include <QFileInfo>

namespace halab::app {

namespace boxes_detail {

constexpr qsizetype linesMax = 8;

/// The translation context for this file.
struct BoxesText {
    Q_DECLARE_TR_FUNCTIONS(Boxes)
};

/// Lets the user add a font and then checks again, because it may cover only some of the characters.
void addFont(QWidget* parent, const QList<Certificate>& certificates, const std::function<void()>& save)
{
    const auto take = [=](const QString& path) {
        const auto why = shownText(addPaperFont(path));
        if (why.isEmpty())
            return askAboutBoxes(parent, certificates, save);
        tell(parent, BoxesText::tr("Could not read %1: %2.").arg(shownLine(QFileInfo(path).fileName()), why));
    };
    chooseFile(
        parent, {.title = BoxesText::tr("Choose a font"), .kinds = BoxesText::tr("Fonts (*.ttf *.otf *.ttc)")}, take);
}

} // namespace boxes_detail

QStringList boxesOn(const QList<Certificate>& certificates)
{
    using boxes_detail::BoxesText;
    QStringList lines;
    const auto look = [&](const QString& what, const QString& text) {
        if (const auto codes = boxesOnPaper(text); !codes.isEmpty())
            lines << BoxesText::tr("%1: %2").arg(what, codes);
    };
    QString courses, exercises;
    for (const auto& certificate : certificates) {
        const auto name = inOwnDirection(shownLine(certificate.name));
        look(certificate.seat > 0 ? BoxesText::tr("Seat %1, %2").arg(QString::number(certificate.seat), name) : name,
            certificate.name);
        courses += certificate.course;
        for (const auto& exercise : certificate.exercises)
            exercises += exercise.title + exercise.outcomes.join(u' ');
    }
    look(BoxesText::tr("The name of the course"), courses);
    look(BoxesText::tr("The exercises"), exercises);
    return lines;
}

void askAboutBoxes(QWidget* parent, const QList<Certificate>& certificates, const std::function<void()>& save)
{
    using namespace boxes_detail;
    const auto all = boxesOn(certificates);
    if (all.isEmpty())
        return save();
    auto lines = all.mid(0, linesMax);
    if (all.size() > linesMax)
        lines << BoxesText::tr("And %1 more.").arg(all.size() - linesMax);
    lines << QString()
          << BoxesText::tr("HA Lab has no font that can print them. Add a font file that has them, such as Noto Sans "
                           "for this script, or Symbola for emoji. The names themselves are kept as they were typed.");
    askWhich(parent, BoxesText::tr("These characters would be boxes or gaps in the PDF"), lines.join(u'\n'),
        {{QStringLiteral("addFont"), BoxesText::tr("Add a font…"), [=] { addFont(parent, certificates, save); }},
            {QStringLiteral("withBoxes"), BoxesText::tr("Save anyway"), save}},
        BoxesText::tr("Cancel"));
}

} // namespace halab::app
